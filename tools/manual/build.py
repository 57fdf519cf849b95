"""build.py FOLDER: builds the site of the manual from docs/ into that folder, which settled serves at /manual."""

import json
import re
import shutil
import sys
import tempfile
from pathlib import Path

from mkdocs.commands.build import build
from mkdocs.config import load_config

ROOT = Path(__file__).resolve().parents[2]
Menu = list[dict[str, list[dict[str, str]] | str]]
# A shell block that does not run on the tutorial's server has one of these marks.
NEEDS = {
    "real-bank": "This needs a real bank, or its test system.",
    "production": "This is for a production or staging installation.",
    "checkout": "Run this in a checkout of the source.",
    "own-server": "This starts a server of its own.",
}


def anchor_of(title: str, separator: str) -> str:
    """Returns the anchor that a git host gives this title, so that one link works in both places."""
    return re.sub(r"[^\w -]", "", title.lower()).replace(" ", separator)


def menu() -> Menu:
    """Each section of the manual's first page becomes a tab, with the pages that it lists."""
    tabs: Menu = [{"Home": "README.md"}]
    for section in (ROOT / "docs/README.md").read_text().split("\n## ")[1:]:
        pages = re.findall(r"^- \[(.*?)\]\(([\w/-]+\.md)\)", section, re.M)
        tabs.append({section.split("\n")[0]: [{title: page} for title, page in pages]})
    return tabs


def copy_page(page: Path, pages: Path) -> None:
    """Links out of docs/ lead to copies in the folder `source`, because the site has no repository around it."""
    def copy_target(link: re.Match[str]) -> str:
        copy = pages / "source" / (link[1].lstrip(".").replace("/", "-") + ".txt")
        copy.parent.mkdir(exist_ok=True)
        shutil.copy(ROOT / link[1], copy)
        return f"](../source/{copy.name})"

    text = re.sub(r"\]\(\.\./\.\./([^)#]+)[^)]*\)", copy_target, page.read_text())
    if page.parent.name != "fr":
        for mark, need in NEEDS.items():
            text = re.sub(rf"^( *)```sh {mark}$", rf"\1```sh\n\1# {need}", text, flags=re.M)
    # Other words after a block's language are for the tests. The theme would fetch Mermaid from another host.
    text = re.sub(r"^( *```\w+) .*", r"\1", text, flags=re.M).replace("```mermaid", "```text")
    page.write_text(text)


def drop_decisions_from(index: Path) -> None:
    """They say why the code is as it is, and would crowd the manual's own answers out of a search."""
    search = json.loads(index.read_text())
    search["docs"] = [one for one in search["docs"] if not one["location"].startswith("decisions/")]
    index.write_text(json.dumps(search))


def build_site(site: Path) -> None:
    with tempfile.TemporaryDirectory() as folder:
        pages = Path(shutil.copytree(ROOT / "docs", Path(folder, "docs")))
        for page in list(pages.rglob("*.md")):
            copy_page(page, pages)
        config = load_config(str(Path(__file__).with_name("mkdocs.yml")), docs_dir=str(pages), site_dir=str(site), nav=menu())
        config["mdx_configs"]["toc"] = {"slugify": anchor_of, "permalink": True}
        build(config)
    for unused in [*site.rglob("*.map"), *site.glob("sitemap.*"), site / "404.html"]:
        unused.unlink()
    drop_decisions_from(site / "search/search_index.json")
    shutil.rmtree(site / "assets/javascripts/lunr")
    # The server forbids inline scripts. This one only remembers a reader's choice of colours, which we do not offer.
    for page in site.rglob("*.html"):
        page.write_text(re.sub(r"<script>__md_scope=.*?</script>", "", page.read_text()))


if __name__ == "__main__":
    build_site(Path(sys.argv[1]).resolve())
