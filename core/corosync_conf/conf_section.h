// SPDX-License-Identifier: Apache-2.0
// corosync.conf as nested sections that can be read and changed. Unchanged lines keep their exact
// text.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/base/words.h"

namespace mainstay::corosync_conf {

class ConfSection {
 public:
  /// The whole file. corosync reads a repeated section as a continuation of the first, so those in
  /// totem, quorum and nodelist are merged: each occurs once, and an interface once for each link.
  /// `notices` receives a sentence for each line that corosync reads differently than it appears.
  /// Errors: what corosync would refuse, with its line.
  static Result<ConfSection> parse(std::string_view text, Strings* notices = nullptr);
  std::string text() const;

  /// For an interface. The obsolete key ringnumber has no effect.
  int link_number() const;

  using Visitor = std::function<void(const std::string& path, const ConfSection& section)>;
  /// This section and all inside, in the file's order, with paths such as "nodelist.node".
  void visit(const Visitor& visitor, const std::string& path = {}) const;

  /// Its own settings; of two with one name the last one counts.
  Options settings() const;
  std::string value_of(const std::string& name) const;
  /// An empty value removes.
  void set(const std::string& name, const std::string& value);

  std::vector<const ConfSection*> sections(std::string_view name) const;
  std::vector<ConfSection*> sections(std::string_view name);
  /// The last one of that name, or an empty one.
  const ConfSection& at(std::string_view name) const;
  /// The last one of that name, or a new one.
  ConfSection& section(const std::string& name);
  ConfSection& add_section(const std::string& name);
  void remove_sections(std::string_view name);
  void remove(const ConfSection& inner);

 private:
  /// A line; one that opens a section has that as the only element of `inner`.
  struct Entry {
    std::string line;
    std::string name{};
    std::string value{};
    std::vector<ConfSection> inner{};
    std::size_t number = 0;  ///< of the line; 0 if it was added
  };

  // conf_merge.cpp
  void normalize(const std::string& path, Strings& notices);
  void expand_dotted_names(const std::string& path, Strings& notices);
  void merge_repeated(const std::string& path, Strings& notices);
  void append(ConfSection&& later, const std::string& path);

  std::string indent() const { return std::string().append(depth_ * 4, ' '); }
  /// The text before each line feed, for a file that was edited on Windows.
  std::string ending() const;

  std::size_t depth_ = 0;
  std::vector<Entry> entries_;
  std::string end_;  ///< the line that closes it
};

}  // namespace mainstay::corosync_conf
