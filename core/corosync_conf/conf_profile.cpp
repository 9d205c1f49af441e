// SPDX-License-Identifier: Apache-2.0
#include "core/corosync_conf/conf_profile.h"

#include "core/corosync_conf/corosync_conf_line.h"

namespace mainstay::corosync_conf {
namespace {

unsigned number_of(const ConfSection& totem, const char* name, unsigned otherwise) {
  return parse_conf_number(totem.value_of(name)).value_or(otherwise);
}

}  // namespace

Status put_profile(ConfSection& conf, const std::string& name) {
  if (name != "fast" && name != "default") {
    return fail(Errc::invalid_input,
                "'" + name + "' is not a valid profile, use 'default' or 'fast'");
  }
  conf.section("totem").set("token", name == "fast" ? "500" : "");
  conf.section("totem").set("consensus", name == "fast" ? "100" : "");
  settle_consensus(conf);
  return Done{};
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
