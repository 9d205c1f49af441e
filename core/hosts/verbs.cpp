// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/verbs.h"

#include <algorithm>
#include <array>
#include <optional>

#include "core/base/distributions.h"
#include "core/base/format.h"
#include "core/base/json.h"
#include "core/base/saved_state.h"
#include "core/base/shell_quote.h"
#include "core/base/utf8.h"
#include "core/hosts/backup.h"
#include "core/hosts/booth.h"
#include "core/hosts/quorum_device.h"
#include "core/hosts/recovery_sites.h"
#include "core/hosts/remote_hosts.h"
#include "core/hosts/sbd.h"
#include "core/ipc/json_fields.h"
#include "core/remote_key/remote_key.h"

namespace mainstay::cli {
namespace {

/// An order that other hosts may give. orders.sh carries it out.
struct HostVerb {
  std::string_view name;
  std::size_t arguments = 0;
  bool asks = false;  ///< and changes nothing
};

constexpr auto kVerbs = std::to_array<HostVerb>({
    {"show-conf", 0, true},
    {"resolve", 1, true},
    {"start"},
    {"await-start", 1, true},
    {"start-alone"},
    {"stop-manager"},
    {"stop-corosync"},
    {"enable"},
    {"disable"},
    {"destroy"},
    {"destroy-but-key"},
    {"reload-corosync"},
    {"check-stopped", 0, true},
    {"check-writable", 0, true},
    {"check-no-procedure", 1, true},
    {"begin-procedure", 1},
    {"end-procedure"},
    {"check-unused", 0, true},
    {"forget-node", 1},
    {"keep-cib-aside"},
    {"journal", 2, true},
    {"audit", 2, true},
    {"report", 2, true},
    {"check-takeover", 0, true},
    {"show-managers", 0, true},
    {"show-pacemaker-cib", 0, true},
    {"calm-pacemaker"},
    {"stop-pacemaker"},
    {"start-for-good"},
    {"add-known-hosts", 1},
    {"accept-second-key", 2},
    {"accept-only-key", 1},
    {"show-booth-file", 1, true},
    {"status", 2, true},
    {"forget-sites"},
    {"enable-sbd", 1},
    {"disable-sbd"},
    {"show-sbd-state", 0, true},
    {"show-sbd-settings", 0, true},
    {"qdevice-serve"},
    {"qdevice-request", 1},
    {"qdevice-sign", 2},
    {"qdevice-take", 2},
    {"qdevice-use-files"},
    {"qdevice-start"},
    {"qdevice-restart"},
    {"qdevice-stop"},
    {"show-certificate"},
    {"use-next-key"},
    {"await-members", 2, true},
    {"inspect", 2, true},
    {"stop-resource", 1},
    {"agent-command", 1},
    {"boot-id", 0, true},
    {"reboot", 1},
    {"resume-reboot"},
    {"secret-digest", 0, true},
    {"await-secret", 0, true},
    {"check-remote", 1, true},
    {"start-remote"},
    {"destroy-remote", 1},
});

struct FilePlace {
  std::string_view label;
  const char* path;
  unsigned mode;
};
constexpr auto kPlaces = std::to_array<FilePlace>({
    {"corosync.conf", "/etc/corosync/corosync.conf", 0644},
    {"corosync authkey", "/etc/corosync/authkey", 0400},
    {kClusterSecretLabel, remote_key::kSecretFile, 0400},
    {kNodeKeyLabel, RebootState::kRemoteKey, 0400},
    {kFirstSecretLabel, remote_key::kSecretFile, 0400},
    {kFirstNodeKeyLabel, RebootState::kRemoteKey, 0400},
    {"cib.xml", RebootState::kCib, 0600},
    {"known hosts", RebootState::kKnownHosts, 0600},
    {"certificate for browsers", "/var/lib/mainstay-gate/browser.pem", 0600},
    {"disaster-recovery config", RebootState::kRecoverySites, 0644},
    {"certificate of the quorum device", kQdeviceServerFile, 0600},
    {"key for the quorum device", kQdeviceKeyFile, 0600},
});

/// "RESOURCE/PARAMETER", which must not lead out of the directory of secrets.
Result<HostFile> secret_file(const std::string& label, std::string_view name, std::string content) {
  const auto is_file_name = [](std::string_view part) {
    return !part.empty() && !part.starts_with('.') &&
           part.find_first_of(std::string_view("/\0\n", 3)) == std::string_view::npos;
  };
  const std::size_t slash = name.find('/');
  if (slash == std::string_view::npos || !is_file_name(name.substr(0, slash)) ||
      !is_file_name(name.substr(slash + 1))) {
    return fail(Errc::invalid_input,
                "'" + label + "' is not a valid secret name: expected secrets/RESOURCE/PARAMETER");
  }
  return HostFile{label, formatted("{}/{}", RebootState::kSecretsDirectory, name), 0600,
                  std::move(content)};
}

/// JSON's text is UTF-8: each byte travels as the character of its number.
std::string as_text(std::string_view bytes) {
  std::string text;
  for (const char each : bytes) {
    append_character(text, static_cast<unsigned char>(each));
  }
  return text;
}

std::string as_bytes(std::string_view text) {
  std::string bytes;
  while (!text.empty()) {
    const std::optional<char32_t> character = take_character(text);
    if (!character || *character > 0xFF) {
      throw ipc::Malformed{
          "the data contains a character above U+00FF, which does not encode a byte"};
    }
    bytes += static_cast<char>(*character);
  }
  return bytes;
}

HostAction read_action(const mainstay::Json& json) {
  if (json.is_object() && json.contains("verb")) {
    return NodeCommand{ipc::text(json, "verb"), ipc::texts(json, "arguments")};
  }
  auto file = cluster_file(ipc::text(json, "file"), as_bytes(ipc::text(json, "content")));
  if (!file) {
    throw ipc::Malformed{file.error().context};
  }
  return std::move(*file);
}

HostOutcome read_outcome(const mainstay::Json& json) {
  return {static_cast<int>(ipc::number(json, "exit_status")), as_bytes(ipc::text(json, "output")),
          as_bytes(ipc::text(json, "complaints")), ""};
}

}  // namespace

Strings orders_command(const std::string& verb, const Strings& arguments) {
  const Strings sbd_files(distributions::kSbdSettings.begin(), distributions::kSbdSettings.end());
  const std::string script =
      formatted("SBD_SETTINGS={} LIST_PACKAGES={}\n{}", shell_quote(join(sbd_files, " ")),
                shell_quote(distributions::kListPackages), orders_script());
  Strings command = {"sh", "-c", script, "orders.sh", verb};
  command.insert(command.end(), arguments.begin(), arguments.end());
  return command;
}

Result<Strings> command_for(const NodeCommand& order) {
  const auto* const verb = std::find_if(
      kVerbs.begin(), kVerbs.end(), [&](const HostVerb& each) { return each.name == order.verb; });
  if (verb == kVerbs.end() || order.arguments.size() != verb->arguments) {
    return fail(Errc::invalid_input,
                "unsupported node command '" + order.verb + "' with " +
                    std::to_string(order.arguments.size()) +
                    " arguments. Check that all nodes run the same version of mainstay");
  }
  if (order.verb == "enable-sbd") {
    const Result<Strings> arguments = sbd_enabling_arguments(order.arguments[0]);
    return arguments ? Result<Strings>(orders_command(order.verb, *arguments)) : arguments;
  }
  const Status valid =
      order.verb == "show-booth-file" ? check_booth_file(order.arguments[0]) : Done{};
  return valid ? Result<Strings>(orders_command(order.verb, order.arguments)) : valid.error();
}

std::string audited_action_of(const HostAction& action) {
  const auto* const order = std::get_if<NodeCommand>(&action);
  if (order == nullptr) {
    return "write " + std::get<HostFile>(action).label;
  }
  const bool asks = std::any_of(kVerbs.begin(), kVerbs.end(), [&](const HostVerb& each) {
    return each.asks && each.name == order->verb;
  });
  return asks ? "" : order->verb;
}

Result<HostFile> cluster_file(const std::string& label, std::string content) {
  if (constexpr std::string_view kOfSecret = "secrets/"; label.starts_with(kOfSecret)) {
    return secret_file(label, std::string_view(label).substr(kOfSecret.size()), std::move(content));
  }
  if (constexpr std::string_view kOfBooth = "booth/"; label.starts_with(kOfBooth)) {
    const std::string name = label.substr(kOfBooth.size());
    const Status plain = check_booth_file(name);
    const unsigned mode = name.ends_with(".conf") ? 0644 : 0600;
    return plain
               ? Result<HostFile>(HostFile{label, kBoothDirectory + name, mode, std::move(content)})
               : plain.error();
  }
  const auto* const place = std::find_if(
      kPlaces.begin(), kPlaces.end(), [&](const FilePlace& each) { return each.label == label; });
  if (place == kPlaces.end()) {
    return fail(
        Errc::invalid_input,
        "'" + label + "' is not a known cluster file. Check that all hosts run the same release");
  }
  return HostFile{label, place->path, place->mode, std::move(content)};
}

Result<std::string> encode(const HostAction& action) {
  if (const auto* const order = std::get_if<NodeCommand>(&action)) {
    return to_line({{"verb", order->verb}, {"arguments", order->arguments}});
  }
  const auto& file = std::get<HostFile>(action);
  const auto known = cluster_file(file.label, "");
  if (!known || known->path != file.path) {
    return fail(Errc::unsupported,
                "'" + file.label + "' cannot be sent through the API server, only over ssh");
  }
  return to_line({{"file", file.label}, {"content", as_text(file.content)}});
}

Result<HostAction> decode_host_action(std::string_view json) {
  return ipc::decode(json, "order", read_action);
}

std::string encode(const HostOutcome& outcome) {
  return to_line({{"exit_status", static_cast<unsigned>(outcome.exit_status)},
                  {"output", as_text(outcome.output)},
                  {"complaints", as_text(outcome.complaints)},
                  {"did", outcome.did}});
}

Result<HostOutcome> decode_host_outcome(std::string_view json) {
  return ipc::decode(json, "outcome", read_outcome);
}

}  // namespace mainstay::cli
