// SPDX-License-Identifier: Apache-2.0
// Lets a command undo its temporary changes when it is interrupted.
#pragma once

#include <sys/signalfd.h>
#include <unistd.h>

#include <csignal>

#include "core/base/unique_fd.h"

namespace mainstay::cli {

/// While it exists, Ctrl-C, SIGTERM, a closed terminal and a closed pipe make a descriptor readable
/// instead of ending the program. A signal that was not taken ends the program afterwards.
class HeldSignals {
 public:
  HeldSignals() {
    ::sigemptyset(&signals_);
    for (const int number : {SIGINT, SIGTERM, SIGHUP, SIGPIPE}) {
      ::sigaddset(&signals_, number);
    }
    ::sigprocmask(SIG_BLOCK, &signals_, &before_);
    fd_ = UniqueFd(::signalfd(-1, &signals_, SFD_CLOEXEC | SFD_NONBLOCK));
  }
  HeldSignals(const HeldSignals&) = delete;
  HeldSignals& operator=(const HeldSignals&) = delete;
  ~HeldSignals() { ::sigprocmask(SIG_SETMASK, &before_, nullptr); }

  int fd() const { return fd_.get(); }

  /// Consumes the pending signals. Returns whether there were any.
  bool take() const {
    bool any = false;
    for (signalfd_siginfo info{}; ::read(fd(), &info, sizeof info) > 0;) {
      any = true;
    }
    return any;
  }

 private:
  sigset_t signals_{};
  sigset_t before_{};
  UniqueFd fd_;
};

}  // namespace mainstay::cli
