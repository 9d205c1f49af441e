// SPDX-License-Identifier: Apache-2.0
// The effective value of a setting: the one on which the scheduler acts. Code that needs a value
// reads it here, and never from the sets.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <string_view>

#include "core/base/time.h"
#include "core/cib/document.h"
#include "core/model/cluster_settings.h"
#include "core/model/values.h"

namespace mainstay::cib {

struct RemoteDefinition;

/// Empty if it is not set.
std::string value_in(const model::Values& values, std::string_view name);

/// A view of a document at one moment. The document must not change or go to rest meanwhile.
/// Cluster properties and node attributes leave a document at rest.
class Settings {
 public:
  explicit Settings(const Document& document) : Settings(document, document.time()) {}
  Settings(const Document& document, LocalTime now) : document_(document), now_(now) {}

  /// For a replica at protocol level 5: see previous_settings.h.
  static Settings of_previous_release(const Document& document);

  const Document& document() const { return document_; }
  /// A view whose model::Values have the ID of the set that provides a value instead of that value.
  Settings origins() const;

  /// The document keeps the result until its configuration changes or a rule's time arrives.
  const model::ClusterSettings& cluster() const;
  /// The cluster properties that are set, as they are written.
  model::Values properties() const;

  /// With the built-in attributes, such as #uname.
  model::Values permanent_attributes(const std::string& node) const;
  /// The same, overridden by the transient ones.
  model::Values attributes(const std::string& node) const;

  /// With those of the template, the parents and rsc_defaults.
  model::Values meta(const pugi::xml_node& resource) const;
  /// With those of the template and the parents. `node`: its attributes, for rules.
  model::Values parameters(const pugi::xml_node& resource,
                           const model::Values* node = nullptr) const;
  /// The result of the `set_tag` sets of any element, and of its template. Nothing is inherited.
  model::Values values_of(const pugi::xml_node& owner, const char* set_tag,
                          const model::Values* node = nullptr) const;

  /// Whether the configuration puts the node or the cluster in maintenance mode. A transient
  /// attribute can only override that, because it does not outlast the node's daemon.
  bool is_in_maintenance(const std::string& node) const;
  /// Whether the resource has the target-role Stopped.
  bool is_disabled(const pugi::xml_node& resource) const;
  /// Whether the resource is a promotable clone, or is in one.
  bool is_in_promotable_clone(const pugi::xml_node& resource) const;
  /// The resources that their meta attributes make unmanaged on every node. It is kept like
  /// cluster().
  const std::set<std::string>& unmanaged_resources() const;
  /// The same for the resource that provides a remote or guest node.
  bool is_unmanaged(const RemoteDefinition& node) const;
  /// Whether the cluster may start and stop a configured resource on that node.
  bool is_managed(const std::string& node, const std::string& resource) const;

 private:
  class Source;
  Source& outline() const;
  Source& whole() const;

  const Document& document_;
  LocalTime now_;
  bool yields_set_ids_ = false;
  bool is_previous_ = false;
  mutable std::shared_ptr<Source> outline_;
  mutable std::shared_ptr<Source> whole_;
  mutable std::shared_ptr<const model::ClusterSettings> cluster_;
  mutable std::shared_ptr<const std::set<std::string>> unmanaged_;
};

}  // namespace mainstay::cib
