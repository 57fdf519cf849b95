import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

TESTS = Path(__file__).resolve().parent.parent


class InATree(unittest.TestCase):
    """A small source tree with copies of the scripts."""

    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.root / "tests").mkdir()
        for script in ("changed.py", "check.sh", "report.py", "may_skip"):
            shutil.copy(TESTS / script, self.root / "tests")

    def write(self, name, text=""):
        path = self.root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return path

    def call(self, *words, given="", **variables):
        return subprocess.run(words, cwd=self.root, input=given, env=os.environ | variables, text=True, capture_output=True)


class Changed(InATree):
    def nearest(self, file):
        self.write("domain/fees.hpp")
        self.write("domain/fees.cpp")
        self.write("domain/rounding.hpp")
        self.write("ledger/book.hpp", '#include "domain/fees.hpp"\n')
        self.write("ledger/book.cpp", '#include "domain/rounding.hpp"\n')
        self.write("tests/domain/tariffs_test.cpp", '#include "domain/fees.hpp"\n')
        self.write("tests/ledger/posting_test.cpp", '#include "ledger/book.hpp"\n')
        self.write("tests/install/tls_test.sh", "# shellcheck source=tests/install/tls_fixture.sh\n")
        tests = "domain_tariffs ledger_posting e2e_settling install_fees install_tls tree_docs"
        return self.call(sys.executable, "tests/changed.py", file, given=tests).stdout.split()

    def test_a_source_file_selects_the_suites_with_its_header_or_its_name_and_one_payment(self):
        self.assertEqual(self.nearest("domain/fees.cpp"), ["domain_tariffs", "e2e_settling", "install_fees"])

    def test_a_header_that_no_suite_includes_selects_the_suites_of_its_users(self):
        self.assertEqual(self.nearest("domain/rounding.hpp"), ["ledger_posting", "e2e_settling"])

    def test_a_fixture_selects_the_suites_that_read_it(self):
        self.assertEqual(self.nearest("tests/install/tls_fixture.sh"), ["install_tls"])

    def test_the_client_of_a_peer_selects_the_suite_that_runs_beside_it(self):
        ended = self.call(sys.executable, "tests/changed.py", "proto/settlement.proto", given="install_grpc install_tls")
        self.assertEqual(ended.stdout.split(), ["install_grpc"])

    def test_the_code_for_a_peer_selects_its_suite_and_one_payment(self):
        ended = self.call(sys.executable, "tests/changed.py", "rpc/server.cpp", given="install_grpc e2e_settling")
        self.assertEqual(ended.stdout.split(), ["install_grpc", "e2e_settling"])

    def test_a_file_that_the_browser_tests_share_selects_each_of_them(self):
        self.write("console/test/desk.test.mjs")
        ended = self.call(sys.executable, "tests/changed.py", "console/test/door.mjs", given="desk install_tls")
        self.assertEqual(ended.stdout.split(), ["desk"])

    def test_a_page_selects_no_server(self):
        self.assertEqual(self.nearest("docs/fees.md"), ["tree_docs"])

    def test_a_file_of_the_build_selects_all(self):
        self.assertEqual(len(self.nearest("cmake/options.cmake")), 6)


class Report(InATree):
    def report(self, in_ci):
        self.write("results.xml", """<testsuite><testcase name="a" status="run"/>
            <testcase name="b" status="notrun"><system-out>skipped: there is no moon</system-out></testcase></testsuite>""")
        return self.call(sys.executable, "tests/report.py", "results.xml", CI=in_ci)

    def test_a_skip_is_counted_and_named_with_its_reason(self):
        ended = self.report("")
        self.assertEqual((ended.returncode, ended.stdout), (0, "skipped b: there is no moon\n1 passed, 0 failed, 1 skipped\n"))

    def test_a_skip_that_is_not_listed_fails_in_ci(self):
        ended = self.report("true")
        self.assertEqual((ended.returncode, ended.stdout.splitlines()[-1]), (1, "1 passed, 1 failed, 0 skipped"))

    def test_a_failure_is_named_with_its_errors(self):
        self.write("results.xml", """<testsuite><testcase name="a" status="fail">
            <system-out>Running 2 test cases...\na.cpp(7): error: in "sum": 1 != 2</system-out></testcase></testsuite>""")
        self.assertEqual(self.call(sys.executable, "tests/report.py", "results.xml").stdout,
                         'FAILED  a\n        a.cpp(7): error: in "sum": 1 != 2\n0 passed, 1 failed, 0 skipped\n')


