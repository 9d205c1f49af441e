// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/facts.h"

#include <algorithm>
#include <array>
#include <map>
#include <type_traits>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/words.h"

namespace mainstay::postgresql {
namespace {

constexpr std::array kPhases{"stopped", "starting",  "standby", "streaming",
                             "primary", "repairing", "blocked", "unrecorded"};
constexpr std::array kContents{"unknown", "none", "unused", "used"};
constexpr std::array kRepairs{"none",   "rewind-due", "copy-due", "rewinding",
                              "moving", "copying",    "rewound",  "copied"};

std::string percent_encoded(std::string_view text) {
  std::string encoded;
  for (const char c : text) {
    const bool is_plain = c > ' ' && c <= '~' && c != '%' && c != ',' && c != '\\';
    encoded += is_plain ? std::string(1, c) : formatted("%{:02X}", static_cast<unsigned char>(c));
  }
  return encoded;
}

std::string percent_decoded(std::string_view text) {
  std::string plain(take_until(text, '%'));
  while (text.size() >= 2) {
    plain += static_cast<char>(parse_number<unsigned>(text.substr(0, 2), 16).value_or('?'));
    text.remove_prefix(2);
    plain += take_until(text, '%');
  }
  return plain;
}

/// Omits the values that are empty, zero or false.
struct FieldWriter {
  std::string text;

  template <class Value>
  void operator()(const char* name, const Value& value) {
    if (value == Value{}) {
      return;
    }
    text += formatted(" {}=", name);
    if constexpr (std::is_same_v<Value, std::string>) {
      text += percent_encoded(value);
    } else if constexpr (std::is_integral_v<Value>) {
      text += std::to_string(value);
    } else {
      for (const std::string& each : value) {
        text += percent_encoded(each) + ',';
      }
      text.pop_back();
    }
  }
  template <class Enum, class Names>
  void operator()(const char* name, Enum value, const Names& names) {
    (*this)(name, std::string(names.at(static_cast<std::size_t>(value))));
  }
};

struct FieldReader {
  std::map<std::string_view, std::string_view> words = {};
  bool is_valid = true;

  template <class Value>
  void operator()(const char* name, Value& value) {
    std::string_view text = words[name];
    if constexpr (std::is_same_v<Value, std::string>) {
      value = percent_decoded(text);
    } else if constexpr (std::is_integral_v<Value>) {
      const auto number = parse_number<std::uint64_t>(text.empty() ? "0" : text);
      is_valid = is_valid && number;
      value = static_cast<Value>(number.value_or(0));
    } else {
      while (!text.empty()) {
        value.insert(value.end(), percent_decoded(take_until(text, ',')));
      }
    }
  }
  template <class Enum, class Names>
  void operator()(const char* name, Enum& value, const Names& names) {
    const auto found = std::ranges::find(names, words[name]);
    is_valid = is_valid && found != names.end();
    value = static_cast<Enum>(found == names.end() ? 0 : found - names.begin());
  }
};

constexpr std::string_view kDatabaseFormat = "postgresql-record-1";
constexpr auto kDatabaseFields = [](auto& field, auto& database) {
  field("system", database.system);
  field("major", database.major);
  field("primary", database.set.primary);
  field("members", database.set.members);
  field("candidates", database.set.candidates);
  field("synchronous", database.set.is_synchronous);
  field("epoch", database.epoch);
  field("adopted", database.is_adopted);
  field("promotions", database.promotions);
};

constexpr std::string_view kReportFormat = "postgresql-report-1";
constexpr auto kReportFields = [](auto& field, auto& report) {
  field("phase", report.phase, kPhases);
  field("address", report.address);
  field("port", report.port);
  field("verifier", report.verifier);
  field("promotion", report.promotion);
  field("access", report.access);
  field("tls", report.has_tls);
  field("contents", report.contents, kContents);
  field("system", report.system);
  field("timeline", report.timeline);
  field("position", report.position);
  field("was_primary", report.was_primary);
};

constexpr std::string_view kNoteFormat = "postgresql-note-1";
constexpr auto kNoteFields = [](auto& field, auto& note) {
  field("epoch", note.epoch);
  field("promotion", note.promotion);
  field("previous", note.previous);
  field("timeline_before", note.timeline_before);
  field("writable", note.is_writable);
  field("was_primary", note.was_primary);
  field("stranger", note.is_stranger);
  field("accepts_label", note.accepts_label);
  field("checkpoint", note.checkpoint);
  field("position", note.position);
  field("behind", note.is_behind);
  field("keeps", note.keeps_data);
  field("discards", note.discards_data);
  field("aside", note.aside);
  field("wal_directory", note.wal_directory);
  field("tablespaces", note.tablespaces);
  field("repair", note.repair, kRepairs);  // It is required, so a truncated note is invalid.
};

template <class Value, class Fields>
std::string encode_fields(std::string_view format, const Value& value, Fields fields) {
  FieldWriter writer{std::string(format)};
  fields(writer, value);
  return writer.text;
}

template <class Value, class Fields>
std::optional<Value> decode_fields(std::string_view format, std::string_view text, Fields fields) {
  text = take_until(text, '\n');
  FieldReader reader{.is_valid = take_until(text, ' ') == format};
  while (!text.empty()) {
    std::string_view word = take_until(text, ' ');
    const std::string_view name = take_until(word, '=');
    reader.words[name] = word;
  }
  Value value;
  fields(reader, value);
  return reader.is_valid ? std::optional(value) : std::nullopt;
}

}  // namespace

std::string encode(const Database& database) {
  return encode_fields(kDatabaseFormat, database, kDatabaseFields);
}

std::string encode(const Report& report) {
  return encode_fields(kReportFormat, report, kReportFields);
}

std::string encode(const Note& note) {
  return encode_fields(kNoteFormat, note, kNoteFields);
}

const char* phase_name(Phase phase) {
  return kPhases.at(static_cast<std::size_t>(phase));
}

std::optional<Database> decode_database(std::string_view text) {
  const auto database = decode_fields<Database>(kDatabaseFormat, text, kDatabaseFields);
  return database && !database->promotions.empty() && !database->epoch.empty() &&
                 database->set.members.contains(database->set.primary)
             ? database
             : std::nullopt;
}

std::optional<Report> decode_report(std::string_view text) {
  return decode_fields<Report>(kReportFormat, text, kReportFields);
}

std::optional<Note> decode_note(std::string_view text) {
  return decode_fields<Note>(kNoteFormat, text, kNoteFields);
}

}  // namespace mainstay::postgresql
