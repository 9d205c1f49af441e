// SPDX-License-Identifier: Apache-2.0
#include "core/remote/remote_controller.h"

#include <algorithm>
#include <set>

#include "core/base/format.h"
#include "core/base/unix_time.h"
#include "core/cib/remote_nodes.h"
#include "core/fencing/device.h"

namespace mainstay::remote {

namespace link = controller::link;
using controller::Log;

namespace {

constexpr std::uint64_t kAttributeTimer = 1;
constexpr std::uint64_t kLeaveTimer = 2;
constexpr std::size_t kMaxReports = 10'000;
/// How long a shutdown waits for a session. A node that leaves without one is fenced.
constexpr Duration kLeaveTimeout{30'000};

}  // namespace

std::vector<controller::Effect> RemoteController::handle(const controller::Event& event, Now now) {
  if (!has_left_) {
    now_ = now;
    std::visit([this](const auto& what) { this->on(what); }, event);
    report_attributes();
    send_reports();
    leave_if_due();
  }
  return std::exchange(out_, {});
}

void RemoteController::emit(std::vector<controller::Effect> effects) {
  std::move(effects.begin(), effects.end(), std::back_inserter(out_));
}

void RemoteController::send(std::uint64_t link, const link::Message& message) {
  out_.emplace_back(controller::SendOnLink{link, link::to_frame(message)});
}

/// An action that has not begun may still start a resource.
bool RemoteController::runs_resources() const {
  return !host_.started().empty() ||
         std::ranges::any_of(actions_, [](const auto& action) { return action.second == 0; });
}

bool RemoteController::has_contact(TimePoint now) const {
  return is_resumed_ && now - last_contact_ <= 2 * link::kHeartbeat;
}

bool RemoteController::may_feed_watchdog(TimePoint now) const {
  return has_contact(now) || !runs_resources();
}

// Sessions

void RemoteController::on(const controller::LinkFrame& event) {
  // The network may have delayed an order until the cluster has taken this node for fenced. Its
  // watchdog does not prevent that while it runs nothing.
  if (event.link == link_ && now_.steady - last_contact_ > link::kSilence + link::kHeartbeat) {
    end_session("the cluster node was silent for too long");
    return;
  }
  if (event.frame.empty()) {
    last_contact_ = event.link == link_ ? now_.steady : last_contact_;
    return;
  }
  const Result<link::Message> message = link::from_frame(event.frame);
  if (!message) {
    refuse(event.link, message.error().context);
    return;
  }
  const bool is_in_turn = is_resumed_ != std::holds_alternative<link::Resume>(*message) ||
                          std::holds_alternative<link::Release>(*message);
  if (const auto* request = std::get_if<link::Open>(&*message);
      request != nullptr && event.link != link_) {
    open(event, *request);
  } else if (event.link == link_ && is_in_turn) {
    std::visit([this](const auto& what) { this->take(what); }, *message);
  } else {
    refuse(event.link, "the cluster node sent an unexpected message");
  }
}

void RemoteController::on(const controller::LinkClosed& event) {
  if (event.link == link_) {
    end_session(event.reason);
  }
}

void RemoteController::open(const controller::LinkFrame& event, const link::Open& request) {
  if (!name_.empty() && event.identity != name_ &&
      (link_ != 0 || (!is_released_ && runs_resources()))) {
    refuse(
        event.link,
        formatted(
            "this host is already remote node {}. Check the address of the connection resource {}",
            name_, event.identity));
    return;
  }
  if (request.is_knock && leaving_since_) {
    out_.emplace_back(controller::CloseLink{event.link});
    return;
  }
  if (!request.is_knock) {
    if (link_ != 0) {
      send(link_, link::Superseded{});
      end_session("another cluster node has connected");
    }
    if (std::exchange(name_, event.identity) != event.identity) {
      history_.clear();
    }
    link_ = event.link;
    last_contact_ = now_.steady;
    ++sessions_;
  }
  std::vector<std::string> started = host_.started();
  started.resize(std::min(started.size(), link::kMaxStarted));
  send(event.link, controller::Welcome{.level = std::min(request.level, link::kLevel),
                                       .boot = host_.boot,
                                       .life = host_.life,
                                       .session = sessions_,
                                       .history = history_,
                                       .acknowledged = acknowledged_,
                                       .actions = actions_,
                                       .runs_resources = runs_resources(),
                                       .started = std::move(started)});
}

void RemoteController::refuse(std::uint64_t link, const std::string& reason) {
  out_.emplace_back(
      Log{LogLevel::warning, "remote_link_refused", "refused a connection", {{"reason", reason}}});
  send(link, link::Refusal{reason});
  if (link == link_) {
    end_session(reason);
  } else {
    out_.emplace_back(controller::CloseLink{link});
  }
}

void RemoteController::end_session(const std::string& reason) {
  out_.emplace_back(controller::CloseLink{std::exchange(link_, 0)});
  primary_checks_.clear();
  if (std::exchange(is_resumed_, false)) {
    out_.emplace_back(Log{LogLevel::notice,
                          "remote_session_ended",
                          "the connection to the cluster has ended",
                          {{"reason", reason}}});
    out_.emplace_back(controller::SetServiceStatus{"Waiting for the cluster"});
  }
}

void RemoteController::take(const link::Resume& message) {
  if (message.history == history_) {
    take(link::Acknowledge{message.applied});
  }
  for (const link::Adopt& written : message.written) {
    take(written);
  }
  if (message.history != history_) {
    begin_history(message.history);
  }
  if (std::exchange(is_released_, false)) {
    attributes_.forget_told();
  }
  sent_ = acknowledged_;
  is_resumed_ = true;
  last_contact_ = now_.steady;
  host_.relies_on_watchdog = host_.relies_on_watchdog || offered_watchdog_.value_or(false);
  out_.emplace_back(Log{
      LogLevel::notice, "remote_session_started", "the cluster has connected", {{"node", name_}}});
  out_.emplace_back(controller::SetServiceStatus{"In the cluster as " + name_});
}

/// The cluster probes the resources. The executor runs each probe after the resource's last action.
void RemoteController::begin_history(std::string history) {
  history_ = std::move(history);
  emit(local_.abandon());
  for (const Report& report : reports_) {
    if (!report.attribute.empty() && !attributes_.contains(report.attribute)) {
      attributes_.set({.name = report.attribute, .value = std::nullopt}, now_.steady);
    }
  }
  reports_.clear();
  actions_.clear();
  acknowledged_ = 0;
  attributes_.forget_told();
}

void RemoteController::take(const link::Release&) {
  is_released_ = true;
  host_.relies_on_watchdog = false;
  end_session("the connection resource was stopped");
}

void RemoteController::take(const link::Relay& message) {
  out_.emplace_back(controller::Relayed{link_, name_, message.id, message.body});
}

// Actions and attributes

void RemoteController::take(const link::Run& message) {
  const controller::DispatchedAction& action = message.action;
  if (!actions_.emplace(action.key, 0).second) {
    return;
  }
  if (action.task == model::Task::cancel) {
    report(local_.cancel(action, out_), action.key);
    return;
  }
  emit(local_.order(action, now_.steady));
  if (auto assumed = local_.assumed(action)) {
    report(std::move(*assumed), action.key);
  }
}

void RemoteController::on(const controller::OperationFinished& event) {
  if (const auto result = local_.finished(event.outcome, now_.steady, out_)) {
    report(*result, result->action.key);
  }
  answer_primary_checks();
}

void RemoteController::take(const link::CheckPrimary& message) {
  primary_checks_[message.resource] = {message, local_.next_call()};
  on(controller::ResourceChanged{message.resource});
}

void RemoteController::answer_primary_checks() {
  for (auto each = primary_checks_.begin(); each != primary_checks_.end();) {
    const auto& [resource, check] = *each;
    if (local_.last_found_promoted(resource) >= check.since) {
      send(link_, link::PrimaryWorks{check.request});
      each = primary_checks_.erase(each);
    } else {
      ++each;
    }
  }
}

void RemoteController::take(const link::Align& message) {
  const std::set<std::string> recurring(message.recurring.begin(), message.recurring.end());
  emit(local_.keep_only([&](const controller::DispatchedAction& action) {
    return actions_.contains(action.key) ||
           recurring.contains(
               cib::operation_key(action.resource, action.task.name(), action.interval));
  }));
  local_.report_again([&](const std::string& resource) {
    return std::ranges::count(message.failed, resource) == 0 &&
           std::ranges::count(reports_, resource, &Report::resource) == 0;
  });
  send(link_, link::Started{host_.started()});
  emit({controller::GuardUnits{message.units}});

  // In maintenance mode, the cluster may stop while resources keep running here.
  is_in_maintenance_ = message.is_in_maintenance;
  const bool offers = host_.watchdog.count() > 0 && !is_in_maintenance_;
  host_.relies_on_watchdog = host_.relies_on_watchdog || offers;
  if (std::exchange(offered_watchdog_, offers) != offers) {
    attributes_.set(
        {.name = fencing::kWatchdogAttribute,
         .value = offers ? std::optional(std::to_string(host_.watchdog.count())) : std::nullopt},
        now_.steady);
  }
}

/// A report that the cluster has not applied yet is ordered after that change.
void RemoteController::take(const link::Adopt& message) {
  if (std::ranges::count(reports_, message.name, &Report::attribute) > 0) {
    return;
  }
  attributes_.adopt(message.name, message.has_value ? std::optional(message.value) : std::nullopt,
                    message.is_private);
  save_attributes(attributes_.public_values());
}

/// If the cluster's daemons restart at the same time, no other copy of the attributes remains.
void RemoteController::save_attributes(std::map<std::string, std::string> values) {
  values.erase("shutdown");
  values.erase(fencing::kWatchdogAttribute);
  if (values != saved_attributes_) {
    saved_attributes_ = values;
    out_.emplace_back(controller::SaveRestartRecord{
        controller::encode(controller::RestartRecord{.attributes = std::move(values)})});
  }
}

void RemoteController::on(const controller::Restarted& event) {
  saved_attributes_ = controller::decode_restart_record(event.record).attributes;
  for (const auto& [name, value] : saved_attributes_) {
    attributes_.adopt(name, value, false);
  }
}

void RemoteController::take(const link::Hint& message) {
  on(controller::ResourceChanged{message.resource});
}

void RemoteController::on(const controller::ResourceChanged& event) {
  emit(local_.changed(event.resource, now_.steady));
}

void RemoteController::on(const controller::AttributeSet& event) {
  if (!model::defect(event.update).empty() || !attributes_.set(event.update, now_.steady)) {
    out_.emplace_back(
        Log{LogLevel::warning,
            "remote_attribute_refused",
            "cannot set a transient node attribute: it is invalid, or this node has too many",
            {{"name", event.update.name}}});
  }
  save_attributes(attributes_.public_values());
}

void RemoteController::on(const controller::AgentsChanged&) {
  have_agents_changed_ = true;
}

void RemoteController::on(const controller::TimerFired& event) {
  emit(local_.timer_fired(event.timer, now_.steady));
}

// Reports

void RemoteController::report(controller::Message message, const std::string& key) {
  Report& added = reports_.emplace_back();
  if (const auto* result = std::get_if<controller::OperationResult>(&message)) {
    added.resource = result->action.resource;
  } else if (const auto* update = std::get_if<controller::NodeAttribute>(&message)) {
    added.attribute = update->name;
  }
  if (const auto action = actions_.find(key); action != actions_.end() && action->second == 0) {
    action->second = acknowledged_ + reports_.size();
    added.key = key;
  }
  added.envelope = controller::encode({.session = {}, .sent = {}, .message = std::move(message)});
}

bool RemoteController::has_unsent(const std::string& attribute) const {
  const std::uint64_t sent = is_resumed_ ? sent_ - acknowledged_ : 0;
  return std::ranges::count(reports_.begin() + static_cast<std::ptrdiff_t>(sent), reports_.end(),
                            attribute, &Report::attribute) > 0;
}

void RemoteController::take(const link::Acknowledge& message) {
  for (; acknowledged_ < message.number && !reports_.empty(); ++acknowledged_) {
    actions_.erase(reports_.front().key);
    reports_.pop_front();
  }
  sent_ = std::max(sent_, acknowledged_);
}

/// An update precedes the result of its action, also without a session.
void RemoteController::report_attributes() {
  if (history_.empty() || is_released_) {
    return;  // The next session begins with all attributes.
  }
  // Only the cluster has the current values. No attribute can have this one.
  const auto unknown = [](const std::string&) { return std::optional<std::string>("\n"); };
  for (model::AttributeUpdate& update : attributes_.due(now_.steady, unknown)) {
    report(controller::NodeAttribute{name_, std::move(update.name), std::move(update.value), 0,
                                     update.is_private, update.dampening});
  }
  if (const auto next = attributes_.next()) {
    out_.emplace_back(controller::ArmTimer{kAttributeTimer, *next});
  }
}

void RemoteController::send_reports() {
  if (reports_.size() > kMaxReports) {
    end_session("too many results are waiting for the cluster");
    begin_history("");
  }
  if (!is_resumed_ || host_.has_queued_writes()) {
    return;
  }
  for (; sent_ - acknowledged_ < std::min(reports_.size(), link::kWindow); ++sent_) {
    send(link_, link::Report{sent_ + 1, reports_[sent_ - acknowledged_].envelope});
  }
  if (reports_.empty()) {
    host_.relies_on_watchdog = offered_watchdog_.value_or(host_.relies_on_watchdog);
    if (std::exchange(have_agents_changed_, false)) {
      send(link_, link::AgentsInstalled{});
    }
  }
}

// Shutdown

void RemoteController::on(const controller::ShutdownRequested&) {
  if (leaving_since_) {
    return;
  }
  leaving_since_ = now_.steady;
  if (!is_in_maintenance_) {
    attributes_.set({.name = "shutdown", .value = std::to_string(to_unix_seconds(now_.wall))},
                    now_.steady);
  }
}

void RemoteController::leave_if_due() {
  if (!leaving_since_) {
    return;
  }
  const bool is_unused = is_released_ || (sessions_ == 0 && !runs_resources());
  const TimePoint limit = std::max(*leaving_since_, last_contact_) + kLeaveTimeout;
  const bool is_free = (is_unused && link_ == 0) ||
                       (is_in_maintenance_ && !relies_on_watchdog() && actions_.empty());
  if (!is_free && now_.steady < limit) {
    out_.emplace_back(controller::ArmTimer{kLeaveTimer, limit});
    return;
  }
  if (!is_free && runs_resources()) {
    out_.emplace_back(Log{LogLevel::error,
                          "shutdown_incomplete",
                          "leaving the cluster although resources may still be active on this node",
                          {{"reason", "the cluster has not connected"}}});
  }
  if (!runs_resources()) {
    save_attributes({});
  }
  has_left_ = true;
  out_.emplace_back(
      controller::Left{.watchdog_withdrawn = !relies_on_watchdog() || !runs_resources()});
}

void RemoteController::check(Invariants& invariants) const {
  local_.check(invariants);
  invariants.require(!is_resumed_ || link_ != 0, "a session has a link");
  invariants.require(
      !is_resumed_ || (sent_ >= acknowledged_ && sent_ - acknowledged_ <= reports_.size()),
      "a report is kept from its sending until its acknowledgement");
}

}  // namespace mainstay::remote
