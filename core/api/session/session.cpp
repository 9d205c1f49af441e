// SPDX-License-Identifier: Apache-2.0
#include "core/api/session/session.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "core/api/session/password.h"
#include "core/api/session/trusted_hosts.h"
#include "core/api/transport/invitation.h"
#include "core/base/audit.h"
#include "core/base/json.h"
#include "core/ipc/json_fields.h"

namespace mainstay::api {
namespace {

constexpr const char* kLoginRefused =
    "incorrect user name or password, or this account is not permitted to log in";

AuditEntry read_order(const Json& outcome) {
  const bool well = ipc::number(outcome, "exit_status") == 0;
  return {.user = {},
          .did = ipc::text(outcome, "did"),
          .result = well ? "done" : "refused",
          .reason = well ? "" : ipc::text(outcome, "complaints")};
}

constexpr int kReportFd = 3;
constexpr std::size_t kMaxCommandOutput = 32UL << 20U;
constexpr std::size_t kMaxReport = 1UL << 20U;

/// A command that crashed has written no report; its stderr is then the only explanation.
CommandResult command_result(const Result<ProcessResult>& result, const UniqueFd& report) {
  if (!result) {
    return {.report = {.messages = {result.error().context}}};
  }
  ipc::CommandReport fallback;
  if (!result->errors.empty()) {
    fallback.messages = {result->errors.substr(0, kMaxReport)};
  }
  return {
      .exit_status = result->exit_status,
      .output = result->output,
      .report = ipc::decode_command_report(os::content_of(report, kMaxReport)).value_or(fallback)};
}

}  // namespace

Session::Session(boost::asio::io_context& io, ipc::FrameSocket::Socket gate, Settings settings)
    : io_(io),
      settings_(std::move(settings)),
      gate_(std::make_shared<ipc::FrameSocket>(std::move(gate), kMaxMessage)),
      watch_(io, settings_.control_socket,
             [this](const std::string& version) { notify(Changed{version}); }) {
  gate_->start({.on_frame =
                    [this](const std::string& frame) {
                      const auto message = decode_to_session(frame);
                      if (message) {
                        on_message(*message);
                      } else {
                        io_.stop();
                      }
                    },
                .on_end = [this] { io_.stop(); }});
}

void Session::on_message(const ToSession& message) {
  const auto* const login = std::get_if<Login>(&message);
  const auto* const host = std::get_if<HostLogin>(&message);
  const auto* const request = std::get_if<ApiRequest>(&message);
  const auto* const watch = std::get_if<Watch>(&message);
  const bool is_person = !login_.user.empty();
  if (std::exchange(greeted_, true) == (login != nullptr || host != nullptr)) {
    io_.stop();  // this is not how the gate speaks
  } else if (login != nullptr) {
    log_in(*login);
  } else if (host != nullptr) {
    log_in(*host);
  } else if (request != nullptr && waiting_.size() >= kMaxWaiting) {
    answer(request->id, refusal(429, "too many concurrent requests"));
  } else if (request != nullptr && is_person) {
    on_request(*request);
  } else if (request != nullptr && !host_.empty()) {
    on_order(*request);
  } else if (watch != nullptr && is_person) {
    watch_.turn(watch->on);
  }
}

/// Only root can print an invitation. This process has nothing else to do while PAM waits.
Result<std::string> Session::identify(const Login& login) const {
  if (login.host_key.empty() || login.code.empty()) {
    return check_password(login, settings_.pam_directory);
  }
  const Status invited = use_invitation(settings_.invitations, login.code, settings_.clock());
  return invited ? Result<std::string>("root") : invited.error();
}

Status Session::watch_and_become(const Login& login) {
  const Status watched = account_.start(login, settings_.pam_directory);
  return watched ? become(login.user) : watched;
}

void Session::log_in(const Login& login) {
  const auto user = identify(login);
  const bool is_host = !login.host_key.empty();
  const Status may = !user ? Status(user.error())
                     : is_host
                         ? trust_host(login, *user, settings_.known_hosts)
                         : watch_and_become({.user = *user, .password = {}, .from = login.from});
  log_audit({.user = login.user,
             .from = login.from,
             .did = !is_host ? "log in"
                             : "allow host " + login.host_name + " to manage this host" +
                                   (login.code.empty() ? "" : ", with an invitation code"),
             .result = may ? "done" : "denied",
             .reason = may ? "" : may.error().context});
  if (!may) {
    // Different responses would reveal whether the password of an account is right.
    const bool is_invitation = is_host && !login.code.empty();
    const bool is_denial = may.error().code == Errc::permission_denied;
    answer(0, user && !is_denial
                  ? refusal(may.error())
                  : refusal(401, is_invitation ? may.error().context : kLoginRefused));
    return;  // the gate hangs up
  }
  if (!is_host) {
    login_ = {.user = *user, .password = {}, .from = login.from};
    ::setenv("MAINSTAY_FROM_AFAR", "1", 1);  // NOLINT(concurrency-mt-unsafe): one thread
  }
  answer(0, {.body = to_line({{"user", *user}})});
}

void Session::log_in(const HostLogin& host) {
  const auto name = known_host(host, settings_.known_hosts);
  if (!name) {
    log_audit({.user = {},
               .from = host.from,
               .did = "manage this host",
               .result = "denied",
               .reason = name.error().context});
    answer(0, refusal(name.error()));
    return;
  }
  host_ = *name;
  ::setenv(ipc::kOrderingHostVariable, host_.c_str(), 1);  // NOLINT(concurrency-mt-unsafe)
  answer(0, {});
}

/// The command validates all node commands (core/hosts/verbs.h).
void Session::on_order(const ApiRequest& request) {
  start({.id = request.id,
         .call = {.args = {"host", "order"},
                  .respond = [](const CommandResult& r) { return ApiResponse{.body = r.output}; },
                  .input = request.body}});
}

void Session::on_request(const ApiRequest& request) {
  auto call = call_for(request);
  if (!call) {
    answer(request.id, refusal(call.error()));
    return;
  }
  // PAM takes milliseconds, so the queries of one burst share a check.
  if (!call->change.empty() || running_.empty() || settings_.clock() >= next_account_check_) {
    if (!account_.is_valid()) {
      log_audit({.user = login_.user,
                 .from = login_.from,
                 .did = "continue the session",
                 .result = "denied",
                 .reason = "the account is locked, has expired or has another password"});
      answer(request.id, refusal(401, "not logged in, or the session has expired", "log in"));
      next_account_check_ = {};
      return;
    }
    next_account_check_ = settings_.clock() + std::chrono::seconds(1);
  }
  // The process keeps the groups that the user had at login.
  if (const Status allowed = call->change.empty() ? Done{} : check_membership(login_.user);
      !allowed) {
    log_audit({.user = login_.user,
               .from = login_.from,
               .did = call->change,
               .result = "denied",
               .reason = allowed.error().context});
    answer(request.id, refusal(allowed.error()));
    return;
  }
  const std::string repetition = call->change.empty() ? "" : request.repetition;
  if (!repetition.empty()) {
    if (is_repeated(request)) {
      return;
    }
    past_.push_back({repetition, std::nullopt, {}});
    if (past_.size() > kMaxPast) {
      past_.pop_front();
    }
  }
  start({.id = request.id, .call = std::move(*call), .repetition = repetition});
}

/// It has its answer then, or gets the one that is awaited.
bool Session::is_repeated(const ApiRequest& request) {
  const auto past = std::find_if(past_.begin(), past_.end(), [&](const Past& each) {
    return each.repetition == request.repetition;
  });
  if (past == past_.end()) {
    return false;
  }
  if (past->response) {
    answer(request.id, *past->response);
  } else if (past->waiting.size() < kMaxWaiting) {
    past->waiting.push_back(request.id);
  } else {
    answer(request.id, refusal(429, "too many concurrent requests"));
  }
  return true;
}

void Session::start(Waiting request) {
  waiting_.push_back(std::move(request));
  run_next();
}

void Session::run_next() {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): one thread
  ::setenv(ipc::kReportVariable, std::to_string(kReportFd).c_str(), 1);
  while (!waiting_.empty() && running_.size() < kMaxCommands) {
    const Waiting next = std::move(waiting_.front());
    waiting_.pop_front();
    auto file = file_in_memory({});
    if (!file) {
      finish(next, {.report = {.error = file.error()}});
      continue;
    }
    const auto report = std::make_shared<UniqueFd>(std::move(*file));
    ProcessRequest request{.arguments = {settings_.command},
                           .fds = {{report->get(), kReportFd}},
                           .input = next.call.input,
                           .max_output = kMaxCommandOutput};
    request.arguments.insert(request.arguments.end(), next.call.args.begin(), next.call.args.end());
    running_[next.id] = std::make_unique<os::AsyncProcess>(io_);
    running_[next.id]->run(request, [this, next, report](const Result<ProcessResult>& result) {
      running_.erase(next.id);
      finish(next, command_result(result, *report), result ? result->pid : 0);
      run_next();
    });
  }
}

