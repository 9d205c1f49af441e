// SPDX-License-Identifier: Apache-2.0
// `mainstay booth …`: Booth's files, its daemon and its command.
#include "core/hosts/booth.h"

#include <unistd.h>

#include <filesystem>

#include "core/base/read_file.h"
#include "core/base/text.h"
#include "core/base/write_file.h"
#include "core/cib_edit/create_resource.h"
#include "core/cib_edit/tickets.h"
#include "core/client/invocation.h"
#include "core/commands/commands.h"
#include "core/commands/groups.h"
#include "core/hosts/cluster_hosts.h"

namespace mainstay::cli {
namespace {

constexpr std::size_t kMaxBoothFile = 256UL * 1024;
constexpr std::size_t kBoothKeyBytes = 64;  // it takes no more

/// The configuration that a command is about.
struct Booth {
  std::string name;
  std::string other_conf;  ///< given with --booth-conf

  std::string file() const { return name + ".conf"; }
  std::string path() const { return kBoothDirectory + file(); }
  std::string unit() const { return "booth@" + name; }
  Result<std::string> conf(bool may_be_empty = false) const {
    const std::string source = other_conf.empty() ? path() : other_conf;
    auto text = read_file(source, kMaxBoothFile);
    if (text && !may_be_empty && trimmed(*text).empty()) {
      text = fail(Errc::invalid_input, source + " is empty. Remove the file first");
    }
    return text ? text
                : within(
                      "cannot read the Booth configuration (create it with 'mainstay booth setup' "
                      "or fetch it with 'mainstay booth pull')",
                      text.error());
  }
};

template <int (*kBody)(const Invocation&, const Booth&)>
int with_booth(const Invocation& invocation) {
  const Booth booth{invocation.has("name") ? invocation.value_of("name") : "booth",
                    invocation.value_of("booth-conf")};
  if (invocation.has("booth-conf") != invocation.has("booth-key") ||
      invocation.has("booth-conf") == booth.other_conf.empty()) {
    return print_usage_error(
        "--booth-conf and --booth-key must be used together, each with a file");
  }
  const Status plain = check_booth_file(booth.name);
  return plain ? kBody(invocation, booth) : print_usage_error(plain.error().context);
}

/// The name of its key in Booth's directory. Empty if it has none there.
std::string key_file_of(const std::string& conf) {
  const std::string path = booth_key_path(conf);
  const std::string name = std::filesystem::path(path).filename();
  const bool is_there = path == kBoothDirectory + name && check_booth_file(name);
  if (!is_there && !path.empty()) {
    print_warning("skipping the Booth key " + path + " because it is not in " + kBoothDirectory);
  }
  return is_there ? name : "";
}

/// Booth's version does not show whether a distribution has added the option.
bool booth_has_key_option() {
  constexpr std::size_t kMaxProgram = 16UL * 1024 * 1024;
  const auto program = read_file("/usr/sbin/boothd", kMaxProgram);
  return program && program->contains(kBoothKeyOption);
}

void warn_of_booth_key(const Booth& booth) {
  const std::string warning = booth_key_warning(booth.conf().value_or(""), booth_has_key_option());
  if (!warning.empty()) {
    print_warning(warning);
  }
}

int write_here(const Options& files) {
  for (const auto& [name, content] : files) {
    const auto written = do_here(*cluster_file("booth/" + name, content));
    if (written.exit_status != 0) {
      return print_error(fail(Errc::internal, written.complaints));
    }
  }
  return kDone;
}

int write_conf(const Booth& booth, const Result<std::string>& conf) {
  if (conf && booth.other_conf.empty()) {
    return write_here({{booth.file(), *conf}});
  }
  const Status written = conf ? write_file(booth.other_conf, *conf) : conf.error();
  return written ? kDone : print_error(written.error());
}

Result<std::string> file_of(const std::string& host, const std::string& name) {
  const auto outcome = do_everywhere({host}, NodeCommand{"show-booth-file", {name}}).front();
  return outcome.error ? Result<std::string>(*outcome.error) : outcome.output;
}

/// The configuration of that host, and its key.
Result<Options> files_of(const std::string& host, const Booth& booth) {
  const auto conf = file_of(host, booth.file());
  const std::string key_file = conf ? key_file_of(*conf) : "";
  const auto key = key_file.empty() ? conf : file_of(host, key_file);
  if (!key) {
    return key.error();
  }
  Options files = {{booth.file(), *conf}, {key_file, *key}};
  files.erase("");
  return files;
}

int set_up_booth(const Invocation& invocation, const Booth& booth) {
  const std::string key_file = booth.name + ".key";
  const bool is_elsewhere = !booth.other_conf.empty();
  const std::string key_path =
      is_elsewhere ? invocation.value_of("booth-key") : kBoothDirectory + key_file;
  const auto conf = new_booth_conf(key_path, invocation.args);
  const auto key = conf ? corosync_conf::make_authkey() : conf;
  if (!key) {
    return print_error(key.error());
  }
  if (is_elsewhere) {  // As with pcs, the given files are overwritten.
    const Status written = write_file(key_path, key->substr(0, kBoothKeyBytes), 0600);
    return write_conf(booth, written ? conf : written.error());
  }
  if (!invocation.force && ::access(booth.path().c_str(), F_OK) == 0) {
    return print_error(
        fail(Errc::already_exists, booth.path() + " already exists, use --force to override"));
  }
  const std::string option = booth_has_key_option() ? formatted("{} = yes\n", kBoothKeyOption) : "";
  return write_here({{booth.file(), option + *conf}, {key_file, key->substr(0, kBoothKeyBytes)}});
}

BoothSite site_of(const Invocation& invocation, const Booth& booth) {
  const auto snapshot = invocation.cib().load();
  return snapshot ? find_booth_site(snapshot->cib, booth.path()) : BoothSite{};
}

int destroy_booth(const Invocation& invocation, const Booth& booth) {
  const auto conf = booth.conf(true);
  if (!conf) {
    return print_error(conf.error());
  }
  // Not by the exit code: Debian's generator makes each configuration "enabled-runtime".
  const auto unit_is = [&booth](const std::string& state) {
    const auto ended = run_captured({"systemctl", "is-" + state, booth.unit()});
    return ended && ended->output == state + "\n";
  };
  const char* const user = !site_of(invocation, booth).service.empty() ? "in a cluster resource"
                           : unit_is("active")                         ? "- running by systemd"
                           : unit_is("enabled")                        ? "- enabled in systemd"
                                                                       : nullptr;
  if (user != nullptr) {
    return print_error(
        fail(Errc::conflict, formatted("booth instance '{}' is used {}", booth.name, user)));
  }
  if (const std::string key = key_file_of(*conf); !key.empty()) {
    ::unlink((kBoothDirectory + key).c_str());
  }
  return ::unlink(booth.path().c_str()) == 0
             ? kDone
             : print_error(fail_errno("cannot remove " + booth.path()));
}

int show_booth(const Invocation& invocation, const Booth& booth) {
  const auto conf =
      invocation.args.empty() ? booth.conf() : file_of(invocation.args[0], booth.file());
  print(conf.value_or(""));
  return conf ? kDone : print_error(conf.error());
}

int sync_booth(const Invocation& invocation, const Booth& booth) {
  const auto files = files_of(host_name(), booth);
  return files ? execute(send_booth_files(hosts_for(invocation), *files))
               : print_error(files.error());
}

int pull_booth(const Invocation& invocation, const Booth& booth) {
  if (invocation.args.size() != 1) {
    return print_usage_error(
        "'booth pull' requires the name of the host that has the Booth configuration");
  }
  print_notice("Fetching booth config from node '" + invocation.args[0] + "'...");
  const auto files = files_of(invocation.args[0], booth);
  const int code = files ? write_here(*files) : print_error(files.error());
  if (code == kDone) {
    print_notice("Booth config saved");
    warn_of_booth_key(booth);
  }
  return code;
}

int add_ticket(const Invocation& invocation, const Booth& booth) {
  const auto conf = booth.conf();
  return write_conf(booth,
                    conf ? with_booth_ticket(*conf, invocation.args, invocation.force) : conf);
}

int remove_ticket(const Invocation& invocation, const Booth& booth) {
  if (invocation.args.size() != 1) {
    return print_usage_error("this command requires exactly one ticket name");
  }
  const auto conf = booth.conf();
  return write_conf(booth, conf ? without_booth_ticket(*conf, invocation.args[0]) : conf);
}

template <bool kIsEnabled>
int set_key_option(const Invocation& /*invocation*/, const Booth& booth) {
  const auto conf = booth.conf();
  return write_conf(booth, conf ? with_booth_key_option(*conf, kIsEnabled) : conf);
}

int order_ticket(const Invocation& invocation, const Booth& booth, const char* verb) {
  const Strings& args = invocation.args;
  if (args.empty() || args.size() > 2) {
    return print_usage_error(
        "this command requires a ticket name, optionally followed by the address of a site");
  }
  const std::string site = args.size() == 2 ? args[1] : site_of(invocation, booth).address;
  if (site.empty()) {
    return print_usage_error(
        "cannot determine the address of the local Booth site from the cluster configuration. "
        "Specify the site address after the ticket name");
  }
  return run_program({"booth", verb, "-c", booth.name, "-s", site, args[0]});
}
int grant_ticket(const Invocation& invocation, const Booth& booth) {
  return order_ticket(invocation, booth, "grant");
}
int revoke_ticket(const Invocation& invocation, const Booth& booth) {
  return order_ticket(invocation, booth, "revoke");
}

/// Adds a member of the group to `cib` and to `change`.
Status add_member(const Invocation& invocation, cib::Document& cib, CibChange& change,
                  const cib_edit::CreateArguments& member) {
  const auto name = model::AgentName::parse(member.agent);
  const auto info = name ? invocation.agents().describe(*name) : name.error();
  const auto one = info ? cib_edit::create_resource(cib, member, *name, *info) : info.error();
  if (!one) {
    return one.error();
  }
  change.edits.insert(change.edits.end(), one->edits.begin(), one->edits.end());
  change.warnings.insert(change.warnings.end(), one->warnings.begin(), one->warnings.end());
  change.expected = one->expected;
  return cib.apply(one->edits, {}, wall_now());
}

Result<CibChange> new_site(const Invocation& invocation, const Booth& booth, cib::Document cib) {
  if (!find_booth_site(cib, booth.path()).service.empty()) {
    return fail(Errc::already_exists,
                "booth instance '" + booth.name + "' is already created as a cluster resource");
  }
  const std::string id = "booth-" + booth.name;
  CibChange change;
  for (const Strings& args :
       {Strings{id + "-ip", "ocf:heartbeat:IPaddr2", "ip=" + invocation.args[1]},
        Strings{id + "-service", "ocf:pacemaker:booth-site", "config=" + booth.path()}}) {
    cib_edit::CreateArguments member = *cib_edit::parse_create(args);
    member.group = id + "-group";
    if (const Status added = add_member(invocation, cib, change, member); !added) {
      return added.error();
    }
  }
  return change;
}

int create_site(const Invocation& invocation, const Booth& booth) {
  if (invocation.args.size() != 2 || invocation.args[0] != "ip") {
    return print_usage_error("'booth create' requires the arguments 'ip ADDRESS'");
  }
  const auto snapshot = invocation.cib().load();
  const auto build = [&](const Snapshot& at) { return new_site(invocation, booth, at.cib); };
  return snapshot ? execute(invocation, *snapshot, build) : print_error(snapshot.error());
}

/// Applies `resource delete` or `restart` to its daemon, and possibly to its address.
int for_site(const Invocation& invocation, const Booth& booth, const char* command,
             bool with_address) {
  const auto snapshot = invocation.cib().load();
  if (!snapshot) {
    return print_error(snapshot.error());
  }
  const BoothSite site = find_booth_site(snapshot->cib, booth.path());
  if (site.service.empty()) {
    return print_error(
        fail(Errc::not_found, "booth instance '" + booth.name + "' not found in cib"));
  }
  Invocation resources = invocation;
  resources.args = {site.service};
  if (with_address && !site.address_resource.empty()) {
    resources.args.push_back(site.address_resource);
  }
  return run_command({"resource", command}, resources);
}
int delete_site(const Invocation& invocation, const Booth& booth) {
  const auto snapshot = invocation.cib().load();
  for (const std::string& ticket : booth_tickets(booth.conf().value_or(""))) {
    if (snapshot && !invocation.force && cib_edit::is_granted(snapshot->cib, ticket)) {
      return print_error(
          fail(Errc::conflict,
               formatted("cannot delete the Booth resources: ticket '{0}' is granted to this site "
                         "and would remain granted here while Booth grants it to another site. Run "
                         "'mainstay booth ticket revoke {0}' first, or use --force to override",
                         ticket)));
    }
  }
  return for_site(invocation, booth, "delete", true);
}
int restart_site(const Invocation& invocation, const Booth& booth) {
  return for_site(invocation, booth, "restart", false);
}

int booth_status(const Invocation& /*invocation*/, const Booth& booth) {
  constexpr int kNotRunning = 7;  // `booth status` on a host that has no daemon just now
  warn_of_booth_key(booth);
  for (const auto& [heading, verb] : {std::pair("TICKETS", "list"), std::pair("PEERS", "peers"),
                                      std::pair("DAEMON STATUS", "status")}) {
    const auto ended = run_captured({"booth", verb, "-c", booth.name});
    if (!ended || (ended->exit_status != 0 && ended->exit_status != kNotRunning)) {
      return print_error(ended ? fail(Errc::unavailable, formatted("'booth {}' failed: {}", verb,
                                                                   last_line(ended->errors)))
                               : ended.error());
    }
    print(formatted("{}:\n{}\n", heading, ended->output));
  }
  return kDone;
}

int for_arbitrator(const Booth& booth, Strings systemctl) {
  systemctl.insert(systemctl.begin(), "systemctl");
  systemctl.push_back(booth.unit());
  const auto conf = booth.conf();  // Without it, the unit silently does nothing.
  return conf ? run_program(systemctl) : print_error(conf.error());
}
int start_arbitrator(const Invocation& /*invocation*/, const Booth& booth) {
  return for_arbitrator(booth, {"start"});
}
int stop_arbitrator(const Invocation& /*invocation*/, const Booth& booth) {
  return for_arbitrator(booth, {"stop"});
}
/// Not by "enable": Booth 1.0's unit has an alias that systemd refuses.
int enable_arbitrator(const Invocation& /*invocation*/, const Booth& booth) {
  return for_arbitrator(booth, {"add-wants", "multi-user.target"});
}
int disable_arbitrator(const Invocation& /*invocation*/, const Booth& booth) {
  return for_arbitrator(booth, {"disable"});
}

Result<CommandResult> one_ticket(const CommandArgs& request, const Options& values) {
  return request.args.size() == 1 ? answer(cib_edit::change_ticket(request.args[0], values))
                                  : usage_error("this command requires exactly one ticket name");
}

Result<CommandResult> ticket_standby(const Snapshot& /*at*/, const CommandArgs& request) {
  return one_ticket(request, {{"standby", "true"}});
}

Result<CommandResult> ticket_unstandby(const Snapshot& /*at*/, const CommandArgs& request) {
  return one_ticket(request, {{"standby", "false"}});
}

Result<CibChange> forget_tickets(const cib::Document& cib, const Strings& tickets, bool force) {
  CibChange change;
  for (const std::string& ticket : tickets) {
    const auto one =
        cib_edit::is_granted(cib, ticket) && !force
            ? fail(Errc::conflict,
                   formatted("cannot clean up ticket '{0}': it is granted to this site, and the "
                             "resources that depend on it would lose it. Run 'mainstay booth "
                             "ticket revoke {0}' first, or use --force to override",
                             ticket))
            : cib_edit::forget_ticket(ticket);
    if (!one) {
      return one.error();
    }
    change.edits.insert(change.edits.end(), one->edits.begin(), one->edits.end());
    change.messages.insert(change.messages.end(), one->messages.begin(), one->messages.end());
  }
  return change;
}

int ticket_cleanup(const Invocation& invocation, const Booth& booth) {
  if (invocation.args.size() > 1) {
    return print_usage_error("'booth ticket cleanup' accepts at most one ticket name");
  }
  const auto conf = invocation.args.empty() ? booth.conf() : std::string();
  const auto snapshot = conf ? invocation.cib().load() : conf.error();
  if (!snapshot) {
    return print_error(snapshot.error());
  }
  return execute(invocation, *snapshot, [&](const Snapshot& at) {
    Strings unknown = cib_edit::ticket_names(at.cib);
    for (const std::string& ticket : booth_tickets(*conf)) {
      std::erase(unknown, ticket);
    }
    return forget_tickets(at.cib, invocation.args.empty() ? unknown : invocation.args,
                          invocation.force);
  });
}

constexpr OptionSpec kBoothName = {
    "--name", "Name of the Booth configuration in /etc/booth (default: booth)"};

constexpr std::array kOfBooth = {kBoothName};

constexpr std::array kBoothFileOptions = {
    kBoothName, OptionSpec{"--booth-conf", "Use this file instead of the one in /etc/booth"},
    OptionSpec{"--booth-key", "With --booth-conf: the key file"}};

constexpr std::array kBoothDeleteOptions = {kBoothName, kNoStop, kStopIfForced};

constexpr std::array kBoothSyncOptions = {kBoothName, kSkipOffline};

constexpr auto kBoothTicketCommands = command_table({
    {"add",
     "Add a ticket to the Booth configuration on this host\n"
     "NAME=VALUE sets a Booth ticket option. Distribute the changed configuration with 'booth "
     "sync' and 'booth pull', then restart Booth.",
     "TICKET [NAME=VALUE]…", "mainstay booth ticket add web-ticket", with_booth<add_ticket>,
     kBoothFileOptions},
    {"delete,remove", "Remove a ticket from the Booth configuration on this host", "TICKET",
     "mainstay booth ticket delete web-ticket", with_booth<remove_ticket>, kBoothFileOptions},
    {"grant",
     "Grant a ticket to a site\n"
     "ADDRESS is the address of the site. The default is the site of this cluster.",
     "TICKET [ADDRESS]",
     "mainstay booth ticket grant web-ticket\n"
     "mainstay booth ticket grant web-ticket 192.0.2.20",
     with_booth<grant_ticket>, kOfBooth},
    {"revoke",
     "Revoke a ticket from the site that holds it\n"
     "ADDRESS is the address of the site that receives the request. The default is the site of "
     "this cluster.",
     "TICKET [ADDRESS]", "mainstay booth ticket revoke web-ticket", with_booth<revoke_ticket>,
     kOfBooth},
    {.names = "standby",
     .text = "Gracefully stop the resources that depend on a ticket at this site\n"
             "Use this command before you revoke the ticket.",
     .args = "TICKET",
     .example = "mainstay booth ticket standby web-ticket",
     .run = ticket_standby,
     .can_wait = true},
    {.names = "unstandby",
     .text = "Take a ticket out of standby at this site",
     .args = "TICKET",
     .example = "mainstay booth ticket unstandby web-ticket",
     .run = ticket_unstandby,
     .can_wait = true},
    {"cleanup",
     "Remove the state of a ticket from this cluster's CIB\n"
     "Without TICKET, the command removes all tickets that the Booth configuration does not have. "
     "A ticket that is granted to this site requires --force.",
     "[TICKET]", "mainstay booth ticket cleanup web-ticket",
     remote_with_dry_run(with_booth<ticket_cleanup>), kOfBooth},
});

constexpr auto kBoothCommands = command_table({
    with_heading("Configuration files",
                 {"setup",
                  "Create a Booth configuration and its key on this host\n"
                  "Use --force to overwrite an existing configuration.",
                  "sites ADDRESS ADDRESS… [arbitrators ADDRESS…]",
                  "mainstay booth setup sites 192.0.2.10 192.0.2.20 arbitrators 192.0.2.30",
                  with_booth<set_up_booth>, kBoothFileOptions}),
    {"destroy",
     "Remove the Booth configuration and its key from this host\n"
     "The command fails while a cluster resource or a systemd unit uses the configuration.",
     "", "mainstay booth destroy", with_booth<destroy_booth>, kOfBooth},
    {"config", "Show the Booth configuration of this host or of another host", "[NODE]",
     "mainstay booth config\n"
     "mainstay booth config node2",
     with_booth<show_booth>, kBoothFileOptions},
    {"enable-authfile",
     "Add the option enable-authfile to the Booth configuration on this host\n"
     "The Booth of Enterprise Linux 8 and 9 ignores its key without this option.",
     "", "mainstay booth enable-authfile", with_booth<set_key_option<true>>, kBoothFileOptions},
    {"clean-enable-authfile",
     "Remove the option enable-authfile from the Booth configuration on this host\n"
     "Other versions of Booth reject this option.",
     "", "mainstay booth clean-enable-authfile", with_booth<set_key_option<false>>,
     kBoothFileOptions},
    {"sync", "Send the Booth configuration and its key to all nodes of this cluster", "",
     "mainstay booth sync", with_booth<sync_booth>, kBoothSyncOptions},
    {"pull", "Fetch the Booth configuration and its key from another host", "NODE",
     "mainstay booth pull node1", with_booth<pull_booth>, kOfBooth},
    with_heading("Tickets and status",
                 {.names = "ticket",
                  .text = "Add, grant and revoke tickets\n"
                          "Booth grants a ticket to at most one site at a time.",
                  .commands = kBoothTicketCommands}),
    {"status", "Show the tickets, the peers and the status of the Booth daemon", "",
     "mainstay booth status", with_booth<booth_status>, kOfBooth},
    with_heading("Booth as a cluster resource (on a site)",
                 {.names = "create",
                  .text = "Create the resources that run Booth in this cluster\n"
                          "The command creates a group with the virtual IP address of the site and "
                          "the Booth daemon.",
                  .args = "ip ADDRESS",
                  .example = "mainstay booth create ip 192.0.2.10",
                  .run = with_booth<create_site>,
                  .options = kBoothFileOptions,
                  .can_wait = true}),
    {.names = "delete,remove",
     .text = "Delete the resources that run Booth in this cluster\n"
             "The command requires --force while a ticket is granted to this site.",
     .example = "mainstay booth delete",
     .run = with_booth<delete_site>,
     .options = kBoothDeleteOptions,
     .can_wait = true},
    {.names = "restart",
     .text = "Restart the Booth resource so that it reads its configuration again",
     .example = "mainstay booth restart",
     .run = with_booth<restart_site>,
     .options = kOfBooth,
     .can_wait = true},
    with_heading("Booth as a systemd unit (on an arbitrator)",
                 {"start", "Start the Booth arbitrator on this host", "", "mainstay booth start",
                  with_booth<start_arbitrator>, kOfBooth}),
    {"stop", "Stop the Booth arbitrator on this host", "", "mainstay booth stop",
     with_booth<stop_arbitrator>, kOfBooth},
    {"enable", "Start the Booth arbitrator at boot", "", "mainstay booth enable",
     with_booth<enable_arbitrator>, kOfBooth},
    {"disable", "Do not start the Booth arbitrator at boot", "", "mainstay booth disable",
     with_booth<disable_arbitrator>, kOfBooth},
});

}  // namespace

Command booth_command() {
  return {.names = "booth",
          .text =
              "Manage tickets of multi-site clusters with Booth\nThese commands require the booth "
              "package.",
          .commands = kBoothCommands};
}

}  // namespace mainstay::cli
