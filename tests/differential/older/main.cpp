// SPDX-License-Identifier: Apache-2.0
// The simulator by the rules of Pacemaker 2.1.5: see README.md.
#include <iostream>
#include <string>

#include "core/commands/simulate.h"
#include "tests/differential/older/rules.h"

int main(int argc, char** argv) {
  const mainstay::scheduler::Rules rules{mainstay::older::kReading, mainstay::older::kPlacement,
                                         mainstay::older::kActions};
  mainstay::cli::SimulateOptions options;
  options.rules = &rules;
  for (int i = 2; i < argc; ++i) {  // argv[1] is "simulate", as of the other programs
    const std::string word = argv[i];
    if (word == "-S") {
      options.execute = true;
    } else if (word == "-s") {
      options.scores = true;
    } else if (word == "-x" && i + 1 < argc) {
      options.file = argv[++i];
    } else if (word == "-O" && i + 1 < argc) {
      options.output_file = argv[++i];
    } else if (word == "-G" && i + 1 < argc) {
      options.graph_file = argv[++i];
    } else {
      std::cerr << "usage: simulate-as-2.1 simulate [-S] [-s] -x CIB.xml [-O FILE] [-G FILE]\n";
      return 64;
    }
  }
  return mainstay::cli::run_simulate(options, std::cout, std::cerr);
}
