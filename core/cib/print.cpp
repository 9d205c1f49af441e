// SPDX-License-Identifier: Apache-2.0
#include "core/cib/print.h"

#include <array>
#include <cstddef>
#include <string>

#include <pugixml.hpp>

#include "core/base/xml_escape.h"

namespace mainstay::cib {
namespace {

void indent(std::string& out, int level) {
  if (level > 0) {
    out.append(static_cast<std::size_t>(level) * 2, ' ');
  }
}

/// Attributes are most of a CIB, so a short one is appended in one piece. Returns false, without a
/// change, if it is long or may need escaping.
bool append_plain_attribute(std::string& out, const char* name, const char* value) {
  static constexpr auto kUnescaped = [] {
    std::array<bool, 256> plain{};
    for (std::size_t byte = ' '; byte < plain.size(); ++byte) {
      plain[byte] = byte != '&' && byte != '<' && byte != '>' && byte != '"';
    }
    return plain;
  }();
  constexpr std::size_t kLongestValue = 120;
  std::array<char, kLongestValue + 4> text;
  std::size_t size = 0;
  const auto copy = [&](const char* from) {
    while (size < kLongestValue && kUnescaped[static_cast<unsigned char>(*from)]) {
      text[size++] = *from++;
    }
    return *from == '\0';
  };
  text[size++] = ' ';
  if (!copy(name)) {
    return false;
  }
  text[size++] = '=';
  text[size++] = '"';
  if (!copy(value)) {
    return false;
  }
  text[size++] = '"';
  out.append(text.data(), size);
  return true;
}

void end_line(std::string& out, int level) {
  if (level >= 0) {
    out += '\n';
  }
}

}  // namespace

void print_attributes(std::string& out, const pugi::xml_node& node) {
  for (auto attribute = node.first_attribute(); attribute; attribute = attribute.next_attribute()) {
    if (!append_plain_attribute(out, attribute.name(), attribute.value())) {
      out.append(" ").append(attribute.name()).append("=\"");
      append_escaped_attribute(out, attribute.value());
      out += '"';
    }
  }
}

void print(std::string& out, const pugi::xml_node& node, int level) {
  indent(out, level);
  if (node.type() == pugi::node_comment) {
    out += "<!--";
    out += node.value();
    out += "-->";
    end_line(out, level);
    return;
  }
  out += '<';
  out += node.name();
  print_attributes(out, node);
  if (!node.first_child()) {
    out += "/>";
    end_line(out, level);
    return;
  }
  out += '>';
  end_line(out, level);
  for (const pugi::xml_node& child : node.children()) {
    print(out, child, level < 0 ? level : level + 1);
  }
  indent(out, level);
  out += "</";
  out += node.name();
  out += '>';
  end_line(out, level);
}

}  // namespace mainstay::cib
