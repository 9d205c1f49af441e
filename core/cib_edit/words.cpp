// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/words.h"

#include <cctype>

#include "core/base/time.h"

namespace mainstay::cib_edit {

Status check_id(const std::string& id, const std::string& what) {
  if (id.empty()) {
    return fail(Errc::invalid_input, what + " cannot be empty");
  }
  const auto letter = [](unsigned char c) { return std::isalpha(c) != 0 || c == '_' || c >= 0x80; };
  if (!letter(static_cast<unsigned char>(id[0]))) {
    return fail(Errc::invalid_input, "invalid " + what + " '" + id + "', '" + id[0] +
                                         "' is not a valid first character for a " + what);
  }
  for (const char c : id) {
    const auto byte = static_cast<unsigned char>(c);
    if (!letter(byte) && std::isdigit(byte) == 0 && c != '-' && c != '.') {
      return fail(
          Errc::invalid_input,
          formatted("invalid {0} '{1}', '{2}' is not a valid character for a {0}", what, id, c));
    }
  }
  return Done{};
}

Strings as_sentences(Strings warnings) {
  for (std::string& text : warnings) {
    for (auto at = text.find("\n\t"); at != std::string::npos; at = text.find("\n\t", at)) {
      text.replace(at, 2, at > 0 && text[at - 1] == '.' ? " " : ". ");
    }
  }
  return warnings;
}

std::string local_time(WallTime time) {
  return date_text(time, Zone::local);
}

}  // namespace mainstay::cib_edit
