# SPDX-License-Identifier: Apache-2.0
"""The places at which mutants.py mutates, and the code that it writes."""
import unittest

import mutants

SOURCE = """int f(Item& item) {
  log(item.a == 1, "if (x) y();");
  Item copy{item.a};
  if (const int n = item.size(); n > 2 && item.ok) {
    item.clear();
  }
  if (auto* found = find(item)) {
    return found->a != std::max(1, 2) ? 1 : 0;
  }
  item.a = 3;
  return 0;
}
"""


class Mutants(unittest.TestCase):
    def test_places(self):
        self.assertEqual([mutant.text for mutant in mutants.find("f.cpp", SOURCE, 1)],
                         ["negate n > 2 && item.ok", "compare n > 2", "drop item.clear();", "compare found->a != std::max(1, 2)",
                          "drop item.a = 3;"])

    def test_nested_mutants_and_line_numbers(self):
        sites = [mutant.site for mutant in mutants.find("f.cpp", SOURCE, 1)]
        lines = mutants.rewritten(SOURCE, dict(enumerate(sites))).split("#line 1\n")[1].splitlines()
        self.assertEqual(lines[3], "  if (const int n = item.size();(::mutant::is_selected(0) != static_cast<bool>( "
                                   "::mutant::greater(1, n , 2) && item.ok))) {")
        self.assertEqual(lines[4], "    if (!::mutant::is_selected(2)) { item.clear(); }")

    def test_names_do_not_depend_on_other_lines(self):
        names = [[mutant.name for mutant in mutants.find("f.cpp", text, 1)] for text in (SOURCE, "// comment\n" + SOURCE)]
        self.assertEqual(*names)


if __name__ == "__main__":
    unittest.main()
