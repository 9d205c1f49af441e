// SPDX-License-Identifier: Apache-2.0
#include "core/api/session/routes.h"

#include <algorithm>
#include <array>
#include <functional>
#include <optional>
#include <string_view>
#include <utility>

#include "core/base/format.h"
#include "core/base/json.h"
#include "core/base/number.h"
#include "core/base/secrets.h"
#include "core/base/words.h"
#include "core/ipc/audited_command.h"
#include "core/ipc/json_fields.h"

namespace mainstay::api {
namespace {

using Strings = std::vector<std::string>;

// Exit codes of the command, as its manual has them.
constexpr int kBadUsage = 2;
constexpr int kOtherVersion = 3;
constexpr int kOtherPlan = 4;

constexpr std::size_t kMaxArgs = 1024;

/// Equal for equal states: the moment of the question is none of them.
std::string tag_of_status(const std::string& json) {
  const std::size_t begin = std::min(json.find("\"last_updated\""), json.size());
  const std::size_t end = std::min(json.find('\n', begin), json.size());
  const std::hash<std::string_view> hash;
  const std::string_view text = json;
  return std::to_string(hash(text.substr(0, begin))) + "-" + std::to_string(hash(text.substr(end)));
}

ApiResponse status(const CommandResult& result) {
  return {.body = result.output, .tag = tag_of_status(result.output)};
}

ApiResponse json(const CommandResult& result) {
  return {.body = result.output};
}

/// A command that only displays something prints its usual output instead of a plan.
ApiResponse plan_or_text(const CommandResult& result) {
  return result.output.starts_with('{') || result.output.starts_with('[')
             ? json(result)
             : ApiResponse{.body = result.output, .type = "text/plain; charset=utf-8"};
}

ApiResponse xml(const CommandResult& result) {
  return {.body = result.output, .type = "application/xml"};
}

ApiResponse yaml(const CommandResult& result) {
  return {.body = result.output, .type = "application/yaml"};
}

/// Includes the command's warnings and its other messages.
ApiResponse done(const CommandResult& result) {
  Json answer{{"messages", result.report.messages}, {"warnings", result.report.warnings}};
  if (!result.report.version.empty()) {
    answer["version"] = result.report.version;
  }
  if (!result.output.empty()) {
    answer["output"] = result.output;
  }
  return {.body = to_line(answer)};
}

/// "%41%2" is "A%2".
std::string unescaped(std::string_view text) {
  std::string plain;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto escaped = text[i] == '%' && i + 2 < text.size()
                             ? parse_number<unsigned>(text.substr(i + 1, 2), 16)
                             : std::nullopt;
    if (escaped) {
      plain += static_cast<char>(*escaped);
      i += 2;
    } else {
      plain += text[i] == '+' ? ' ' : text[i];
    }
  }
  return plain;
}

/// "--since=…" for each of the names that the query has.
Strings options_of(std::string_view query, std::span<const std::string_view> names) {
  Strings options;
  while (!query.empty()) {
    std::string_view value = take_until(query, '&');
    const std::string_view name = take_until(value, '=');
    if (std::ranges::contains(names, name)) {
      options.push_back("--" + std::string(name) + "=" + unescaped(value));
    }
  }
  return options;
}

struct Query {
  std::string_view path;  ///< one that ends in "/" is followed by a name
  Strings args;           ///< the name takes the place of "*"
  ApiResponse (*respond)(const CommandResult& result) = json;
};

const std::vector<Query>& queries() {
  static const std::vector<Query> all = {{"/status", {"status", "--json"}, status},
                                         {"/history", {"events", "--json"}},
                                         {"/incidents", {"events", "--incidents", "--json"}},
                                         {"/availability", {"availability", "--json"}},
                                         {"/audit", {"audit", "--json"}},
                                         {"/explain/", {"explain", "*", "--json"}},
                                         {"/graph", {"graph", "--json"}},
                                         {"/graph/", {"graph", "*", "--json"}},
                                         {"/check", {"check", "--json"}},
                                         {"/agents", {"agents", "--json"}},
                                         {"/agents/", {"resource", "describe", "*", "--json"}},
                                         {"/options", {"property", "describe", "--json"}},
                                         {"/config", {"config", "export"}, yaml},
                                         {"/config/schema", {"config", "schema"}},
                                         {"/views/", {"view", "*"}},
                                         {"/cib", {"cib"}, xml}};
  return all;
}

bool is_requested(const Query& question, const std::string& path) {
  return question.path.ends_with('/')
             ? path.size() > question.path.size() && path.starts_with(question.path)
             : path == question.path;
}

Result<Call> query_for(const ApiRequest& request) {
  const auto question = std::find_if(queries().begin(), queries().end(), [&](const Query& each) {
    return is_requested(each, request.path);
  });
  if (question == queries().end()) {
    return fail(Errc::not_found, "/api/v1" + request.path + " does not exist");
  }
  if (request.method != "GET" && request.method != "HEAD") {
    return fail(Errc::invalid_input, "/api/v1" + request.path + " is read-only. Use GET");
  }
  Call call{question->args, question->respond};
  const std::string name = unescaped(request.path.substr(question->path.size()));
  if (name.starts_with('-')) {
    return fail(Errc::not_found, "no resource or agent is named '" + name + "'");
  }
  std::replace(call.args.begin(), call.args.end(), std::string("*"), name);
  static constexpr auto kSelection =
      std::to_array<std::string_view>({"since", "until", "resource", "node", "severity"});
  static constexpr auto kSubject = std::to_array<std::string_view>({"subject"});
  const std::string command = call.args.front();
  const bool is_history = command == "events" || command == "availability" || command == "audit";
  const Strings options = is_history          ? options_of(request.query, kSelection)
                          : command == "view" ? options_of(request.query, kSubject)
                                              : Strings();
  call.args.insert(call.args.end(), options.begin(), options.end());
  return call;
}

struct CommandRequest {
  Strings args;
  std::string plan;
  std::string reason;
  std::string input = {};
};

CommandRequest read_order(const Json& json) {
  const bool has_args = json.contains("args");
  if (has_args && json.contains("words")) {
    throw ipc::Malformed{"'args' is an alias of 'words'. Send only one of them"};
  }
  const char* const key = has_args ? "args" : "words";
  CommandRequest order{.args = ipc::texts(json, key), .plan = {}, .reason = {}};
  if (order.args.empty() || order.args.size() > kMaxArgs) {
    throw ipc::Malformed{formatted(
        R"('{}' must have 1 to {} arguments, such as ["node","standby","node2"])", key, kMaxArgs)};
  }
  for (auto [name, value] : {std::pair("plan", &order.plan), std::pair("reason", &order.reason),
                             std::pair("input", &order.input)}) {
    if (json.contains(name) && !json.at(name).is_null()) {
      *value = ipc::text(json, name);
    }
  }
  return order;
}

/// "W/" and quotes go.
std::string version_in(std::string_view if_match) {
  const std::size_t begin = if_match.find('"');
  const std::size_t end = if_match.rfind('"');
  return begin < end && end != std::string_view::npos
             ? std::string(if_match.substr(begin + 1, end - begin - 1))
             : std::string(if_match == "*" ? "" : if_match);
}

/// For the log: values may be secrets, and mainstayd logs those that are none.
std::string summary_of(const Strings& args) {
  std::string summary;
  bool is_secret = false;  // of `host auth`, which is refused but logged all the same
  for (const std::string& word : args) {
    const std::string shown = is_secret || ipc::is_document(word.substr(0, word.find('=')))
                                  ? kHiddenSecret
                              : word.starts_with("-p") ? "-p"
                                                       : word.substr(0, word.find('='));
    summary += (summary.empty() ? "" : " ") + shown;
    is_secret = word == "-p" || word == "--code";
  }
  return summary;
}

Result<Call> order_for(const ApiRequest& request) {
  if (request.method != "POST") {
    return fail(Errc::invalid_input, "/api/v1" + request.path + " requires the POST method");
  }
  auto order = ipc::decode(request.body, "command", read_order);
  if (!order) {
    return order.error();
  }
  if (request.path == "/plan") {
    Call plan{.args = {"--plan=json"}, .respond = plan_or_text, .input = std::move(order->input)};
    plan.args.insert(plan.args.end(), order->args.begin(), order->args.end());
    return plan;
  }
  Call call{
      .args = {}, .respond = done, .change = summary_of(order->args), .reason = order->reason};
  call.input = std::move(order->input);
  if (const std::string version = version_in(request.if_match); !version.empty()) {
    call.args.push_back("--if-version=" + version);
  }
  if (!request.repetition.empty()) {
    call.args.push_back("--once=" + request.repetition);
  }
  if (!order->plan.empty()) {
    call.args.push_back("--if-plan=" + order->plan);
  }
  call.args.insert(call.args.end(), order->args.begin(), order->args.end());
  return call;
}

ApiResponse refusal_of(const CommandResult& result) {
  if (!result.report.error) {
    return refusal(500, result.report.messages.empty()
                            ? "the mainstay command failed without an error message"
                            : join(result.report.messages, "\n"));
  }
  const Error& error = *result.report.error;
  if (result.exit_status == kOtherVersion) {
    return refusal(412, error.context, "review the current configuration and try again");
  }
  if (result.exit_status == kOtherPlan) {
    Json body = parse_json(refusal(409, error.context, "review the new plan and try again").body);
    body["plan"] = parse_json(result.output);
    return {.status = 409, .body = to_line(body)};
  }
  return refusal(result.exit_status == kBadUsage ? fail(Errc::invalid_input, error.context)
                                                 : error);
}

}  // namespace

Result<Call> call_for(const ApiRequest& request) {
  return request.path == "/plan" || request.path == "/commands" ? order_for(request)
                                                                : query_for(request);
}

ApiResponse response_of(const Call& call, const CommandResult& result) {
  return result.exit_status == 0 ? call.respond(result) : refusal_of(result);
}

}  // namespace mainstay::api
