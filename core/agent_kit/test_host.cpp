// SPDX-License-Identifier: Apache-2.0
#include "core/agent_kit/test_host.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>

#include <boost/asio/io_context.hpp>

#include "core/executor/host_process.h"
#include "core/os/linux/linux_system.h"

namespace mainstay::cli {
namespace {

constexpr Duration kReadyLimit{10'000};

executor::RunFrame frame_of(std::uint64_t id, const model::AgentName& agent,
                            const conformance::Step& step) {
  executor::RunFrame frame;
  frame.id = id;
  frame.resource = step.resource;
  frame.standard = agent.standard;
  frame.provider = agent.provider;
  frame.type = agent.type;
  frame.action = step.action;
  frame.parameters = step.parameters;
  frame.meta = step.meta;
  frame.timeout = step.timeout;
  frame.interval = step.interval;
  return frame;
}

/// The number behind "Name:" in /proc/PID/status.
long status_number(int pid, const std::string& name) {
  std::ifstream in("/proc/" + std::to_string(pid) + "/status");
  for (std::string word; in >> word;) {
    if (word == name + ":") {
      long value = 0;
      in >> value;
      return value;
    }
  }
  return 0;
}

/// Tells of the children of a process, and of which of them it has not waited for.
void look_at_children(int parent, conformance::Use& use) {
  std::error_code failure;
  for (std::filesystem::directory_iterator item("/proc", failure), end; !failure && item != end;
       item.increment(failure)) {
    std::string text;
    std::getline(std::ifstream(item->path() / "stat"), text);  // PID (NAME) STATE PARENT …
    const std::size_t begin = text.find('(');
    const std::size_t close = text.rfind(") ");
    if (close == std::string::npos ||
        std::strtol(text.c_str() + close + 4, nullptr, 10) != parent) {
      continue;
    }
    ++use.children;
    if (text[close + 2] == 'Z') {
      use.zombies.push_back(text.substr(begin + 1, close - begin - 1));
    }
  }
}

}  // namespace

class TestHost::Reactor {
 public:
  Reactor(model::AgentName agent, std::vector<std::string> arguments, Duration grace)
      : agent_(std::move(agent)), arguments_(std::move(arguments)), grace_(grace) {}

  std::vector<conformance::Answer> run(const std::vector<conformance::Step>& steps) {
    std::vector<conformance::Answer> answers(steps.size());
    if (const std::string fault = be_ready(); !fault.empty()) {
      for (conformance::Answer& answer : answers) {
        answer.fault = fault;
      }
      return answers;
    }
    running_.clear();
    watching_ = false;
    hinted_ = false;
    Duration longest{0};
    const TimePoint begin = os::steady_now();
    for (std::size_t i = 0; i < steps.size(); ++i) {
      longest = std::max(longest, steps[i].timeout);
      running_[++last_id_] = &answers[i];
      if (const Status sent =
              process_->send(executor::encode(frame_of(last_id_, agent_, steps[i])));
          !sent) {
        answers[i].fault = sent.error().context;
        running_.erase(last_id_);
      }
    }
    begin_ = begin;
    wait(begin + longest + grace_, [this] { return running_.empty() || !process_; });
    for (const auto& [id, answer] : running_) {
      answer->timed_out = process_.has_value();
      answer->fault = fault_;
      answer->took = os::steady_now() - begin;
    }
    if (!running_.empty()) {
      end();
    }
    return answers;
  }

  void start() {
    if (process_) {
      return;
    }
    ready_ = false;
    gone_ = false;
    fault_.clear();
    auto started = executor::HostProcess::start(
        linux_.parts().processes, {arguments_},
        {.on_frame = [this](const executor::Frame& frame) { on_frame(frame); },
         .on_gone =
             [this](const std::string& fault) {
               gone_ = true;
               if (fault_.empty()) {
                 fault_ = "the agent host exited (" + fault + ")";
               }
             }});
    if (started) {
      process_.emplace(std::move(*started));
    } else {
      fault_ = started.error().context;
    }
  }

  void end() {
    process_.reset();
    running_.clear();
  }

  int pid() const { return process_ ? process_->pid() : 0; }

  conformance::Answer run_elsewhere(const conformance::Step& step) const {
    return Reactor(agent_, arguments_, grace_).run({step}).front();
  }

  bool is_watching() const { return watching_; }

