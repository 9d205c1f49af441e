// SPDX-License-Identifier: Apache-2.0
#include "core/corosync_conf/conf_profile.h"

#include "core/corosync_conf/conf_nodes.h"
#include "core/corosync_conf/corosync_conf_line.h"

namespace mainstay::corosync_conf {
namespace {

constexpr const char* kFastToken = "500";

// knet examines its links every 200 ms and drops all packets for a link that is down. With the
// timers that corosync derives from the fast token timeout, one lost ping disables a link for
// almost that timeout. So ping at each examination, and restore a link as early as possible.
// One of several links must fail before the token times out. Disabling the only link gains nothing.
Options fast_pings(bool is_only_link) {
  return {{"ping_interval", "100"},
          {"ping_timeout", is_only_link ? "1000" : "250"},
          {"pong_count", "1"}};
}

Options pings_of(const ConfSection& conf, int link) {
  Options options = link_options(conf, link);
  std::erase_if(options, [](const auto& each) { return !fast_pings(true).contains(each.first); });
  return options;
}

bool is_from_profile(const Options& pings) {
  return pings == fast_pings(true) || pings == fast_pings(false);
}

void remove_fast_pings(ConfSection& conf) {
  Options none = fast_pings(true);
  for (auto& [name, value] : none) {
    value.clear();
  }
  for (const int link : links_of(conf)) {
    if (is_from_profile(pings_of(conf, link))) {
      put_link_options(conf, link, none);
    }
  }
}

unsigned number_of(const ConfSection& totem, const char* name, unsigned otherwise) {
  return parse_conf_number(totem.value_of(name)).value_or(otherwise);
}

}  // namespace

Status put_profile(ConfSection& conf, const std::string& name) {
  if (name != "fast" && name != "default") {
    return fail(Errc::invalid_input,
                "'" + name + "' is not a valid profile, use 'default' or 'fast'");
  }
  conf.section("totem").set("token", name == "fast" ? kFastToken : "");
  conf.section("totem").set("consensus", name == "fast" ? "100" : "");
  settle_consensus(conf);
  remove_fast_pings(conf);
  settle_pings(conf);
  return Done{};
}

std::vector<int> links_with_unsuitable_pings(const ConfSection& conf) {
  const bool is_fast = conf.at("totem").value_of("token") == kFastToken && check_links(conf);
  std::vector<int> links = links_of(conf);
  const Options suitable = fast_pings(links.size() == 1);
  std::erase_if(links, [&](int link) {
    const Options pings = pings_of(conf, link);
    return pings.empty() ? !is_fast : pings == suitable || !is_from_profile(pings);
  });
  return links;
}

void settle_pings(ConfSection& conf) {
  for (const int link : links_with_unsuitable_pings(conf)) {
    put_link_options(conf, link, fast_pings(links_of(conf).size() == 1));
  }
}

void settle_consensus(ConfSection& conf) {
  constexpr unsigned kDefaultToken = 3'000;
  constexpr unsigned kDefaultCoefficient = 650;
  std::size_t nodes = 0;
  for (const ConfSection* list : conf.sections("nodelist")) {
    nodes += list->sections("node").size();
  }
  if (nodes <= 2 || conf.sections("totem").empty()) {
    return;
  }
  ConfSection& totem = conf.section("totem");
  const std::size_t token =
      number_of(totem, "token", kDefaultToken) +
      (nodes - 2) * number_of(totem, "token_coefficient", kDefaultCoefficient);
  const unsigned consensus = number_of(totem, "consensus", 0);
  if (consensus > 0 && consensus < token) {
    totem.set("consensus", "");  // corosync then derives it from the token timeout
  }
}

}  // namespace mainstay::corosync_conf
