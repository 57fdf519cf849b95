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


class Machine(InATree):
    """./dev on a Debian 12 without our packages. The programs of that machine are small scripts."""

    def setUp(self):
        super().setUp()
        shutil.copy(TESTS.parent / "dev", self.root)
        self.debian("12.4+deb12u11")
        self.compiler("16.1.0")
        self.program("uname", "echo x86_64")
        self.program("cmake", "echo cmake version 4.10.0")
        self.program("node", "echo v26.0.0")
        self.program("sudo", 'exec "$@"')
        self.apt("exit 100")

    def program(self, name, script):
        self.write(f"bin/{name}", f"#!/bin/sh\n{script}\n").chmod(0o755)

    def debian(self, version):
        self.program("dpkg-query", f'case $3 in base-files) echo {version} ;; postgresql-15) echo installed ;; *) exit 1 ;; esac')

    def compiler(self, version, headers="/usr/include"):
        self.program("c++", f'[ "$1" = -dumpversion ] && echo {version} || printf "search starts here:\\n {headers}\\nEnd" >&2')

    def apt(self, script):
        self.program("apt-get", f'echo "$*" >>apt.log\n{script}')

    def dev(self, *words):
        return self.call("./dev", *words, PATH=f"{self.root}/bin:{os.environ['PATH']}", CXX="")

    def refusal(self, command="run"):
        ended = self.dev(command)
        self.assertEqual(ended.returncode, 69, ended.stderr)
        self.assertFalse((self.root / "apt.log").exists())
        return ended.stderr

    def test_all_missing_tools_are_named_before_anything_is_installed(self):
        self.compiler("12")
        self.program("cmake", "echo cmake version 3.25.1")
        self.program("node", "exit 127")
        for command in ("run", "test", "setup", "pages", "package", "bench"):
            said = self.refusal(command)
            self.assertIn(f"GCC 16 is missing: {self.root}/bin/c++ is version 12.", said)
            self.assertIn(f"CMake 4.4 is missing: {self.root}/bin/cmake is version 3.25.1.", said)
            self.assertIn("Node.js 26 is missing: there is no working node on your PATH.", said)
            self.assertIn("./dev tools", said)

    def test_a_tool_that_is_new_enough_is_not_named(self):
        self.program("node", "echo v18.19.0")
        self.assertEqual([line.split()[0] for line in self.refusal().splitlines() if "is missing" in line], ["Node.js"])

    def test_a_compiler_with_headers_of_its_own_is_refused(self):
        self.compiler("16.1.0", headers="/opt/sysroot/usr/include")
        self.assertIn("--sysroot=/", self.refusal())

    def test_another_system_is_sent_to_the_container(self):
        for version in ("13.8", "12ubuntu4"):
            self.debian(version)
            self.assertIn("docker compose up", self.refusal())

    def test_another_processor_is_sent_to_the_container(self):
        self.program("uname", "echo aarch64")
        self.assertIn("docker compose up", self.refusal())

    def test_the_help_needs_no_tools(self):
        self.program("node", "exit 127")
        self.assertIn("./dev tools", self.dev("help").stdout)
        self.assertIn("./dev test --changed", self.dev("test", "--help").stdout)
        self.assertIn("unknown command: rnu", self.dev("rnu").stderr)

    def test_a_question_or_a_stray_word_fetches_no_tools(self):
        self.program("micromamba", "touch fetched")
        self.assertIn("needs micromamba", self.dev("tools", "--help").stdout)
        self.assertIn("takes no arguments", self.dev("tools", "gcc").stderr)
        self.assertFalse((self.root / "fetched").exists())

    def test_a_mistyped_preset_is_refused_and_leaves_no_folder(self):
        self.assertIn("There is no preset relaese", self.dev("build", "relaese").stderr)
        self.assertFalse((self.root / "build").exists())

    def test_fetched_tools_go_before_those_of_the_system(self):
        self.write("build/toolchain/bin/node", "#!/bin/sh\necho v25.0.0\n").chmod(0o755)
        self.assertIn("build/toolchain/bin/node is version 25.0.0", self.refusal())

    def test_a_failed_fetch_of_the_tools_shows_its_reason_and_keeps_the_old_ones(self):
        old = self.write("build/toolchain/bin/gcov")
        self.program("micromamba", 'case " $* " in *" -q "*) ;; *) echo no route to the channel >&2 ;; esac; exit 1')  # -q hides its errors too
        self.assertIn("no route to the channel", self.refusal("tools"))
        self.assertTrue(old.exists())

    def test_a_package_that_apt_does_not_know_is_named_and_nothing_is_installed(self):
        self.apt('[ "$1" = update ] || { echo "E: Unable to locate package libcaf-dev" >&2; exit 100; }')
        ended = self.dev("run")
        self.assertEqual(ended.returncode, 69)
        self.assertIn("E: Unable to locate package libcaf-dev", ended.stderr)
        self.assertEqual([line.split()[0] for line in (self.root / "apt.log").read_text().splitlines()], ["-s", "update", "-s"])

    def test_old_lists_of_packages_are_renewed_even_if_one_source_fails(self):
        self.apt('[ "$1" = update ] && touch renewed && exit 100; [ -e renewed ]')
        ended = self.dev("setup")
        self.assertEqual((ended.returncode, ended.stderr.splitlines()[-1]), (0, "setup: everything is installed."))

    def test_a_failed_installation_shows_its_reason(self):
        self.apt('[ "$1" != install ] || { echo "E: No space left on device" >&2; exit 100; }')
        ended = self.dev("run")
        self.assertEqual(ended.returncode, 69)
        self.assertIn("E: No space left on device", ended.stderr)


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
