// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/secrets.h"

#include <string_view>
#include <utility>

#include "core/base/read_file.h"
#include "core/base/secrets.h"
#include "core/base/text.h"

namespace mainstay::executor::host {
namespace {

constexpr std::string_view kElsewhere = "lrm://";
constexpr std::size_t kMaxSecret = 4'096;

/// A fence action runs under another name than its resource. A meta attribute names the resource.
std::string owner_of(const executor::RunFrame& frame) {
  const auto device = frame.meta.find("fence_device");
  return device == frame.meta.end() || frame.standard != "stonith"
             ? frame.resource.substr(0, frame.resource.find(':'))
             : device->second;
}

/// Both names are text of the configuration, and root reads the file.
Result<std::string> read_secret_file(const std::string& directory, const std::string& owner,
                                     const std::string& name) {
  if (!is_secret_file_name(owner) || !is_secret_file_name(name)) {
    return fail(Errc::invalid_input, "'" + owner + "/" + name + "' is not a valid secret name");
  }
  return read_file(directory + "/" + owner + "/" + name, kMaxSecret);
}

}  // namespace

executor::EndedFrame SecretsRunner::run(executor::RunFrame&& frame, const ActionLink& link) {
  for (auto& [name, value] : frame.parameters) {
    if (value != kElsewhere) {
      continue;
    }
    Result<std::string> secret = read_secret_file(directory_, owner_of(frame), name);
    if (secret) {
      value = trimmed_end(*secret, " \t\r\n");
      frame.secrets.push_back(value);
    } else if (frame.action != "stop") {
      executor::EndedFrame ended;
      ended.id = frame.id;
      ended.exit_code = static_cast<std::int32_t>(agent::OcfExitCode::err_installed);
      ended.reason = "this node does not have the secret " + name + ": " + secret.error().context;
      return ended;
    }
  }
  return runner_.run(std::move(frame), link);
}

}  // namespace mainstay::executor::host