void Session::finish(const Waiting& request, const CommandResult& result, pid_t process) {
  ApiResponse response = response_of(request.call, result);
  if (!host_.empty()) {
    log_order(response);
  } else if (!request.call.change.empty()) {
    log_audit({.user = login_.user,
               .from = login_.from,
               .did = request.call.change,
               .result = response.status == 200   ? "done"
                         : response.status == 403 ? "denied"
                                                  : "refused",
               .details = {{"purpose", request.call.reason}, {"pid", std::to_string(process)}}});
  }
  for (Past& past : past_) {
    if (!past.repetition.empty() && past.repetition == request.repetition) {
      past.response = response;
      for (const std::uint64_t id : std::exchange(past.waiting, {})) {
        answer(id, response);
      }
    }
  }
  if (response.status == 503 || response.status == 504) {  // A retry must be able to succeed.
    std::erase_if(past_, [&](const Past& past) { return past.repetition == request.repetition; });
  }
  answer(request.id, std::move(response));
}

/// Queries are not logged.
void Session::log_order(const ApiResponse& response) const {
  auto entry = ipc::decode(response.body, "outcome", read_order);
  if (entry && !entry->did.empty()) {
    entry->from = host_;
    log_audit(*entry);
  }
}

void Session::answer(std::uint64_t id, ApiResponse response) {
  response.id = id;
  if (!gate_->send(encode(ToGate(std::move(response))))) {
    ApiResponse too_long = refusal(413, "the response exceeds the size limit");
    too_long.id = id;
    notify(too_long);
  }
}

/// A gate that does not even read what is short has ended in effect.
void Session::notify(const ToGate& message) {
  if (!gate_->send(encode(message))) {
    io_.stop();
  }
}

}  // namespace mainstay::api
