// SPDX-License-Identifier: Apache-2.0
// See tickets.h.
#include "core/cib/tickets.h"

#include <sstream>

#include <pugixml.hpp>

#include "core/base/unix_time.h"

namespace mainstay::cib {
namespace {

std::string raw_text(const pugi::xml_node& element) {
  std::ostringstream text;
  element.print(text, "", pugi::format_raw);
  return text.str();
}

}  // namespace

std::string tickets_text(const Document& document) {
  return raw_text(document.root().child("status").child("tickets"));
}

Change restore_tickets(const std::string& text, WallTime now) {
  pugi::xml_document saved;
  if (text.empty() || !saved.load_string(text.c_str())) {
    return {};
  }
  pugi::xml_document kept;
  pugi::xml_node tickets = kept.append_child("tickets");
  for (const pugi::xml_node& state : saved.child("tickets").children("ticket_state")) {
    const pugi::xml_attribute expires = state.attribute("expires");  // Booth writes it.
    if (!expires || expires.as_llong() > to_unix_seconds(now)) {
      tickets.append_copy(state);
    }
  }
  return {{.path = "/cib/status", .xml = raw_text(tickets)}};
}

}  // namespace mainstay::cib
