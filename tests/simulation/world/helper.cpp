// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/world/helper.h"

#include <csignal>
#include <utility>

#include "tests/simulation/world/world.h"

namespace mainstay::simulation {

Helper::Helper(Place place, Listener listener)
    : place_(place),
      listener_(std::make_shared<Listener>(std::move(listener))),
      pid_(place_.node.next_pid()) {}

void Helper::after(Duration delay, std::function<void()> callback) {
  world().loop.after(delay, while_alive_([this, callback = std::move(callback)] {
                       if (is_running_ && !hangs_) {
                         world().running_node = &node();
                         callback();
                       }
                     }));
}

std::size_t Helper::send(std::string_view bytes) {
  after(Duration{0}, [this, text = std::string(bytes)] { receive(text); });
  return bytes.size();
}

/// The listener may destroy this helper.
void Helper::write(std::string bytes) {
  place_.daemon.post(
      while_alive_([listener = listener_, bytes = std::move(bytes)] { listener->on_data(bytes); }));
}

void Helper::end(const ProcessResult& result) {
  if (std::exchange(is_running_, false)) {
    on_death();
    place_.daemon.post(while_alive_([listener = listener_, result] { listener->on_exit(result); }));
  }
}

void Helper::kill() {
  end({.signal = SIGKILL});
}

void Helper::crash() {
  end({.signal = SIGSEGV});
}

}  // namespace mainstay::simulation
