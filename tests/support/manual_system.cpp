// SPDX-License-Identifier: Apache-2.0
#include "tests/support/manual_system.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "core/base/format.h"
#include "core/base/log_outlet.h"

namespace mainstay::test {
namespace {

std::vector<std::string>& captured_log() {
  static std::vector<std::string> lines;
  return lines;
}

class HelperHandle final : public os::Helper {
 public:
  explicit HelperHandle(ManualProcesses::Helper& helper) : helper_(helper) {}

  std::size_t send(std::string_view bytes) override {
    return helper_.is_reading ? helper_.received.emplace_back(bytes).size() : 0;
  }
  void when_writable(std::function<void()> /*callback*/) override {}
  void kill() override { helper_.is_killed = true; }
  int pid() const override { return 0; }

 private:
  ManualProcesses::Helper& helper_;
};

}  // namespace

void ManualLoop::advance(Duration time) {
  const TimePoint end = now_ + time;
  while (!timers_.empty() && timers_.begin()->first.first <= end) {
    const auto timer = timers_.extract(timers_.begin());
    now_ = std::max(now_, timer.key().first);
    timer.mapped()();
  }
  now_ = end;
}

void ManualLoop::finish_threads() {
  for (const Callback& callback : std::exchange(threads_, {})) {
    callback();
  }
}

timer::TimerId ManualLoop::arm(TimePoint due, Callback callback) {
  timers_[{due, ++last_timer_}] = std::move(callback);
  return {.index = last_timer_};
}

bool ManualLoop::cancel(timer::TimerId id) {
  return std::erase_if(timers_, [&](const auto& timer) { return timer.first.second == id.index; }) >
         0;
}

void ManualLoop::run_in_thread(Callback work, Callback done) {
  threads_.push_back(std::move(work));
  threads_.push_back(std::move(done));
}

Result<std::unique_ptr<os::DirectoryWatch>> ManualLoop::watch_directories(Callback /*on_change*/) {
  return fail(Errc::unsupported, "this loop watches no directories");
}

class ManualProcesses::Runner final : public os::ProgramRunner {
 public:
  explicit Runner(ManualProcesses& owner) : owner_(owner) { owner.runners_.push_back(this); }
  Runner(const Runner&) = delete;
  Runner& operator=(const Runner&) = delete;
  ~Runner() override { owner_.runners_.remove(this); }

  void run(ProcessRequest request, Finished finished) override {
    MAINSTAY_CHECK(!running());
    command_ = owner_.commands_.emplace_back(join(request.arguments, " "));
    finished_ = std::move(finished);
  }
  bool running() const override { return static_cast<bool>(finished_); }
  void kill() override { finished_ = nullptr; }

  bool runs(const std::string& command) const { return running() && command_.starts_with(command); }
  void finish(const ProcessResult& result) { std::exchange(finished_, nullptr)(result); }

 private:
  ManualProcesses& owner_;
  std::string command_;
  Finished finished_;
};

void ManualProcesses::finish(const std::string& command, const ProcessResult& result) {
  const auto found =
      std::ranges::find_if(runners_, [&](Runner* each) { return each->runs(command); });
  MAINSTAY_CHECK(found != runners_.end());
  (*found)->finish(result);
}

std::unique_ptr<os::ProgramRunner> ManualProcesses::make_runner() {
  return std::make_unique<Runner>(*this);
}

Result<std::unique_ptr<os::Helper>> ManualProcesses::start_helper(os::HelperRequest /*request*/,
                                                                  os::Helper::Listener listener) {
  if (!can_start_helpers) {
    return fail(Errc::unavailable, "no such program");
  }
  helpers.push_back({std::move(listener)});
  return std::unique_ptr<os::Helper>(std::make_unique<HelperHandle>(helpers.back()));
}

ManualSystem::ManualSystem()
    : directory(std::filesystem::temp_directory_path() / "mainstay-test-XXXXXX") {
  MAINSTAY_CHECK(::mkdtemp(directory.data()) != nullptr);
  take_log();
  redirect_log([](std::string_view message, const LogFields& fields) {
    captured_log().push_back(std::string(message) + " " + render_fields(fields));
  });
}

ManualSystem::~ManualSystem() {
  redirect_log(nullptr);
  std::error_code ignored;
  std::filesystem::remove_all(directory, ignored);
}

std::vector<std::string> ManualSystem::take_log() {
  return std::exchange(captured_log(), {});
}

}  // namespace mainstay::test
