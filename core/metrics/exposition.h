// SPDX-License-Identifier: Apache-2.0
// Metrics in Prometheus' text format 0.0.4.
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

namespace mainstay::metrics {

/// The shortest exact form without an exponent.
std::string number_text(double value);

inline constexpr const char* kContentType = "text/plain; version=0.0.4; charset=utf-8";

using Labels = std::vector<std::pair<const char*, std::string>>;

class Exposition {
 public:
  /// The samples that follow are its. Each family once. `type`: gauge, counter or histogram.
  void begin(const std::string& name, const char* type, const char* help);
  /// A duplicate is omitted, because Prometheus would reject the whole response.
  void add(const Labels& labels, double value) { add("", labels, value); }
  void add(double value) { add({}, value); }
  void add(const std::string& suffix, const Labels& labels, double value);
  /// A whole family of one value.
  void add_gauge(const std::string& name, const char* help, double value);
  /// Families that another program has written.
  void append(const std::string& text) { text_ += text; }

  const std::string& text() const { return text_; }

 private:
  std::string text_;
  std::string name_;
  std::set<std::string> rows_;
};

}  // namespace mainstay::metrics
