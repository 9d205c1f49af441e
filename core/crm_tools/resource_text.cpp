// SPDX-License-Identifier: Apache-2.0
#include "core/crm_tools/resource_text.h"

#include <algorithm>
#include <utility>

#include "core/base/format.h"
#include "core/report/plan/score_text.h"

namespace mainstay::cli::crm {
namespace {

void add_primitives(const model::ClusterState& state, int index, std::vector<int>& found) {
  const model::Resource& resource = state.resources[static_cast<std::size_t>(index)];
  if (resource.variant == model::Variant::primitive) {
    found.push_back(index);
  }
  for (const int child : resource.children) {
    add_primitives(state, child, found);
  }
}

/// Receives the elements that a walk along the constraints of a resource finds.
class Visitor {
 public:
  virtual ~Visitor() = default;
  virtual void locations(int resource, int level) = 0;
  /// `heading`: it is the first one of its kind.
  virtual void colocation(const model::ColocationConstraint& each, bool as_primary, bool heading,
                          int level) = 0;
};

class Walk {
 public:
  Walk(const model::ClusterState& state, Visitor& visitor, bool recursive)
      : state_(state), visitor_(visitor), recursive_(recursive) {}

  void run(int resource) {
    seen_ = {resource};
    visitor_.locations(resource, 0);
    follow(resource, true, 0);
    seen_ = {resource};
    follow(resource, false, 0);
  }

 private:
  /// Those with `resource` as the primary end, or as the dependent one.
  void follow(int resource, bool as_primary, int level) {
    bool heading = true;
    for (const model::ColocationConstraint& each : state_.colocations) {
      const int own = as_primary ? each.primary : each.dependent;
      const int other = as_primary ? each.dependent : each.primary;
      if (own != resource || std::ranges::contains(seen_, other)) {
        continue;
      }
      seen_.push_back(other);
      visitor_.colocation(each, as_primary, std::exchange(heading, false), level);
      visitor_.locations(other, level + 1);
      if (recursive_) {
        follow(other, as_primary, level + 1);
      }
    }
  }

  const model::ClusterState& state_;
  Visitor& visitor_;
  bool recursive_;
  std::vector<int> seen_;
};

/// Of the configuration: others have blanks in their ids.
template <typename Visit>
void each_location(const model::ClusterState& state, int resource, Visit visit) {
  for (const model::LocationConstraint& each : state.locations) {
    for (const auto& [node, score] : each.nodes) {
      if (each.resource == resource && !each.id.contains(' ')) {
        visit(each, state.nodes[static_cast<std::size_t>(node)].name, report::score_text(score));
      }
    }
  }
}

class ConstraintText : public Visitor {
 public:
  explicit ConstraintText(const model::ClusterState& state) : state_(state) {}

  void locations(int resource, int level) override {
    bool any = false;
    each_location(state_, resource, [&](const auto& each, const auto& node, const auto& score) {
      if (!std::exchange(any, true)) {
        heading(level, "Locations");
      }
      line(level + 1, formatted("Node {} (score={}, id={}, rsc={})", node, score, each.id,
                                state_.resource(resource).id));
    });
  }
  void colocation(const model::ColocationConstraint& each, bool as_primary, bool first,
                  int level) override {
    const std::string& own = state_.resource(as_primary ? each.primary : each.dependent).id;
    const std::string& other = state_.resource(as_primary ? each.dependent : each.primary).id;
    if (first) {
      heading(level, as_primary ? formatted("Resources colocated with {}", own)
                                : formatted("Resources {} is colocated with", own));
    }
    const std::string role = each.primary_role <= model::Role::started
                                 ? ""
                                 : formatted("{} role={}, ", as_primary ? "needs" : "with",
                                             model::role_text(each.primary_role));
    line(level + 1,
         formatted("{} (score={}, {}id={})", other, report::score_text(each.score), role, each.id));
  }
  const std::string& text() const { return text_; }

 private:
  void heading(int level, const std::string& args) {
    text_ += level == 0 ? args + ":\n" : formatted("{}* {}:\n", blanks(level), args);
  }
  void line(int level, const std::string& args) {
    text_ += formatted("{}* {}\n", blanks(level), args);
  }
  static std::string blanks(int level) { return formatted("{:{}}", "", level * 2); }

  const model::ClusterState& state_;
  std::string text_;
};

class ConstraintXml : public Visitor {
 public:
  ConstraintXml(const model::ClusterState& state, report::XmlLines& xml)
      : state_(state), xml_(xml) {}

