// SPDX-License-Identifier: Apache-2.0
// One pass over the text before pugixml sees it: bytes, markup and references that XML does not
// allow or that we do not want (DOCTYPE), and limits on what parsing would cost.
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/number.h"
#include "core/base/utf8.h"
#include "core/cib/parse.h"

namespace mainstay::cib {
namespace {

bool starts_with(std::string_view text, std::size_t at, std::string_view what) {
  return text.compare(at, what.size(), what) == 0;
}

/// The production "Char" of XML 1.0.
bool is_xml_character(char32_t code) {
  return code == 9 || code == 10 || code == 13 || (code >= 0x20 && code <= 0xD7FF) ||
         (code >= 0xE000 && code <= 0xFFFD) || (code >= 0x10000 && code <= 0x10FFFF);
}

/// Length of the UTF-8 sequence of an allowed character at `at`; 0 if there is none.
std::size_t character_length(std::string_view text, std::size_t at) {
  std::string_view rest = text.substr(at);
  return is_xml_character(take_character(rest).value_or(0)) ? text.size() - at - rest.size() : 0;
}

using Bytes = std::array<bool, 256>;

/// ASCII without `markup`: what a CIB mostly consists of.
constexpr Bytes plain_bytes(std::string_view markup) {
  Bytes plain{};
  for (std::size_t byte = 0x20; byte < 0x80; ++byte) {
    plain[byte] = markup.find(static_cast<char>(byte)) == std::string_view::npos;
  }
  for (const unsigned char space : {'\t', '\n', '\r'}) {
    plain[space] = true;
  }
  return plain;
}
constexpr Bytes kAllowed = plain_bytes("");
constexpr Bytes kPlain = plain_bytes("<>&\"'");
constexpr Bytes kPlainInValue = plain_bytes("<&\"'");

/// The first byte from `at` on that is none of these; the text's size if there is none.
std::size_t end_of_plain(std::string_view text, std::size_t at, const Bytes& plain) {
  const auto is_other = [&](char c) { return !plain[static_cast<unsigned char>(c)]; };
  const auto* const end = text.data() + text.size();
  return static_cast<std::size_t>(std::find_if(text.data() + at, end, is_other) - text.data());
}

/// The first byte from `at` on that begins no allowed character; the text's size if there is none.
std::size_t next_forbidden(std::string_view text, std::size_t at) {
  while ((at = end_of_plain(text, at, kAllowed)) < text.size()) {
    const std::size_t length = character_length(text, at);
    if (length == 0) {
      break;
    }
    at += length;
  }
  return at;
}

/// Whether "&#NNN;" without its frame names a character that XML allows.
bool is_character_number(std::string_view digits) {
  const bool hex = !digits.empty() && digits.front() == 'x';
  if (hex) {
    digits.remove_prefix(1);
  }
  return digits.size() <= 8 &&
         is_xml_character(parse_number<std::uint32_t>(digits, hex ? 16 : 10).value_or(0));
}

/// Length of the reference at `at` (an '&'); 0 if it is none that we know.
std::size_t reference_length(std::string_view text, std::size_t at) {
  for (const std::string_view known : {"&amp;", "&lt;", "&gt;", "&quot;", "&apos;"}) {
    if (starts_with(text, at, known)) {
      return known.size();
    }
  }
  const auto end = text.substr(at, 16).find(';');
  if (!starts_with(text, at, "&#") || end == std::string_view::npos ||
      !is_character_number(text.substr(at + 2, end - 2))) {
    return 0;
  }
  return end + 1;
}

/// Its steps tell whether the text is right so far. There are many of them: what is wrong is kept
/// aside, so that they cost little.
class Scanner {
 public:
  Scanner(std::string_view text, const std::string& source) : text_(text), source_(source) {}

  Result<Marks> run() {
    note_newlines();
    while (find_other_than(kPlain)) {
      if (!step()) {
        return std::move(*error_);
      }
    }
    return std::move(marks_);
  }

 private:
  /// False, for the step to return.
  bool refuse(const std::string& message) {
    error_ = error_at(text_, marks_, at_, source_, message);
    return false;
  }

  void note_newlines() {
    for (std::size_t at = text_.find('\n'); at != std::string_view::npos;
         at = text_.find('\n', at + 1)) {
      marks_.newlines.push_back(static_cast<std::uint32_t>(at));
    }
  }

