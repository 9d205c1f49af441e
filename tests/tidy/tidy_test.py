#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Shows that every rule of tidy.py can fail: a small tree with one offence each, and a clean one."""

import os
import sys
import tempfile
import unittest

sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import tidy  # noqa: E402

SPDX = "// SPDX-License-Identifier: Apache-2.0\n// A file.\n"


def complaints(check, files):
    with tempfile.TemporaryDirectory() as root:
        for path, text in files.items():
            os.makedirs(os.path.join(root, os.path.dirname(path)), exist_ok=True)
            with open(os.path.join(root, path), "w", encoding="utf-8") as file:
                file.write(text)
        return [what for _, _, what in check(tidy.Tree(root))]


class Rules(unittest.TestCase):
    def test_a_lower_layer_may_not_include_a_higher_one(self):
        files = {"core/base/a.h": SPDX + '#include "core/model/b.h"\n', "core/model/b.h": SPDX}
        self.assertEqual(complaints(tidy.check_layers, files), ["core/base may not include core/model"])

    def test_private_terms_are_rejected_in_docs_and_messages(self):
        files = {"docs/a.md": "It starts anew.\nThe key is `fencings`.\n",
                 "core/base/a.cpp": SPDX + '// folder\nf("fencings", "it was kept "\n  "aside");\n',
                 "core/api/ui/a.js": "show('the daemon stood still');\n"}
        self.assertEqual([text.split('"')[1] for text in complaints(tidy.check_terms, files)], ["anew", "stood still", "kept aside"])

    def test_paths_of_one_distribution_belong_in_the_table(self):
        files = {"core/base/distributions.h": SPDX + 'f("/etc/sysconfig/sbd");\n',
                 "core/base/a.cpp": SPDX + '// apache2\nf("/var/log/corosync/corosync.log", "/var/log");\n',
                 "core/hosts/a.sh": "# dpkg\nsystemctl restart ssh.service\n"}
        self.assertEqual([text.split()[0] for text in complaints(tidy.check_distributions, files)], ["/var/log/corosync", "ssh.service"])

    def test_only_one_reader_computes_settings(self):
        for offence in ['set.children("nvpair");', 'set.find_child_by_attribute("nvpair", "name", name);', 'tag == "nvpair";',
                        'root.select_node("//nvpair[@name=\'standby\']");', "cib::read_blocks(node, tag, ids, context, values);"]:
            with self.subTest(offence):
                files = {path: SPDX + offence for path in ["core/planner/a.cpp", "core/report/ui/a.cpp", "core/cib/a.cpp"]}
                self.assertEqual(len(complaints(tidy.check_settings_readers, files)), 2)
        files = {"core/planner/a.cpp": SPDX + '// "nvpair"\nset.append_child("nvpair");\nhelp("ID of the nvpair");\n',
                 "core/report/config/a.cpp": SPDX + 'set.children("nvpair");\n'}
        self.assertEqual(complaints(tidy.check_settings_readers, files), [])

    def test_a_replica_does_not_read_settings_at_its_own_time(self):
        files = {path: SPDX + "cib::Settings(document).cluster();\n"
                 for path in ["core/controller/replica/actions.cpp", "core/controller/dc/a.cpp", tidy.REPLICATED_SETTINGS]}
        self.assertEqual(len(complaints(tidy.check_settings_readers, files)), 1)

    def test_links_need_their_file_and_heading(self):
        files = {"docs/a.md": "# The `DC`, today\n[a](#the-dc-today) [b](b.md) [c](a.md#none) [d](https://example.org/x.md)\n",
                 "core/base/a.cpp": SPDX + "// See docs/c.md and docs/a.md.\n"}
        self.assertEqual(complaints(tidy.check_links, files), [
            "broken link: docs/b.md does not exist", "broken link: docs/a.md has no heading #none", "docs/c.md does not exist"])

    def test_a_higher_layer_may_include_a_lower_one(self):
        files = {"core/model/b.h": SPDX + '#include "core/base/a.h"\n', "core/base/a.h": SPDX}
        self.assertEqual(complaints(tidy.check_layers, files), [])

    def test_a_plugin_may_not_include_another_one_but_what_they_share(self):
        files = {"plugins/web/a.cpp": SPDX + '#include "plugins/disk/b.h"\n#include "plugins/shared/os/c.h"\n',
                 "plugins/disk/b.h": SPDX, "plugins/shared/os/c.h": SPDX + '#include "plugins/disk/b.h"\n'}
        self.assertEqual(complaints(tidy.check_layers, files),
                         ["plugins/shared/os may not include plugins/disk", "plugins/web may not include plugins/disk"])

    def test_an_include_that_leads_nowhere(self):
        found = complaints(tidy.check_layers, {"core/base/a.h": SPDX + '#include "a.h"\n'})
        self.assertEqual(found, ['"a.h" is no path from the root of the tree'])

    def test_libraries_stay_in_their_folders_also_by_way_of_headers(self):
        files = {"core/base/a.cpp": SPDX + "#include <pugixml.hpp>\n", "core/cib/b.h": SPDX + "#include <pugixml.hpp>\n",
                 "core/controller/c.cpp": SPDX + '#include "core/cib/b.h"\n'}
        self.assertEqual(len(complaints(tidy.check_layers, files)), 2)

    def test_banned_words_in_code_but_not_in_comments_and_strings(self):
        for offence in ["sleep(1);", "std::thread t;", "system(command);", "int a = rand();", "co_await x;", "fork();",
                        "auto* a = new Thing;", "delete thing;", "std::chrono::steady_clock::now();"]:
            with self.subTest(offence):
                self.assertEqual(len(complaints(tidy.check_words, {"core/base/a.cpp": SPDX + offence + "\n"})), 1)
                self.assertEqual(complaints(tidy.check_words, {"core/base/a.cpp": SPDX + "// " + offence + "\n"}), [])
                self.assertEqual(
                    complaints(tidy.check_words, {"core/base/a.cpp": SPDX + f'auto s = "{offence}";\n'}), [])

    def test_deleted_members_are_no_offence(self):
        self.assertEqual(complaints(tidy.check_words, {"core/base/a.h": SPDX + "A(const A&) = delete;\n"}), [])

    def test_paths_of_one_machine(self):
        self.assertEqual(len(complaints(tidy.check_words, {"core/base/a.cpp": SPDX + 'open("/tmp/x");\n'})), 1)

    def test_a_todo_needs_an_issue(self):
        files = {"core/base/a.cpp": SPDX + "// TODO later\n", "core/base/b.cpp": SPDX + "// TODO(#12) later\n"}
        self.assertEqual(len(complaints(tidy.check_words, files)), 1)

    def test_the_guides_have_a_size_limit_but_not_the_reference(self):
        half = "word " * (tidy.MAX_GUIDE_WORDS // 2)
        files = {"docs/a.md": half, "docs/howto/b.md": half, "docs/reference/c.md": half}
        self.assertEqual(complaints(tidy.check_guide_size, files), [])
        self.assertEqual(len(complaints(tidy.check_guide_size, {**files, "docs/d.md": "word"})), 1)

    def test_first_lines(self):
        files = {"core/base/a.h": "int a;\n", "core/base/b.h": "// SPDX-License-Identifier: Apache-2.0\nint b;\n"}
        self.assertEqual(len(complaints(tidy.check_first_lines, files)), 2)

    def test_every_folder_has_a_readme(self):
        files = {"core/README.md": "x\n", "core/base/a.h": SPDX, "packaging/deb/postinst": "#!/bin/sh\n"}
        self.assertEqual(complaints(tidy.check_readmes, files),
                         ["no README.md, or an empty one"])

    def test_sources_that_no_build_file_names_and_the_reverse(self):
        files = {"core/base/CMakeLists.txt": "mainstay_library(base SOURCES gone.cpp)\n", "core/base/a.cpp": SPDX,
                 "core/base/lonely.h": SPDX}
        self.assertEqual(complaints(tidy.check_unused, files),
                         ["gone.cpp does not exist", "in no CMakeLists.txt", "included by nobody"])


if __name__ == "__main__":
    unittest.main()
