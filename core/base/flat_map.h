// SPDX-License-Identifier: Apache-2.0
// A map that is one sorted vector: for the many small maps of which most are read, copied and
// merged more often than they grow.
#pragma once

#include <algorithm>
#include <initializer_list>
#include <iterator>
#include <stdexcept>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

namespace mainstay {

/// As std::map, but that every insertion makes iterators and references invalid, and keys are not
/// to be written through iterators. Keys are texts.
template <class Key, class Value>
class FlatMap {
 public:
  using key_type = Key;
  using mapped_type = Value;
  using value_type = std::pair<Key, Value>;
  using iterator = typename std::vector<value_type>::iterator;
  using const_iterator = typename std::vector<value_type>::const_iterator;

  FlatMap() = default;
  FlatMap(std::initializer_list<value_type> values) {
    reserve(values.size());
    insert(values.begin(), values.end());
  }
  template <class Iterator>
  FlatMap(Iterator first, Iterator last) {
    insert(first, last);
  }

  iterator begin() { return values_.begin(); }
  iterator end() { return values_.end(); }
  const_iterator begin() const { return values_.begin(); }
  const_iterator end() const { return values_.end(); }
  bool empty() const { return values_.empty(); }
  std::size_t size() const { return values_.size(); }
  void clear() { values_.clear(); }
  void reserve(std::size_t room) { values_.reserve(room); }

  const_iterator find(std::string_view name) const { return find_in(values_, name); }
  iterator find(std::string_view name) { return find_in(values_, name); }
  /// The first that is not less.
  const_iterator lower_bound(std::string_view name) const { return place_of(values_, name).first; }
  bool contains(std::string_view name) const { return place_of(values_, name).second; }
  const Value& at(std::string_view name) const {
    const auto found = find(name);
    if (found == end()) {
      throw std::out_of_range("FlatMap::at");
    }
    return found->second;
  }

  /// The value of a name, made if there is none.
  Value& operator[](std::string_view name) { return try_emplace(name).first->second; }
  /// Makes nothing, and moves nothing, where the name is there already.
  template <class Name, class... Arguments>
  std::pair<iterator, bool> try_emplace(Name&& name, Arguments&&... arguments) {
    if (values_.capacity() == 0) {
      reserve(kMostHave);
    }
    const auto [place, is_there] = place_of(values_, name);
    if (is_there) {
      return {place, false};
    }
    return {values_.emplace(place, std::piecewise_construct,
                            std::forward_as_tuple(std::forward<Name>(name)),
                            std::forward_as_tuple(std::forward<Arguments>(arguments)...)),
            true};
  }
  template <class Name>
  std::pair<iterator, bool> emplace(Name&& name, Value value) {
    return try_emplace(std::forward<Name>(name), std::move(value));
  }
  template <class Iterator>
  void insert(Iterator first, Iterator last) {
    for (; first != last; ++first) {
      try_emplace(first->first, first->second);
    }
  }
  /// Takes all that `stronger` has, in the place of what is here under the same names.
  void update(FlatMap stronger) {
    if (stronger.empty()) {
      return;
    }
    std::vector<value_type> both;
    both.reserve(values_.capacity() + stronger.size());
    std::set_union(
        std::move_iterator(stronger.begin()), std::move_iterator(stronger.end()),
        std::move_iterator(begin()), std::move_iterator(end()), std::back_inserter(both),
        [](const value_type& a, const value_type& b) { return compare(a.first, b.first) < 0; });
    values_ = std::move(both);
  }
  std::size_t erase(std::string_view name) {
    const auto found = find(name);
    if (found == end()) {
      return 0;
    }
    values_.erase(found);
    return 1;
  }

  bool operator==(const FlatMap&) const = default;

 private:
  static constexpr std::size_t kMostHave = 4;  ///< room for so many is made at once

  /// Most names differ in their first letter, and to look at that needs no call.
  static int compare(std::string_view a, std::string_view b) {
    return a.empty() || b.empty() || a.front() == b.front()
               ? a.compare(b)
               : static_cast<unsigned char>(a.front()) - static_cast<unsigned char>(b.front());
  }

  /// Where the name belongs, and whether it is there.
  template <class Values>
  static auto place_of(Values& values, std::string_view name) {
    auto low = values.begin();
    for (auto high = values.end(); low != high;) {
      const auto middle = low + (high - low) / 2;
      const int order = compare(middle->first, name);
      if (order == 0) {
        return std::pair(middle, true);
      }
      if (order < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return std::pair(low, false);
  }

  template <class Values>
  static auto find_in(Values& values, std::string_view name) {
    const auto [place, is_there] = place_of(values, name);
    return is_there ? place : values.end();
  }

  std::vector<value_type> values_;
};

}  // namespace mainstay
