// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host_process.h"

#include <cstring>
#include <utility>

#include "core/base/format.h"

namespace mainstay::executor {
namespace {

std::string how_host_ended(const ProcessResult& result) {
  if (result.signal == 0) {
    return formatted("exit code {}", result.exit_status);
  }
  const char* name = ::sigdescr_np(result.signal);
  return formatted("signal {} ({})", result.signal, name == nullptr ? "unknown" : name);
}

}  // namespace

struct HostProcess::State {
  void kill(const std::string& reason) {
    if (fault.empty()) {
      fault = reason;
    }
    helper->kill();
  }

  std::unique_ptr<os::Helper> helper;
  std::string fault;
  bool is_garbled = false;
};

Result<HostProcess> HostProcess::start(os::Processes& processes, os::HelperRequest request,
                                       Listener listener) {
  request.max_packet = kMaxFrame;
  request.arguments.insert(request.arguments.end(), {"--fd", std::to_string(os::kHelperSocket),
                                                     "--protocol", std::to_string(kProtocol)});
  auto state = std::make_shared<State>();
  const auto on_data = [&self = *state, on_frame = std::move(listener.on_frame)](auto bytes) {
    const Result<Frame> frame = decode(bytes);
    if (!frame) {
      self.is_garbled = true;
      self.kill("the agent host sent " + frame.error().context);
    } else if (!self.is_garbled) {
      on_frame(*frame);
    }
  };
  // If a thread is stuck in the kernel, the actions get their results now. Their records keep later
  // actions from overlapping with it (host/exclusive_runner.h).
  const auto on_exit = [&self = *state, on_gone = std::move(listener.on_gone)](const auto& result) {
    on_gone(self.fault.empty() ? how_host_ended(result) : self.fault);
  };
  auto helper = processes.start_helper(std::move(request), {on_data, on_exit});
  if (!helper) {
    return helper.error();
  }
  state->helper = std::move(*helper);
  return HostProcess(std::move(state));
}

Status HostProcess::send(const Result<std::string>& bytes) {
  if (!bytes) {
    return bytes.error();
  }
  // A broken socket is told by on_gone; until then the frame is as good as unread.
  if (state_->helper->send(*bytes) == 0) {
    return fail(Errc::unavailable,
                "the agent host is not reading requests. An agent plugin may be hung: check the "
                "journal of mainstayd");
  }
  return Done{};
}

void HostProcess::kill(const std::string& fault) {
  state_->kill(fault);
}

int HostProcess::pid() const {
  return state_->helper->pid();
}

}  // namespace mainstay::executor
