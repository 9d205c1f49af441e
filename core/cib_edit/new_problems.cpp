// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/new_problems.h"

#include <algorithm>

#include <pugixml.hpp>

#include "core/cib_edit/instance_limits.h"
#include "core/cib_edit/shared_addresses.h"
#include "core/scheduler/act/contradictions.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cib_edit {
namespace {

using Finder = Strings(const model::ClusterState&);

Strings contradictions(const model::ClusterState& state) {
  Strings sentences;
  for (const scheduler::Contradiction& each : scheduler::find_contradictions(state)) {
    sentences.push_back(each.text());
  }
  return sentences;
}

Strings found_in(const cib::Document& cib, Finder* find) {
  const auto state = scheduler::read_cluster_state(cib.root(), LocalTime{});
  return state ? find(*state) : Strings{};
}

Strings new_sentences(const cib::Document& cib, const cib::Change& change, Finder* find) {
  cib::Document changed = cib;
  if (!changed.apply(change, {}, WallTime{}) || !check_instance_limits(cib, changed)) {
    return {};  // The error is reported when the change is applied.
  }
  Strings fresh = found_in(changed, find);
  if (!fresh.empty()) {
    const Strings known = found_in(cib, find);
    std::erase_if(
        fresh, [&](const std::string& sentence) { return std::ranges::contains(known, sentence); });
  }
  return fresh;
}

}  // namespace

Strings new_contradictions(const cib::Document& cib, const cib::Change& change) {
  return new_sentences(cib, change, contradictions);
}

Strings newly_shared_addresses(const cib::Document& cib, const cib::Change& change) {
  return new_sentences(cib, change, shared_addresses);
}

}  // namespace mainstay::cib_edit
