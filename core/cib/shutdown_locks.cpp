// SPDX-License-Identifier: Apache-2.0
#include "core/cib/shutdown_locks.h"

#include <sstream>

#include <pugixml.hpp>

#include "core/cib/settings.h"
#include "core/cib/status.h"
#include "core/cib/value_kind.h"

namespace mainstay::cib {

std::string shutdown_locks_text(const Document& document) {
  if (!Settings(document).cluster().shutdown_lock) {
    return {};
  }
  pugi::xml_document locks;
  for_each_node_state(TreeAccess::of(document), "", [&locks](const pugi::xml_node& state) {
    for (const pugi::xml_node& history : state.child("lrm").child("lrm_resources")) {
      if (history.attribute(kShutdownLock)) {
        pugi::xml_node lock = locks.append_copy(history);
        lock.remove_children();
        lock.append_attribute("uname") = state.attribute("uname").value();
      }
    }
  });
  std::ostringstream text;
  for (const pugi::xml_node& lock : locks) {
    lock.print(text, "", pugi::format_raw);
  }
  return text.str();
}

void restore_shutdown_locks(Document& document, const std::string& text) {
  pugi::xml_document locks;
  locks.load_string(text.c_str());
  Document::Tree& tree = TreeAccess::of(document);
  for (const pugi::xml_node& lock : locks.children("lrm_resource")) {
    const std::string node(value_of(lock, "uname"));
    if (!find_node_state(tree, node)) {
      continue;
    }
    const pugi::xml_node history = resource_history(tree, node, std::string(value_of(lock, "id")));
    for (const char* name : {"class", "provider", "type", kShutdownLock}) {
      if (lock.attribute(name)) {
        set_attribute(history, name, lock.attribute(name).value());
      }
    }
    document.count_status_update();
  }
}

void end_shutdown_locks(Document& document, const std::string& node) {
  const pugi::xml_node state = find_node_state(TreeAccess::of(document), node);
  for (pugi::xml_node history : state.child("lrm").child("lrm_resources")) {
    if (history.remove_attribute(kShutdownLock)) {
      document.count_status_update();
    }
  }
}

}  // namespace mainstay::cib
