// SPDX-License-Identifier: Apache-2.0
// XML as Pacemaker's tools print it: one element a line, two blanks a level.
#pragma once

#include <initializer_list>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace mainstay::report {

class XmlLines {
 public:
  using Attributes = std::vector<std::pair<std::string_view, std::string>>;

  /// An attribute that is also written under a second name.
  struct Alias {
    std::string_view element;
    std::string_view attribute;
    std::string_view name;
  };

  /// For the elements that follow. `aliases` must outlive this.
  void use(std::span<const Alias> aliases) { aliases_ = aliases; }
  /// An element that others follow in until close().
  void open(std::string_view name, const Attributes& attributes = {});
  void close();
  /// An element that holds nothing.
  void add(std::string_view name, const Attributes& attributes = {});
  /// One that holds text.
  void add_text(std::string_view name, std::string_view text, const Attributes& attributes = {});
  /// One that holds text as a CDATA section.
  void add_cdata(std::string_view name, std::string text);

  const std::string& text() const { return text_; }

 private:
  void begin(std::string_view name, const Attributes& attributes);
  void append(std::string_view attribute, std::string_view value);

  std::span<const Alias> aliases_;
  std::string text_;
  std::vector<std::string> around_;
  bool open_ = false;  ///< the last line's element has no ">" yet
};

/// Pacemaker's booleans.
inline const char* yes_no(bool value) {
  return value ? "true" : "false";
}

}  // namespace mainstay::report
