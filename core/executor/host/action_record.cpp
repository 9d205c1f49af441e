// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/action_record.h"

#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <sstream>

#include "core/base/format.h"
#include "ocf-compat/shell_agent.h"

namespace mainstay::executor::host {
namespace {

/// No resource ID contains a space, so the names of digests and drafts are distinct from all IDs.
std::string record_name(const std::string& resource) {
  constexpr std::size_t kMaxName = 200;
  return ocf::is_file_name(resource) && resource.size() <= kMaxName
             ? resource
             : formatted("digest {}", std::hash<std::string>()(resource));
}

}  // namespace

ActionRecordFile::ActionRecordFile(const std::string& directory, const std::string& resource)
    : path_(directory + "/" + record_name(resource)) {}

std::optional<ActionRecord> ActionRecordFile::read() const {
  std::array<char, 128> text{};
  if (::readlink(path_.c_str(), text.data(), text.size() - 1) <= 0) {
    return std::nullopt;
  }
  ActionRecord record;
  std::istringstream(text.data()) >> record.mark >> record.host.pid >> record.host.started >>
      record.session;
  return record;
}

Status ActionRecordFile::write(const ActionRecord& record) const {
  const std::string text =
      formatted("{} {} {} {}", record.mark, record.host.pid, record.host.started, record.session);
  if (::symlink(text.c_str(), path_.c_str()) == 0) {
    return Done{};
  }
  ::mkdir(path_.substr(0, path_.rfind('/')).c_str(), 0700);
  const std::string draft = path_ + " new";
  ::unlink(draft.c_str());
  if (::symlink(text.c_str(), draft.c_str()) != 0 ||
      std::rename(draft.c_str(), path_.c_str()) != 0) {
    return fail_errno("cannot write " + path_);
  }
  return Done{};
}

void ActionRecordFile::remove() const {
  ::unlink(path_.c_str());
}

}  // namespace mainstay::executor::host
