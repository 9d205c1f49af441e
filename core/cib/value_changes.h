// SPDX-License-Identifier: Apache-2.0
// The old and new values of a change, for the audit log.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/cib/document.h"

namespace mainstay::cib {

struct ValueChange {
  std::string object;                 ///< "primitive Web", "node node1", "cluster"
  std::string name;                   ///< of an option, a parameter or an XML attribute
  std::optional<std::string> before;  ///< none: it was not set
  std::optional<std::string> after;   ///< none: it was removed
  bool operator==(const ValueChange&) const = default;
};

/// Masks both values if either can be a secret, and the credentials in URLs. A value that is passed
/// to an agent can be a secret unless it is known to be harmless.
ValueChange masked(ValueChange change, bool is_for_agent = false);

/// The values in those parts of a CIB that a change can affect, without the operation history.
class AffectedValues {
 public:
  AffectedValues(const Document& document, const Change& change);
  /// For a replacement of the whole configuration.
  explicit AffectedValues(const Document& document);

  /// The masked differences to `later`, which was read for the same change.
  std::vector<ValueChange> changes_to(const AffectedValues& later) const;

 private:
  struct Value {
    std::string object;
    std::string name;
    std::string text;
    bool is_for_agent = false;
  };
  void add_element(const pugi::xml_node& element);
  void add_tree(const pugi::xml_node& element);
  void add_edited(const pugi::xml_node& target, const Edit& edit);

  std::map<std::string, Value> values_;
};

}  // namespace mainstay::cib
