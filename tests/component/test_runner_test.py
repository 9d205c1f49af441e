# SPDX-License-Identifier: Apache-2.0
"""tests/results.py and tests/fresh-seeds, with git and ctest in a small repository."""
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]
FILES = {
    ".gitignore": "build\n",
    "tests/plain.py": '"""See README.md."""\n',
    "tests/reader.py": "from harness import pages\n",
    "tests/harness/pages.py": 'PAGE = "README.md"\n',
    "build/release/CTestTestfile.cmake": """
        add_test(plain python3 -B {root}/tests/plain.py)
        add_test(reader python3 -B {root}/tests/reader.py)
        add_test(labelled true)
        add_test(fragile test ! -e {root}/build/broken)
        add_test(skipping sh -c "exit 77")
        set_tests_properties(labelled PROPERTIES LABELS docs)
        set_tests_properties(skipping PROPERTIES SKIP_RETURN_CODE 77)""",
}


class Repository(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for path, text in FILES.items():
            (self.root / path).parent.mkdir(parents=True, exist_ok=True)
            (self.root / path).write_text(text.replace("{root}", str(self.root)))
        for program in "results.py", "fresh-seeds":
            shutil.copy(TESTS / program, self.root / "tests")
        self.shell("git init -q")
        self.commit("code.cpp")

    def shell(self, command, code=0):
        environment = {name: value for name, value in os.environ.items() if name != "MAINSTAY_SEED_MINUTES"}
        done = subprocess.run(command, shell=True, cwd=self.root, env=environment, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout

    def commit(self, path):
        return self.shell(f"echo more >>{path} && git add . && git -c user.name=test -c user.email=test@example.org commit -qm change && "
                          "git rev-parse --short=8 HEAD").strip()

    def run_tests(self, pattern="."):
        self.shell(f"ctest --test-dir build/release -R '{pattern}' | tests/results.py add build/release")

    def pending(self):
        return self.shell("tests/results.py pending build/release .").split()


class Results(Repository):
    def test_only_a_pass_counts(self):
        self.run_tests()
        self.assertEqual(self.pending(), ["skipping"])
        self.shell("touch build/broken")
        self.run_tests("fragile")
        self.assertCountEqual(self.pending(), ["fragile", "skipping"])

    def test_docs_void_only_their_readers(self):
        self.run_tests()
        self.commit("README.md")
        self.assertCountEqual(self.pending(), ["reader", "labelled", "skipping"])
        self.commit("code.cpp")
        self.assertEqual(len(self.pending()), 5)

    def test_uncommitted_changes_prove_nothing(self):
        self.run_tests("plain")
        self.shell("echo more >>code.cpp")
        self.run_tests()
        self.assertEqual(len(self.pending()), 5)
        self.shell("git checkout -q code.cpp")
        self.assertCountEqual(self.pending(), ["reader", "labelled", "fragile", "skipping"])

    def test_rotation_and_report(self):
        passed = self.commit("code.cpp")
        self.run_tests("plain")
        self.shell("tests/results.py report build/release -R plain")
        self.commit("code.cpp")
        self.assertEqual(self.pending()[-1], "plain")
        report = self.shell("tests/results.py report build/release", code=1)
        self.assertRegex(report, rf"release/plain +outdated {passed} [\d-]+ +\d+\nrelease/reader +not run +never")

    def test_once(self):
        self.shell("tests/results.py once lint false", code=1)
        self.assertEqual(self.shell("tests/results.py once lint echo ran"), "ran\n")
        self.assertEqual(self.shell("tests/results.py once lint false"), "lint has already passed\n")


class FreshSeeds(Repository):
    def test_the_commit_decides_the_seed(self):
        command = "tests/fresh-seeds 0 1 echo got={seed}"
        first = self.shell(command)
        self.assertRegex(first, r"^seed (\d+): echo got=\1\ngot=\1\npassed with the seeds \1 to \1 ")
        self.assertEqual(self.shell(command), first)
        self.commit("code.cpp")
        self.assertNotEqual(self.shell(command).split()[1], first.split()[1])

    def test_seeds_advance_until_a_failure(self):
        output = self.shell("tests/fresh-seeds 1 10 sh -c 'echo {seed} >>build/seeds; [ $(wc -l <build/seeds) -lt 3 ] || exit 77'", code=77)
        seeds = [int(seed) for seed in re.findall(r"^seed (\d+)", output, re.MULTILINE)]
        self.assertEqual(seeds, [seeds[0], seeds[0] + 10, seeds[0] + 20])


if __name__ == "__main__":
    unittest.main()
