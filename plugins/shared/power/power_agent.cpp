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

namespace mainstay::power {
namespace {

using agent::ActionContext;
using agent::ActionResult;
using std::chrono::milliseconds;
using std::chrono::seconds;

/// The script gets the action after this time at the latest.
constexpr seconds kConnectTimeout{3};
constexpr milliseconds kPollInterval{50};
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

/// Requests the state until the device has reported it twice in a row.
ActionResult reach(PowerSwitch& device, Power wanted, Power state, seconds power_wait,
                   Clock::time_point deadline) {
  std::string problem;
  Clock::time_point next_request = Clock::now();
  std::optional<Clock::time_point> reached;
  while (Clock::now() < deadline) {
    if (state == wanted) {
      if (reached && Clock::now() - *reached >= kConfirmation) {
        return ActionResult::ok();
      }
      reached = reached.value_or(Clock::now());
      pause(kConfirmation, deadline);
    } else if (Clock::now() >= next_request) {
      reached.reset();
      const Status accepted = device.request(wanted, deadline);
      problem = accepted ? "" : ": " + accepted.error().context;
      next_request = Clock::now() + power_wait + (accepted ? kRepeatInterval : seconds(1));
      pause(power_wait, deadline);
    } else {
      reached.reset();
      pause(kPollInterval, deadline);
    }
    const Result<Power> read = device.read(deadline);
    state = read ? *read : Power::unknown;
    if (!read && Clock::now() < deadline) {
      problem = ": " + read.error().context;
    }
  }
  return ActionResult::failed(
      formatted("the fence device did not report power state '{}' before the timeout{}",
                wanted == Power::off ? "off" : "on", problem));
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

/// Without a script, a device that is slow or briefly silent gets the whole timeout.
Result<PowerAgent::Session> PowerAgent::open(const ActionContext& context) {
  if (const Status supported = check_values(context); !supported) {
    return supported.error();
  }
  const auto end = context.deadline() - kMargin;
  const auto deadline =
      can_run_script(context) ? std::min(Clock::now() + kConnectTimeout, end) : end;
  while (true) {
    const auto begin = Clock::now();
    Result<std::unique_ptr<PowerSwitch>> device = connect(context, deadline);
    const Result<Power> state = device ? (*device)->read(deadline) : device.error();
    if (state) {
      return Session{std::move(*device), *state};
    }
    // A prompt refusal is not repeated, because failed logins can lock the account.
    if (Clock::now() - begin < kConnectTimeout || Clock::now() >= deadline) {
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
  const seconds limit = seconds_of(context, "power_timeout").value_or(seconds(0));
  auto deadline = context.deadline() - kMargin;
  if (limit > seconds(0)) {
    deadline = std::min(deadline, Clock::now() + power_wait + limit);
  }
  return reach(*session->device, wanted, session->state, power_wait, deadline);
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

}  // namespace mainstay::power
