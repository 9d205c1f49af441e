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
  /// These two remove the attributes that are not in the CIB.
  void forget(const std::string& node);
  void forget_cluster();

  void prepare_level(int level);
  void code(Codec& codec);
  void check(Invariants& invariants) const;

 private:
  ReplicatedCib& cib_;
  model::PrivateAttributes private_;
  std::map<std::string, DampenedAttribute> dampened_;
  std::uint64_t dampened_changes_ = 0;
};

}  // namespace mainstay::controller
