// SPDX-License-Identifier: Apache-2.0
#include "plugins/shared/partial/observation.h"

#include <sys/stat.h>
#include <unistd.h>

#include <cstdlib>

#include "core/base/format.h"
#include "core/base/words.h"
#include "plugins/shared/partial/account.h"

namespace mainstay::partial {

void Observation::add(std::optional<std::string_view> fact) {
  if (!fact) {
    text_.reset();
  } else if (text_) {
    text_->append(std::to_string(fact->size())).append(":").append(*fact);
  }
}

void Observation::add_process(const agent::Process& process) {
  add(formatted("process {} {}", process.pid, process.start_time));
}

void Observation::add_file(std::string_view path) {
  struct stat file {};
  if (::stat(std::string(path).c_str(), &file) != 0) {
    add(formatted("error {}", errno));
    return;
  }
  add(formatted("file {} {} {} {} {}", file.st_dev, file.st_ino, file.st_mode, file.st_uid,
                file.st_gid));
  if (S_ISREG(file.st_mode)) {
    add(formatted("{} {} {}", file.st_size, file.st_ctim.tv_sec, file.st_ctim.tv_nsec));
  }
}

void Observation::add_program(std::string_view name) {
  if (name.contains('/')) {
    add_file(name);
    return;
  }
  const char* inherited = std::getenv("PATH");  // NOLINT(concurrency-mt-unsafe): never changed
  // The scripts' shell library appends these directories.
  const std::string path =
      formatted("{}:/sbin:/bin:/usr/sbin:/usr/bin", inherited != nullptr ? inherited : "");
  for (std::string_view rest = path; !rest.empty();) {
    const std::string file = formatted("{}/{}", take_until(rest, ':'), name);
    if (::access(file.c_str(), X_OK) == 0) {
      add_file(file);
      return;
    }
  }
  add("no program");
}

void Observation::add_user(std::string_view name) {
  const auto account = find_account(name);
  add(account ? std::to_string(account->user) : "no user");
}

void Observation::add_group(std::string_view name) {
  const auto group = find_group(name);
  add(group ? std::to_string(*group) : "no group");
}

}  // namespace mainstay::partial
