// SPDX-License-Identifier: Apache-2.0
#include "core/ipc/record_client.h"

#include <sys/utsname.h>

#include <cstdlib>

#include "core/base/files.h"
#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/printable.h"
#include "core/ipc/daemon_client.h"

namespace mainstay::ipc {
namespace {

std::string record_file(const RecordSource& source, const std::string& resource) {
  return formatted("{}.record-{}", source.cib_file, resource.substr(0, resource.find(':')));
}

/// The file has the version in its first line.
model::RecordView read_staged(const RecordSource& source, const std::string& resource) {
  constexpr std::size_t kMaxFile = 8192;
  const std::string text =
      system_files().read(record_file(source, resource), kMaxFile).value_or("0\n");
  utsname host{};
  ::uname(&host);
  return {.value = text.substr(text.find('\n') + 1),
          .version = text.substr(0, text.find('\n')),
          .is_durable = true,
          .is_managed = true,
          .is_idle = true,
          .nodes = {{.name = host.nodename, .state = agent::NodeState::online}}};
}

Result<std::string> write_staged(const RecordSource& source, const WriteRecord& write) {
  if (read_staged(source, write.resource).version != write.expected) {
    return fail(Errc::conflict, "the record has changed. Read it again");
  }
  const std::string version = std::to_string(leading_number<int>(write.expected).value_or(0) + 1);
  const Status written = system_files().replace_unsynced(record_file(source, write.resource),
                                                         version + "\n" + write.value);
  return written ? Result<std::string>(version) : written.error();
}

Result<Reply> call_daemon(const RecordSource& source, const Request& request, Duration patience) {
  Result<DaemonClient> daemon = DaemonClient::connect(source.socket);
  return daemon ? daemon->call(request, patience) : daemon.error();
}

}  // namespace

RecordSource RecordSource::of_environment() {
  const char* const socket = std::getenv("MAINSTAY_SOCKET");  // NOLINT(concurrency-mt-unsafe)
  const char* const file = std::getenv("CIB_file");           // NOLINT(concurrency-mt-unsafe)
  return {socket != nullptr ? socket : kDefaultSocket, file != nullptr ? file : ""};
}

Result<model::RecordView> read_record(const RecordSource& source, const std::string& resource,
                                      Duration patience) {
  if (!source.cib_file.empty()) {
    return read_staged(source, resource);
  }
  const Result<Reply> reply = call_daemon(source, QueryRecord{resource}, patience);
  return reply ? Result<model::RecordView>(reply->record.value_or(model::RecordView{}))
               : reply.error();
}

Result<std::string> write_record(const RecordSource& source, const WriteRecord& write,
                                 Duration patience) {
  // JSON would replace invalid UTF-8, and the record would have another value than the caller's.
  if (printable(write.value) != write.value) {
    return fail(Errc::invalid_input,
                "the value of the record is not valid. Use one line of UTF-8 text");
  }
  if (!source.cib_file.empty()) {
    return write_staged(source, write);
  }
  const Result<Reply> reply = call_daemon(source, write, patience);
  return reply ? Result<std::string>(reply->detail) : reply.error();
}

}  // namespace mainstay::ipc
