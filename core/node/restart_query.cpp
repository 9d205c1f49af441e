// SPDX-License-Identifier: Apache-2.0
#include "core/node/restart_query.h"

#include <sstream>

#include "core/base/release.h"

namespace mainstay::node {

bool comes_back_at_once(std::string_view jobs, std::string_view service) {
  bool restarts = false;
  std::istringstream lines{std::string(jobs)};
  for (std::string number, unit, type, state; lines >> number >> unit >> type >> state;) {
    if (unit == "corosync.service" && type != "start") {
      return false;
    }
    restarts = restarts || (unit == service && type == "restart");
  }
  return restarts;
}

void RestartQuery::run(std::function<void(bool is_restart)> done, int attempts) {
  runner_->run_for_output(
      {.arguments = {"systemctl", "list-jobs", "--plain", "--no-legend"},
       .search_path = true,
       .timeout = std::chrono::seconds(10)},
      [this, done = std::move(done), attempts](const Result<std::string>& jobs) {
        if (!jobs && jobs.error().code == Errc::timed_out && attempts > 1) {
          run(done, attempts - 1);
        } else {
          done(jobs && comes_back_at_once(*jobs, service_));
        }
      });
}

void RestartQuery::check_downgrade(const std::string& own_version,
                                   std::function<void(bool is_downgrade)> done) {
  runner_->run_for_output(
      {.arguments = {"mainstayd", "--version"},
       .search_path = true,
       .timeout = std::chrono::seconds(10)},
      [own_version, done = std::move(done)](const Result<std::string>& output) {
        std::istringstream words(output.value_or(""));
        std::string program;
        std::string version;
        done(words >> program >> version && is_earlier_release(version, own_version));
      });
}

}  // namespace mainstay::node
