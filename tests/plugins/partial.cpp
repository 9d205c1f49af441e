// SPDX-License-Identifier: Apache-2.0
// Assists ocf:test:Counted. It observes the content of the file `state`.
//   an empty or missing file   no observation
//   "crash", "hang"            the plugin does that
// It also watches the FIFO `events`, if that parameter is set.
#include <fcntl.h>
#include <unistd.h>

#include <cstdlib>
#include <fstream>

#include "core/agent/mainstay_agent_descriptor.h"
#include "core/agent/mainstay_agent_partial.h"

namespace {

namespace agent = mainstay::agent;

constexpr auto kParameters =
    std::to_array<agent::Parameter>({{.name = "state"}, {.name = "events"}});
constexpr agent::Description kDescription{
    .provider = "test", .type = "Counted", .parameters = kParameters};

class FifoWatch final : public agent::Watch {
 public:
  FifoWatch(const std::string& path, const agent::Watcher& watcher)
      : fifo_(::open(path.c_str(), O_RDWR | O_CLOEXEC | O_NONBLOCK)),
        listening_(watcher.listen(fifo_.get(), [this, watcher] {
          if (char byte = 0; ::read(fifo_.get(), &byte, 1) == 1) {
            watcher.changed();
          }
        })) {}

 private:
  agent::detail::Descriptor fifo_;
  std::unique_ptr<agent::Listening> listening_;
};

class Assistant final : public agent::PartialAgent {
 public:
  std::optional<std::string> observe(const agent::ActionContext& context) override {
    std::string state;
    std::ifstream(std::string(context.parameter("state"))) >> state;
    if (state == "crash") {
      std::_Exit(1);
    }
    if (state == "hang") {
      ::pause();
    }
    return state.empty() ? std::nullopt : std::optional(state);
  }

  agent::WatchStart watch(const agent::ActionContext& context,
                          const agent::Watcher& watcher) override {
    const std::string path(context.parameter("events"));
    return {.watch = path.empty() ? nullptr : std::make_unique<FifoWatch>(path, watcher),
            .failure = {}};
  }
};

}  // namespace

MAINSTAY_AGENT_PLUGIN(Assistant, kDescription)
