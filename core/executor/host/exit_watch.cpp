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

ExitWatch::ExitWatch(WatchLoop& loop, const std::vector<ProcessId>& processes, Pause pause,
                     std::function<void()> exited)
    : loop_(loop),
      pause_(std::move(pause)),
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

void ExitWatch::begin_pause() {
  const std::chrono::seconds pause = pause_();
  due_ = std::chrono::steady_clock::now();
  UniqueFd timer(pause.count() > 0 ? ::timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC) : -1);
  const itimerspec when{.it_interval = {}, .it_value = {.tv_sec = pause.count(), .tv_nsec = 0}};
  if (!timer || ::timerfd_settime(timer.get(), 0, &when, nullptr) != 0) {
    return;
  }
  *due_ += pause;
  add(std::move(timer));
}

void ExitWatch::on_ready() {
  epoll_event event{};
  if (::epoll_wait(epoll_.get(), &event, 1, 0) != 1) {
    return;
  }
  if (!due_) {
    begin_pause();
  }
  if (std::chrono::steady_clock::now() >= *due_ && !std::exchange(has_reported_, true)) {
    exited_();
  }
}

}  // namespace mainstay::executor::host
