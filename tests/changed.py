"""changed.py FILE…: of the tests on standard input, one name a line, prints those that are nearest to these files.

A file selects the suites that include its header. If there are none, it selects those of the files that include it,
and so on. It also selects the suites that have its name or that of its folder in theirs.
"""
import re
import sys
from collections import defaultdict
from collections.abc import Iterable
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
PRODUCT = ("actors api apps cluster config connectors delivery domain formats http ledger messages port postgres rpc runtime "
           "security storage telemetry text tools").split()
USE = re.compile(r'^#include "(.+)"|^# shellcheck source=(\S+)', re.MULTILINE)
SUITE = re.compile(r"tests/(\w+)/(?:\w+/)?(\w+)_test\.(?:cpp|sh)")
BUILD = re.compile(r"(.*/)?CMake\w+\.\w+|cmake/.*|dev|tests/main\.cpp")

# What neither an include nor a name shows. The first line that has the path counts.
BY_PLACE = {
    r".*\.md|docs/.*": "tree_docs|tree_reference|install_(manual|guides|operate)",
    r"storage/(migrations|views)/.*": "storage_.*",
    r"console/test/(\w+)\.test\.mjs": r"\1",
    r"console/test/.*": "|".join(path.name.removesuffix(".test.mjs") for path in ROOT.glob("console/test/*.test.mjs")),
    r"console/.*": "console|office|unpaid",
    r"clients/.*|tests/api_client/.*": "api_client",
    r"examples/.*": "examples|e2e_demo",
    r"deploy/(prometheus|grafana)/.*": "alerts|tree_monitoring",
    r"deploy/.*": "install_(manual|kubernetes|init)",
    r"tests/peers/(\w+)/.*": r".*\1.*",
    r"tests/install/(install_tests|(payout_|connector_)?fixture\.sh|\w+\.py)": "install_.*",
    r"tests/[\w.]+\.(py|sh)|tests/dev/.*|tests/may_skip": "dev_scripts",
    r"rpc/.*|proto/.*": "install_grpc",
    r"security/.*vault.*": "install_vault",
    r"security/.*pkcs11.*": "install_hsm",
    r"connectors/transports/.*sftp.*": "install_bank_files",
    r"connectors/mtn_momo/.*|tests/connectors/momo_peer_test\.cpp": "mtn_peer",
    r"connectors/mojaloop_sdk/.*": "mojaloop_peer",
    r"connectors/mojaloop_hub/.*": "hub_shapes",
    r"tests/rules/(\w+)\.table": r"rules_\1",
    r"tests/rules/.*": "rules_.*|wrong_rules",
    r"ledger/.*|domain/reconciliation/.*|storage/statements/.*": "rules_.*",
    r"tests/sim/.*|actors/.*": "sim",
    r"tools/drill/.*": "drill_.*",
    r"apps/settlectl/.*": "e2e_demo",
}


def users_of_files() -> dict[str, set[str]]:
    users = defaultdict(set)
    for folder in (*PRODUCT, "tests"):
        for path in (ROOT / folder).rglob("*"):
            if path.suffix in (".cpp", ".hpp", ".sh"):
                for included, sourced in USE.findall(path.read_text()):
                    users[included or sourced].add(str(path.relative_to(ROOT)))
    return users


def headers_of(file: str) -> set[str]:
    """A source file without a header of its own is a part of the class whose header it includes first."""
    path = ROOT / file
    if path.suffix != ".cpp":
        return {file}
    if path.with_suffix(".hpp").exists() or not path.exists():
        return {file.removesuffix("cpp") + "hpp"}
    return {included for included, _ in USE.findall(path.read_text()) if Path(included).parent == Path(file).parent}


def by_includes(file: str, users: dict[str, set[str]]) -> set[str]:
    near, seen = {file}, set()
    while near:
        if suites := {"_".join(suite.groups()) for one in near if (suite := SUITE.fullmatch(one))}:
            return suites
        seen |= near
        near = {user for one in near for header in headers_of(one) for user in users[header]} - seen
    return set()


def by_name(file: str) -> str:
    top, *rest = Path(file).with_suffix("").parts
    words = [re.sub(r"^pg_|s$", "", part) for part in rest[-2:]] if top in PRODUCT else []
    word = f"({'|'.join(map(re.escape, words))})s?"
    return rf"{word}|\w+_{word}(_\w+)?" if words else ""


def by_place(file: str) -> str:
    for place, tests in BY_PLACE.items():
        if found := re.fullmatch(place, file):
            return found.expand(tests)
    return ""


def nearest(files: Iterable[str], tests: list[str], users: dict[str, set[str]]) -> list[str]:
    patterns = {"tree_include_rules"}
    for file in files:
        patterns |= {".*"} if BUILD.fullmatch(file) else {by_place(file), by_name(file), *by_includes(file, users)}
        if Path(file).parts[0] in PRODUCT and not file.endswith(".md"):
            patterns.add("e2e_settling")
    return [test for test in tests if any(re.fullmatch(pattern, test) for pattern in patterns)]


if __name__ == "__main__":
    print("\n".join(nearest(sys.argv[1:], sys.stdin.read().split(), users_of_files())))
