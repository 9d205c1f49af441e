// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/action_record.h"

#include <sys/stat.h>
#include <unistd.h>

#include <sstream>

#include "core/agent/mainstay_agent_start_record.h"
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
  const auto text = agent::detail::read_link(path_);
  if (!text) {
    return std::nullopt;
  }
  ActionRecord record;
  std::istringstream(*text) >> record.mark >> record.host.pid >> record.host.started >>
      record.session;
  return record;
}

Status ActionRecordFile::write(const ActionRecord& record) const {
  const std::string text =
      formatted("{} {} {} {}", record.mark, record.host.pid, record.host.started, record.session);
  if (agent::detail::write_link(path_, text)) {
    return Done{};
  }
  ::mkdir(path_.substr(0, path_.rfind('/')).c_str(), 0700);
  return agent::detail::write_link(path_, text) ? Status(Done{})
                                                : fail_errno("cannot write " + path_);
}

void ActionRecordFile::remove() const {
  ::unlink(path_.c_str());
}

}  // namespace mainstay::executor::host
