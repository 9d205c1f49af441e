// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/oracle/scope.h"

#include <algorithm>

#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

std::string owner_in(const Args& command) {
  const std::string line = join(command, " ");
  if (line.starts_with("resource meta") || line.starts_with("resource update") ||
      line.starts_with("resource create")) {
    return command.at(2);
  }
  return line.starts_with("constraint location add") ? command.at(4) : kAnyResource;
}

bool stands_for(const World& world, const std::string& id, const std::string& resource) {
  if (id == resource || id == kAnyResource || node_id(id) != 0 || id.starts_with("box")) {
    return true;
  }
  const auto is_renamed = [&](const Step& step) {
    return step.args == Args{"resource", "rename", id, resource};
  };
  return std::ranges::any_of(world.so_far.steps, is_renamed) ||
         std::ranges::any_of(world.plans.configurations(), [&](const Configuration& configuration) {
           return std::ranges::any_of(configuration.primitives_in(id), [&](const auto& each) {
             const Primitive& primitive = configuration.primitives.at(each);
             return each == resource || primitive.provides_node || !primitive.is_service;
           });
         });
}

}  // namespace

bool concerns(const World& world, const Names& ids, const std::string& resource) {
  return !resource.empty() && std::ranges::any_of(ids, [&](const std::string& id) {
    return resource == kAnyResource || stands_for(world, id, resource);
  });
}

bool affects(const World& world, const Names& ids, const std::string& resource) {
  if (ids.empty()) {
    return false;
  }
  Names related{resource};
  for (const Configuration& configuration : world.plans.configurations()) {
    related = configuration.related_to(std::move(related));
  }
  return std::ranges::any_of(related,
                             [&](const std::string& each) { return concerns(world, ids, each); });
}

Names owners_of(const World& world, std::initializer_list<std::string_view> options) {
  Names owners;
  const auto is_option = [&](const std::string& word) {
    return std::ranges::any_of(options, [&](auto option) { return word.starts_with(option); });
  };
  const auto read = [&](const Args& command) {
    if (std::ranges::any_of(command, is_option)) {
      owners.insert(owner_in(command));
    }
  };
  for (const auto& [name, value] : world.so_far.settings) {
    if (is_option(formatted("{}={}", name, value))) {
      owners.insert(name == "on-fail" || name == "allow-migrate" ? "A" : kAnyResource);
    }
    if (name == "guest" && value == "migrating" && is_option("allow-migrate=true")) {
      owners.insert(container_of(kGuestNode));
    }
  }
  std::ranges::for_each(world.so_far.setup, read);
  std::ranges::for_each(world.so_far.steps, read, &Step::args);
  return owners;
}

}  // namespace mainstay::simulation
