// SPDX-License-Identifier: Apache-2.0
#include "core/controller/fencing/device_checks.h"

#include <algorithm>
#include <ranges>
#include <sstream>

#include "core/agent/fence_meta.h"
#include "core/base/format.h"
#include "core/controller/wire/link_protocol.h"
#include "core/fencing/choice.h"

namespace mainstay::controller {
namespace {

/// A private attribute of the asking node, for one moment: "DEVICE DISTRUST TARGET SESSION".
constexpr const char* kReportedOff = "#reported-off";
constexpr Duration kInterval{60'000};
constexpr Duration kIntervalPerCheck{5'000};
/// Changes often come in a series, and each plan reads the configuration.
constexpr Duration kPlanDelay{1'000};
constexpr Duration kTimeout{20'000};

}  // namespace

std::map<std::string, std::string> DeviceChecks::sessions() const {
  std::map<std::string, std::string> all;
  for (const auto& member : node_.nodes().members() | std::views::values) {
    all[member.name] = member.session;
  }
  for (const std::string& name : node_.remotes().definitions() | std::views::keys) {
    const RemoteNode* remote = node_.remotes().find(name);
    if (remote != nullptr && remote->is<remote_state::Connected>() &&
        !node_.remotes().is_guest(name)) {
      all[name] = std::to_string(remote->round);
    }
  }
  return all;
}

void DeviceChecks::advance() {
  const TimePoint now = node_.now().steady;
  // A query must not occupy a device that a fencing operation needs.
  const bool may_query = node_.is<InCluster>() && node_.synced() &&
                         node_.supports(Feature::device_checks) &&
                         node_.settings().cluster().fencing_enabled &&
                         node_.fencings().running().empty() && node_.fencings().power_ons().empty();
  if (std::exchange(position_, node_.replica().position()) != node_.replica().position()) {
    if (Setting setting{node_.replica().configurations().digest(), sessions()};
        setting != setting_) {
      setting_ = std::move(setting);
      next_plan_ = next_plan_.value_or(now + kPlanDelay);
    }
  }
  // A query is never cancelled, because that would end the agent host and its other actions.
  if (!node_.is<InCluster>() || !node_.synced()) {
    call_.reset();
  }
  if (!may_query) {
    suspicions_.clear();
    return;
  }
  confirm_suspicions();
  if (next_plan_ && *next_plan_ <= now && !call_) {
    plan();
  }
  if (!next_plan_ && !call_ && !checks_.empty() && checks_.front().due <= now) {
    query(checks_.front());
  }
  std::optional<TimePoint> next = call_ ? std::nullopt : next_plan_;
  if (!next && !call_ && !checks_.empty()) {
    next = checks_.front().due;
  }
  for (const Suspicion& suspicion : suspicions_ | std::views::values) {
    next = std::min(next.value_or(suspicion.due), suspicion.due);
  }
  if (next && std::exchange(armed_, next) != next) {
    node_.emit(ArmTimer{device_check, *next});
  }
}

/// A check keeps its time unless its device or its target has changed.
void DeviceChecks::plan() {
  next_plan_.reset();
  const std::deque<Check> former = std::exchange(checks_, {});
  const std::string& self = node_.self().name;
  for (const auto& [target, session] : setting_.second) {
    const auto config = target == self
                            ? fencing::FencingConfig{}
                            : fencing::read_fencing_config(node_.cib(), target, node_.now().local(),
                                                           {}, fencing::Places::for_queries)
                                  .value_or(fencing::FencingConfig{});
    for (const fencing::Device& device : config.devices) {
      if (device.places.empty() || std::ranges::min(device.places) != self ||
          !fencing::is_worth_checking(device, config, target)) {
        continue;
      }
      const auto same = std::ranges::find_if(former, [&](const Check& old) {
        return old.target == target && old.session == session && old.device.id == device.id &&
               old.device.parameters == device.parameters;
      });
      checks_.push_back(
          {device, target, session, same == former.end() ? node_.now().steady : same->due});
    }
  }
  std::ranges::stable_sort(checks_, {}, &Check::due);
}

void DeviceChecks::query(const Check& check) {
  const fencing::Device device = fencing::as_on_node(check.device, node_.self().name);
  const std::string list = check.is_listed ? "" : fencing::query_of(device);
  model::ActionRequest request =
      fencing::request_for(device, check.target, list.empty() ? "status" : list, kTimeout);
  if (list.empty()) {
    request.meta[agent::kExpectsOffMeta] = "true";
  }
  request.resource = device.id;  // So it waits for the monitor, as a device may allow one session.
  call_ = request.call_id = next_call_++;
  node_.emit(RunAction{std::move(request)});
}

void DeviceChecks::finished(const model::ActionOutcome& outcome) {
  if (call_ != outcome.call_id) {
    return;
  }
  call_.reset();
  Check check = std::move(checks_.front());
  checks_.pop_front();
  const std::string& self = node_.self().name;
  const bool succeeded = outcome.status == model::OperationStatus::done && outcome.exit_code == 0;
  const bool was_list =
      !check.is_listed && !fencing::query_of(fencing::as_on_node(check.device, self)).empty();
  check.is_listed = was_list && succeeded;
  if (check.is_listed) {
    checks_.push_front(std::move(check));
    return;
  }
  const std::string name = fencing::kDistrustPrefix + check.device.id;
  const std::string distrust = fencing::distrust_of(check.device);
  const auto present = node_.attributes().value(check.target, name);
  if (succeeded && present != distrust) {
    const std::string report =
        formatted("{} {} {} {}", check.device.id, distrust, check.target, check.session);
    node_.send(
        NodeAttribute{.node = self, .name = kReportedOff, .value = report, .is_private = true});
    node_.send(NodeAttribute{.node = self, .name = kReportedOff, .value = {}, .is_private = true});
  } else if (present && outcome.exit_reason == agent::kIsPoweredOn) {
    node_.send(NodeAttribute{.node = check.target, .name = name, .value = {}});
  }
  const auto count = static_cast<Duration::rep>(checks_.size());
  check.due = node_.now().steady + std::max(kInterval, kIntervalPerCheck * count);
  checks_.push_back(std::move(check));
}

void DeviceChecks::note(const NodeAttribute& update) {
  if (update.name != kReportedOff || !update.value || node_.remotes().is_remote(update.node)) {
    return;
  }
  std::string device;
  std::string distrust;
  std::string target;
  std::string session;
  std::istringstream(*update.value) >> device >> distrust >> target >> session;
  const RemoteNode* remote = node_.remotes().find(target);
  const auto* const connected =
      remote == nullptr ? nullptr : std::get_if<remote_state::Connected>(&remote->state);
  if (target == node_.self().name ||
      (connected != nullptr && connected->holder == node_.self().name)) {
    const Duration wait =
        connected == nullptr ? Duration{0} : link::kSilence + 2 * link::kHeartbeat;
    suspicions_.insert_or_assign(target + " " + device,
                                 Suspicion{{target, fencing::kDistrustPrefix + device, distrust},
                                           session,
                                           node_.now().steady + wait});
  }
}

void DeviceChecks::confirm_suspicions() {
  std::erase_if(suspicions_, [this](const auto& each) {
    const Suspicion& suspicion = each.second;
    if (suspicion.due > node_.now().steady) {
      return false;
    }
    if (sessions()[suspicion.distrust.node] == suspicion.session) {
      node_.note(LogLevel::error, "fence_device_distrusted",
                 "a fence device reports a running node as powered off; not using it for that node",
                 {{"node", suspicion.distrust.node},
                  {"device", suspicion.distrust.name.substr(
                                 std::string_view(fencing::kDistrustPrefix).size())}});
      node_.send(suspicion.distrust);
    }
    return true;
  });
}

}  // namespace mainstay::controller
