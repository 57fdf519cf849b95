"""After its import, a House runs the programs of the release in SETTLED_RELEASE_BIN, until `upgrade`."""
import os
from pathlib import Path

import house

TODAYS_PROGRAM = house.PROGRAM
house.PROGRAM = Path(os.environ["SETTLED_RELEASE_BIN"], "settled")
house.ONE_COPY = []  # The releases ran on one copy without being told to.
CONFIGURATION = Path("etc/settled.toml")


def with_setting(text, section, line):
    if f"\n[{section}]\n" not in text:
        text += f"\n[{section}]\n"
    return text.replace(f"\n[{section}]\n", f"\n[{section}]\n{line}\n")


def with_accepted_risks(text):
    """These installations have one copy of the ledger, and no key for backups."""
    return with_setting(with_setting(text, "cluster", 'replication = "accept_loss"'), "storage", "accept_plain_copies = true")


def upgrade(installation):
    """Its next start runs today's program."""
    CONFIGURATION.write_text(with_accepted_risks(CONFIGURATION.read_text()))
    house.PROGRAM = TODAYS_PROGRAM
    return installation
