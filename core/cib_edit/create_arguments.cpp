// SPDX-License-Identifier: Apache-2.0
// The grammar of `resource create`: keywords such as op, meta and clone each begin a part.
#include <algorithm>
#include <iterator>
#include <string_view>

#include "core/base/format.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/create_resource.h"
#include "core/cib_edit/mistakes.h"

namespace mainstay::cib_edit {
namespace {

bool is_keyword(std::string_view word) {
  return word == "op" || word == "meta" || word == "clone" || word == "promotable" ||
         word == "master" || word == "bundle";
}

/// "monitor interval=10s timeout=5s start timeout=30s": a word without "=" begins an operation.
Status read_operations(const Strings& words, std::vector<OperationArguments>& operations) {
  for (const std::string& word : words) {
    if (!word.contains('=')) {
      operations.push_back({word, {}});
      continue;
    }
    if (operations.empty()) {
      return fail(Errc::invalid_input, formatted("'{0}' does not appear to be a valid action name. "
                                                 "Name the operation first, as in 'op monitor {0}'",
                                                 word));
    }
    auto option = split_option(word);
    if (!option) {
      return option.error();
    }
    const auto [known, is_new] = operations.back().options.insert(*option);
    if (!is_new && known->second != option->second) {
      return fail(Errc::invalid_input, "duplicate option '" + option->first +
                                           "' with different values '" + known->second + "' and '" +
                                           option->second + "'");
    }
  }
  const auto bare = std::find_if(operations.rbegin(), operations.rend(),
                                 [](const auto& each) { return each.options.empty(); });
  if (!operations.empty() && bare == operations.rend()) {
    return Done{};
  }
  const std::string culprit =
      operations.empty() ? "" : formatted(", but no NAME=VALUE follows '{}'", bare->name);
  return fail(Errc::invalid_input,
              formatted("When using 'op' you must specify an operation name and at least one "
                        "option{}. Write each option without blanks, as in 'op monitor "
                        "interval=30s timeout=20s'",
                        culprit));
}

/// For a word that is correct in another place, or in another tool. Empty if it is none of these.
std::string misplaced_keyword(const std::string& word) {
  if (cib::is_one_of(word, {"monitor", "start", "stop", "promote", "demote", "notify"})) {
    return formatted("'{0}' is an operation. Write 'op {0}'", word);
  }
  if (word == "params") {
    return "parameters require no keyword. Omit 'params'";
  }
  return word == "group" ? "'group' requires --future. Write '--group ID' instead" : "";
}

Status read_into(Options& target, const Strings& words) {
  for (const std::string& word : words) {
    if (const std::string remedy = misplaced_keyword(word); !remedy.empty()) {
      return fail(Errc::invalid_input, remedy);
    }
  }
  auto options = parse_options(words);
  if (!options) {
    return options.error();
  }
  target.merge(*options);
  return Done{};
}

Status read_clone_meta(CreateArguments& arguments, const Strings& words) {
  Status read = read_into(arguments.clone_meta, words);
  const auto given = arguments.clone_meta.find("promotable");
  return read && arguments.promotable && given != arguments.clone_meta.end() &&
                 cib::parse_boolean(given->second) != true
             ? fail(Errc::invalid_input,
                    "you cannot specify both promotable option and promotable keyword")
             : read;
}

/// pcs 0.11 gives a "meta" after "clone" to the primitive, on which the options of clones have no
/// effect.
Status read_meta(CreateArguments& arguments, const Strings& words) {
  Strings of_primitive;
  Strings of_clone;
  for (const std::string& word : words) {
    const bool moves = arguments.clone && is_only_for_clones(word.substr(0, word.find('=')));
    (moves ? of_clone : of_primitive).push_back(word);
  }
  const Status read = read_into(arguments.meta, of_primitive);
  return read ? read_clone_meta(arguments, of_clone) : read;
}

Status read_clone(CreateArguments& arguments, const std::string& keyword, Strings words) {
  arguments.clone = true;
  arguments.promotable = keyword != "clone";
  arguments.is_master = keyword == "master";
  if (!words.empty() && !words[0].contains('=')) {
    arguments.clone_id = words[0];
    words.erase(words.begin());
  }
  return read_clone_meta(arguments, words);
}

/// "GROUP [before|after RESOURCE]".
Status read_group(CreateArguments& arguments, const Strings& words) {
  const bool has_place = words.size() == 3 && (words[1] == "before" || words[1] == "after");
  if (!arguments.group.empty() || (words.size() != 1 && !has_place)) {
    return fail(Errc::invalid_input,
                "'group' requires one group ID, optionally followed by 'before' or 'after' and a "
                "resource ID");
  }
  arguments.group = words[0];
  if (has_place) {
    (words[1] == "before" ? arguments.before : arguments.after) = words[2];
  }
  return Done{};
}

Status read_part(CreateArguments& arguments, const std::string& keyword, const Strings& words,
                 bool future) {
  const bool is_placed = arguments.clone || !arguments.group.empty() || !arguments.bundle.empty();
  if (future && is_placed && !(arguments.clone && keyword == "meta")) {
    return fail(Errc::invalid_input,
                "'" + keyword + "' cannot follow 'clone', 'promotable', 'group' or 'bundle'");
  }
  if (future && is_placed) {
    return read_clone_meta(arguments, words);
  }
  if (keyword == "group") {
    return read_group(arguments, words);
  }
  if (keyword.empty()) {
    return read_into(arguments.parameters, words);
  }
  if (keyword == "op") {
    return read_operations(words, arguments.operations);
  }
  if (keyword == "meta") {
    return read_meta(arguments, words);
  }
  if (keyword == "bundle") {
    if (words.size() != 1) {
      return fail(Errc::invalid_input, "'bundle' requires a bundle ID");
    }
    arguments.bundle = words[0];
    return Done{};
  }
  return read_clone(arguments, keyword, words);
}

}  // namespace

Result<CreateArguments> parse_create(const Strings& words, bool future) {
  if (words.size() < 2) {
    return fail(Errc::invalid_input,
                "'resource create' requires a resource ID and an agent. Usage: resource create ID "
                "CLASS:[PROVIDER:]TYPE [NAME=VALUE]…");
  }
  CreateArguments arguments;
  arguments.id = words[0];
  arguments.agent = words[1];
  std::string keyword;
  for (auto word = words.begin() + 2;;) {
    const auto end = std::find_if(word, words.end(), [future](const std::string& each) {
      return is_keyword(each) || (future && each == "group");
    });
    const auto status = read_part(arguments, keyword, Strings(word, end), future);
    if (!status) {
      return status.error();
    }
    if (end == words.end()) {
      return arguments;
    }
    keyword = *end;
    word = std::next(end);
  }
}

}  // namespace mainstay::cib_edit
