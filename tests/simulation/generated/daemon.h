// SPDX-License-Identifier: Apache-2.0
// One mainstayd or mainstay-remoted process: the real controller, and a model of the glue in
// core/daemon and core/remote.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "core/base/while_alive.h"
#include "core/controller/controller.h"
#include "core/remote/remote_controller.h"
#include "tests/simulation/generated/executor.h"

namespace mainstay::generated {

class Node;
struct World;

class Daemon {
 public:
  using ReplyHandler = std::function<void(const controller::Reply&)>;

  Daemon(World& world, Node& node);

  /// Null before the first view.
  const controller::Controller* controller() const { return controller_ ? &*controller_ : nullptr; }
  int level() const { return level_; }
  bool is_restarting() const { return restarting_; }
  bool has_open_requests() const { return !requests_.empty(); }

  /// Runs `callback` in this process: never after its end, and late if it hangs.
  void after(Duration delay, std::function<void()> callback);
  /// Runs `callback` in an agent's process, which dies with this one but does not hang with it.
  void after_in_agent(Duration delay, std::function<void()> callback);
  void handle(const controller::Event& event);
  void post(const controller::Event& event) {
    after(Duration{0}, [this, event] { handle(event); });
  }

  template <class Request>
  void request(Request event, ReplyHandler handler) {
    event.request = ++last_request_;
    requests_[event.request] = std::move(handler);
    after(Duration{0}, [this, event] { handle(event); });
  }

  void connect();
  void joined_as(std::uint64_t life) { life_ = life; }
  /// Queues a view or message, if corosync addresses it to this process.
  void deliver(std::uint64_t life, controller::Event event);
  void corosync_died();

  /// Call after injecting Fault::daemon_hang.
  void hang();
  void shut_down();
  void restart();

 private:
  struct Performer;

  void resume();
  void tick();
  void create_controller();
  void start_as_remote();
  void feed_remote_watchdog();
  void on_view(const model::View& view);
  void run(const model::ActionRequest& request);
  void write_next();
  void feed_watchdog();
  void leave();

  World& world_;
  Node& node_;
  const int level_;  ///< An upgrade takes effect in the next process.
  Executor executor_;
  std::optional<controller::Controller> controller_;
  std::optional<remote::RemoteController> remote_;

  std::uint64_t life_ = 0;  ///< As a member of the process group; 0 while disconnected.
  TimePoint last_delivery_;
  std::map<std::uint64_t, TimePoint> timers_;
  std::map<std::uint64_t, ReplyHandler> requests_;
  std::uint64_t last_request_ = 0;
  std::optional<controller::StoreCib> next_write_;
  bool writing_ = false;

  std::optional<TimePoint> hangs_since_;
  std::vector<std::function<void()>> backlog_;

  bool quorate_ = false;
  bool watchdog_counts_ = false;

  bool restarting_ = false;
  bool handing_over_ = false;
  bool leaving_ = false;
  int changing_actions_ = 0;
  std::vector<model::ActionRequest> postponed_;
  WhileAlive while_alive_;
};

}  // namespace mainstay::generated
