// SPDX-License-Identifier: Apache-2.0
// See packed_action.h. A text follows its length, a list the number of its entries; a number is
// seven bits in a byte, whose eighth says that more follow.
#include "core/controller/packed_action.h"

#include <cstddef>
#include <optional>
#include <string>
#include <utility>

namespace mainstay::controller {
namespace {

using Names = std::optional<std::vector<std::string>>;

constexpr unsigned kBits = 7;
constexpr std::size_t kMore = 1U << kBits;

/// All but the durations. Does not compile once OrderedAction has a member that is not named here.
template <class Action, class Visitor>
void visit_texts(Action& action, Visitor& visit) {
  auto& [key, node, resource, task, agent, interval, timeout, on_fail, parameters, own, meta] =
      action;
  auto& [standard, provider, type] = agent;
  for (auto* text : {&resource, &task, &key, &node, &standard, &provider, &type, &on_fail}) {
    visit(*text);
  }
  visit(parameters);
  visit(own);
  visit(meta);
}

struct Packer {
  void number(std::size_t value) {
    for (; value >= kMore; value >>= kBits) {
      bytes += static_cast<char>(value % kMore + kMore);
    }
    bytes += static_cast<char>(value);
  }
  void operator()(const std::string& text) {
    number(text.size());
    bytes += text;
  }
  void operator()(const model::Values& values) {
    number(values.size());
    for (const auto& [name, value] : values) {
      (*this)(name);
      (*this)(value);
    }
  }
  void operator()(const Names& names) {
    number(names ? names->size() + 1 : 0);
    for (std::size_t i = 0; names && i < names->size(); ++i) {
      (*this)((*names)[i]);
    }
  }

  std::string bytes;
};

struct Unpacker {
  std::size_t number() {
    std::size_t value = 0;
    for (unsigned shift = 0;; shift += kBits) {
      const std::size_t byte = static_cast<unsigned char>(*next++);
      value |= (byte % kMore) << shift;
      if (byte < kMore) {
        return value;
      }
    }
  }
  std::string_view text() {
    const std::size_t size = number();
    return {std::exchange(next, next + size), size};
  }
  void operator()(std::string& into) { into = text(); }
  void operator()(model::Values& into) {
    const std::size_t count = number();
    into.reserve(count);
    for (std::size_t i = 0; i < count; ++i) {
      const std::string_view name = text();
      into.try_emplace(name, text());
    }
  }
  void operator()(Names& into) {
    if (const std::size_t reported = number(); reported > 0) {
      for (std::string& name : into.emplace(reported - 1)) {
        name = text();
      }
    }
  }

  const char* next;
};

}  // namespace

PackedAction::PackedAction(const OrderedAction& action)
    : interval_(action.interval), timeout_(action.timeout) {
  Packer pack;
  visit_texts(action, pack);
  texts_.assign(pack.bytes.begin(), pack.bytes.end());
}

OrderedAction PackedAction::unpacked() const {
  OrderedAction action;
  Unpacker unpack{texts_.data()};
  visit_texts(action, unpack);
  action.interval = interval_;
  action.timeout = timeout_;
  return action;
}

std::string_view PackedAction::resource() const {
  return Unpacker{texts_.data()}.text();
}

std::string_view PackedAction::task() const {
  Unpacker unpack{texts_.data()};
  unpack.text();
  return unpack.text();
}

}  // namespace mainstay::controller
