// SPDX-License-Identifier: Apache-2.0
// Pacemaker Explained, "Alerts". Instance attributes reach the agent under their own names.
#include "core/alerts/calls.h"

#include <algorithm>
#include <cctype>
#include <optional>
#include <string_view>
#include <utility>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/time.h"
#include "core/cib/duration.h"
#include "core/cib/settings.h"
#include "core/cib/value_kind.h"
#include "core/model/operation_codes.h"

namespace mainstay::alerts {
namespace {

using Variables = std::map<std::string, std::string>;

constexpr Duration kUsualTimeout{30'000};
constexpr const char* kUsualFormat = "%H:%M:%S.%06N";
/// Agents do nothing for a release of Pacemaker that they do not know.
constexpr const char* kPacemakerVersion = "2.1.5";

/// An event in the form that agents receive.
struct Message {
  const char* kind;
  const char* selection;  ///< the element that selects such events
  Variables variables;
};

Message message_of(const model::NodeEvent& event) {
  return {"node",
          "select_nodes",
          {{"node", event.node.name},
           {"nodeid", std::to_string(event.node.id)},
           {"desc", event.present ? "member" : "lost"}}};
}

Message message_of(const model::FencingEvent& event) {
  const std::string reason = event.reason.empty() ? "" : " (" + event.reason + ")";
  return {
      "fencing",
      "select_fencing",
      {{"node", event.target},
       {"task", event.action},
       {"rc", event.succeeded ? "0" : "1"},
       {"desc", formatted("Operation {} of {} by {} for {}@{}: {}{}", event.action, event.target,
                          event.delegate.empty() ? "<no-one>" : event.delegate, event.client,
                          event.origin, event.succeeded ? "OK" : "Error", reason)}}};
}

Message message_of(const model::ResourceEvent& event) {
  const int status = static_cast<int>(event.status);
  const bool done = event.status == model::OperationStatus::done;
  return {"resource",
          "select_resources",
          {{"node", event.node},
           {"rsc", event.resource},
           {"task", event.task},
           {"interval", std::to_string(event.interval.count())},
           {"target_rc", std::to_string(event.expected_rc)},
           {"rc", std::to_string(event.rc)},
           {"status", std::to_string(status)},
           {"exec_time", std::to_string(event.took.count())},
           {"desc", done ? model::exit_code_text(event.rc) : model::status_code_text(status)}}};
}

Message message_of(const model::AttributeEvent& event) {
  return {"attribute",
          "select_attributes",
          {{"node", event.node.name},
           {"nodeid", std::to_string(event.node.id)},
           {"attribute_name", event.name},
           {"attribute_value", event.value.value_or("")}}};
}

/// A probe with the expected result causes no alert.
bool is_worth_reporting(const model::ClusterEvent& event) {
  const auto* of_resource = std::get_if<model::ResourceEvent>(&event);
  return of_resource == nullptr || of_resource->task != "monitor" ||
         of_resource->interval > Duration{0} || of_resource->rc != of_resource->expected_rc;
}

/// Without any selection: all but attributes.
bool is_selected(const pugi::xml_node& alert, const Message& message) {
  const pugi::xml_node select = alert.child("select");
  const bool of_attribute = std::string_view(message.kind) == "attribute";
  if (!select.first_child()) {
    return !of_attribute;
  }
  const pugi::xml_node wanted = select.child(message.selection);
  if (!of_attribute || !wanted.child("attribute")) {
    return !wanted.empty();
  }
  return !wanted
              .find_child_by_attribute("attribute", "name",
                                       message.variables.at("attribute_name").c_str())
              .empty();
}

/// The settings of an alert for all its calls, or of one recipient.
struct Settings {
  bool enabled = true;
  Duration timeout = kUsualTimeout;
  std::string format = kUsualFormat;
  Variables own;

  void read(const cib::Settings& configured, const pugi::xml_node& from) {
    for (const auto& [name, value] : configured.values_of(from, "instance_attributes")) {
      if (!name.empty() && !name.contains('=')) {
        own[name] = value;
      }
    }
    for (const auto& [name, value] : configured.values_of(from, "meta_attributes")) {
      read_meta(name, value);
    }
  }

 private:
  void read_meta(std::string_view name, const std::string& value) {
    if (name == "enabled") {
      enabled = enabled && cib::parse_boolean(value).value_or(false);
    } else if (name == "timestamp-format") {
      format = value;
    } else if (name == "timeout") {
      const std::optional<Duration> length = cib::parse_duration(value);
      timeout = length && *length > Duration{0} ? *length : kUsualTimeout;
    }
  }
};

Call call_of(const pugi::xml_node& alert, const Settings& settings, const Message& message,
             WallTime when) {
  Call call{.alert = alert.attribute("id").value(),
            .path = alert.attribute("path").value(),
            .timeout = settings.timeout,
            .environment = message.variables};
  const auto seconds = std::chrono::floor<std::chrono::seconds>(when);
  const std::chrono::microseconds fraction = when - seconds;
  call.environment["kind"] = message.kind;
  call.environment["version"] = kPacemakerVersion;
  call.environment["timestamp"] = timestamp(settings.format, when);
  call.environment["timestamp_epoch"] = std::to_string(seconds.time_since_epoch().count());
  call.environment["timestamp_usec"] = formatted("{:06}", fraction.count());
  return call;
}

/// Scripts for ocf:pacemaker:ClusterMon know the variables by their older name.
Variables named(const Variables& variables, const Variables& own) {
  Variables all;
  for (const auto& [name, value] : variables) {
    all["CRM_alert_" + name] = value;
    all["CRM_notify_" + name] = value;
  }
  for (const auto& [name, value] : own) {
    all[name] = value;
  }
  return all;
}

}  // namespace

std::string timestamp(const std::string& format, WallTime when) {
  constexpr std::size_t kDigits = 9;
  const auto seconds = std::chrono::floor<std::chrono::seconds>(when);
  const std::string fraction = formatted("{:09}", std::chrono::nanoseconds(when - seconds).count());
  std::string pattern;
  for (std::size_t at = 0; at < format.size();) {
    std::size_t end = at + 1;
    if (format[at] == '%') {
      std::size_t digits = 0;
      while (end < format.size() && std::isdigit(static_cast<unsigned char>(format[end])) != 0) {
        digits = std::min(kDigits, digits * 10 + static_cast<std::size_t>(format[end++] - '0'));
      }
      if (end < format.size() && format[end] == 'N') {
        pattern += fraction.substr(0, digits == 0 ? kDigits : digits);
        at = end + 1;
        continue;
      }
      end = std::min(end + 1, format.size());
    }
    pattern += format.substr(at, end - at);
    at = end;
  }
  return date_text(seconds, Zone::local, pattern.c_str());
}

std::vector<Call> calls_for(const cib::Document& cib, const model::ClusterEvent& event,
                            WallTime when, std::uint64_t& sequence) {
  const pugi::xml_node alerts = cib.root().child("configuration").child("alerts");
  if (!alerts.first_child() || !is_worth_reporting(event)) {
    return {};
  }
  const Message message = std::visit([](const auto& what) { return message_of(what); }, event);
  const cib::Settings configured(cib);
  std::vector<Call> calls;
  const auto add = [&](const pugi::xml_node& alert, const Settings& settings,
                       const char* recipient) {
    Call call = call_of(alert, settings, message, when);
    call.environment["recipient"] = recipient;
    call.environment["node_sequence"] = std::to_string(++sequence);
    call.environment = named(call.environment, settings.own);
    calls.push_back(std::move(call));
  };
  for (const pugi::xml_node& alert : alerts.children("alert")) {
    Settings settings;
    settings.read(configured, alert);
    if (!settings.enabled || !is_selected(alert, message)) {
      continue;
    }
    if (!alert.child("recipient")) {
      add(alert, settings, "");
    }
    for (const pugi::xml_node& recipient : alert.children("recipient")) {
      Settings its = settings;
      its.read(configured, recipient);
      if (its.enabled) {
        add(alert, its, recipient.attribute("value").value());
      }
    }
  }
  return calls;
}

}  // namespace mainstay::alerts