  /// Goes on to the next byte that is none of these; false: there is none.
  bool find_other_than(const Bytes& plain) {
    at_ = end_of_plain(text_, at_, plain);
    return at_ < text_.size();
  }

  bool step() {
    const char c = text_[at_];
    if (in_tag_ && (c == '"' || c == '\'')) {
      return value();
    }
    if (c == '<') {
      return markup();
    }
    if (in_tag_ && c == '>') {
      in_tag_ = false;
      ++at_;
      return true;
    }
    return character();
  }

  /// From the opening quote to behind the closing one.
  bool value() {
    if (++attributes_ > kMaxAttributes) {
      return refuse("the document has more than " + std::to_string(kMaxAttributes) + " attributes");
    }
    const char quote = text_[at_++];
    while (find_other_than(kPlainInValue)) {
      const char c = text_[at_];
      if (c == quote) {
        ++at_;
        return true;
      }
      if (c == '<') {
        return refuse("'<' is not allowed in an attribute value. Close the value or use &lt;");
      }
      if (!character()) {
        return false;
      }
    }
    return refuse("unterminated attribute value. Add the closing quote");
  }

  bool character() {
    if (text_[at_] != '&') {
      return plain_character();
    }
    const std::size_t length = reference_length(text_, at_);
    at_ += length;
    return length > 0 || refuse(
                             "'&' does not begin a valid reference (custom entities are not "
                             "supported). Use &amp;");
  }

  bool plain_character() {
    const std::size_t length = character_length(text_, at_);
    at_ += length;
    return length > 0 || refuse("invalid byte in XML text. Save the text as UTF-8");
  }

  bool markup() {
    const char kind = at_ + 1 < text_.size() ? text_[at_ + 1] : '\0';
    const bool is_tag = kind != '!' && kind != '?';
    if (is_tag) {
      marks_.tags.push_back(static_cast<std::uint32_t>(at_));
    }
    if (in_tag_) {
      return refuse("'<' is not allowed inside a tag. Close the preceding tag with '>'");
    }
    return is_tag ? tag() : no_element();
  }

  bool tag() {
    if (marks_.tags.size() > 2 * kMaxElements) {
      return refuse("the document has more than " + std::to_string(kMaxElements) + " elements");
    }
    in_tag_ = true;
    ++at_;
    return true;
  }

  bool no_element() {
    if (starts_with(text_, at_, "<!--")) {
      return skip(4, "-->", "comment");
    }
    if (starts_with(text_, at_, "<?")) {
      return skip(2, "?>", "processing instruction");
    }
    if (starts_with(text_, at_, "<![CDATA[")) {
      return refuse("text between elements is not allowed. A CIB stores all values in attributes");
    }
    return refuse("DOCTYPE and entity declarations are not allowed in a CIB. Remove them");
  }

  bool skip(std::size_t opening, std::string_view closing, const std::string& what) {
    const auto end = text_.find(closing, at_ + opening);
    if (end == std::string_view::npos) {
      return refuse("unterminated " + what + ". Close it with " + std::string(closing));
    }
    const bool comment = closing == "-->";
    const std::size_t begin = at_;
    for (at_ += opening; at_ < end;) {
      if (comment && starts_with(text_, at_, "--")) {
        return refuse("'--' is not allowed inside a comment. Remove it");
      }
      if (!plain_character()) {
        return false;
      }
    }
    if (comment && end > begin + opening && text_[end - 1] == '-') {
      return refuse("a comment must not end with '--->'. Use '-->'");
    }
    at_ = end + closing.size();
    return true;
  }

  std::string_view text_;
  const std::string& source_;
  std::size_t at_ = 0;
  Marks marks_;
  std::size_t attributes_ = 0;
  bool in_tag_ = false;
  std::optional<Error> error_;
};

}  // namespace

Result<Marks> check_text(std::string_view text, const std::string& source) {
  return Scanner(text, source).run();
}

bool is_storable(std::string_view value) {
  return next_forbidden(value, 0) == value.size();
}

std::string storable(std::string value) {
  for (std::size_t at = next_forbidden(value, 0); at < value.size();
       at = next_forbidden(value, at)) {
    value[at] = '?';
  }
  return value;
}

}  // namespace mainstay::cib
