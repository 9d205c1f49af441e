// SPDX-License-Identifier: Apache-2.0
#include "plugins/apache/page_check.h"

#include <regex.h>

#include <algorithm>
#include <memory>
#include <vector>

#include "core/base/script_traits.h"
#include "plugins/apache/apache_config.h"
#include "plugins/apache/http_get.h"
#include "plugins/apache/installation.h"
#include "plugins/apache/server_process.h"
#include "plugins/shared/systemd/unit_control.h"

namespace mainstay::apache {
namespace {

using agent::ActionContext;
using agent::ActionResult;

constexpr unsigned kFirstError = 400;
constexpr int kDeepLevel = 10;

/// Why the page at `url` is not as it should be; empty if it is.
std::string defect(const ActionContext& context, const std::string& url, const std::string& regex) {
  const auto page = http_get(url, systemd::own_deadline(context));
  if (!page) {
    return page.error().context;
  }
  if (!page->moved_to.empty()) {
    const bool is_usual = context.interval().count() > 0 && context.check_level() < kDeepLevel;
    context.log(is_usual ? agent::LogSeverity::debug : agent::LogSeverity::warning,
                url + " redirects to " + page->moved_to +
                    ", which the agent does not follow. The server responds, but the page content "
                    "is not checked");
    return {};
  }
  const std::string status = " (status " + std::to_string(page->status) + ")";
  if (page->status >= kFirstError &&
      !shows_error_pages(std::string(context.parameter("client")),
                         script_traits::kPrefersCurl.is_in(context.script_code()))) {
    return url + " returned an HTTP error" + status;
  }
  const auto match = has_match(page->body, regex);
  if (!match) {
    return "\"" + regex + "\" is not a valid extended regular expression";
  }
  return *match ? std::string() : url + " does not match \"" + regex + "\"" + status;
}

ActionResult failed(const std::string& why) {
  return ActionResult::failed("Failed to access httpd status page. " + why);
}

ActionResult check_test_page(const ActionContext& context, const std::string& local) {
  std::string url(context.parameter("testurl"));
  const std::string regex(context.parameter("testregex10"));
  if (regex.empty()) {
    return ActionResult::misconfigured(
        "a monitor with OCF_CHECK_LEVEL=10 requires the parameter testregex10");
  }
  if (!url.starts_with("http")) {
    url.insert(0, local);
  }
  const std::string wrong = defect(context, url, regex);
  return wrong.empty() ? ActionResult::ok() : failed(wrong);
}

ActionResult check_for_an_answer(const ActionContext& context,
                                 const std::vector<std::string>& local, const std::string& path) {
  std::string wrong;
  for (const std::string& url : local) {
    const Status answer = http_probe(url + path, systemd::own_deadline(context));
    if (answer) {
      return ActionResult::ok();
    }
    wrong += (wrong.empty() ? "" : "; ") + answer.error().context;
  }
  return failed(wrong);
}

bool says_nothing_of_pages(const ActionContext& context) {
  const auto names = {"testregex", "testregex10", "testurl", "statusurl"};
  return std::all_of(names.begin(), names.end(), [&](const char* name) {
    return context.configured(name).value_or("").empty();
  });
}

}  // namespace

std::optional<bool> has_match(const std::string& text, const std::string& regex) {
  regex_t compiled{};
  if (::regcomp(&compiled, regex.c_str(), REG_EXTENDED | REG_ICASE | REG_NEWLINE | REG_NOSUB) !=
      0) {
    return std::nullopt;
  }
  const std::unique_ptr<regex_t, void (*)(regex_t*)> owner(&compiled, ::regfree);
  return ::regexec(&compiled, text.c_str(), 0, nullptr, 0) == 0;
}

ActionResult check_pages(const ActionContext& context, const std::string& config_file,
                         int server_pid) {
  const ServerProcess server = look_at_server(server_pid);
  const auto config =
      read_config(config_file, real_config_files(), server.environment).value_or(ServerConfig{});
  const auto local = local_urls(config, server.listeners, std::string(context.parameter("port")),
                                context.is_true("use_ipv6"));
  if (context.check_level() >= kDeepLevel) {
    return check_test_page(context, local.front());
  }
  if (says_nothing_of_pages(context)) {
    return check_for_an_answer(context, local, config.status_location.value_or("/"));
  }
  std::vector<std::string> urls{std::string(context.parameter("statusurl"))};
  if (urls.front().empty()) {
    urls = {local.front() + config.status_location.value_or("/"), local.front() + "/"};
  }
  std::string regex(context.parameter("testregex"));
  if (regex.empty()) {
    regex = kDefaultRegex;
  }
  std::string wrong;
  for (const std::string& url : urls) {
    const std::string why = defect(context, url, regex);
    if (why.empty()) {
      return ActionResult::ok();
    }
    wrong = wrong.empty() ? why : wrong;
  }
  return failed(wrong);
}

}  // namespace mainstay::apache
