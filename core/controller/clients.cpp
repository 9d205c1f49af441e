// SPDX-License-Identifier: Apache-2.0
// See clients.h.
#include "core/controller/clients.h"

#include <algorithm>
#include <utility>

namespace mainstay::controller {

std::vector<Event> Clients::release() {
  std::vector<Event> events;
  for (auto& [request, event] : std::exchange(held_, {})) {
    waiting_.erase(request);
    events.push_back(std::move(event));
  }
  return events;
}

void Clients::forget(std::uint64_t request) {
  waiting_.erase(request);
  std::erase_if(held_, [request](const auto& entry) { return entry.first == request; });
}

std::vector<Effect> Clients::done(std::uint64_t request, std::string detail) {
  if (waiting_.erase(request) == 0) {
    return {};
  }
  return {Reply{.request = request, .error = std::nullopt, .detail = std::move(detail)}};
}

void Clients::await_storage(std::uint64_t request, const cib::Version& version,
                            TimePoint deadline) {
  if (const auto found = waiting_.find(request); found != waiting_.end()) {
    found->second = {.stage = Stage::applied, .version = version, .deadline = deadline};
  }
}

std::vector<Effect> Clients::answer_stored(
    const std::function<Durability(const cib::Version&)>& assess, TimePoint now) {
  std::vector<Effect> effects;
  for (auto entry = waiting_.begin(); entry != waiting_.end();) {
    const auto here = entry++;
    const Waiting& waiting = here->second;
    if (waiting.stage != Stage::applied) {
      continue;
    }
    const Durability durability = assess(waiting.version);
    if (durability.state == Durability::State::pending && now < waiting.deadline) {
      continue;
    }
    Reply reply{.request = here->first, .error = std::nullopt, .detail = waiting.version.text()};
    if (durability.state == Durability::State::not_stored) {
      reply.error = fail(
          Errc::unavailable,
          "the change was applied, but this node could not write it to disk: " + durability.reason);
    } else if (durability.state != Durability::State::durable) {
      reply.detail += "; " + durability.reason +
                      ": the change is lost if nodes without it continue as the cluster";
    }
    effects.emplace_back(std::move(reply));
    waiting_.erase(here);
  }
  return effects;
}

std::optional<TimePoint> Clients::next_deadline() const {
  std::optional<TimePoint> next;
  for (const auto& [request, waiting] : waiting_) {
    if (waiting.stage == Stage::applied) {
      next = std::min(next.value_or(waiting.deadline), waiting.deadline);
    }
  }
  return next;
}

std::vector<Effect> Clients::refused(std::uint64_t request, const Error& error) {
  if (waiting_.erase(request) == 0) {
    return {};
  }
  return {Reply{.request = request, .error = error, .detail = {}}};
}

std::vector<Effect> Clients::idle(std::uint64_t position, const std::string& detail) {
  std::vector<Effect> effects;
  for (auto entry = waiting_.begin(); entry != waiting_.end();) {
    const auto here = entry++;
    if (here->second.stage == Stage::idle && here->second.position <= position) {
      effects.emplace_back(Reply{.request = here->first, .error = std::nullopt, .detail = detail});
      waiting_.erase(here);
    }
  }
  return effects;
}

std::vector<Effect> Clients::lost(const std::string& why) {
  std::vector<Effect> effects;
  for (auto entry = waiting_.begin(); entry != waiting_.end();) {
    const auto here = entry++;
    if (here->second.stage == Stage::held) {
      continue;
    }
    const std::string what = here->second.stage != Stage::idle
                                 ? "; the change may or may not have been applied. Check the "
                                   "current state before you retry"
                                 : "";
    effects.emplace_back(
        Reply{.request = here->first, .error = fail(Errc::unavailable, why + what), .detail = {}});
    waiting_.erase(here);
  }
  return effects;
}

std::vector<Effect> Clients::refuse_held(const std::string& why) {
  std::vector<Effect> effects;
  for (const auto& [request, event] : std::exchange(held_, {})) {
    waiting_.erase(request);
    effects.emplace_back(
        Reply{.request = request, .error = fail(Errc::unavailable, why), .detail = {}});
  }
  return effects;
}

}  // namespace mainstay::controller