class Check(InATree):
    def setUp(self):
        super().setUp()
        self.write(".gitignore", "build\n")
        self.write("dev", '#!/bin/sh\necho "ran $1"\n[ "$1" != "$FAILS" ]\n').chmod(0o755)
        self.call("git", "init", "-q")

    def check(self, fails=""):
        ended = self.call("tests/check.sh", "lint", "sim", FAILS=fails)
        return ended.returncode, [line.removeprefix("ran ") for line in ended.stdout.splitlines() if line.startswith("ran ")]

    def test_the_next_run_repeats_only_what_has_failed(self):
        self.assertEqual(self.check(fails="lint"), (1, ["lint", "sim"]))
        self.assertEqual(self.check(), (0, ["lint"]))
        self.assertEqual(self.check(), (0, []))

    def test_nothing_passes_if_git_cannot_read_the_files(self):
        self.call("git", "init", "-q", "scratch")
        self.assertEqual(self.check(), (66, []))

    def test_the_table_counts_skips(self):
        self.write("dev", "#!/bin/sh\necho '3 pass, 0 failed, 2 skipped. Each pass: all is well'\n")
        self.assertRegex(self.call("tests/check.sh", "matrix").stdout, r"\nmatrix +passed +\d+ s +2 skipped ")

    def test_a_changed_file_repeats_all(self):
        self.check()
        self.write("new.cpp")
        self.assertEqual(self.check(), (0, ["lint", "sim"]))


class TestCommand(InATree):
    def refusal(self, *words):
        shutil.copy(TESTS.parent / "dev", self.root)
        ended = self.call("./dev", "test", *words)
        self.assertEqual(ended.returncode, 64, ended.stderr)
        return ended.stderr

    def test_a_mistyped_option_is_refused(self):
        self.assertIn("does not know --sanitise", self.refusal("--stop-on-failure", "--sanitise"))

    def test_a_mistyped_option_with_one_dash_or_a_joined_value_is_refused(self):
        for word in ("-sanitize", "-r", "-Rtext_time", "--tests-regex=text_time"):
            self.assertIn(f"does not know {word}", self.refusal("-N", word))

    def test_a_pattern_that_is_missing_or_would_be_dropped_is_refused(self):
        self.assertIn("-R needs a value", self.refusal("-R"))
        self.assertIn("Only the last -R", self.refusal("-R", "text_time", "-R", "text_utf8"))

    def test_a_name_without_its_option_is_refused(self):
        self.assertIn("-R ledger", self.refusal("--sanitize", "ledger"))

    def test_two_ways_of_choosing_are_refused(self):
        self.assertIn("Leave out -R", self.refusal("-R", "text_", "--changed"))


class Mutants(InATree):
    def result(self, name, says, code):
        self.write("bin/settled-drill", f"#!/bin/sh\necho '{says}'\nexit {code}\n").chmod(0o755)
        ended = self.call(TESTS / "mutants/run.sh", "bin", name, TMPDIR=str(self.root))
        return ended.returncode, ended.stdout.split()[1]

    def test_a_defect_is_caught_by_its_own_finding(self):
        self.assertEqual(self.result("send_without_lease", "sent without the lease: 3 payments", 1), (0, "caught"))

    def test_a_drill_that_fails_for_another_cause_is_no_catch(self):
        self.assertEqual(self.result("send_without_lease", "settled has not been ready for 60 s", 1), (1, "FAILED"))

    def test_a_defect_that_survives_fails(self):
        self.assertEqual(self.result("send_without_lease", "all is well", 0), (1, "FAILED"))

    def test_the_program_without_a_defect_must_pass(self):
        self.assertEqual(self.result("none", "all is well", 0), (0, "green"))
        self.assertEqual(self.result("none", "blind resend", 1), (1, "FAILED"))


unittest.main()
