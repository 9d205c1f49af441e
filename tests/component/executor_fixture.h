// SPDX-License-Identifier: Apache-2.0
// A real executor with real agent hosts, in a directory of its own.
#pragma once

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <fstream>
#include <map>
#include <string>

#include <boost/asio/io_context.hpp>

#include "core/executor/agent_executor.h"
#include "core/executor/offenders.h"
#include "core/os/linux/linux_system.h"

namespace mainstay {

class ExecutorTest : public testing::Test {
 protected:
  ExecutorTest() {
    std::string pattern = testing::TempDir() + "/mainstay-executor-XXXXXX";
    directory_ = ::mkdtemp(pattern.data());
    start(AGENT_PLUGIN_DIR, TEST_OCF_ROOT);
  }
  ~ExecutorTest() override {
    executor_.reset();
    std::error_code ignored;
    std::filesystem::remove_all(directory_, ignored);
  }

  void start(const std::string& plugins, const std::string& ocf_root,
             const std::string& system_root = TEST_SYSTEM_ROOT) {
    executor_.reset();
    executor::AgentExecutorOptions options;
    options.host_program = AGENT_HOST_PROGRAM;
    options.plugin_directory = plugins;
    options.scripts = {.ocf_root = ocf_root, .system_root = system_root};
    options.state_directory = directory_;
    options.cgroup = cgroup;
    options.started_directory = started_directory;
    options.processes_directory = directory_ + "/processes";
    options.actions_directory = directory_ + "/actions";
    options_ = options;
    executor_.emplace(linux_.parts(), options);
  }

  model::ActionRequest request(const std::string& agent, const std::string& resource,
                               const std::string& action) {
    model::ActionRequest out;
    out.call_id = ++last_call_;
    out.resource = resource;
    out.agent = *model::AgentName::parse(agent);
    out.action = action;
    return out;
  }

  std::uint64_t submit(const model::ActionRequest& wanted) {
    executor_->run(wanted, [this, id = wanted.call_id](model::ActionOutcome outcome) {
      ASSERT_EQ(outcome.call_id, id);
      ASSERT_TRUE(outcomes_.emplace(id, std::move(outcome)).second) << "completed twice";
    });
    return wanted.call_id;
  }

  /// Runs the reactor until the condition holds; the test's own time limit ends it if it never
  /// does.
  template <class Condition>
  void run_until(Condition condition) {
    while (!condition()) {
      reactor_.restart();
      reactor_.run_one();
    }
  }

  template <class Condition>
  void run_for_at_most(Duration limit, Condition condition) {
    const auto end = std::chrono::steady_clock::now() + limit;
    while (!condition() && std::chrono::steady_clock::now() < end) {
      reactor_.restart();
      reactor_.run_one_until(end);
    }
  }

  model::ActionOutcome outcome_of(std::uint64_t id) {
    run_until([&] { return outcomes_.contains(id); });
    return outcomes_.at(id);
  }
  model::ActionOutcome perform(const model::ActionRequest& wanted) {
    return outcome_of(submit(wanted));
  }

  std::string read_file(const std::string& name) const {
    std::ifstream in(directory_ + "/" + name);
    return {std::istreambuf_iterator<char>(in), {}};
  }

  // For the next start():
  std::string cgroup;
  std::string started_directory;
  executor::AgentExecutorOptions options_;  ///< of the current executor
  boost::asio::io_context reactor_;
  os::LinuxSystem linux_{reactor_};
  std::optional<executor::AgentExecutor> executor_;
  std::map<std::uint64_t, model::ActionOutcome> outcomes_;
  std::uint64_t last_call_ = 0;
  std::string directory_;
};

}  // namespace mainstay
