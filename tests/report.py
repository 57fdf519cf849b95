"""report.py RESULTS: counts the tests in CTest's JUnit file, names each skip with its reason, and repeats the first errors of each failure.

A test prints "skipped: REASON" and ends with 77, or prints "skipped CASE: REASON" for one of its cases.
Ends with 1 if a test has failed.
"""
import os
import re
import sys
from pathlib import Path
from xml.etree import ElementTree

SKIP = re.compile(r"^skipped(?: (\S+))?: (?:precondition failed: )?(.+)$", re.MULTILINE)
COLOUR = re.compile(r"(?:\x1b|\[NON-XML-CHAR-0x1B\])\[[0-9;]*m")
ERROR = re.compile(r"^.*(?:error: |FAIL|Error: |not ok ).*$", re.MULTILINE)


def may_skip(reason: str) -> bool:
    if os.environ.get("CI") != "true":
        return True
    lines = Path(__file__).with_name("may_skip").read_text().splitlines()
    return any(reason.startswith(line) for line in lines if line and not line.startswith("#"))


def skips_of(test: ElementTree.Element) -> list[tuple[str, str]]:
    name = test.attrib["name"]
    return [(f"{name}/{case}" if case else name, reason) for case, reason in SKIP.findall(test.findtext("system-out", ""))]


def first_errors_of(test: ElementTree.Element) -> str:
    """Returns them as indented lines. In a long log, the test's own output is hard to find."""
    errors = ERROR.findall(COLOUR.sub("", test.findtext("system-out", "")))
    return "".join(f"\n        {line[:400]}" for line in errors[:3])


def main(results: str) -> int:
    passed = 0
    failed: list[str] = []
    skipped: list[str] = []
    for test in ElementTree.parse(results).iter("testcase"):
        skips = skips_of(test)
        if test.get("status") == "run":
            passed += 1
        elif test.get("status") != "notrun" or not skips:
            failed.append(test.attrib["name"] + first_errors_of(test))
        for name, reason in skips:
            if may_skip(reason):
                skipped.append(f"{name}: {reason}")
            else:
                failed.append(f"{name}: {reason}, and tests/may_skip does not allow that")
    for word, lines in (("skipped", skipped), ("FAILED ", failed)):
        for line in sorted(lines):
            print(word, line)
    print(f"{passed} passed, {len(failed)} failed, {len(skipped)} skipped")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
