// SPDX-License-Identifier: Apache-2.0
// `resource clone`, `promotable` and `unclone`: putting a resource or group into a clone and taking
// it out.
#pragma once

#include "core/cib_edit/cib_change.h"

namespace pugi {
class xml_node;
}

namespace mainstay::cib_edit {

struct CloneArguments {
  std::string resource;
  std::string clone_id;  ///< empty: see clone_id()
  bool promotable = false;
  bool is_master = false;
  Options meta;
};

/// RESOURCE [CLONE-ID] [meta] [k=v…].
Result<CloneArguments> parse_clone(const Strings& words, bool promotable);

/// The error for a promotable clone of an agent that has no action "promote".
std::string cannot_promote(const std::string& agent, const std::string& resource);

/// The id of a new clone: `wanted`, or RESOURCE-clone if that is empty. The keyword "master" of
/// pcs 0.9 gives RESOURCE-master instead.
Result<std::string> clone_id(const cib::Document& cib, const std::string& resource,
                             const std::string& wanted, bool is_master);
/// The clone, with a copy of what runs in it.
void append_clone(pugi::xml_node parent, const std::string& id, const pugi::xml_node& content,
                  Options meta, bool promotable);

/// A primitive or group of its own becomes the content of a new clone, and constraints on it point
/// to the clone.
Result<CibChange> clone_resource(const cib::Document& cib, const CloneArguments& arguments);

/// `id` is the clone's or its content's. Constraints on the clone go with it.
Result<CibChange> unclone(const cib::Document& cib, const std::string& id);

}  // namespace mainstay::cib_edit
