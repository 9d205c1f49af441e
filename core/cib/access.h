// SPDX-License-Identifier: Apache-2.0
// What the `acls` section lets a user read and change, as Pacemaker Explained has it: denied unless
// granted; what is said of an element counts more than what is said of those around it; deny before
// write before read.
#pragma once

#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/cib/document.h"

namespace mainstay::cib {

/// Who asks, as the kernel knows him.
struct User {
  std::string name = "root";
  std::vector<std::string> groups = {};
  bool privileged = true;  ///< root, hacluster: no list ever restricts them
};

/// Whether lists say what this user may do. For all others everything below is allowed, at no cost.
bool is_restricted(const Document& document, const User& user);

/// Whether the lists of the document let him change it so. Errors: permission_denied names an
/// element; what else is wrong with a change is told, too.
Status may_apply(const Document& document, const Change& change, const User& user);
Status may_replace(const Document& document, const std::string& xml, const User& user);
Status may_set_attribute(const Document& document, const std::string& node, const std::string& name,
                         const User& user);
/// To switch a node off takes the right to write its node_state.
Status may_fence(const Document& document, const std::string& node, const User& user);

/// An edit without an effect. may_apply() lets a change that has it remove an element only if the
/// user may write all its descendants. Otherwise, as in Pacemaker, the element itself decides.
Edit protect_hidden_elements();

/// What he may read, without passwords that he may not change. Around it elements show only ids.
std::string readable_text(const Document& document, const User& user);

}  // namespace mainstay::cib
