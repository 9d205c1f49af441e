// SPDX-License-Identifier: Apache-2.0
// The changes of the CIB that make up a step of self-healing.
#pragma once

#include <optional>
#include <string>

#include "core/cib/document.h"
#include "core/model/healing_step.h"

namespace mainstay::healing {

/// A transient attribute of the step's node. Without a value, it is removed.
struct Attribute {
  std::string name;
  std::optional<std::string> value;
};

/// Each step writes one attribute, before its removals.
Attribute attribute_of(const model::HealingStep& step);

/// Appends the removal of fail counts and history. A failure that occurs before the change is
/// applied keeps its entry, so the cluster still recovers from it.
void add_removals(cib::Change& change, const cib::Document& cib, const model::HealingStep& step);

/// Makes all changes of the steps in a copy of the CIB. Errors: those of Document::apply().
Status assume(cib::Document& copy, const model::HealingSteps& steps, WallTime now);

}  // namespace mainstay::healing
