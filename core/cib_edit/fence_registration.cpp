// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/fence_registration.h"

#include <algorithm>
#include <vector>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib_edit/cib_index.h"

namespace mainstay::cib_edit {
namespace {

constexpr const char* kDeviceMark = "registered by stonith_admin";  ///< the description
constexpr const char* kLevelMark = "stonith_admin-level";           ///< the id's prefix
constexpr int kMaxLevel = 9;

Options target_attributes(const std::string& target) {
  if (target.starts_with('@')) {
    return {{"target-pattern", target.substr(1)}};
  }
  if (const std::size_t equals = target.find('='); equals != std::string::npos) {
    return {{"target-attribute", target.substr(0, equals)},
            {"target-value", target.substr(equals + 1)}};
  }
  return {{"target", target}};
}

Result<std::vector<pugi::xml_node>> registered_levels(const cib::Document& cib,
                                                      const std::string& target, int index) {
  std::vector<pugi::xml_node> levels;
  for (const pugi::xml_node& level : section(cib, "fencing-topology").children("fencing-level")) {
    const auto is_set = [&](const auto& attribute) {
      return level.attribute(attribute.first.c_str()).value() == attribute.second;
    };
    const int own_index = level.attribute("index").as_int();
    if ((index != 0 && own_index != index) ||
        !std::ranges::all_of(target_attributes(target), is_set)) {
      continue;
    }
    if (!id_of(level).starts_with(kLevelMark)) {
      return fail(Errc::already_exists,
                  formatted("level {} for {} was not registered by stonith_admin. Change it with: "
                            "mainstay stonith level",
                            own_index, target));
    }
    levels.push_back(level);
  }
  return levels;
}

}  // namespace

Result<CibChange> deregister_device(const cib::Document& cib, const std::string& id) {
  CibChange change;
  if (const pugi::xml_node known = find_by_id(cib, id)) {
    if (known.attribute("description").value() != std::string_view(kDeviceMark)) {
      return fail(Errc::already_exists,
                  formatted("{} was not registered by stonith_admin. Change it with: mainstay "
                            "stonith update, or mainstay stonith delete",
                            id));
    }
    remove_element(change.edits, known);
  }
  return change;
}

Result<CibChange> register_device(const cib::Document& cib, const std::string& id,
                                  const std::string& agent, const Options& parameters) {
  Result<CibChange> change = deregister_device(cib, id);
  if (!change) {
    return change;
  }
  pugi::xml_document scratch;
  pugi::xml_node device = scratch.append_child("primitive");
  device.append_attribute("id") = id.c_str();
  device.append_attribute("class") = "stonith";
  device.append_attribute("type") = agent.c_str();
  device.append_attribute("description") = kDeviceMark;
  append_nvpairs(device, "instance_attributes", id + "-instance_attributes", parameters);
  append_to_section(change->edits, cib, "resources", device);
  return change;
}

Result<CibChange> register_level(const cib::Document& cib, const std::string& target, int index,
                                 const Strings& devices) {
  if (index < 1 || index > kMaxLevel || devices.empty()) {
    return fail(Errc::invalid_input, "a level requires an --index from 1 to 9 and a --device");
  }
  const auto known = registered_levels(cib, target, index);
  if (!known) {
    return known.error();
  }
  CibChange change;
  std::string id = free_id(cib, kLevelMark);
  std::string list = join(devices, ",");
  if (!known->empty()) {
    id = id_of(known->back());
    list = formatted("{},{}", known->back().attribute("devices").value(), list);
    remove_element(change.edits, known->back());
  }
  pugi::xml_document scratch;
  pugi::xml_node level = scratch.append_child("fencing-level");
  level.append_attribute("id") = id.c_str();
  level.append_attribute("index") = index;
  for (const auto& [name, value] : target_attributes(target)) {
    level.append_attribute(name.c_str()) = value.c_str();
  }
  level.append_attribute("devices") = list.c_str();
  append_to_section(change.edits, cib, "fencing-topology", level);
  return change;
}

Result<CibChange> deregister_level(const cib::Document& cib, const std::string& target, int index) {
  const auto known = registered_levels(cib, target, index);
  if (!known) {
    return known.error();
  }
  CibChange change;
  for (const pugi::xml_node& level : *known) {
    remove_element(change.edits, level);
  }
  return change;
}

}  // namespace mainstay::cib_edit
