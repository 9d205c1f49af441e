// SPDX-License-Identifier: Apache-2.0
#include "core/controller/clients/clients.h"

#include <algorithm>

#include "core/base/format.h"

namespace mainstay::controller {
namespace {

/// After this time a change that is not known to be durable is answered with a warning.
constexpr Duration kAnswerTimeout{30'000};

}  // namespace

bool Clients::has_room(std::uint64_t request) {
  if (node_.is<OutOfCluster>() || node_.is<LocalShutdown>()) {
    return permit(request, fail(Errc::unavailable,
                                "mainstayd on this node is not connected to corosync. Check "
                                "'systemctl status corosync'"));
  }
  return waiting_.size() < kMax ||
         permit(request, fail(Errc::limit_exceeded,
                              "mainstayd has too many pending requests. Try again later"));
}

bool Clients::permit(std::uint64_t request, const Status& allowed) {
  if (!allowed) {
    node_.emit(Reply{request, allowed.error(), {}});
  }
  return allowed.has_value();
}

std::vector<Event> Clients::release_held() {
  std::vector<Event> events;
  if (node_.synced()) {
    for (auto& [request, event] : std::exchange(held_, {})) {
      waiting_.erase(request);
      events.push_back(std::move(event));
    }
  }
  return events;
}

void Clients::forget(std::uint64_t request) {
  waiting_.erase(request);
  std::erase_if(held_, [request](const auto& entry) { return entry.first == request; });
}

void Clients::done(std::uint64_t request, std::string detail) {
  if (waiting_.erase(request) > 0) {
    node_.emit(Reply{request, std::nullopt, std::move(detail)});
  }
}

void Clients::refused(std::uint64_t request, const Error& error) {
  if (waiting_.erase(request) > 0) {
    node_.emit(Reply{request, error, {}});
  }
}

void Clients::await_storage(std::uint64_t request) {
  if (const auto found = waiting_.find(request); found != waiting_.end()) {
    found->second = {.stage = Stage::applied,
                     .version = node_.cib().version(),
                     .deadline = node_.now().steady + kAnswerTimeout};
  }
}

void Clients::await_idle(std::uint64_t request) {
  waiting_[request] = {.stage = Stage::idle, .position = node_.replica().position()};
}

void Clients::answer_stored(const ConfigurationStorage& storage) {
  std::optional<TimePoint> next;
  for (auto entry = waiting_.begin(); entry != waiting_.end();) {
    const auto& [request, waiting] = *entry++;
    if (waiting.stage != Stage::applied) {
      continue;
    }
    const Durability durability = storage.assess(waiting.version);
    if (durability.state == Durability::State::pending && node_.now().steady < waiting.deadline) {
      next = std::min(next.value_or(waiting.deadline), waiting.deadline);
    } else if (durability.state == Durability::State::not_stored) {
      refused(request, fail(Errc::unavailable,
                            "the change was applied, but this node could not write it to disk: " +
                                durability.reason));
    } else if (durability.state == Durability::State::durable) {
      done(request, waiting.version.text());
    } else {
      done(request, waiting.version.text() + "; " + durability.reason +
                        ": the change is lost if nodes without it continue as the cluster");
    }
  }
  if (next && next != armed_) {
    node_.emit(ArmTimer{Timer::answer_deadline, *next});
  }
  armed_ = next;
}

void Clients::answer_idle() {
  const PlanReport& report = node_.replica().report();
  if (!node_.synced() || !report.idle || !node_.in_flight().empty() ||
      !node_.fencings().running().empty()) {
    return;
  }
  for (auto entry = waiting_.begin(); entry != waiting_.end();) {
    const auto& [request, waiting] = *entry++;
    if (waiting.stage == Stage::idle && waiting.position <= report.position) {
      done(request, join(report.blocked, "\n"));
    }
  }
}

void Clients::lost(const std::string& why) {
  for (auto entry = waiting_.begin(); entry != waiting_.end();) {
    const auto& [request, waiting] = *entry++;
    if (waiting.stage == Stage::held) {
      continue;
    }
    const std::string what = waiting.stage != Stage::idle
                                 ? "; the change may or may not have been applied. Check the "
                                   "current state before you retry"
                                 : "";
    refused(request, fail(Errc::unavailable, why + what));
  }
}

void Clients::refuse_held(const std::string& why) {
  for (const auto& [request, event] : std::exchange(held_, {})) {
    refused(request, fail(Errc::unavailable, why));
  }
}

void Clients::refuse_all(const std::string& why) {
  lost(why);
  refuse_held(why);
}

void Clients::check(Invariants& invariants) const {
  invariants.require(waiting_.size() <= kMax, "the pending requests keep their limit");
  invariants.require(held_.empty() || !node_.synced(), "a synced node holds no request");
}

}  // namespace mainstay::controller
