// SPDX-License-Identifier: Apache-2.0
#include "core/cib/excerpt.h"

#include "core/cib/print.h"
#include "core/cib/status.h"
#include "core/cib/tree.h"

namespace mainstay::cib {

bool has_more_elements(const Document& document, std::size_t limit) {
  std::size_t count = 0;
  return !document.root().find_node([&](const pugi::xml_node&) { return ++count > limit; }).empty();
}

Document resting_copy(const Document& document) {
  return TreeAccess::resting_copy(document);
}

Result<Document> parse_compact_text(std::string text) {
  Document document;
  Document::Tree& tree = TreeAccess::of(document);
  tree.laid_out = std::move(text);
  if (!tree.xml.load_buffer_inplace(tree.laid_out.data(), tree.laid_out.size(), kParseFlags,
                                    pugi::encoding_utf8) ||
      std::string_view(tree.cib().name()) != "cib") {
    return fail(Errc::invalid_input,
                "mainstayd sent an invalid CIB. Restart mainstayd and report the bug");
  }
  tree.marks.emplace();  // The text has one line.
  ensure_sections(tree.cib());
  return document;
}

std::string attributes_text(const Document& document, const std::string& node) {
  const Document::Tree& tree = TreeAccess::outline_of(document);
  const auto is_wanted = [&](const pugi::xml_node& each) {
    return node.empty() || value_of(each, "uname") == node;
  };
  std::string text = "<cib";
  print_attributes(text, tree.cib());
  text += "><configuration>";
  for (const pugi::xml_node& options : tree.configuration().children("crm_config")) {
    print(text, options, -1);
  }
  text += "<nodes>";
  for (const pugi::xml_node& entry : tree.configuration().child("nodes").children("node")) {
    if (is_wanted(entry)) {
      print(text, entry, -1);
    }
  }
  text += "</nodes></configuration><status>";
  for (const pugi::xml_node& state : tree.status().children("node_state")) {
    if (!is_wanted(state)) {
      continue;
    }
    text += "<node_state";
    print_attributes(text, state);
    text += '>';
    if (const pugi::xml_node attributes = state.child("transient_attributes")) {
      print(text, attributes, -1);
    }
    text += "</node_state>";
  }
  return text + "</status></cib>";
}

bool has_recorded_state(const Document& document, const std::string& node) {
  const pugi::xml_node state = find_node_state(TreeAccess::outline_of(document), node);
  return state.attribute("in_ccm") || state.attribute("remote_node");
}

}  // namespace mainstay::cib
