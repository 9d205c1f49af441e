// SPDX-License-Identifier: Apache-2.0
// One run of the program: what was typed, and the small things that all commands do.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "core/base/own_program.h"
#include "core/base/process.h"
#include "core/client/agent_descriptions.h"
#include "core/client/cib_access.h"
#include "core/client/command.h"
#include "core/client/output.h"

namespace mainstay::cli {

using cib_edit::CibChange;

/// Filled by the command line.
struct Invocation : CommandArgs {
  std::string socket = ipc::kDefaultSocket;
  std::string cib_file;
  std::string wait;                 ///< seconds; empty: do not wait
  bool is_pcs = false;              ///< the program runs under the name pcs
  bool may_begin_cib_file = false;  ///< see CibAccess::may_begin_file

  CibAccess cib() const {
    CibAccess access(socket, cib_file);
    access.may_begin_file = may_begin_cib_file;
    access.refuses_dangers = !force;
    return access;
  }
  AgentDescriptions& agents() const {
    return agents_ ? *agents_ : agents_.emplace(libexec_program("mainstay-agent-host"));
  }

 private:
  mutable std::optional<AgentDescriptions> agents_;
};

/// Runs a program that prints its own output and errors. Returns kDone or kFailed.
int run_program(const Strings& args);

/// Applies the change that `build` makes (see CibAccess::change), then prints its warnings and
/// messages. Waits for the cluster if --wait was given. Returns the exit code.
int execute(const Invocation& invocation, const Snapshot& read, const ChangeBuilder& build);

/// With --wait, waits until the cluster is idle and prints the states of the resources. Returns
/// kFailed if they are not as expected. `started`: the primitives that a file should have started.
int await_outcome(const Invocation& invocation,
                  const std::vector<cib_edit::Expectation>& expected = {},
                  const std::set<std::string>& started = {});

/// --wait's seconds, or nothing.
std::optional<Duration> wait_timeout(const Invocation& invocation);

/// The program.
int run_command_line(int argc, char** argv);

}  // namespace mainstay::cli
