// SPDX-License-Identifier: Apache-2.0
// Uses yaml-cpp's events. Its node tree accepts duplicate keys and has no limit for aliases.
#include "core/config_yaml/yaml_parser.h"

#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/parser.h>

#include <algorithm>
#include <map>
#include <optional>
#include <sstream>
#include <utility>

#include "core/base/format.h"
#include "core/cib/parse.h"
#include "core/cib/value_kind.h"
#include "core/config_yaml/problems.h"

namespace mainstay::config_yaml {
namespace {

/// An event handler can stop the parser only with an exception.
struct Rejection : std::runtime_error {
  Rejection(int at, const std::string& message) : std::runtime_error(message), line(at) {}
  int line;
};

std::string too_deep() {
  return formatted("the file is nested deeper than {} levels. Check the brackets", kMaxNesting);
}

class TreeBuilder : public YAML::EventHandler {
 public:
  std::optional<Value> root;

  void OnDocumentStart(const YAML::Mark& /*mark*/) override {}
  void OnDocumentEnd() override {}
  void OnNull(const YAML::Mark& mark, YAML::anchor_t /*anchor*/) override {
    if (!open_.empty()) {
      throw Rejection(open_.back().key ? open_.back().key->line : mark.line + 1,
                      "a value is missing. Write {} or [] for an empty section. Quote a value that "
                      "is empty, is 'null', contains a comma or begins with a special character");
    }
  }
  void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    const auto found = anchors_.find(anchor);
    if (found == anchors_.end()) {
      throw Rejection(mark.line + 1, "an alias refers to a value that contains it. Remove it");
    }
    count(found->second, mark.line + 1, open_.size());
    Value copy = found->second;
    copy.line = mark.line + 1;
    finish(std::move(copy), YAML::NullAnchor);
  }
  void OnScalar(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                const std::string& text) override {
    if (!cib::is_storable(text)) {
      throw Rejection(mark.line + 1,
                      "the text has a control character or is not UTF-8. Save the file as UTF-8");
    }
    if (expects_key()) {
      open_.back().is_merge_key = text == "<<" && tag == "?";
    }
    finish(begin(Value::scalar(text), mark, tag), anchor);
  }
  void OnSequenceStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                       YAML::EmitterStyle::value /*style*/) override {
    open_.push_back({begin({.type = Value::Type::list}, mark, tag), anchor});
  }
  void OnMapStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                  YAML::EmitterStyle::value /*style*/) override {
    open_.push_back({begin({}, mark, tag), anchor});
  }
  void OnSequenceEnd() override { close(); }
  void OnMapEnd() override { close(); }

 private:
  struct Open {
    Value value;
    YAML::anchor_t anchor;
    std::optional<Value> key = {};          ///< the key whose value follows
    std::map<std::string, int> lines = {};  ///< of the keys so far
    std::vector<Value> merged = {};         ///< the values of "<<"
    bool is_merge_key = false;              ///< `key` is an unquoted "<<"
  };

  bool expects_key() const {
    return !open_.empty() && open_.back().value.is_map() && !open_.back().key;
  }

  void count(const Value& value, int line, std::size_t depth) {
    bytes_ += value.text.size() + value.key.size();
    if (depth > kMaxNesting) {
      throw Rejection(line, too_deep());
    }
    if (++values_ > kMaxValues || bytes_ > kMaxFileBytes) {
      throw Rejection(line, formatted("with its aliases expanded, the file exceeds {} values or {} "
                                      "MiB. Use resource templates or defaults",
                                      kMaxValues, kMaxFileBytes >> 20U));
    }
    for (const Value& item : value.items) {
      count(item, line, depth + 1);
    }
  }

  Value begin(Value value, const YAML::Mark& mark, const std::string& tag) {
    value.line = mark.line + 1;
    if (root) {
      throw Rejection(value.line,
                      "a second YAML document begins here. Check the indentation, or remove '---'");
    }
    if (!cib::is_one_of(tag, {"", "?", "!", "tag:yaml.org,2002:str"})) {
      throw Rejection(value.line,
                      "YAML tags are not supported. Quote a value that begins with '!'");
    }
    if (!expects_key() || !value.is_scalar()) {
      count(value, value.line, open_.size());
    }
    return value;
  }

  void close() {
    Open closed = std::move(open_.back());
    open_.pop_back();
    for (Value& map : closed.merged) {
      if (!map.is_map()) {
        throw Rejection(map.line, "'<<' requires a map or a list of maps");
      }
      for (Value& item : map.items) {
        if (closed.lines.emplace(item.key, item.line).second) {
          closed.value.items.push_back(std::move(item));
        }
      }
    }
    finish(std::move(closed.value), closed.anchor);
  }

  void take_key(Value key) {
    if (!key.is_scalar()) {
      throw Rejection(key.line, "a key must be text. Quote a value that begins with '{' or '['");
    }
    if (const auto [first, is_new] = open_.back().lines.emplace(key.text, key.line); !is_new) {
      throw Rejection(key.line, formatted("the key '{}' is already used in line {}. Remove one",
                                          key.text, first->second));
    }
    open_.back().key = std::move(key);
  }

  void finish(Value value, YAML::anchor_t anchor) {
    if (anchor != YAML::NullAnchor) {
      count(value, value.line, open_.size());
      anchors_[anchor] = value;
    }
    if (open_.empty()) {
      root = std::move(value);
      return;
    }
    if (expects_key()) {
      take_key(std::move(value));
      return;
    }
    Open& parent = open_.back();
    if (parent.key) {
      value.key = std::move(parent.key->text);
      value.line = parent.key->line;
      parent.key.reset();
    }
    const bool merges = std::exchange(parent.is_merge_key, false);
    if (merges && value.is_list()) {
      parent.merged = std::move(value.items);
    } else {
      (merges ? parent.merged : parent.value.items).push_back(std::move(value));
    }
  }

  std::vector<Open> open_;
  std::map<YAML::anchor_t, Value> anchors_;
  std::size_t values_ = 0;
  std::size_t bytes_ = 0;
};