  void locations(int resource, int /*level*/) override {
    each_location(state_, resource, [&](const auto& each, const auto& node, const auto& score) {
      xml_.add("rsc_location", {{"node", node},
                                {"rsc", state_.resource(resource).id},
                                {"id", each.id},
                                {"score", score}});
    });
  }
  void colocation(const model::ColocationConstraint& each, bool /*as_primary*/, bool /*heading*/,
                  int /*level*/) override {
    report::XmlLines::Attributes attributes = {{"id", each.id},
                                               {"rsc", state_.resource(each.dependent).id},
                                               {"with-rsc", state_.resource(each.primary).id},
                                               {"score", report::score_text(each.score)}};
    if (each.dependent_role > model::Role::started) {
      attributes.emplace_back("rsc-role", model::role_text(each.dependent_role));
    }
    if (each.primary_role > model::Role::started) {
      attributes.emplace_back("with-rsc-role", model::role_text(each.primary_role));
    }
    xml_.add("rsc_colocation", attributes);
  }

 private:
  const model::ClusterState& state_;
  report::XmlLines& xml_;
};

bool stays_stopped(const model::Resource& resource) {
  return resource.target_role == model::Role::stopped;
}
bool stays_unpromoted(const model::Resource& resource) {
  return resource.target_role == model::Role::unpromoted;
}

}  // namespace

std::vector<int> primitives_in(const model::ClusterState& state, const std::string& id) {
  std::vector<int> found;
  for (int index = 0; index < static_cast<int>(state.resources.size()); ++index) {
    const model::Resource& resource = state.resources[static_cast<std::size_t>(index)];
    if (resource.id == id || resource.base == id) {
      add_primitives(state, index, found);
    }
  }
  return found;
}

std::vector<Whereabouts> whereabouts(const model::ClusterState& state,
                                     const std::vector<int>& primitives) {
  std::vector<Whereabouts> found;
  for (const int index : primitives) {
    const model::Resource& resource = state.resources[static_cast<std::size_t>(index)];
    for (const int node : resource.running_on) {
      const Whereabouts place{state.nodes[static_cast<std::size_t>(node)].name,
                              resource.role == model::Role::promoted};
      if (!std::ranges::contains(found, place)) {
        found.push_back(place);
      }
    }
  }
  return found;
}

int outermost(const model::ClusterState& state, int resource) {
  while (state.resource(resource).parent >= 0) {
    resource = state.resource(resource).parent;
  }
  return resource;
}

std::string constraints_text(const model::ClusterState& state, int resource, bool recursive) {
  ConstraintText text(state);
  Walk(state, text, recursive).run(resource);
  return text.text();
}

void add_constraints(report::XmlLines& xml, const model::ClusterState& state, int resource,
                     bool recursive) {
  xml.open("constraints");
  ConstraintXml visitor(state, xml);
  Walk(state, visitor, recursive).run(resource);
  xml.close();
}

std::vector<std::string> obstacles(const model::ClusterState& state, int resource) {
  const model::Resource& whole = state.resource(outermost(state, resource));
  std::vector<std::string> lines;
  if (stays_stopped(whole)) {
    lines.push_back(formatted("Configuration specifies '{}' should remain stopped", whole.id));
  }
  if (stays_unpromoted(whole)) {
    lines.push_back(formatted("Configuration specifies '{}' should not be promoted", whole.id));
  }
  if (!whole.managed) {
    lines.push_back(formatted(
        "Configuration prevents cluster from stopping or starting unmanaged '{}'", whole.id));
  }
  if (whole.lock_node >= 0) {
    lines.push_back(formatted("'{}' is locked to node {} due to shutdown", whole.id,
                              state.nodes[static_cast<std::size_t>(whole.lock_node)].name));
  }
  return lines;
}

void add_check(report::XmlLines& xml, const model::ClusterState& state, int resource) {
  const model::Resource& whole = state.resource(outermost(state, resource));
  report::XmlLines::Attributes attributes = {{"id", whole.id}};
  if (stays_stopped(whole)) {
    attributes.emplace_back("remain_stopped", "true");
  }
  if (stays_unpromoted(whole)) {
    attributes.emplace_back("promotable", "false");
  }
  if (!whole.managed) {
    attributes.emplace_back("unmanaged", "true");
  }
  if (whole.lock_node >= 0) {
    attributes.emplace_back("locked-to",
                            state.nodes[static_cast<std::size_t>(whole.lock_node)].name);
  }
  xml.add("check", attributes);
}

}  // namespace mainstay::cli::crm
