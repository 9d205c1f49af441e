// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/quorum_device.h"

#include "core/base/format.h"
#include "core/base/text.h"

namespace mainstay::cli {
namespace {

HostStep step(const Strings& hosts, const char* verb, const std::string& failure) {
  return {
      .announced = {}, .hosts = hosts, .action = NodeCommand{verb}, .done = "", .failure = failure};
}

}  // namespace

Result<std::string> base64_output(const std::string& host, std::string output) {
  output.resize(trimmed_end(output, "\n").size());
  const bool is_base64 =
      !output.empty() && output.size() % 4 == 0 &&
      output.find_first_not_of(
          "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/=") == std::string::npos;
  if (!is_base64) {
    return fail(Errc::invalid_input,
                formatted("cannot read the certificate from {}: the output is not base64. Make "
                          "sure that root's shell startup files on that host print nothing",
                          host));
  }
  return output;
}

std::vector<HostFile> device_files(const std::string& server, const std::string& key) {
  std::vector<HostFile> files = {
      {"certificate of the quorum device", kQdeviceServerFile, 0600, server + "\n"}};
  if (!key.empty()) {
    files.push_back({"key for the quorum device", kQdeviceKeyFile, 0600, key + "\n"});
  }
  return files;
}

Procedure start_device(const Strings& hosts) {
  return {step(hosts, "qdevice-start", "unable to start corosync-qdevice")};
}

Procedure restart_device(const Strings& hosts) {
  return {step(hosts, "qdevice-restart", "unable to restart corosync-qdevice")};
}

Procedure stop_device(const Strings& hosts) {
  return {step(hosts, "qdevice-stop", "unable to stop corosync-qdevice")};
}

}  // namespace mainstay::cli
