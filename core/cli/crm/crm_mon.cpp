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

void add_section_options(Grammar app, MonArguments& asked) {
  const auto change = [&asked](bool in) {
    return [&asked, in](const std::string& names) { asked.sections.emplace_back(in, names); };
  };
  const auto add = [&](const char* names, const char* sections, const char* text) {
    app.add_flag(
        names, [&asked, sections] { asked.sections.emplace_back(true, sections); }, text);
  };
  app.add_option("-I,--include", change(true), "These sections, too: none,resources").may_repeat();
  app.add_option("-U,--exclude", change(false), "Not these sections").may_repeat();
  add("-A,--show-node-attributes", "attributes", "Attributes of nodes");
  add("-f,--failcounts", "failcounts", "Fail counts");
  add("-o,--operations", "failcounts,operations", "What was done");
  add("-c,--tickets", "tickets", "Tickets");
  app.add_option(
         "-L,--neg-locations",
         [&asked](const std::string& prefix) {
           asked.sections.emplace_back(true, "bans:" + prefix);
         },
         "Constraints that keep resources off nodes; of those whose ids begin so")
      .value_is_optional();
  app.add_flag(
      "-t,--timing-details",
      [&asked] {
        asked.show.timing = true;
        asked.sections.emplace_back(true, "failcounts,operations");
      },
      "What was done, when, and how long it took");
  app.add_flag(
      "-D,--hide-headers", [&asked] { asked.sections.emplace_back(false, "summary"); },
      "No summary");
  app.add_option("-m,--fence-history", asked.fence_history,
                 "0: nothing of fencing; 1: what failed or is pending; 2 or 3: all")
      .value_is_optional()
      .last_counts();
}

void add_options(Run& run, MonArguments& asked) {
  const Grammar app = run.grammar();
  app.set_help_flag("-?,--help,--help-all");
  run.offer_forms({"console", "text", "xml", "html"});
  add_section_options(app, asked);
  app.add_flag("-n,--group-by-node", asked.show.by_node, "Resources by node");
  app.add_flag("-r,--inactive", asked.show.inactive, "Resources that run nowhere, too");
  app.add_flag("-R,--show-detail", asked.show.detail,
               "Ids of nodes, and each instance of a clone by itself");
  app.add_flag("-b,--brief", asked.show.brief, "How many resources of a kind are active");
  app.add_option("--resource", asked.resource, "Only this resource, or those with this tag");
  app.add_option("--node", asked.node, "Only what is on this node, or on those with this tag");
  app.add_option("--html-title", asked.page.title, "The title of the page");
  app.add_option("--html-stylesheet", asked.page.stylesheet, "A stylesheet for the page");
  app.add_flag("-w,--web-cgi,--html-cgi", asked.for_cgi, "With what a web server wants to read");
  app.add_flag("-X,--as-xml", asked.old_xml, "XML in its old form");
  app.add_flag("-s,--simple-status", asked.verdict,
               "One line for Nagios; exit code 1 if a node or the DC is missing");
  app.add_option("-h,--as-html", asked.old_page, "Write a page to this file");
  app.add_flag("-d,--daemonize", asked.daemon, "In the background, again and again");
  app.add_option("-p,--pid-file", asked.pid_file, "Where the daemon says who it is");
  app.add_option("-i,--interval", asked.interval, "How often the daemon writes");
  app.add_flag("-1,--one-shot,-N,--disable-ncurses,-j,--pending", asked.of_no_effect,
               "Of no effect");
  app.add_flag("-Q,--quiet", run.quiet, "Without times");
}

/// What the options come to. An error names the sections that there are.
Status choose_sections(const Run& run, MonArguments& asked) {
  using report::Section;
  const bool as_xml = run.as_xml() || asked.old_xml;
  report::Sections& sections = asked.show.sections;
  sections = report::Sections::usual(as_xml);
  for (const auto& [in, names] : asked.sections) {
    const Status done = in ? sections.include(names, as_xml) : sections.exclude(names);
    if (!done) {
      return done.error();
    }
  }
  if (run.quiet) {
    sections.remove(Section::times);
  }
  if (asked.fence_history.empty()) {
    return Done{};
  }
  if (asked.fence_history > "3" || asked.fence_history.size() > 1) {
    return fail(Errc::invalid_input, "--fence-history: 0, 1, 2 or 3");
  }
  static_cast<void>(sections.exclude("fencing"));
  return asked.fence_history == "0"
             ? Status(Done{})
             : sections.include(
                   asked.fence_history == "1" ? "fencing-failed,fencing-pending" : "fencing",
                   as_xml);
}

int tell_verdict(Run& run) {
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

Result<std::string> render(const Run& run, const MonArguments& asked) {
  const auto snapshot = run.cib().load_now();
  if (!snapshot) {
    return snapshot.error();
  }
  const auto view = report::make_status_view(snapshot->cib, cluster_of(*snapshot), local_now());
  if (!view) {
    return view.error();
  }
  auto shown = asked.show;
  shown.only = report::selection(view->state, asked.resource, asked.node);
  if (!snapshot->cluster) {
    static_cast<void>(shown.sections.exclude("fencing"));  // a file does not know of it
  }
  if (asked.old_xml) {
    return report::mon_legacy_xml(*view, shown);
  }
  if (run.as_xml()) {
    return report::mon_xml(*view, shown, run.request());
  }
  if (run.form() == "html" || !asked.old_page.empty() || asked.for_cgi) {
    return (asked.for_cgi ? "Content-Type: text/html\n\n" : "") +
           report::mon_html(*view, shown, asked.page);
  }
  return report::mon_text(*view, shown);
}

int show(Run& run, const MonArguments& asked) {
  const auto text = render(run, asked);
  if (!text) {
    return run.end(run.print_error(text.error()));
  }
  const std::string& page = asked.old_page.empty() ? run.page() : asked.old_page;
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
int serve_page(Run& run, const MonArguments& asked) {
  if (::daemon(1, 0) != 0) {
    return run.print_error(fail_errno("cannot go into the background"));
  }
  if (!asked.pid_file.empty() && !write_file(asked.pid_file, formatted("{}\n", ::getpid()))) {
    return kError;
  }
  do {
    static_cast<void>(show(run, asked));
  } while (!ended_within(asked.page.interval));
  static_cast<void>(std::remove(asked.pid_file.c_str()));
  return kOk;
}

}  // namespace

int crm_mon(int argc, char** argv) {
  Run run("crm_mon");
  MonArguments asked;
  add_options(run, asked);
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  if (const Status chosen = choose_sections(run, asked); !chosen) {
    return run.end(run.print_error(chosen.error()));
  }
  const auto interval = cib::parse_duration(asked.interval);
  if (!interval || *interval <= Duration{0}) {
    return run.end(run.print_error(fail(Errc::invalid_input, "--interval: no length of time")));
  }
  asked.page.interval = *interval;
  if (asked.verdict) {
    return tell_verdict(run);
  }
  if (!asked.daemon) {
    return show(run, asked);
  }
  const std::string& page = asked.old_page.empty() ? run.page() : asked.old_page;
  if (page.empty() || page == "-") {
    return run.print_error(fail(Errc::invalid_input, "--daemonize wants --output-to"));
  }
  return serve_page(run, asked);
}

}  // namespace mainstay::cli::crm
