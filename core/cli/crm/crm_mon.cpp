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
#include "core/cli/crm/answer.h"
#include "core/cli/crm/tool.h"
#include "core/report/status/mon_view.h"

namespace mainstay::cli::crm {
namespace {

struct MonArguments {
  report::MonOptions show;
  report::PageOptions page;
  std::string resource;
  std::string node;
  std::vector<std::pair<bool, std::string>> sections;  ///< in or out, as the options say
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
  app.add_option("-I,--include", change(true), "These sections, too: none,resources").may_repeat();
  app.add_option("-U,--exclude", change(false), "Not these sections").may_repeat();
  add("-A,--show-node-attributes", "attributes", "Attributes of nodes");
  add("-f,--failcounts", "failcounts", "Fail counts");
  add("-o,--operations", "failcounts,operations", "What was done");
  add("-c,--tickets", "tickets", "Tickets");
  app.add_option(
         "-L,--neg-locations",
         [&command_args](const std::string& prefix) {
           command_args.sections.emplace_back(true, "bans:" + prefix);
         },
         "Constraints that keep resources off nodes; of those whose ids begin so")
      .value_is_optional();
  app.add_flag(
      "-t,--timing-details",
      [&command_args] {
        command_args.show.timing = true;
        command_args.sections.emplace_back(true, "failcounts,operations");
      },
      "What was done, when, and how long it took");
  app.add_flag(
      "-D,--hide-headers",
      [&command_args] { command_args.sections.emplace_back(false, "summary"); }, "No summary");
  app.add_option("-m,--fence-history", command_args.fence_history,
                 "0: nothing of fencing; 1: what failed or is pending; 2 or 3: all")
      .value_is_optional()
      .last_counts();
}

void add_options(Run& run, MonArguments& command_args) {
  const Grammar app = run.grammar();
  app.set_help_flag("-?,--help,--help-all");
  run.offer_forms({"console", "text", "xml", "html"});
  add_section_options(app, command_args);
  app.add_flag("-n,--group-by-node", command_args.show.by_node, "Resources by node");
  app.add_flag("-r,--inactive", command_args.show.inactive, "Resources that run nowhere, too");
  app.add_flag("-R,--show-detail", command_args.show.detail,
               "Ids of nodes, and each instance of a clone by itself");
  app.add_flag("-b,--brief", command_args.show.brief, "How many resources of a kind are active");
  app.add_option("--resource", command_args.resource, "Only this resource, or those with this tag");
  app.add_option("--node", command_args.node,
                 "Only what is on this node, or on those with this tag");
  app.add_option("--html-title", command_args.page.title, "The title of the page");
  app.add_option("--html-stylesheet", command_args.page.stylesheet, "A stylesheet for the page");
  app.add_flag("-w,--web-cgi,--html-cgi", command_args.for_cgi,
               "With what a web server wants to read");
  app.add_flag("-X,--as-xml", command_args.old_xml, "XML in its old form");
  app.add_flag("-s,--simple-status", command_args.verdict,
               "One line for Nagios; exit code 1 if a node or the DC is missing");
  app.add_option("-h,--as-html", command_args.old_page, "Write a page to this file");
  app.add_flag("-d,--daemonize", command_args.daemon, "In the background, again and again");
  app.add_option("-p,--pid-file", command_args.pid_file, "Where the daemon says who it is");
  app.add_option("-i,--interval", command_args.interval, "How often the daemon writes");
  app.add_flag("-1,--one-shot,-N,--disable-ncurses,-j,--pending", command_args.of_no_effect,
               "Of no effect");
  app.add_flag("-Q,--quiet", run.quiet, "Without times");
}

/// What the options come to. An error names the sections that there are.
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
    return fail(Errc::invalid_input, "--fence-history: 0, 1, 2 or 3");
  }
  static_cast<void>(sections.exclude("fencing"));
  return command_args.fence_history == "0"
             ? Status(Done{})
             : sections.include(
                   command_args.fence_history == "1" ? "fencing-failed,fencing-pending" : "fencing",
                   as_xml);
}

int print_check_result(Run& run) {
  const auto snapshot = run.cib().load_now();
  const auto view =
      snapshot ? report::make_status_view(snapshot->cib, cluster_of(*snapshot), local_now())
               : snapshot.error();
  if (!view) {
    return run.print_error(view.error());
  }
  const report::MonVerdict verdict = report::mon_verdict(*view);
  print_to(stdout, "{}", verdict.text);
  return verdict.is_well ? kOk : kError;
}

Result<std::string> render(const Run& run, const MonArguments& command_args) {
  const auto snapshot = run.cib().load_now();
  if (!snapshot) {
    return snapshot.error();
  }
  const auto view = report::make_status_view(snapshot->cib, cluster_of(*snapshot), local_now());
  if (!view) {
    return view.error();
  }
  auto shown = command_args.show;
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
    return run.end(run.print_error(text.error()));
  }
  const std::string& page = command_args.old_page.empty() ? run.page() : command_args.old_page;
  if (page.empty() || page == "-") {
    print_to(stdout, "{}", *text);
    return kOk;
  }
  const Status written = write_file(page, *text);
  return written ? kOk : run.print_error(written.error());
}

/// Whether it was told to end within that time.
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

/// Until it is told to end. A cluster that cannot be asked may be there later.
int serve_page(Run& run, const MonArguments& command_args) {
  if (::daemon(1, 0) != 0) {
    return run.print_error(fail_errno("cannot go into the background"));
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
    return run.end(run.print_error(fail(Errc::invalid_input, "--interval: no length of time")));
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
    return run.print_error(fail(Errc::invalid_input, "--daemonize wants --output-to"));
  }
  return serve_page(run, command_args);
}

}  // namespace mainstay::cli::crm
