// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/world/programs.h"

#include <csignal>
#include <utility>

#include "core/cib_store/cib_store.h"
#include "tests/simulation/world/agent_host.h"
#include "tests/simulation/world/corosync_helper.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

using Exit = std::function<void(const ProcessResult&)>;

/// mainstay-cib-writer. It outlives its daemon, and its system calls take time.
class StoreWriter : public std::enable_shared_from_this<StoreWriter> {
 public:
  StoreWriter(World& world, Node& node, const ProcessRequest& request, Exit exit)
      : world_(world),
        node_(node),
        boot_(node.boots()),
        deadline_(world.loop.now() + request.timeout.value()),
        exit_(std::move(exit)) {
    steps_ = node.disk.record([&] {
      const Result<std::string> output = cib_store::write_for_daemon(
          node.disk, request.arguments.at(1), request.arguments.at(2), request.input);
      result_ = {.exit_status = output ? 0 : 1,
                 .output = output ? *output : output.error().context};
    });
    node.is_writing = true;
    world.announce("write", node.id);
  }

  void continue_later() {
    const bool syncs = next_ < steps_.size() && steps_[next_].is_sync;
    const TimePoint begin =
        std::max(world_.loop.now(), syncs ? node_.end_of(Fault::disk_hang) : TimePoint());
    world_.loop.at(begin + world_.random.milliseconds(0, syncs ? 8 : 1),
                   [self = shared_from_this()] { self->take_step(); });
  }

 private:
  /// A signal takes effect only after the system call.
  void take_step() {
    if (boot_ != node_.boots()) {
      return;
    }
    if (next_ < steps_.size()) {
      node_.disk.apply(steps_[next_++]);
    }
    if (world_.loop.now() >= deadline_) {
      result_ = {.signal = SIGKILL, .timed_out = true};
    } else if (next_ < steps_.size()) {
      continue_later();
      return;
    }
    world_.trace("{} {}", node_.name, result_.exit_status == 0 ? "stores" : "fails to store");
    node_.is_writing = false;
    exit_(result_);
  }

  World& world_;
  Node& node_;
  std::uint64_t boot_;
  TimePoint deadline_;
  Exit exit_;
  std::vector<Disk::Step> steps_;
  std::size_t next_ = 0;
  ProcessResult result_;
};

ProcessResult systemctl(World& world, Node& node, const std::string& verb) {
  if (verb == "start" && node.suffers(Fault::corosync_down)) {
    return {.exit_status = 1, .output = "Job for corosync.service failed"};
  }
  if (verb == "start" && node.is_enabled()) {
    world.corosync.start(node.id);
  } else if (verb == "stop" && !node.is_enabled()) {
    world.corosync.stop(node.id);
  }
  return {.exit_status = 0, .output = verb == "list-jobs" ? node.jobs() : ""};
}

/// The programs that have their whole effect in one moment.
ProcessResult run_briefly(World& world, Node& node, const Args& arguments) {
  if (arguments[0] == "systemctl") {
    return systemctl(world, node, arguments.at(1));
  }
  if (arguments[0] == "mainstayd") {
    return {.exit_status = 0, .output = formatted("mainstayd {}\n", node.level)};
  }
  // Without output from corosync-cmapctl, the daemon assumes corosync's defaults.
  return {.exit_status = 0, .output = arguments.at(1) == "--catalog" ? agent_catalog(world) : ""};
}

class Runner final : public os::ProgramRunner {
 public:
  Runner(World& world, Node& node, ProcessLoop& daemon)
      : world_(world), node_(node), daemon_(daemon) {}

  void run(ProcessRequest request, Finished finished) override {
    finished_ = std::move(finished);
    const Exit exit = while_alive_([this](const ProcessResult& result) {
      daemon_.post(while_alive_([this, result] {
        if (finished_) {
          std::exchange(finished_, nullptr)(result);
        }
      }));
    });
    if (request.arguments[0].ends_with("/mainstay-cib-writer")) {
      std::make_shared<StoreWriter>(world_, node_, request, exit)->continue_later();
      return;
    }
    world_.loop.after(world_.random.milliseconds(5, 15),
                      [&world = world_, &node = node_, boot = node_.boots(), exit,
                       arguments = std::move(request.arguments)] {
                        if (boot == node.boots()) {
                          exit(run_briefly(world, node, arguments));
                        }
                      });
  }
  bool running() const override { return static_cast<bool>(finished_); }
  void kill() override { finished_ = nullptr; }

 private:
  World& world_;
  Node& node_;
  ProcessLoop& daemon_;
  Finished finished_;
  WhileAlive while_alive_;
};

}  // namespace

std::unique_ptr<os::ProgramRunner> Programs::make_runner() {
  return std::make_unique<Runner>(world_, node_, daemon_);
}

Result<std::unique_ptr<os::Helper>> Programs::start_helper(os::HelperRequest request,
                                                           os::Helper::Listener listener) {
  const Helper::Place place{world_, node_, daemon_};
  const Args& arguments = request.arguments;
  if (arguments[0].ends_with("/mainstay-corosync")) {
    return std::unique_ptr<os::Helper>(
        std::make_unique<CorosyncHelper>(place, std::move(listener)));
  }
  return std::unique_ptr<os::Helper>(std::make_unique<AgentHost>(
      place, std::move(listener), arguments.at(1) == "--plugin" ? arguments.at(2) : ""));
}

void Programs::kill_group(int process_group) {
  for (AgentHost* host : node_.agent_hosts) {
    host->kill_group(process_group);
  }
}

}  // namespace mainstay::simulation
