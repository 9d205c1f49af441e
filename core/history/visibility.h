// SPDX-License-Identifier: Apache-2.0
// The part of the history that a user may see if the ACLs hide a part of the CIB.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "core/cib/document.h"
#include "core/history/fact.h"

namespace mainstay::history {

class Visibility {
 public:
  /// `readable`: the CIB as that user receives it.
  explicit Visibility(const cib::Document& readable);

  /// Marks the services whose configuration or status is hidden, and removes hidden nodes and
  /// groups. It also removes all free text, which can quote any part of the CIB.
  void restrict(std::vector<Fact>& facts) const;

 private:
  void collect(const pugi::xml_node& element);
  std::string shown_node(const std::string& node) const;

  std::set<std::string> services_;  ///< and the groups and clones around them
  std::set<std::string> with_status_;
  std::set<std::string> nodes_;
};

}  // namespace mainstay::history
