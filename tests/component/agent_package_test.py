#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Agents written outside of this tree, against nothing but what is installed for their authors.

    agent_package_test.py BUILD [UNITTEST ARGUMENTS]     BUILD: the build folder whose installation is tested"""
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
import unittest.mock

BUILD = None


def run(*command, folder=None, **environment):
    """Output of a command that has to succeed."""
    done = subprocess.run(command, cwd=folder, env={**os.environ, **environment}, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=300, check=False)
    if done.returncode != 0:
        raise AssertionError(f"{' '.join(command)} ended with {done.returncode}:\n{done.stdout}")
    return done.stdout


def write(path, text):
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with open(path, "w", encoding="utf-8") as file:
        file.write(text)


class OutsideTheTree(unittest.TestCase):
    def setUp(self):
        self.folder = tempfile.TemporaryDirectory(prefix="mainstay-package-")
        self.addCleanup(self.folder.cleanup)
        self.prefix = self.folder.name + "/prefix"
        run("cmake", "--install", BUILD, "--component", "development", "--prefix", self.prefix)

    def build(self, project):
        """Configures, builds and installs; the folder of the build."""
        build = project + "/build"
        run("cmake", "-S", project, "-B", build, "-DCMAKE_PREFIX_PATH=" + self.prefix,
            "-DMAINSTAY_PROGRAM=" + BUILD + "/bin/mainstay", "-DCMAKE_COMPILE_WARNING_AS_ERROR=ON",
            "-DCMAKE_INSTALL_PREFIX=" + self.folder.name + "/elsewhere", "-DOCF_ROOT=" + self.folder.name + "/ocf")
        run("cmake", "--build", build)
        run("cmake", "--install", build)
        return build

    def installed(self, name):
        """The plugin where the installed mainstay looks for it."""
        [found] = [os.path.join(at, name) for at, _, names in os.walk(self.prefix) if name in names]
        self.assertTrue(found.endswith("/mainstay/agents/" + name), found)
        return found

    def new(self, *arguments):
        return subprocess.run([BUILD + "/bin/mainstay", "agent", "new", *arguments], cwd=self.folder.name, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=60, check=False)

    def test_a_new_project_builds_tests_and_installs_as_it_is(self):
        self.assertEqual(self.new("web-cache", "--provider", "acme").returncode, 0)
        build = self.build(self.folder.name + "/web-cache")
        self.assertIn("100% tests passed", run("ctest", "--test-dir", build, "--output-on-failure"))
        plugin = self.installed("web-cache.so")
        names = run("nm", "--dynamic", "--defined-only", "--format=posix", plugin).split("\n")
        visible = [name.split()[0] for name in names if re.search(r" [TDRB] ", name)]
        self.assertEqual(visible, ["mainstay_agent_plugin"])
        plugins = os.path.dirname(plugin)
        host = (BUILD + "/bin/mainstay-agent-host", "--plugins", plugins, "--ocf-root", self.folder.name,
                "--init-dir", self.folder.name + "/none")
        names = run(*host, "--list").split("\n")
        self.assertEqual([name for name in names if name and not name.startswith("stonith:")],
                         ["ocf:acme:web-cache", "ocf:pacemaker:remote"])
        self.assertIn('<content type="boolean" default="false"/>', run(*host, "--describe", "ocf:acme:web-cache"))

    def check_project(self, language, *options):
        """Creates, builds, tests and installs a project. Returns its build directory."""
        name = "My_" + language.replace("+", "x") + ("-clone" if options else "")
        self.assertEqual(self.new(name, "--language", language, *options).returncode, 0)
        build = self.build(f"{self.folder.name}/{name}")
        if language == "sh":
            run("shellcheck", f"{self.folder.name}/{name}/agent.sh")
        elif language == "python":
            run("flake8", "--max-line-length=140", f"{self.folder.name}/{name}/agent.py")
            run("mypy", "--strict", "--cache-dir", self.folder.name + "/mypy", f"{self.folder.name}/{name}/agent.py")
        report = run("ctest", "--test-dir", build, "--verbose")
        self.assertIn(" 0 failed, 0 skipped", report)
        self.assertEqual("a promotion score is set" in report, bool(options))
        return build

    def check_packages(self, build, installed):
        for generator, tool, listing in (("DEB", "dpkg-shlibdeps", ("dpkg-deb", "--contents")), ("RPM", "rpmbuild", ("rpm", "-qlp"))):
            if shutil.which(tool):
                package = re.search(r"package: (\S+) generated", run("cpack", "-G", generator, folder=build))[1]
                self.assertIn("/mainstay-agent-my-", package)
                self.assertIn(installed, run(*listing, package))

    def test_a_promotable_cxx_project(self):
        self.check_project("c++", "--promotable")

    def test_a_cxx_project_with_the_distributions_compiler_and_cmake(self):
        """They may be older than those that mainstay itself requires."""
        with unittest.mock.patch.dict(os.environ, PATH="/usr/sbin:/usr/bin"):
            self.check_packages(self.check_project("c++"), "/mainstay/agents/My_cxx.so")

    def test_c_projects(self):
        self.check_project("c", "--promotable")
        self.check_packages(self.check_project("c"), "/mainstay/agents/My_c.so")

    def test_shell_projects(self):
        self.check_project("sh", "--promotable")
        self.check_packages(self.check_project("sh"), "/ocf/resource.d/local/My_sh")

    def test_python_projects(self):
        self.check_project("python", "--promotable")
        self.check_project("python")
        self.assertTrue(os.access(self.folder.name + "/ocf/resource.d/local/My_python", os.X_OK))

    def test_nothing_is_overwritten_and_bad_names_are_told(self):
        self.assertEqual(self.new("mine", "--directory", "here/there").returncode, 0)
        source = self.folder.name + "/here/there/agent.cpp"
        write(source, "my work")
        again = self.new("mine", "--directory", "here/there")
        self.assertEqual(again.returncode, 1)
        self.assertIn("already exists. Choose another directory", again.stdout)
        with open(source, encoding="utf-8") as file:
            self.assertEqual(file.read(), "my work")
        for name in ("", "0day", "../up", "two words", "ocf:a:b", "x" * 65, "test"):
            refused = self.new(name)
            self.assertEqual(refused.returncode, 1, name)
            self.assertIn("is not a valid name for an agent", refused.stdout)
        self.assertEqual(self.new().returncode, 2)
        self.assertIn("'perl' is not a supported language", self.new("other", "--language", "perl").stdout)
        self.assertEqual(os.listdir(self.folder.name + "/here"), ["there"])


if __name__ == "__main__":
    BUILD = os.path.abspath(sys.argv.pop(1))
    # With AddressSanitizer, what its quarantine and its copies of stack frames keep is no leak of an agent's.
    os.environ["ASAN_OPTIONS"] = "quarantine_size_mb=0:thread_local_quarantine_size_kb=0:detect_stack_use_after_return=0"
    unittest.main(verbosity=2)
