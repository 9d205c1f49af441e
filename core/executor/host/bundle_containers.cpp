// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/bundle_containers.h"

#include <string_view>
#include <utility>

#include "core/base/format.h"
#include "core/executor/host/replica_runtime.h"

namespace mainstay::executor::host {
namespace {

/// /run is often mounted with noexec.
constexpr const char* kReplicaDirectories = "/var/lib/mainstay/bundles/";
constexpr std::string_view kSecretMount = " -v /etc/pacemaker/authkey:/etc/pacemaker/authkey";

/// The node "db-0" for the container "db-podman-0". Empty if the resource is not the container of a
/// bundle with a primitive.
std::string replica_of(const executor::RunFrame& frame) {
  if (frame.provider != "heartbeat" || (frame.type != "podman" && frame.type != "docker")) {
    return "";
  }
  const auto options = frame.parameters.find("run_opts");
  const std::size_t engine = frame.resource.rfind("-" + frame.type + "-");
  if (options == frame.parameters.end() || !options->second.contains(kSecretMount) ||
      engine == std::string::npos || !ocf::is_file_name(frame.resource)) {
    return "";
  }
  return std::string(frame.resource).erase(engine, frame.type.size() + 1);
}

/// A storage mapping may repeat the mount, with options.
void remove_secret_mounts(std::string& options) {
  for (std::size_t at = options.find(kSecretMount); at != std::string::npos;
       at = options.find(kSecretMount, at)) {
    options.erase(at, options.find(' ', at + kSecretMount.size()) - at);
  }
}

Status prepare_container(executor::RunFrame& frame, const std::string& replica) {
  const auto available = remote_key::read(remote_key::own_path());
  const auto host_key =
      available ? remote_key::key_of(*available, frame.meta["on_node"]) : available;
  if (!host_key) {
    return fail(Errc::not_found, formatted("cannot derive the key of {}: {}. On a cluster node, "
                                           "run: mainstay cluster authkey remote",
                                           replica, host_key.error().context));
  }
  const auto mounts = install_replica_runtime(kReplicaDirectories + replica,
                                              remote_key::derive(*host_key, replica));
  if (!mounts) {
    return mounts.error();
  }
  std::string& options = frame.parameters["run_opts"];
  remove_secret_mounts(options);
  options += *mounts;
  return Done{};
}

}  // namespace

executor::EndedFrame BundleRunner::run(executor::RunFrame&& frame, const ActionLink& link) {
  const std::string replica = replica_of(frame);
  if (!replica.empty() && frame.action == "start") {
    if (const Status prepared = prepare_container(frame, replica); !prepared) {
      executor::EndedFrame failed;
      failed.id = frame.id;
      failed.exit_code = static_cast<std::int32_t>(agent::OcfExitCode::err_generic);
      failed.reason = prepared.error().context;
      return failed;
    }
  }
  const bool stops_replica = !replica.empty() && frame.action == "stop";
  executor::EndedFrame result = runner_.run(std::move(frame), link);
  if (stops_replica && result.exit_code == 0) {
    remove_replica_runtime(kReplicaDirectories + replica);
  }
  return result;
}

}  // namespace mainstay::executor::host