  bool wait_for_hint(Duration limit) {
    wait(os::steady_now() + limit, [this] { return hinted_ || !process_; });
    return hinted_;
  }

  bool has_attribute(const std::string& name) const { return attributes_.contains(name); }

 private:
  template <class Condition>
  void wait(TimePoint limit, Condition done) {
    while (!done()) {
      const Duration left = limit - os::steady_now();
      if (left <= Duration(0)) {
        return;
      }
      reactor_.restart();
      reactor_.run_one_for(left);
      if (gone_) {
        process_.reset();
        gone_ = false;
      }
    }
  }

  /// Empty if there is a host that can be used.
  std::string be_ready() {
    start();
    wait(os::steady_now() + kReadyLimit, [this] { return ready_ || !process_; });
    if (!ready_ && process_) {
      process_.reset();
      return "the agent host was not ready after 10 s";
    }
    return process_ ? std::string() : fault_;
  }

  void on_frame(const executor::Frame& frame) {
    if (const auto* hello = std::get_if<executor::ReadyFrame>(&frame)) {
      ready_ = hello->failure.empty();
      fault_ = hello->failure;
    } else if (std::holds_alternative<executor::ChangedFrame>(frame)) {
      hinted_ = true;
    } else if (const auto* attribute = std::get_if<executor::AttributeFrame>(&frame)) {
      if (attribute->update.value) {
        attributes_.insert(attribute->update.name);
      } else {
        attributes_.erase(attribute->update.name);
      }
    } else if (const auto* report = std::get_if<executor::ReportFrame>(&frame)) {
      if (report->kind == model::AgentReport::Kind::output && running_.contains(report->id)) {
        running_.at(report->id)->warnings = report->lines;
      }
    } else if (const auto* ended = std::get_if<executor::EndedFrame>(&frame)) {
      const auto found = running_.find(ended->id);
      if (found == running_.end()) {
        return;
      }
      watching_ = ended->watched;
      conformance::Answer& answer = *found->second;
      answer.exit_code = ended->exit_code;
      answer.reason = ended->reason;
      answer.timed_out = ended->ending == executor::Ending::timed_out;
      answer.took = os::steady_now() - begin_;
      if (ended->ending == executor::Ending::declined) {
        answer.fault =
            "the native agent requires the OCF script for these parameters: " + ended->reason;
      }
      running_.erase(found);
    }
  }

  model::AgentName agent_;
  std::vector<std::string> arguments_;
  Duration grace_;
  boost::asio::io_context reactor_;
  os::LinuxSystem linux_{reactor_};
  std::optional<executor::HostProcess> process_;
  bool ready_ = false;
  bool gone_ = false;
  bool watching_ = false;
  bool hinted_ = false;
  std::set<std::string> attributes_;
  std::string fault_;
  std::uint64_t last_id_ = 0;
  TimePoint begin_;
  std::map<std::uint64_t, conformance::Answer*> running_;
};

TestHost::TestHost(model::AgentName agent, std::vector<std::string> arguments, Duration grace)
    : reactor_(std::make_unique<Reactor>(std::move(agent), std::move(arguments), grace)) {}
TestHost::~TestHost() = default;

void TestHost::start() {
  reactor_->start();
}

std::vector<conformance::Answer> TestHost::run(const std::vector<conformance::Step>& steps) {
  return reactor_->run(steps);
}

conformance::Answer TestHost::run_elsewhere(const conformance::Step& step) {
  return reactor_->run_elsewhere(step);
}

bool TestHost::is_watching() const {
  return reactor_->is_watching();
}

bool TestHost::wait_for_hint(Duration limit) {
  return reactor_->wait_for_hint(limit);
}

bool TestHost::has_attribute(const std::string& name) const {
  return reactor_->has_attribute(name);
}

void TestHost::end() {
  reactor_->end();
}

std::optional<conformance::Use> TestHost::use() const {
  const int pid = reactor_->pid();
  if (pid == 0) {
    return std::nullopt;
  }
  conformance::Use use;
  std::error_code failure;
  const std::filesystem::directory_iterator descriptors("/proc/" + std::to_string(pid) + "/fd",
                                                        failure);
  use.descriptors = failure ? 0 : std::distance(descriptors, std::filesystem::directory_iterator());
  use.threads = status_number(pid, "Threads");
  use.memory_kib = status_number(pid, "RssAnon");
  look_at_children(pid, use);
  return use;
}

}  // namespace mainstay::cli
