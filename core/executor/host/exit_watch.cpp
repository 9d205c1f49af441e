// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/exit_watch.h"

#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/resource.h>
#include <sys/timerfd.h>

#include <utility>

namespace mainstay::executor::host {
namespace {

/// Half of the descriptors are reserved for running scripts. The kernel assigns the lowest free
/// number, so a high number means that the other half is in use.
bool is_affordable(const UniqueFd& descriptor) {
  rlimit limit{};
  ::getrlimit(RLIMIT_NOFILE, &limit);
  return descriptor && static_cast<rlim_t>(descriptor.get()) < limit.rlim_cur / 2;
}

}  // namespace

ExitWatch::ExitWatch(WatchLoop& loop, const std::vector<ProcessId>& processes,
                     std::chrono::steady_clock::time_point not_before, std::function<void()> exited)
    : loop_(loop),
      not_before_(not_before),
      exited_(std::move(exited)),
      epoll_(::epoll_create1(EPOLL_CLOEXEC)) {
  if (processes.empty() || !is_affordable(epoll_)) {
    epoll_.reset();
    return;
  }
  for (std::size_t i = 0; i < processes.size() && i < kMaxProcesses; ++i) {
    UniqueFd process = open_process(processes[i]);
    if (process) {
      add(std::move(process));
    } else if (!find_process(processes[i])) {
      add(UniqueFd(::eventfd(1, EFD_CLOEXEC)));  // It is readable, like the pidfd would be.
    }
  }
  if (std::chrono::steady_clock::now() < not_before_) {
    UniqueFd timer(::timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC));
    timer_ = timer.get();
    add(std::move(timer));
  }
  registration_ = loop_.add(
      epoll_.get(), [](void* self) { static_cast<ExitWatch*>(self)->on_ready(); }, this);
}

ExitWatch::~ExitWatch() {
  if (registration_ != nullptr) {
    loop_.remove(registration_);
  }
}

void ExitWatch::add(UniqueFd descriptor) {
  epoll_event event{};
  event.events = EPOLLIN | EPOLLONESHOT;
  ::epoll_ctl(epoll_.get(), EPOLL_CTL_ADD, descriptor.get(), &event);
  descriptors_.push_back(std::move(descriptor));
}

void ExitWatch::arm_timer() const {
  const auto since_boot = not_before_.time_since_epoch();
  const auto seconds = std::chrono::floor<std::chrono::seconds>(since_boot);
  itimerspec when{};
  when.it_value = {.tv_sec = seconds.count(),
                   .tv_nsec = std::chrono::nanoseconds(since_boot - seconds).count()};
  ::timerfd_settime(timer_, TFD_TIMER_ABSTIME, &when, nullptr);
}

void ExitWatch::on_ready() {
  epoll_event event{};
  if (::epoll_wait(epoll_.get(), &event, 1, 0) != 1) {
    return;
  }
  if (timer_ >= 0 && std::chrono::steady_clock::now() < not_before_) {
    arm_timer();
  } else if (!std::exchange(has_reported_, true)) {
    exited_();
  }
}

}  // namespace mainstay::executor::host
