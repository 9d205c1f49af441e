// SPDX-License-Identifier: Apache-2.0
// Words of the commands that would make again what is configured. For core/report/config only.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/cib/attribute_sets.h"
#include "core/cib/settings.h"
#include "core/report/shell_word.h"

namespace mainstay::report {

using Pairs = std::vector<std::pair<std::string, std::string>>;

/// " NAME=VALUE…".
std::string typed_pairs(const Pairs& pairs);

/// " NAME=VALUE…" of an element's attributes but some.
std::string typed_attributes(const pugi::xml_node& element,
                             std::initializer_list<std::string_view> without = {});

/// Turns the attribute sets of a CIB into the words of commands, which know no sets.
class PairPrinter {
 public:
  explicit PairPrinter(const cib::Document& cib);

  /// The values of the sets with that tag and without a rule, in the order of the CIB. Each name
  /// occurs once, with the value that has precedence.
  Pairs pairs(const pugi::xml_node& owner, const char* set_tag);
  /// The same as " NAME=VALUE…".
  std::string words(const pugi::xml_node& owner, const char* set_tag);
  void omit(const std::string& subject, std::string_view feature);

  /// The commands, after a comment for each part that was omitted.
  std::string with_omissions(const std::string& commands) const { return omissions_ + commands; }
  const cib::ReferenceIndex& references() const { return references_; }

 private:
  cib::Settings settings_;
  cib::ReferenceIndex references_;
  std::string omissions_;
};

/// The comment for something, such as "constraint c1", that uses a feature which commands lack.
std::string omission(const std::string& subject, std::string_view feature);

/// The keyword and what follows it, on the command's next line; nothing without any.
std::string typed_part(const std::string& keyword, const std::string& pairs);

}  // namespace mainstay::report
