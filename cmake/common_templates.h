// SPDX-License-Identifier: Apache-2.0
// Part of the precompiled headers of the quick builds. Nothing calls these functions. They make
// clang instantiate once the templates that nearly every directory uses.
#pragma once

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <nlohmann/json.hpp>

#include "core/base/format.h"
#include "core/base/result.h"

namespace mainstay::common_templates {

template <class... Values>
void use(const Values&... /*values*/) {}

template <class Value>
void use_value(Value& value) {
  Value copied(value);
  Value moved(std::move(copied));
  copied = value;
  value = std::move(moved);
}

template <class Container>
void use_container(Container& all) {
  use_value(all);
  for (const auto& each : all) {
    use(Container{each});
  }
  for (const auto& each : std::as_const(all)) {
    use(each);
  }
  use(all.size(), all.empty(), all == Container(), Container(all.begin(), all.end()));
  all.erase(all.begin());
  all.clear();
}

template <class Element>
void use_vector(std::vector<Element>& all, const Element& one) {
  use_container(all);
  all.push_back(one);
  all.push_back(Element());
  all.insert(all.end(), all.begin(), all.end());
  all.reserve(1);
  all.resize(1);
  std::ranges::sort(all);
  use(all.emplace_back(), all[0], all.front(), all.back(), std::ranges::find(all, one),
      std::ranges::find(std::as_const(all), one));
}

template <class Tree>
void use_tree(Tree& all, const std::string& key) {
  use_container(all);
  all.insert(all.begin(), all.end());
  use(all.contains(key), all.find(key) == all.end(), all.erase(key), all.insert(*all.begin()),
      std::as_const(all).find(key) == all.cend());
}

template <class Json>
void use_json(Json& json, const std::string& text) {
  use_value(json);
  json = Json{{"", text}, {"", true}, {"", text.size()}, {"", std::vector{text}}};
  json[text] = text;
  json.push_back(Json::parse(text));
  for (const Json& each : std::as_const(json)) {
    use(each.template get<std::string>());
  }
  use(Json::parse(std::string_view(text)), Json::array(), Json::object(), json.dump(), json[""],
      json.contains(""), json.value("", text), *json.begin());
}

inline void use_strings(std::string& out, const std::string& text, std::string_view view) {
  use_container(out);
  use(text + "" + text + ' ' + std::string(view), "" + text + (text + text), out += view,
      out += text, out += "", out += ' ', out = view, out = "", out < text, text == view,
      text == "", text.substr(text.find(text) + text.find(' ')), text.starts_with(""),
      view.substr(view.find(' ') + view.find(view)), view.starts_with(view), view.ends_with(view),
      formatted("{}", text), formatted("{}{}", text, text), formatted("{}", view));
}

inline void use_containers(const std::string& text, std::vector<std::string>& words,
                           std::vector<std::string_view>& views, std::set<std::string>& names,
                           std::map<std::string, std::string>& values) {
  use_vector(words, text);
  use_vector(views, std::string_view(text));
  use_tree(names, text);
  use_tree(values, text);
  use(names.insert(text + text), values[text], values[text + text], values.at(text),
      values.emplace(text, text));
}

inline void use_others(const std::string& text, std::optional<std::string>& maybe,
                       std::function<void()>& callback, nlohmann::json& json,
                       nlohmann::ordered_json& ordered) {
  use_value(maybe);
  use(maybe = text, maybe = text + text, maybe.value_or(""), *maybe);
  use_value(callback);
  use_json(json, text);
  use_json(ordered, text);
  Status status = Done{};
  use_value(status);
  Result<std::string> result = text;
  use_value(result);
  use(Status(result.error()), Result<std::string>(status.error()), *result, !status, !result);
}

}  // namespace mainstay::common_templates
