// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/tickets.h"

#include <pugixml.hpp>

#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"

namespace mainstay::cib_edit {
namespace {

Result<std::string> path_of_ticket(const std::string& ticket) {
  return ticket.empty() || ticket.contains('\'')
             ? fail(Errc::invalid_input, "'" + ticket + "' is not a valid ticket name")
             : Result<std::string>("/cib/status/tickets/ticket_state[@id='" + ticket + "']");
}

}  // namespace

Strings ticket_names(const cib::Document& cib) {
  Strings names;
  for (const pugi::xml_node state :
       cib.root().child("status").child("tickets").children("ticket_state")) {
    names.push_back(id_of(state));
  }
  return names;
}

bool is_granted(const cib::Document& cib, const std::string& ticket) {
  const pugi::xml_node state = cib.root().child("status").child("tickets").find_child_by_attribute(
      "ticket_state", "id", ticket.c_str());
  return cib::parse_boolean(state.attribute("granted").value()).value_or(false);
}

Result<CibChange> change_ticket(const std::string& ticket, const Options& values) {
  using Kind = cib::Edit::Kind;
  const auto path = path_of_ticket(ticket);
  if (!path || values.contains("id")) {
    return path ? fail(Errc::invalid_input, "cannot change the ID of a ticket") : path.error();
  }
  pugi::xml_document scratch;
  scratch.append_child("tickets").append_child("ticket_state").append_attribute("id") =
      ticket.c_str();
  CibChange change;
  change.edits = {
      {.kind = Kind::merge, .path = "/cib/status", .xml = xml_text(scratch.first_child())},
      {.kind = Kind::set_attributes, .path = *path},
      {.kind = Kind::unset_attributes, .path = *path}};
  for (const auto& [name, value] : values) {
    change.edits[value.empty() ? 2 : 1].attributes[name] = value;
  }
  std::erase_if(change.edits,
                [](const cib::Edit& edit) { return edit.xml.empty() && edit.attributes.empty(); });
  return change;
}

Result<CibChange> forget_ticket(const std::string& ticket) {
  const auto path = path_of_ticket(ticket);
  if (!path) {
    return path.error();
  }
  CibChange change;
  change.edits = {{.kind = cib::Edit::Kind::remove_all, .path = *path}};
  change.messages = {"Cleaned up " + ticket};
  return change;
}

}  // namespace mainstay::cib_edit
