"""Measures the matcher with `settlectl screen`. bench/README.md names the files that FOLDER must have.

Usage: sanctions.py SETTLECTL FOLDER [SEED]. The exit code is 1 if a figure misses its bar.
The lists are read here a second time, so that a name which our reader loses counts as a miss.
"""
import csv
import json
import random
import re
import string
import subprocess
import sys
import tempfile
from pathlib import Path
from xml.etree import ElementTree

PROGRAM, FOLDER = sys.argv[1], Path(sys.argv[2])
LISTS = [FOLDER / name for name in ("un_consolidated.xml", "sdn.csv", "alt.csv", "sdn_comments.csv")]
chance = random.Random(sys.argv[3] if len(sys.argv) > 3 else "1")
Named = list[tuple[str, str]]  # the reference of an entry, and a name


TITLE_AND_NAME = re.compile(r"^\W*(?:(?:TITLES)\W+\w+|\w+\W+(?:TITLES))\W*$".replace(
    "TITLES", "sh[ae][iy]kh?|mullah?|imam|mall?am|maul[a-z]+|mawlawi|mufti|qari|hafiz|usta[dz]h?|(?:[ae]l\\W?)?had?j+i?|dr|doctor|general|colonel|commander|major"), re.I)


def screen(names: list[str], lists: list[Path]) -> list[set[str]]:
    """For each name, the entries that hold it."""
    lines = "".join(" ".join(name.split()) + "\n" for name in names)
    done = subprocess.run([PROGRAM, "screen", "/dev/stdin", "--json", "--list", *lists], input=lines, stdout=subprocess.PIPE, text=True, check=True)
    found = [{hit["entry"]["reference"] for hit in json.loads(line)["hits"] if hit["holds"]} for line in done.stdout.split("\n") if line]
    assert len(found) == len(names)
    return found


def lines_of(name: str) -> list[str]:
    return (FOLDER / name).read_text(encoding="utf-8").splitlines(True)


def listed_names() -> tuple[Named, Named, Named]:
    """All main names, those of persons, and the strong aliases of two or more words, but for a title with one name."""
    main, persons, aliases = [], [], []
    for party in ElementTree.parse(LISTS[0]).findall("*/*"):
        reference = party.findtext("REFERENCE_NUMBER", "").strip()
        main.append((reference, " ".join(party.findtext(part + "_NAME", "") for part in ("FIRST", "SECOND", "THIRD", "FOURTH"))))
        persons += main[-1:] if party.tag == "INDIVIDUAL" else []
        aliases += [(reference, one.findtext("ALIAS_NAME", "")) for one in party.findall(party.tag + "_ALIAS") if one.findtext("QUALITY") != "Low"]
    for row in list(csv.reader(lines_of("sdn.csv")))[:-1]:
        main.append((row[0], row[1]))
        persons += [(row[0], " ".join(reversed(row[1].split(", ", 1))))] if row[2] == "individual" else []
    aliases += [(row[0], row[3]) for row in list(csv.reader(lines_of("alt.csv")))[:-1]]
    return main, persons, [one for one in aliases if len(one[1].split()) > 1 and not TITLE_AND_NAME.match(one[1])]


def with_slip(name: str, kind: str) -> str:
    name, words = name.lower(), name.split()
    if kind == "words reordered":
        return " ".join(chance.sample(words[1:], len(words) - 1) + words[:1])
    if kind == "words joined":
        at = chance.randrange(max(1, len(words) - 1))
        return " ".join(words[:at] + ["".join(words[at:at + 2])] + words[at + 2:])
    at = chance.choice([one.start() for one in re.finditer(r"(\w)(?!\1)(?=\w)" if kind == "letters swapped" else r"\w", name)])
    if kind == "letters swapped":
        return name[:at] + name[at + 1] + name[at] + name[at + 2:]
    other = chance.choice(string.ascii_lowercase.replace(name[at], ""))
    return name[:at] + {"a letter doubled": name[at] * 2, "a letter lost": "", "a letter changed": other}[kind] + name[at + 1:]


def report(what: str, results: list[bool], least: float = 0, most: float = 100) -> bool:
    percent = 100 * sum(results) / len(results)
    meets = least <= percent <= most
    print(f"{what:42}{sum(results):6} of {len(results):5} {percent:7.2f} %  {'ok' if meets else 'MISSED'} ({least:.1f} to {most:.1f})")
    return meets


def held_by_own_entry(names: Named) -> list[bool]:
    return [reference in found for (reference, _), found in zip(names, screen([name for _, name in names], LISTS))]


def measure_pairs() -> list[bool]:
    pairs = [row for row in csv.DictReader(lines_of("name_pairs.csv")) if row["schema"] == "Person" and row["logic_v2_score"]]
    with tempfile.NamedTemporaryFile("w", encoding="utf-8") as sheet:
        csv.writer(sheet).writerows([("reference", "name"), *((place, row["name2"]) for place, row in enumerate(pairs))])
        sheet.flush()
        ours = [str(place) in found for place, found in enumerate(screen([row["name1"] for row in pairs], [Path(sheet.name)]))]
    met = []
    for what, truth in (("misses", True), ("false matches", False)):
        some = [(held, float(row["logic_v2_score"]) >= 0.7) for held, row in zip(ours, pairs) if (row["is_match"] == "true") == truth]
        theirs = 100 * sum(other != truth for _, other in some) / len(some)
        met.append(report(f"pairs: {what} (logic-v2: {theirs:.1f} %)", [held != truth for held, _ in some], most=theirs + 5))
    return met


def measure() -> list[bool]:
    main, persons, aliases = listed_names()
    met = [report("main names", held_by_own_entry(main), 100), report("strong aliases", held_by_own_entry(aliases), 100)]
    for kind in ("a letter doubled", "a letter lost", "a letter changed", "letters swapped", "words reordered", "words joined"):
        met.append(report("persons, " + kind, held_by_own_entry([(entry, with_slip(name, kind)) for entry, name in persons]), 99))
    for file, column, most in (("west_african_names.csv", "name", 0.2), ("invented_people.csv", "full_name", 1)):
        names = [row[column] for row in csv.DictReader(lines_of(file))]
        met.append(report(file, [bool(found) for found in screen(names, LISTS)], most=most))
    drawn = list(csv.DictReader(lines_of("drawn_names.csv")))
    for country in sorted({row["country"] for row in drawn}):
        names = [row["name"] for row in drawn if row["country"] == country]
        met.append(report("drawn_names.csv, " + country, [bool(found) for found in screen(names, LISTS)], most=1))
    return met + measure_pairs()


sys.exit(0 if all(measure()) else 1)
