// SPDX-License-Identifier: Apache-2.0
// Transient node attributes in a replica: in the CIB, private, or held by dampening.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/invariants.h"
#include "core/controller/replica/replicated_cib.h"
#include "core/controller/wire/messages.h"
#include "core/model/attribute.h"

namespace mainstay::controller {

/// The values of one attribute that wait for its dampening to end.
struct DampenedAttribute {
  Duration delay{0};
  std::uint64_t serial = 0;                                  ///< of the last change
  std::map<std::string, std::optional<std::string>> values;  ///< by node; none: to be deleted
};

/// The last value that a client of another daemon has given an attribute of a node. That node may
/// have missed it, and must not replace it with its older value when it joins or connects again.
struct ForeignValue {
  std::optional<std::string> value{};
  bool is_private = false;
  WallTime written{};
  bool is_current = true;  ///< the node has not changed the attribute since
};
using ForeignValues = std::map<std::string, ForeignValue>;  ///< by attribute

/// The cluster sets and removes these without a client, so a node must not restore them.
bool is_cluster_maintained(const std::string& attribute);

class Attributes {
 public:
  explicit Attributes(ReplicatedCib& cib) : cib_(cib) {}

  /// A node's attribute of lifetime "reboot", private or in the CIB.
  std::optional<std::string> value(const std::string& node, const std::string& name) const;
  /// The same, or the value that is held back by dampening.
  std::optional<std::string> latest(const std::string& node, const std::string& name) const;
  const std::map<std::string, DampenedAttribute>& dampened() const { return dampened_; }
  bool is_private(const std::string& attribute) const;
  const model::PrivateAttributes& private_values() const { return private_; }

  /// See Replica.
  bool apply(const NodeAttribute& update);
  std::vector<NodeAttribute> take_dampened(const WriteDampened& write);
  /// Call it after a client's update was applied. `is_foreign`: another node has sent it.
  void note_writer(const NodeAttribute& update, bool is_foreign, WallTime sent);
  ForeignValues foreign_values(const std::string& node) const;
  /// For a node that has joined. Its foreign values return if it `has_survived` since them.
  void renew_foreign_values(const std::string& node, bool has_survived);
  /// These two remove the attributes that are not in the CIB.
  void forget(const std::string& node);
  void forget_cluster();

  void code(Codec& codec);
  void check(Invariants& invariants) const;

 private:
  ReplicatedCib& cib_;
  model::PrivateAttributes private_;
  std::map<std::string, DampenedAttribute> dampened_;
  std::uint64_t dampened_changes_ = 0;
  std::map<std::string, ForeignValues> foreign_;  ///< by node
};

}  // namespace mainstay::controller
