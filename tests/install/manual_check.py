"""manual_check.py OPENAPI.json: prints what the manual names and the programs do not have."""

import functools
import json
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(os.environ["SETTLED_SOURCE"])
PRODUCT = "actors api apps config connectors delivery domain http ledger runtime storage text".split()
GLOBAL_OPTIONS = r"(?: (?:--(?:api-key|data-dir|url|config|ca-file|timeout) \S+|--json|--as-approver))*"


@functools.cache
def output(*command: str) -> str:
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout


@functools.cache
def sources() -> str:
    """Without comments, and with the parts of each string joined."""
    text = "".join(file.read_text() for folder in PRODUCT for file in (ROOT / folder).rglob("*.[ch]pp"))
    return re.sub(r'"\s+"|(?m:^\s*//.*)', "", text)


def anchors(page: Path) -> list[str]:
    text = page.read_text()
    titles = re.findall(r"^#+ (.*)", text, re.M)
    return re.findall(r'<a id="(.*?)"', text) + [re.sub(r"[^\w -]", "", one.lower()).replace(" ", "-") for one in titles]


def dead_links(page: Path, text: str) -> Iterator[str]:
    for file, anchor in re.findall(r"\]\(([^):#]*)(?:#([^)]*))?\)", text):
        target = page.parent / file if file else page
        if not target.exists() or (anchor and anchor not in anchors(target)):
            yield f"link {file}#{anchor}"


def unknown_commands(text: str) -> Iterator[str]:
    whole_help = output("settlectl", "--help-all")
    commands = [name.split() for name in re.findall(r"^  settlectl (.*?)  ", whole_help, re.M)]
    typed = rf"(?:^ *|[`(/]|[|:&;$] )settlectl{GLOBAL_OPTIONS} ([a-z][^`|;#)\n]*)"
    for line in re.findall(typed, text.replace("\\\n", ""), re.M):
        words = line.split()
        name = max((one for one in commands if one == words[: len(one)]), key=len, default=[])
        has_verbs = any(one[:-1] == name for one in commands)
        if has_verbs and re.match(r"[a-z]", "".join(words[len(name) :])):
            yield f"command settlectl {line}"
            continue
        for flag in re.findall(r" (--[a-z-]+)", line.split("settlectl")[0]):
            if not re.search(rf"{flag}\s", output("settlectl", *name, "--help") + whole_help):
                yield f"flag {flag} of settlectl {line}"


def unknown_settings(text: str) -> Iterator[str]:
    settings = re.findall(r"^\w+\.\w+", output("settled", "config", "check"), re.M)
    sections = {one.split(".")[0] for one in settings}
    for section, key in re.findall(r"`([a-z_]+)\.([a-z_]+)(?:`| ?=)", text):
        name = f"{section}.{key}"
        is_event = name in sources() or f'"{key.upper()}"' in sources() or (section == "hub" and f'"{key}"' in sources())
        if section in sections and name not in settings and not is_event and key not in ("crt", "jsonl", "yml"):
            yield f"setting {name}"


def unknown_routes(text: str, paths: dict[str, dict[str, object]]) -> Iterator[str]:
    for method, path in re.findall(r"(?:\b(GET|POST|PUT|PATCH|DELETE) |`|URL)(/api/v1/[\w/{}$….-]*[\w}…])", text):
        fitting = [one for pattern, one in paths.items() if re.fullmatch(re.sub(r"\{\w+\}", "[^/]+", pattern), path)]
        if not path.startswith(("/api/v1/$", "/api/v1/…")) and not any(not method or method.lower() in one for one in fitting):
            yield f"route {method} {path}"


def faults(paths: dict[str, dict[str, object]]) -> Iterator[str]:
    pages = sorted((ROOT / "docs").rglob("*.md"))
    for page in [*ROOT.glob("*.md"), *pages]:
        text = page.read_text()
        found = list(dead_links(page, text))
        if page.parent.name != "decisions" and page.name != "CHANGELOG.md":
            found += [*unknown_commands(text), *unknown_settings(text), *unknown_routes(text, paths)]
        yield from (f"{page.relative_to(ROOT)}: {one}" for one in found)


if __name__ == "__main__":
    sys.exit("\n".join(faults(json.loads(Path(sys.argv[1]).read_text())["paths"])) or None)
