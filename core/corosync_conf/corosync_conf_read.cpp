// SPDX-License-Identifier: Apache-2.0
// corosync.conf as corosync itself reads it (exec/coroparse.c of corosync 3.1, and its map of
// settings): what it takes is taken, with the same meaning, and what it refuses is refused.
#include <charconv>

#include "core/base/format.h"
#include "core/corosync_conf/corosync_conf.h"
#include "core/corosync_conf/corosync_conf_line.h"

namespace mainstay::corosync_conf {
namespace {

constexpr std::size_t kLongestPath = 254;  // "totem.interface.bindnetaddr"

/// What is read of one file: the open sections, and the nodes by their place in the list.
class ConfReader {
 public:
  Status read_line(std::string_view text) {
    const Result<ConfLine> line = read_conf_line(text);
    if (!line) {
      return line.error();
    }
    switch (line->kind) {
      case ConfLine::Kind::opens:
        return open(line->name);
      case ConfLine::Kind::closes:
        return close();
      case ConfLine::Kind::sets:
        return take(line->name, line->value);
      case ConfLine::Kind::nothing:
        break;
    }
    return Done{};
  }

  Result<CorosyncConf> finish() {
    if (!sections_.empty()) {
      return fail(Errc::invalid_input, formatted("section '{}' is not closed", sections_.back()));
    }
    for (ConfNode& node : conf_.nodes) {
      if (node.name.empty()) {
        node.name = node.address;
      }
    }
    std::erase_if(conf_.nodes, [](const ConfNode& node) { return node.name.empty(); });
    return conf_;
  }

 private:
  Result<std::string> path_to(std::string_view name) const {
    std::string path = sections_.empty() ? std::string() : sections_.back() + ".";
    path += name;
    if (path.size() > kLongestPath) {
      return fail(Errc::invalid_input, "the sections and the name are too long together");
    }
    return path;
  }

  Status open(std::string_view name) {
    auto path = path_to(name);
    if (!path) {
      return path.error();
    }
    if (*path == "nodelist") {
      place_ = 0;  // a second nodelist is written over the first, setting by setting
    }
    sections_.push_back(std::move(*path));
    return Done{};
  }

  Status close() {
    if (sections_.empty()) {
      return fail(Errc::invalid_input, "'}' closes no section");
    }
    if (sections_.back() == "nodelist.node") {
      ++place_;
    }
    sections_.pop_back();
    return Done{};
  }

  Result<ConfNode*> node_here() {
    if (place_ >= kMaxConfNodes) {
      return fail(Errc::limit_exceeded, formatted("more than {} nodes", kMaxConfNodes));
    }
    if (place_ >= conf_.nodes.size()) {
      conf_.nodes.resize(place_ + 1);
    }
    return &conf_.nodes[place_];
  }

  Status take(std::string_view key, std::string_view value) {
    const auto path = path_to(key);
    if (!path) {
      return path.error();
    }
    if (*path == "totem.cluster_name") {
      conf_.cluster_name = value;
    }
    if (sections_.empty() || sections_.back() != "nodelist.node") {
      return Done{};
    }
    const auto node = node_here();
    if (!node) {
      return node.error();
    }
    if (key == "name") {
      (*node)->name = value;
    } else if (key == "ring0_addr") {
      (*node)->address = value;
    } else if (key == "nodeid") {
      return read_id(value, (*node)->id);
    }
    return Done{};
  }

  static Status read_id(std::string_view value, std::uint32_t& id) {
    const auto [end, error] = std::from_chars(value.data(), value.data() + value.size(), id);
    if (error != std::errc() || end != value.data() + value.size()) {
      return fail(Errc::invalid_input,
                  formatted("nodeid '{}' is no number from 1 to 4294967295", value));
    }
    return Done{};
  }

  std::vector<std::string> sections_;  // "nodelist", "nodelist.node"
  std::size_t place_ = 0;              // of the next node in the nodelist
  CorosyncConf conf_;
};

}  // namespace

Result<CorosyncConf> parse_corosync_conf(std::string_view text) {
  if (text.size() > kMaxCorosyncConf) {
    return fail(Errc::limit_exceeded, "corosync.conf is longer than 1 MiB");
  }
  ConfReader reader;
  for (std::size_t number = 1; !text.empty(); ++number) {
    const std::size_t end = text.find('\n');
    if (const Status read = reader.read_line(text.substr(0, end)); !read) {
      return within(formatted("corosync.conf line {}", number), read.error());
    }
    text.remove_prefix(end == std::string_view::npos ? text.size() : end + 1);
  }
  auto conf = reader.finish();
  if (!conf) {
    return within("corosync.conf", conf.error());
  }
  return conf;
}

}  // namespace mainstay::corosync_conf
