// SPDX-License-Identifier: Apache-2.0
#include "core/cli/nodes/verbs.h"

#include <algorithm>
#include <array>

#include "core/base/json.h"
#include "core/base/shell_quote.h"
#include "core/cli/nodes/backup.h"
#include "core/cli/nodes/booth.h"
#include "core/cli/nodes/quorum_device.h"
#include "core/cli/nodes/recovery_sites.h"
#include "core/cli/nodes/sbd.h"
#include "core/ipc/json_fields.h"
#include "core/report/journal/audit.h"
#include "core/report/journal/journal.h"

namespace mainstay::cli {
namespace {

struct HostVerb {
  std::string_view name;
  const char* text;  ///< what sh does; null: made of the arguments
  std::size_t arguments = 0;
  std::string (*script)(const Words& arguments) = nullptr;
  bool asks = false;  ///< and changes nothing
};

/// systemctl's verb for the cluster's daemons, and for the quorum device's where there is one.
std::string services(const char* verb) {
  return formatted(
      "systemctl {} corosync mainstayd "
      "$(grep -qsE '^[[:space:]]*device[[:space:]:]*[{{]' /etc/corosync/corosync.conf && "
      "echo corosync-qdevice)",
      verb);
}

/// Ends with files that are removed.
std::string destroying_script() {
  return formatted(
      "systemctl stop mainstayd 2>/dev/null; systemctl stop corosync 2>/dev/null; "
      "systemctl disable corosync-qdevice 2>/dev/null; rm -rf /etc/corosync/qdevice/net; "
      "rm -rf /var/lib/mainstay/cib/* /etc/corosync/corosync.conf /var/lib/corosync/ringid_* {}",
      kRecoverySitesPath);
}

std::string forgetting_script(const Words& node) {
  return "! systemctl is-active --quiet mainstayd || "
         "\"$(readlink -f \"$(command -v mainstay)\" | sed 's,bin/mainstay$,libexec/mainstay,')"
         "/crm/crm_node\" --force --remove " +
         shell_quote(node[0]);
}

/// A file of KnownHosts, changed by a program of awk, which sees it twice: readers have it whole.
std::string known_hosts_script(const std::string& key_variables, const std::string& program) {
  return "cd /var/lib/mainstay && { [ ! -e known-hosts ] || (umask 077; awk " + key_variables +
         " '" + program +
         "' known-hosts known-hosts > known-hosts.new && mv known-hosts.new known-hosts); }";
}

/// Whoever has the first key has the second one as well from now on.
std::string second_key_script(const Words& keys) {
  return known_hosts_script(
      "-v old=" + shell_quote(keys[0]) + " -v new=" + shell_quote(keys[1]),
      "NR == FNR || $2 == new { next } { print } $2 == old { $2 = new; print }");
}

/// Whoever has this key has no other.
std::string only_key_script(const Words& key) {
  return known_hosts_script("-v new=" + shell_quote(key[0]),
                            "NR == FNR { if ($2 == new) renewed[$1] = 1; next } "
                            "$2 == new || !($1 in renewed)");
}

constexpr auto kVerbs = std::to_array<HostVerb>({
    {"show-conf", "cat /etc/corosync/corosync.conf 2>/dev/null; true", 0, nullptr, true},
    {"start", nullptr, 0, [](const Words& /*none*/) { return services("start"); }},
    {"await-start", nullptr, 1,
     [](const Words& seconds) {
       return "timeout " + shell_quote(seconds[0]) +
              " sh -c 'until mainstay node attribute >/dev/null 2>&1; do sleep 0.3; done'";
     },
     true},
    {"start-alone", "systemctl start mainstayd"},
    {"stop-manager", "systemctl stop mainstayd"},
    {"stop-corosync", "! systemctl is-active --quiet corosync || systemctl stop corosync"},
    {"enable", nullptr, 0, [](const Words& /*none*/) { return services("enable"); }},
    {"disable", nullptr, 0, [](const Words& /*none*/) { return services("disable"); }},
    {"destroy", nullptr, 0,
     [](const Words& /*none*/) { return destroying_script() + " /etc/corosync/authkey"; }},
    {"destroy-but-key", nullptr, 0, [](const Words& /*none*/) { return destroying_script(); }},
    // One that runs tells all the others; while hosts come or go, it must be asked again.
    {"reload-corosync",
     "! systemctl is-active --quiet corosync || { tries=0; until corosync-cfgtool -R >/dev/null; "
     "do "
     "tries=$((tries + 1)); [ $tries -lt 15 ] || exit 1; sleep 1; done; }"},
    {"check-stopped",
     "! systemctl is-active --quiet mainstayd corosync pacemaker || "
     "{ echo 'the cluster runs here; first: mainstay cluster stop --all' >&2; exit 1; }",
     0, nullptr, true},
    {"forget-node", nullptr, 1, forgetting_script},
    // The store gives such files numbers that grow.
    {"keep-cib-aside",
     "cd /var/lib/mainstay/cib 2>/dev/null && [ -e cib.xml ] || exit 0; "
     "mv cib.xml \"cib-aside-$(date +%s).xml\""},
    {"journal", nullptr, 2,
     [](const Words& period) {
       return report::journal_script("-u mainstayd", period[0], period[1]);
     },
     true},
    {"audit", nullptr, 2,
     [](const Words& period) { return report::audit_script(period[0], period[1]); }, true},
    {"report", nullptr, 2, [](const Words& period) { return report_of_host(period[0], period[1]); },
     true},
    {"check-takeover",
     "command -v mainstay >/dev/null || { echo 'mainstay is not installed here' >&2; exit 1; }; "
     "systemctl is-active --quiet corosync || { echo 'corosync does not run here' >&2; exit 1; }; "
     "! systemctl is-active --quiet mainstayd || { echo 'mainstayd runs here already' >&2; "
     "exit 1; }",
     0, nullptr, true},
    // Pacemaker leaves alone what runs, and has ended what it had begun.
    {"calm-pacemaker",
     "! systemctl is-active --quiet pacemaker || "
     "{ /usr/sbin/crm_attribute -t crm_config -n maintenance-mode -v true && "
     "/usr/sbin/crm_resource --wait --timeout=120; }"},
    {"stop-pacemaker", "mkdir -p /var/lib/mainstay/cib && systemctl disable --now pacemaker"},
    {"start-for-good", "systemctl enable --now mainstayd"},
    {"accept-second-key", nullptr, 2, second_key_script},
    {"accept-only-key", nullptr, 1, only_key_script},
    {"show-booth-file", nullptr, 1,
     [](const Words& name) {
       return check_booth_file(name[0]) ? "cat " + (kBoothDirectory + name[0]) : "false";
     },
     true},
    {"status", nullptr, 2,
     [](const Words& yes_or_no) {
       return formatted("mainstay status{}{}", yes_or_no[0] == "yes" ? " --full" : "",
                        yes_or_no[1] == "yes" ? " --hide-inactive" : "");
     },
     true},
    {"forget-sites", nullptr, 0,
     [](const Words& /*none*/) { return formatted("rm -f {}", kRecoverySitesPath); }},
    {"enable-sbd", nullptr, 1, [](const Words& lines) { return sbd_enabling(lines[0]); }},
    {"disable-sbd", "systemctl disable --quiet sbd"},
    {"show-sbd-state", nullptr, 0, [](const Words& /*none*/) { return sbd_state(); }, true},
    {"show-sbd-settings", nullptr, 0, [](const Words& /*none*/) { return sbd_settings(); }, true},
    {"qdevice-serve", nullptr, 0, [](const Words& /*none*/) { return serve_quorum(); }},
    {"qdevice-request", nullptr, 1,
     [](const Words& cluster) { return request_certificate(cluster[0]); }},
    {"qdevice-sign", nullptr, 2,
     [](const Words& args) { return sign_certificate(args[0], args[1]); }},
    {"qdevice-take", nullptr, 2,
     [](const Words& args) { return take_certificate(args[0], args[1]); }},
    {"qdevice-use-files", nullptr, 0, [](const Words& /*none*/) { return use_device_files(); }},
    {"qdevice-start",
     "! systemctl is-enabled --quiet corosync || systemctl enable --quiet corosync-qdevice; "
     "! systemctl is-active --quiet corosync || systemctl start corosync-qdevice"},
    {"qdevice-restart", "systemctl try-restart corosync-qdevice"},
    {"qdevice-stop",
     "systemctl disable --now --quiet corosync-qdevice; rm -rf /etc/corosync/qdevice/net"},
    {"show-certificate", "chown --no-dereference mainstay-gate /var/lib/mainstay-gate/browser.pem"},
    {"use-next-key",
     "cd /var/lib/mainstay-gate && mv next.pem host.pem && systemctl try-restart mainstay-gate"},
});

struct FilePlace {
  std::string_view label;
  const char* path;
  unsigned mode;
};
constexpr auto kPlaces = std::to_array<FilePlace>({
    {"corosync.conf", "/etc/corosync/corosync.conf", 0644},
    {"corosync authkey", "/etc/corosync/authkey", 0400},
    {"cib.xml", kStoredCib, 0600},
    {"known hosts", "/var/lib/mainstay/known-hosts", 0600},
    {"certificate for browsers", "/var/lib/mainstay-gate/browser.pem", 0600},
    {"disaster-recovery config", kRecoverySitesPath, 0644},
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
    return fail(Errc::invalid_input, "'" + label + "' is not the name of a secret");
  }
  return HostFile{label, formatted("/var/lib/pacemaker/lrm/secrets/{}", name), 0600,
                  std::move(content)};
}

/// JSON's text is UTF-8: each byte travels as the character of its number.
std::string as_text(std::string_view bytes) {
  std::string text;
  for (const char each : bytes) {
    const auto byte = static_cast<unsigned char>(each);
    if (byte < 0x80) {
      text += each;
    } else {
      text += static_cast<char>(0xC0U | (byte >> 6U));
      text += static_cast<char>(0x80U | (byte & 0x3FU));
    }
  }
  return text;
}

std::string as_bytes(std::string_view text) {
  std::string bytes;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto byte = static_cast<unsigned char>(text[i]);
    if (byte < 0x80) {
      bytes += text[i];
    } else if ((byte == 0xC2 || byte == 0xC3) && i + 1 < text.size()) {
      bytes +=
          static_cast<char>((byte & 3U) << 6U | (static_cast<unsigned char>(text[++i]) & 0x3FU));
    } else {
      throw ipc::Malformed{"'content' holds what is no byte"};
    }
  }
  return bytes;
}

HostAction read_action(const mainstay::Json& json) {
  if (json.is_object() && json.contains("verb")) {
    return HostOrder{ipc::text(json, "verb"), ipc::texts(json, "arguments")};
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

Result<std::string> script_of(const HostOrder& order) {
  const auto* const verb = std::find_if(
      kVerbs.begin(), kVerbs.end(), [&](const HostVerb& each) { return each.name == order.verb; });
  if (verb == kVerbs.end() || order.arguments.size() != verb->arguments) {
    return fail(Errc::invalid_input, "hosts do not know how to '" + order.verb + "' with " +
                                         std::to_string(order.arguments.size()) + " arguments");
  }
  return verb->text != nullptr ? verb->text : verb->script(order.arguments);
}

std::string deed_of(const HostAction& action) {
  const auto* const order = std::get_if<HostOrder>(&action);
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
    return fail(Errc::invalid_input, "'" + label + "' is no file of a cluster");
  }
  return HostFile{label, place->path, place->mode, std::move(content)};
}

Result<std::string> encode(const HostAction& action) {
  if (const auto* const order = std::get_if<HostOrder>(&action)) {
    return to_line({{"verb", order->verb}, {"arguments", order->arguments}});
  }
  if (std::holds_alternative<Script>(action)) {
    return fail(Errc::unsupported, "this is done over ssh alone");
  }
  const auto& file = std::get<HostFile>(action);
  const auto known = cluster_file(file.label, "");
  if (!known || known->path != file.path) {
    return fail(Errc::unsupported, "'" + file.label + "' is sent over ssh alone");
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
