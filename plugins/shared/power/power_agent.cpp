// SPDX-License-Identifier: Apache-2.0
#include "plugins/shared/power/power_agent.h"

#include <netdb.h>

#include <algorithm>
#include <array>
#include <future>
#include <optional>
#include <thread>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/text.h"

namespace mainstay::power {
namespace {

using agent::ActionContext;
using agent::ActionResult;
using std::chrono::milliseconds;
using std::chrono::seconds;

/// The script gets the action if the device is silent for so long.
constexpr seconds kConnectTimeout{3};
constexpr milliseconds kMinPollInterval{50};
constexpr seconds kMaxPollInterval{1};
/// More could lock the account.
constexpr int kMaxRefusedLogins = 2;
/// Some BMCs report a wrong state once, so it must be read twice.
constexpr milliseconds kConfirmation{100};
constexpr seconds kRepeatInterval{5};
/// The agent host is killed at the action's deadline.
constexpr milliseconds kMargin{100};

/// Zero if it is not configured, and nothing if it is not a whole number of seconds.
std::optional<seconds> seconds_of(const ActionContext& context, const char* name) {
  const std::string_view text = context.configured(name).value_or("0");
  const auto value = parse_number<unsigned>(text);
  return value ? std::optional(seconds(*value)) : std::nullopt;
}

bool is_trimmed_by_script(std::string_view value) {
  return value.ends_with(' ') || value.ends_with('\t') ||
         (value.size() > 1 && value.starts_with('"') && value.ends_with('"'));
}

/// No device announces a change of the power state, so the callers poll.
void pause(Clock::duration length, Clock::time_point deadline) {
  std::this_thread::sleep_until(std::min(Clock::now() + length, deadline));
}

/// getaddrinfo() has no timeout, so it runs in a thread that may outlive the call.
Result<std::string> resolve(const std::string& host, Clock::time_point deadline) {
  std::packaged_task<std::string()> lookup([host] {
    addrinfo* found = nullptr;
    std::array<char, NI_MAXHOST> text{};
    if (::getaddrinfo(host.c_str(), nullptr, nullptr, &found) == 0) {
      ::getnameinfo(found->ai_addr, found->ai_addrlen, text.data(), text.size(), nullptr, 0,
                    NI_NUMERICHOST);
      ::freeaddrinfo(found);
    }
    return std::string(text.data());
  });
  std::future<std::string> answer = lookup.get_future();
  std::thread(std::move(lookup)).detach();
  std::string address =
      answer.wait_until(deadline) == std::future_status::ready ? answer.get() : "";
  if (address.empty()) {
    return fail(Errc::not_found, "cannot resolve " + host);
  }
  return address;
}

/// A fast device is detected at once, and a slow one gets no more queries than from the script.
Clock::duration poll_interval(Power state, Clock::duration waited) {
  constexpr int kShare = 5;
  return state == Power::unknown
             ? kMaxPollInterval
             : std::clamp<Clock::duration>(waited / kShare, kMinPollInterval, kMaxPollInterval);
}

/// The errors of a device during one action.
class Errors {
 public:
  void add(const Error& error) {
    last_ = ": " + error.context;
    refused_logins_ += error.code == Errc::permission_denied ? 1 : 0;
  }
  bool are_final() const { return refused_logins_ >= kMaxRefusedLogins; }
  ActionResult failure(Power wanted) const {
    return ActionResult::failed(formatted("the fence device did not report power state '{}'{}{}",
                                          wanted == Power::off ? "off" : "on",
                                          are_final() ? "" : " before the timeout", last_));
  }

