// SPDX-License-Identifier: Apache-2.0
// A small cluster's CIB and the ways in which tests apply plans to it.
#pragma once

#include <gtest/gtest.h>

#include <sstream>
#include <string>
#include <vector>

#include "core/cib/document.h"
#include "core/cib_edit/create_resource.h"
#include "tests/support/cib_builder.h"

namespace mainstay::cib_edit {

inline cib::Document two_nodes() {
  return test::Cib{
      .epoch = 1, .attributes = {{"crm_feature_set", "3.16.2"}}, .nodes = test::nodes(2)}
      .document();
}

inline Strings args(const std::string& line) {
  std::istringstream in(line);
  Words result;
  for (std::string word; in >> word;) {
    result.push_back(word);
  }
  return result;
}

inline void must_apply(cib::Document& cib, const Result<CibChange>& change) {
  ASSERT_TRUE(change) << change.error().context;
  const auto applied = cib.apply(change->edits, {}, WallTime{});
  ASSERT_TRUE(applied) << applied.error().context;
}

/// The text between two marks of the CIB's text, without line breaks and indentation.
inline std::string part(const cib::Document& cib, const std::string& element) {
  const std::string text = cib.compact_text();
  const std::size_t begin = text.find("<" + element);
  const std::string close = "</" + element + ">";
  const std::size_t end = text.find(close, begin);
  return begin == std::string::npos || end == std::string::npos
             ? text
             : text.substr(begin, end + close.size() - begin);
}

inline agent::AgentInfo ipaddr2() {
  agent::AgentInfo info;
  info.standard = "ocf";
  info.provider = "heartbeat";
  info.type = "IPaddr2";
  info.parameters = {{.name = "ip", .required = true}, {.name = "cidr_netmask"}, {.name = "nic"}};
  info.actions = {
      {.name = "start", .timeout = Duration{20'000}},
      {.name = "stop", .timeout = Duration{20'000}},
      {.name = "monitor", .timeout = Duration{20'000}, .interval = Duration{10'000}, .depth = 0},
      {.name = "validate-all", .timeout = Duration{20'000}},
      {.name = "meta-data", .timeout = Duration{5'000}}};
  return info;
}

inline Result<CibChange> create(const cib::Document& cib, const std::string& line,
                                bool described = true) {
  auto arguments = parse_create(args(line));
  if (!arguments) {
    return arguments.error();
  }
  auto name = model::AgentName::parse(arguments->agent);
  if (!name) {
    return name.error();
  }
  return create_resource(cib, *arguments, *name,
                         described ? std::optional(ipaddr2()) : std::nullopt);
}

}  // namespace mainstay::cib_edit
