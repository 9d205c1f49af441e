// SPDX-License-Identifier: Apache-2.0
// crm_mon: the status of the cluster, once, or again and again as a page in a file.
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <string>
#include <utility>
#include <vector>

#include "core/base/format.h"
#include "core/base/write_file.h"
#include "core/cib/duration.h"
#include "core/crm_tools/answer.h"
#include "core/crm_tools/pacemaker_version.h"
#include "core/crm_tools/tool.h"
#include "core/report/status/mon_view.h"

namespace mainstay::cli::crm {
namespace {

struct MonArguments {
  report::MonOptions show;
  report::PageOptions page;
  std::string resource;
  std::string node;
  std::vector<std::pair<bool, std::string>> sections;  ///< included or excluded by the options
  std::string old_page;
  std::string pid_file;
  std::string interval = "5";
  std::string fence_history;
  std::string agent;
  bool old_xml = false;
  bool for_cgi = false;
  bool verdict = false;
  bool daemon = false;
  bool of_no_effect = false;
};

void add_section_options(Grammar app, MonArguments& command_args) {
  const auto change = [&command_args](bool in) {
    return [&command_args, in](const std::string& names) {
      command_args.sections.emplace_back(in, names);
    };
  };
  const auto add = [&](const char* names, const char* sections, const char* text) {
    app.add_flag(
        names, [&command_args, sections] { command_args.sections.emplace_back(true, sections); },
        text);
  };
  app.add_option("-I,--include", change(true),
                 "Comma-separated sections to show, for example none,resources")
      .may_repeat();
  app.add_option("-U,--exclude", change(false), "Comma-separated sections to hide").may_repeat();
  add("-A,--show-node-attributes", "attributes", "Show node attributes");
  add("-f,--failcounts", "failcounts", "Show resource fail counts");
  add("-o,--operations", "failcounts,operations", "Show the operation history");
  add("-c,--tickets", "tickets", "Show tickets");
  app.add_option(
         "-L,--neg-locations",
         [&command_args](const std::string& prefix) {
           command_args.sections.emplace_back(true, "bans:" + prefix);
         },
         "Show location constraints that ban resources from nodes, optionally only those with this "
         "ID prefix")
      .value_is_optional();
  app.add_flag(
      "-t,--timing-details",
      [&command_args] {
        command_args.show.timing = true;
        command_args.sections.emplace_back(true, "failcounts,operations");
      },
      "Show the operation history with times and durations");
  app.add_flag(
      "-D,--hide-headers",
      [&command_args] { command_args.sections.emplace_back(false, "summary"); },
      "Hide the cluster summary");
  app.add_option(
         "-m,--fence-history", command_args.fence_history,
         "Fencing history to show: 0 for none, 1 for failed and pending operations, 2 or 3 for all")
      .value_is_optional()
      .last_counts();
}

void add_options(Run& run, MonArguments& command_args) {
  const Grammar app = run.grammar();
  app.set_help_flag("-?,--help,--help-all");
  run.offer_forms({"console", "text", "xml", "html"});
  add_section_options(app, command_args);
  app.add_flag("-n,--group-by-node", command_args.show.by_node, "Group resources by node");
  app.add_flag("-r,--inactive", command_args.show.inactive, "Also show inactive resources");
  app.add_flag("-R,--show-detail", command_args.show.detail,
               "Show node IDs and individual clone instances");
  app.add_flag("-b,--brief", command_args.show.brief,
               "Show only the number of active resources of each type");
  app.add_option("--resource", command_args.resource,
                 "Show only this resource, or the resources with this tag");
  app.add_option("--node", command_args.node, "Show only this node, or the nodes with this tag");
  app.add_option("--html-title", command_args.page.title, "Title of the HTML page");
  app.add_option("--html-stylesheet", command_args.page.stylesheet, "Stylesheet for the HTML page");
  app.add_flag("-w,--web-cgi,--html-cgi", command_args.for_cgi, "Output HTML with a CGI header");
  app.add_flag("-X,--as-xml", command_args.old_xml, "Output XML in the legacy format");
  app.add_flag("-s,--simple-status", command_args.verdict,
               "Print a one-line status for Nagios; exit with 1 if a node is offline or there is "
               "no DC, and with 2 if the cluster is down");
  app.add_option("-h,--as-html", command_args.old_page, "Write the status as HTML to this file");
  app.add_flag("-d,--daemonize", command_args.daemon,
               "Run in the background and update the output file periodically");
  app.add_option("-p,--pid-file", command_args.pid_file,
                 "With --daemonize: write the process ID to this file");
  app.add_option("-i,--interval", command_args.interval, "With --daemonize: time between updates");
  app.add_flag(
      "-1,--one-shot,-N,--disable-ncurses,-j,--pending,-W,--watch-fencing,--show-description",
      command_args.of_no_effect, "Accepted for compatibility; has no effect");
  app.add_flag("-Q,--quiet", run.quiet, "Omit timestamps");
}

/// Applies the options. An error lists the valid sections.
Status choose_sections(const Run& run, MonArguments& command_args) {
  using report::Section;
  const bool as_xml = run.as_xml() || command_args.old_xml;
  report::Sections& sections = command_args.show.sections;
  sections = report::Sections::usual(as_xml);
  for (const auto& [in, names] : command_args.sections) {
    const Status done = in ? sections.include(names, as_xml) : sections.exclude(names);
    if (!done) {
      return done.error();
    }
  }
  if (run.quiet) {
    sections.remove(Section::times);
  }
  if (command_args.fence_history.empty()) {
    return Done{};
  }
  if (command_args.fence_history > "3" || command_args.fence_history.size() > 1) {
    return fail(Errc::invalid_input, "--fence-history must be 0, 1, 2 or 3");
  }
  static_cast<void>(sections.exclude("fencing"));
  return command_args.fence_history == "0"
             ? Status(Done{})
             : sections.include(
                   command_args.fence_history == "1" ? "fencing-failed,fencing-pending" : "fencing",
                   as_xml);
}

/// Monitoring checks recognize a cluster that is down by these words.
std::string connection_failure(const Error& error) {
  return "Connection to cluster failed: " + error.context;
}

int print_check_result(Run& run) {
  const auto snapshot = run.cib().load_now();
  const auto view =
      snapshot ? report::make_status_view(snapshot->cib, cluster_of(*snapshot), local_now())
               : snapshot.error();
  if (!view) {
    constexpr int kNagiosCritical = 2;
    print_to(stdout, "CLUSTER CRIT: {}\n", connection_failure(view.error()));
    return kNagiosCritical;
  }
  const report::MonSummary verdict = report::mon_summary(*view);
  print_to(stdout, "{}", verdict.text);
  return verdict.is_well ? kOk : kError;
}

Result<std::string> render(const Run& run, const MonArguments& command_args) {
  const auto snapshot = run.cib().load_now();
  if (!snapshot) {
    return snapshot.error();
  }
  auto view = report::make_status_view(snapshot->cib, cluster_of(*snapshot), local_now());
  if (!view) {
    return view.error();
  }
  adapt_to_version(view->state);
  auto shown = command_args.show;
  shown.format = result_format();
  shown.only = report::selection(view->state, command_args.resource, command_args.node);
  if (!snapshot->cluster) {
    static_cast<void>(shown.sections.exclude("fencing"));  // a file does not know of it
  }
  if (command_args.old_xml) {
    return report::mon_legacy_xml(*view, shown);
  }
  if (run.as_xml()) {
    return report::mon_xml(*view, shown, run.request());
  }
  if (run.form() == "html" || !command_args.old_page.empty() || command_args.for_cgi) {
    return (command_args.for_cgi ? "Content-Type: text/html\n\n" : "") +
           report::mon_html(*view, shown, command_args.page);
  }
  return report::mon_text(*view, shown);
}

int show(Run& run, const MonArguments& command_args) {
  const auto text = render(run, command_args);
  if (!text) {
    const Error& error = text.error();
    return run.end(run.print_error(
        code_of(error), run.cib().is_file() ? error.context : connection_failure(error)));
  }
  const std::string& page = command_args.old_page.empty() ? run.page() : command_args.old_page;
  if (page.empty() || page == "-") {
    print_to(stdout, "{}", *text);
    return kOk;
  }
  const Status written = write_file(page, *text);
  return written ? kOk : run.print_error(written.error());
}

/// Whether a signal to exit arrived within that time.
bool ended_within(Duration time) {
  sigset_t ends;
  sigemptyset(&ends);
  sigaddset(&ends, SIGTERM);
  sigaddset(&ends, SIGINT);
  ::pthread_sigmask(SIG_BLOCK, &ends, nullptr);
  const auto seconds = std::chrono::floor<std::chrono::seconds>(time);
  const timespec length{.tv_sec = seconds.count(),
                        .tv_nsec = std::chrono::nanoseconds(time - seconds).count()};
  return ::sigtimedwait(&ends, nullptr, &length) > 0;
}

/// Runs until a signal arrives. An unreachable cluster may return later.
int serve_page(Run& run, const MonArguments& command_args) {
  if (::daemon(1, 0) != 0) {
    return run.print_error(fail_errno("cannot run in the background"));
  }
  if (!command_args.pid_file.empty() &&
      !write_file(command_args.pid_file, formatted("{}\n", ::getpid()))) {
    return kError;
  }
  do {
    static_cast<void>(show(run, command_args));
  } while (!ended_within(command_args.page.interval));
  static_cast<void>(std::remove(command_args.pid_file.c_str()));
  return kOk;
}

}  // namespace

int crm_mon(int argc, char** argv) {
  Run run("crm_mon");
  MonArguments command_args;
  add_options(run, command_args);
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  if (const Status chosen = choose_sections(run, command_args); !chosen) {
    return run.end(run.print_error(chosen.error()));
  }
  const auto interval = cib::parse_duration(command_args.interval);
  if (!interval || *interval <= Duration{0}) {
    return run.end(run.print_error(
        fail(Errc::invalid_input, "--interval must be a positive duration, such as 5s")));
  }
  command_args.page.interval = *interval;
  if (command_args.verdict) {
    return print_check_result(run);
  }
  if (!command_args.daemon) {
    return show(run, command_args);
  }
  const std::string& page = command_args.old_page.empty() ? run.page() : command_args.old_page;
  if (page.empty() || page == "-") {
    return run.print_error(
        fail(Errc::invalid_input, "--daemonize requires --output-to with a file name"));
  }
  return serve_page(run, command_args);
}

}  // namespace mainstay::cli::crm