 private:
  std::string last_;
  int refused_logins_ = 0;
};

/// Requests the state until the device has reported it twice in a row.
ActionResult reach(PowerSwitch& device, Power wanted, Power state, seconds power_wait,
                   Clock::time_point deadline) {
  constexpr Clock::time_point kNever = Clock::time_point::max();
  Errors errors;
  const Clock::time_point begin = Clock::now();
  Clock::time_point next_request = begin;
  Clock::time_point confirmed = kNever;
  while (Clock::now() < deadline && !errors.are_final()) {
    if (state == wanted) {
      if (Clock::now() >= confirmed) {
        return ActionResult::ok();
      }
      confirmed = std::min(confirmed, Clock::now() + kConfirmation);
      pause(kConfirmation, deadline);
    } else if (Clock::now() < next_request || state == Power::unknown) {
      confirmed = kNever;
      pause(poll_interval(state, Clock::now() - begin), deadline);
    } else if (const Status accepted = device.request(wanted, deadline); accepted) {
      confirmed = kNever;
      next_request = Clock::now() + power_wait + kRepeatInterval;
      pause(power_wait, deadline);
    } else {
      confirmed = kNever;
      errors.add(accepted.error());
      pause(power_wait + kMaxPollInterval, deadline);
    }
    const Result<Power> read = device.read(deadline);
    state = read ? *read : Power::unknown;
    if (!read && Clock::now() < deadline) {
      errors.add(read.error());
    }
  }
  return errors.failure(wanted);
}

}  // namespace

/// The script may succeed where the plugin cannot. Without it, a transient error stays one.
ActionResult PowerAgent::result_of(const ActionContext& context, const Error& error) const {
  return can_run_script(context) || error.code == make_error_code(Errc::unsupported)
             ? ActionResult::decline(error.context)
             : ActionResult::failed(error.context);
}

Status PowerAgent::check_values(const ActionContext& context) const {
  if (!seconds_of(context, "power_wait") || !seconds_of(context, "power_timeout")) {
    return fail(Errc::unsupported, "power_wait or power_timeout is not a whole number");
  }
  // The script uses the value that it reads last, which may be the target from pcmk_host_argument.
  for (const auto& [name, alias] : {std::pair("ip", "ipaddr"), std::pair("username", "login"),
                                    std::pair("password", "passwd")}) {
    const auto value = context.configured(name);
    if (value && context.configured(alias).value_or(*value) != *value) {
      return fail(Errc::unsupported, formatted("{} and {} have different values", name, alias));
    }
  }
  for (const auto& [name, value] : context.parameters()) {
    if (!std::string_view(name).starts_with("pcmk_") && is_trimmed_by_script(value)) {
      return fail(Errc::unsupported, formatted("{} is quoted or ends with a space", name));
    }
  }
  return check(context);
}

/// A device that has responded gets the whole timeout, because the script would be no faster.
/// Without a script, so does a silent one.
Result<PowerAgent::Session> PowerAgent::open(const ActionContext& context) {
  if (const Status supported = check_values(context); !supported) {
    return supported.error();
  }
  const auto end = context.deadline() - kMargin;
  const Result<std::string> address = resolve(parameter(context, "ip", "ipaddr"), end);
  if (!address) {
    return address.error();
  }
  const bool has_script = can_run_script(context);
  while (true) {
    const auto begin = Clock::now();
    Result<std::unique_ptr<PowerSwitch>> device =
        connect(context, *address, has_script ? std::min(begin + kConnectTimeout, end) : end);
    const Result<Power> state = device ? (*device)->read(end) : device.error();
    if (state) {
      return Session{std::move(*device), *state};
    }
    // A refusal is not repeated, because failed logins can lock the account.
    if (has_script || state.error().code == Errc::permission_denied ||
        Clock::now() - begin < kConnectTimeout || Clock::now() >= end) {
      return state.error();
    }
  }
}

ActionResult PowerAgent::validate_all(const ActionContext& context) {
  if (parameter(context, "ip", "ipaddr").empty()) {
    return ActionResult::misconfigured("parameter ip is required");
  }
  const Status supported = check_values(context);
  return supported ? ActionResult::ok() : result_of(context, supported.error());
}

ActionResult PowerAgent::monitor(const ActionContext& context) {
  const Result<Session> session = open(context);
  if (!session) {
    return result_of(context, session.error());
  }
  const bool is_off = context.action() == "status" && session->state == Power::off;
  return is_off ? ActionResult::not_running() : ActionResult::ok();
}

ActionResult PowerAgent::switch_to(Power wanted, const ActionContext& context) {
  const Result<Session> session = open(context);
  if (!session) {
    return result_of(context, session.error());
  }
  const seconds power_wait = seconds_of(context, "power_wait").value_or(seconds(0));
  return reach(*session->device, wanted, session->state, power_wait, context.deadline() - kMargin);
}

std::string parameter(const ActionContext& context, const char* name, const char* older_name) {
  return std::string(
      context.configured(name).value_or(context.configured(older_name).value_or("")));
}

std::optional<unsigned short> port_of(const ActionContext& context) {
  const auto port = parse_number<unsigned short>(context.parameter("ipport"));
  return port && std::to_string(*port) == context.parameter("ipport") ? port : std::nullopt;
}

bool is_enabled(std::string_view value) {
  const std::string word = lower_case(value);
  return word == "1" || word == "yes" || word == "on" || word == "true";
}

}  // namespace mainstay::power
