// SPDX-License-Identifier: Apache-2.0
#include "core/report/config/import_text.h"

#include <algorithm>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/option_check.h"
#include "core/forecast/fencing_faults.h"
#include "core/model/node_kind.h"
#include "core/report/config/verify.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::report {
namespace {

void add_new(Strings& sentences, const Strings& more) {
  for (const std::string& sentence : more) {
    if (!std::ranges::contains(sentences, sentence)) {
      sentences.push_back(sentence);
    }
  }
}

/// Each warning appears once, even if several resources cause it.
Strings doubts_about_options(const cib::Document& cib) {
  Strings doubts;
  cib.root().child("configuration").find_node([&](const pugi::xml_node& node) {
    const std::string_view set = node.name();
    const bool of_cluster = set == "cluster_property_set";
    if (of_cluster || set == "meta_attributes") {
      Options values;
      for (const pugi::xml_node pair : node.children("nvpair")) {
        values[pair.attribute("name").value()] = pair.attribute("value").value();
      }
      add_new(doubts,
              cib_edit::doubts_about(
                  of_cluster ? cib::OptionOwner::cluster : cib::OptionOwner::resource, values));
    }
    return false;
  });
  return doubts;
}

std::string bullets(const char* heading, const Strings& sentences) {
  std::string text = sentences.empty() ? "" : std::string(heading) + "\n";
  for (const std::string& sentence : sentences) {
    text += "  * " + sentence + "\n";
  }
  return text;
}

}  // namespace

Strings settings_left_behind(const PacemakerHost& host) {
  Strings sentences;
  for (const std::string& path : host.drop_ins) {
    sentences.push_back(path +
                        " does not apply to mainstayd. Copy the settings that you still need to "
                        "/etc/systemd/system/mainstayd.service.d/ on each node");
  }
  for (const PacemakerSetting& setting : host.settings) {
    const std::string what =
        formatted("{} in {}, line {},", setting.name, setting.file, setting.line);
    if (!setting.is_valid) {
      sentences.push_back(what + " has no effect, because the line is not NAME=VALUE");
    } else if (!setting.reaches_agents) {
      sentences.push_back(what + " has no effect, because mainstay sets this variable for agents");
    } else if (setting.name.starts_with("PCMK_") || setting.name == "VALGRIND_OPTS") {
      sentences.push_back(what + " has no effect on mainstay. Only agents receive it");
    }
  }
  return sentences;
}

Result<ImportFindings> judge_import(const cib::Document& cib,
                                    const std::map<std::string, std::string>& unknown_agents,
                                    LocalTime now) {
  const auto state = scheduler::read_cluster_state(cib.root(), now);
  if (!state) {
    return state.error();
  }
  ImportFindings findings{.differences = doubts_about_options(cib), .obstacles = {}};
  for (const model::NodeState& node : state->nodes) {
    if (node.type == model::NodeType::remote && model::is_wanted_online(*state, node)) {
      findings.obstacles.push_back(
          formatted("{} node {} runs Pacemaker Remote, to which mainstay cannot connect. Disable "
                    "its connection, virtual machine or bundle for the takeover. Set "
                    "startup-fencing=false for that time, or a disabled remote node is fenced",
                    model::node_kind_text(model::node_kind(*state, node)), node.name));
    }
  }
  for (const auto& [agent, why] : unknown_agents) {
    findings.obstacles.push_back(why);
  }
  if (std::ranges::any_of(state->resources, [](const model::Resource& resource) {
        return resource.agent.type == "controld";
      })) {
    findings.differences.emplace_back(
        "a dlm_controld that Pacemaker started is not notified of fencing, so its locks hang when "
        "a node is lost. After the takeover, put each node in standby, one at a time, to restart "
        "dlm_controld");
  }
  // Without a watchdog, Pacemaker could not fence such a node either.
  add_new(state->options.have_watchdog ? findings.obstacles : findings.differences,
          forecast::unfenceable_nodes(cib, *state));
  for (const std::string& line : verify_cib(cib, "cib", now).lines) {
    if (line.starts_with("(hazard)")) {
      continue;  // It is the same with Pacemaker.
    }
    for (const std::string_view severity : {"\terror: ", "\tnotice: "}) {
      if (const std::size_t at = line.find(severity); at != std::string::npos) {
        add_new(findings.differences, {line.substr(at + severity.size())});
      }
    }
  }
  return findings;
}

std::string import_text(const cib::Document& cib, const Strings& hosts,
                        const ImportFindings& findings) {
  std::size_t resources = 0;
  for (const pugi::xml_node child : cib_edit::section(cib, "resources").children()) {
    resources += cib_edit::primitives_of(child).size();
  }
  const auto constraints = cib_edit::section(cib, "constraints").children();
  return formatted("Pacemaker cluster; nodes: {}; resources: {}; constraints: {}\n",
                   join(hosts, " "), resources,
                   std::distance(constraints.begin(), constraints.end())) +
         bullets("Differences from Pacemaker:", findings.differences) +
         bullets("Problems that block the takeover:", findings.obstacles);
}

}  // namespace mainstay::report
