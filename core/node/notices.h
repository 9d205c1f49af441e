// SPDX-License-Identifier: Apache-2.0
// The warnings about this daemon that `status` shows.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/cib/document.h"

namespace mainstay::node {

class Notices {
 public:
  /// `initial` was logged already.
  explicit Notices(std::vector<std::string> initial) : general_(std::move(initial)) {}

  /// Logs the text. Only the latest ones are kept.
  void add(std::string text);
  const std::vector<std::string>& general() const { return general_; }

  /// Records why a resource does not run natively. An empty note withdraws the previous one.
  void set_agent_note(const std::string& resource, const std::string& note);
  /// The notes of the resources that `cib` still has.
  std::vector<std::string> about_agents(const cib::Document& cib);

 private:
  std::vector<std::string> general_;
  std::map<std::string, std::string> agent_notes_;
  std::optional<cib::Version> checked_;  ///< a configuration that has all resources with a note
};

}  // namespace mainstay::node
