"""french_check.py: prints where a French page differs from its English page, in all that needs no translation."""

import os
import re
import sys
from collections.abc import Iterator
from pathlib import Path

DOCS = Path(os.environ["SETTLED_SOURCE"], "docs")
BLOCK = re.compile(r"^ *```(.*?)^ *```", re.M | re.S)


def sections(page: Path) -> list[str]:
    """Returns the page's sections, each with its heading. The blocks lose their comments, which are translated like drawings."""
    text = BLOCK.sub(lambda block: re.sub(r"(?m)(^| +)# .*", "", block[0]), page.read_text())
    return re.split(r"^(?=#+ )", text, flags=re.M)[1:]


def facts_of(section: str) -> dict[str, object]:
    prose = BLOCK.sub("", section)
    code = " ".join(re.findall(r"`(.*?)`", prose))
    return {
        "level": section.split()[0],
        "anchors": re.findall(r'<a id="(.*?)"', prose),
        "blocks": [block for block in BLOCK.findall(section) if not block.startswith("text\n")],
        "table rows": len(re.findall(r"^ *\|", prose, re.M)),
        "steps": len(re.findall(r"^(?:\*\*)?\d+\. ", prose, re.M)),
        "settings": sorted(set(re.findall(r"\b[a-z_]+\.[a-z_]+\b|\b[a-z_]+(?= = )|\bSETTLED_\w+|--[a-z][a-z-]+", code))),
    }


def differences(french: Path) -> Iterator[str]:
    (english,) = [page for folder in ("start", "guides", "operate") for page in DOCS.glob(f"{folder}/{french.name}")]
    if f"](fr/{french.name})" not in (DOCS / "README.md").read_text():
        yield "docs/README.md does not list it"
    originals, translations = sections(english), sections(french)
    if len(originals) != len(translations):
        yield f"{len(translations)} headings, and {len(originals)} in English"
        return
    for original, translation in zip(originals, translations):
        wanted, found = facts_of(original), facts_of(translation)
        for what in wanted:
            if wanted[what] != found[what]:
                yield f"{translation.splitlines()[0]}: {what}: {found[what]}, and in English {wanted[what]}"


if __name__ == "__main__":
    pages = sorted(page for page in DOCS.glob("fr/*.md") if page.name != "README.md")  # That one is an overview of its own.
    assert pages
    sys.exit("\n".join(f"fr/{page.name}: {one}" for page in pages for one in differences(page)) or None)
