"""Today's program refuses a production ledger of the last release before it changes anything."""
import json
import os
import re
import shutil
import subprocess
import unittest
from pathlib import Path

import release
from house import Case, Client, eventually


class Refusal(Case):
    def contents(self):
        """The ledger as SQL, and the files beside it apart from logs and locks. A backup notes itself in the ledger, so it is made of a copy."""
        data = self.house.data
        subprocess.run(["cp", "-a", data, "copy"], check=True)
        self.awa.ctl("--data-dir", "copy", "server", "backup", "copy/books.dump")
        ledger = subprocess.run(["pg_restore", "--file=-", "copy/books.dump"], capture_output=True, text=True, check=True).stdout
        shutil.rmtree("copy")
        files = {path: path.read_bytes() for path in data.rglob("*")
                 if path.is_file() and path.suffix not in (".log", ".lock") and not path.is_relative_to(data / "postgres")}
        return [line for line in ledger.splitlines() if not re.match(r"\\(un)?restrict ", line)], files

    def is_refused_untouched(self, flags, *words):
        self.house.stop()
        ledger, files = self.contents()
        start = subprocess.run([release.TODAYS_PROGRAM, *flags], env=os.environ | {"CONNECTOR_KEY": "key-of-the-bank", "GRPC_PORT": "0"},
                               stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=120, check=False)
        self.assertEqual(start.returncode, 78, start.stdout)
        for word in words:
            self.assertIn(word, start.stdout)
        ledger_after, files_after = self.contents()
        self.assertEqual(ledger_after, ledger)
        self.assertEqual([path for path in files | files_after if files.get(path) != files_after.get(path)], [])

    def pays(self, client, wallet, amount):
        payout = client.payout(wallet, amount).ok()
        eventually(lambda: client.get("payouts/" + payout["id"])["outcome"] == "succeeded")


class WithoutControls(Refusal):
    init_flags = ("--controls", "1")

    def stopped_keys(self):
        return [one for one in self.awa.get("concerns")["data"] if one["kind"] == "stopped_keys"]

    def test_it_upgrades_only_after_the_printed_steps(self):
        release.CONFIGURATION.write_text(release.CONFIGURATION.read_text().replace("controls = 1\n", ""))
        house = self.house.start()
        house.add_file_bank(100_000)
        wallet, erp, till = house.wallet(10_000), house.enrol("erp"), house.enrol("till")
        self.pays(erp, wallet, 100)

        with_accepted_risks = Path("etc/today.toml")
        with_accepted_risks.write_text(release.with_accepted_risks(release.CONFIGURATION.read_text()))
        self.is_refused_untouched(["--config", with_accepted_risks], "doctor", "--two-people", "controls = 2")
        house.start()
        self.pays(erp, wallet, 200)

        said = self.awa.ctl("doctor", code=None)
        for program in (erp, till):
            self.assertIn(program.key_id, said)
        new_key = json.loads(self.awa.ctl("--json", "key", "rotate", erp.key_id, "--two-people"))
        renewed = Client(house, new_key["first_half"] + self.kofi.approve("key/" + new_key["id"]).ok()["second_half"])
        self.awa.ctl("key", "revoke", erp.key_id)
        release.CONFIGURATION.write_text(release.with_setting(release.CONFIGURATION.read_text(), "security", "controls = 2"))
        release.upgrade(house).start()

        self.pays(renewed, wallet, 300)
        self.refused(till.payout(wallet, 400), 403, "can only read")
        (alert,) = eventually(self.stopped_keys)
        self.assertEqual(alert["severity"], "page")
        self.assertIn(till.key_id, str(alert))
        self.awa.ctl("key", "revoke", till.key_id)
        eventually(lambda: not self.stopped_keys())
        self.assertEqual(house.balance(wallet), 9_400)
        self.awa.ctl("verify", "--sandbox", "none")


class AsInitMadeIt(Refusal):
    def test_it_is_refused_until_its_configuration_is_safe(self):
        house = self.house.start()
        house.add_file_bank(100_000)
        shop = house.merchant("shop", 1_000)
        self.pays(shop, shop.wallet, 100)

        self.is_refused_untouched(["--data-dir", house.data, "--http-port", "0"], "production")
        self.is_refused_untouched(house.flags, "cluster.replication", "storage.accept_plain_copies")
        for_any_bank = Path("etc/today.toml")
        for_any_bank.write_text(release.with_accepted_risks(release.CONFIGURATION.read_text()) + f"""
[[connector]]
name = "dakar"
url = "{house.bank_url}"
key_id = "settled"
secret = "env:CONNECTOR_KEY"
""")
        self.is_refused_untouched(["--config", for_any_bank], "dakar", "banks")
        house.start()
        self.pays(shop, shop.wallet, 200)


unittest.main()
