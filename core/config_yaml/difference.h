// SPDX-License-Identifier: Apache-2.0
// The difference between two configurations, in the terms of the file format and without secrets.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/base/words.h"
#include "core/config_yaml/element.h"
#include "core/config_yaml/value.h"

namespace mainstay::config_yaml {

struct Difference {
  enum class Action : std::uint8_t {
    add,
    remove,
    change,
    move,     ///< of a resource; the values name the old and the new parent
    reorder,  ///< the values are lists of names
  };

  Action action = Action::change;
  Strings path;  ///< keys; the ID stands for an entry of a list
  std::optional<Value> before = {};
  std::optional<Value> after = {};
  int line = 0;  ///< in the file; 0 if there is none
};
using Differences = std::vector<Difference>;

/// `target` is a result of merge().
Differences differences_of(const Element& target);

/// A summary line, then the entries, marked with "+", "-" or "~".
std::string difference_text(const Differences& differences);
/// [{"action", "path", "old", "new", "line"}]; the last three may be null.
OrderedJson difference_json(const Differences& differences);

}  // namespace mainstay::config_yaml
