// SPDX-License-Identifier: Apache-2.0
// Evaluates the `acls` section as Pacemaker Explained describes it. Access is denied unless it is
// granted. A permission on an element overrides those on its ancestors. On one element, deny takes
// precedence over write, and write over read.
#pragma once

#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/cib/document.h"

namespace mainstay::cib {

/// The client, as the kernel identifies it.
struct User {
  std::string name = "root";
  std::vector<std::string> groups = {};
  bool privileged = true;  ///< root, hacluster: no list ever restricts them
  /// A remote or guest node. Without enable-acl, it has its roles and those of remote_rights.h.
  bool is_remote_node = false;
};

/// Whether ACLs apply to this user. For other users, except remote nodes, the functions below allow
/// everything at no cost.
bool is_restricted(const Document& document, const User& user);

/// Whether the document's ACLs allow the user this change. Errors: permission_denied names an
/// element; those of an invalid change.
Status may_apply(const Document& document, const Change& change, const User& user);
Status may_replace(const Document& document, const std::string& xml, const User& user);
Status may_set_attribute(const Document& document, const std::string& node, const std::string& name,
                         const User& user);
/// To switch a node off takes the right to write its node_state.
Status may_fence(const Document& document, const std::string& node, const User& user);

/// An edit without an effect. may_apply() lets a change that has it remove an element only if the
/// user may write all its descendants. Otherwise, as in Pacemaker, the element itself decides.
Edit protect_hidden_elements();

/// The elements that the user may read, without the passwords that the user may not change. Their
/// ancestors show only IDs.
std::string readable_text(const Document& document, const User& user);

}  // namespace mainstay::cib