void check_pasted_text(std::string_view line, int number) {
  if (line.starts_with("```")) {
    throw Rejection(number, "the line is a Markdown code fence. Remove it");
  }
  if (line.find(kNoBreakSpace) < line.find(" #")) {
    throw Rejection(
        number,
        R"(the line contains a no-break space. Use a normal space, or \u00a0 in double quotes)");
  }
}

/// yaml-cpp reports these faults without their cause, or only after it has scanned the whole file.
void check_lines(std::string_view text) {
  constexpr std::ptrdiff_t kMaxOpenBrackets = 20'000;  // The count includes quoted brackets.
  std::ptrdiff_t brackets = 0;
  for (int number = 1; !text.empty(); ++number) {
    const std::string_view line = take_until(text, '\n');
    if (line.find_first_of(std::string_view("\0\4", 2)) != std::string_view::npos) {
      throw Rejection(number, "the file is binary or UTF-16. Save it as UTF-8");
    }
    const std::size_t start = line.find_first_not_of(" \t\r");
    if (start == std::string_view::npos || line[start] == '#') {
      continue;
    }
    if (brackets == 0 && line.find('\t') < start) {
      throw Rejection(number, "the line is indented with a tab. Use spaces");
    }
    check_pasted_text(line, number);
    for (const char c : line) {
      brackets += (c == '[' || c == '{') - (brackets > 0 && (c == ']' || c == '}'));
      if (brackets > kMaxOpenBrackets) {
        throw Rejection(number, too_deep());
      }
    }
  }
}

Value only_document(std::string text) {
  if (text.size() > kMaxFileBytes) {
    throw Rejection(0, formatted("the file is larger than {} MiB", kMaxFileBytes >> 20U));
  }
  if (!text.contains('\n')) {
    std::ranges::replace(text, '\r', '\n');
  }
  check_lines(text);
  // yaml-cpp also rejects the tabs that check_lines() allows, such as those of a blank line.
  for (auto at = text.find("\n\t"); at != std::string::npos; at = text.find("\n\t", at)) {
    while (text[++at] == '\t') {
      text[at] = ' ';
    }
  }
  // yaml-cpp accepts a quotation that is never closed if the file ends with a line break.
  std::istringstream stream(text + (text.ends_with('\n') ? "#" : "\n#"));
  YAML::Parser parser(stream);
  TreeBuilder builder;
  // Empty documents are harmless, but some invalid input yields them without end.
  constexpr int kMaxDocuments = 4;
  for (int count = 1; parser.HandleNextDocument(builder); ++count) {
    if (count > kMaxDocuments) {
      throw Rejection(0, "the file has text outside its YAML document. Remove that text");
    }
  }
  if (!builder.root) {
    throw Rejection(0, "the file is empty. Create one with 'mainstay config export'");
  }
  return std::move(*builder.root);
}

}  // namespace

Result<Value> parse_yaml(std::string text, const std::string& source) {
  Problems problems(source);
  try {
    return only_document(std::move(text));
  } catch (const Rejection& rejection) {
    problems.error(rejection.line, rejection.what());
  } catch (const YAML::Exception& error) {
    // The text after a colon quotes the input, which may be a secret.
    problems.error(error.mark.line + 1,
                   formatted("invalid YAML: {}. Check the indentation, quotes and brackets",
                             error.msg.substr(0, error.msg.find(':'))));
  }
  return problems.failure();
}

}  // namespace mainstay::config_yaml
