// SPDX-License-Identifier: Apache-2.0
// One recorded operation (lrm_rsc_op) as a value, and whether it tells anything.
#include <array>
#include <cstdint>
#include <cstdlib>
#include <string_view>

#include "core/cib/value_kind.h"
#include "core/model/operation_codes.h"
#include "core/scheduler/read/history.h"

namespace mainstay::scheduler {
namespace {

using model::HistoryEntry;

/// The third field of a transition key.
int expected_rc(std::string_view key) {
  for (int field = 0; field < 2; ++field) {
    const auto colon = key.find(':');
    if (colon == std::string_view::npos) {
      return HistoryEntry().expected_rc;
    }
    key.remove_prefix(colon + 1);
  }
  return parse_int(key.substr(0, key.find(':')), -1);
}

struct Field {
  std::string_view name;
  void (*read)(HistoryEntry& entry, const char* value);
};

constexpr auto kFields = std::to_array<Field>({
    {"id", [](HistoryEntry& e, const char* value) { e.id = value; }},
    {"operation_key", [](HistoryEntry& e, const char* value) { e.key = value; }},
    {"operation", [](HistoryEntry& e, const char* value) { e.task = value; }},
    {"crm_feature_set", [](HistoryEntry& e, const char* value) { e.feature_set = value; }},
    {"transition-key",
     [](HistoryEntry& e, const char* value) { e.expected_rc = expected_rc(value); }},
    {"transition-magic", [](HistoryEntry& e, const char* value) { e.magic = value; }},
    {"exit-reason", [](HistoryEntry& e, const char* value) { e.exit_reason = value; }},
    {"on_node", [](HistoryEntry& e, const char*) { e.tells_node = true; }},
    {"call-id", [](HistoryEntry& e, const char* value) { e.call_id = parse_int(value, -1); }},
    {"rc-code", [](HistoryEntry& e, const char* value) { e.rc = parse_int(value, -1); }},
    {"op-status", [](HistoryEntry& e, const char* value) { e.status = parse_int(value, -2); }},
    {"interval",
     [](HistoryEntry& e, const char* value) {
       e.interval = Duration(std::strtoll(value, nullptr, 10));
     }},
    {"last-rc-change",
     [](HistoryEntry& e, const char* value) { e.last_change = std::strtoll(value, nullptr, 10); }},
    {"exec-time", [](HistoryEntry& e, const char* value) { e.exec_time = parse_int(value, -1); }},
    {"queue-time", [](HistoryEntry& e, const char* value) { e.queue_time = parse_int(value, -1); }},
    {"migrate_source", [](HistoryEntry& e, const char* value) { e.migrate_source = value; }},
    {"migrate_target", [](HistoryEntry& e, const char* value) { e.migrate_target = value; }},
    {"op-digest", [](HistoryEntry& e, const char* value) { e.digest = value; }},
    {"op-force-restart", [](HistoryEntry& e, const char* value) { e.restart_parameters = value; }},
    {"op-restart-digest", [](HistoryEntry& e, const char* value) { e.restart_digest = value; }},
    {"op-secure-params", [](HistoryEntry& e, const char* value) { e.secure_parameters = value; }},
    {"op-secure-digest", [](HistoryEntry& e, const char* value) { e.secure_digest = value; }},
});

// Histories are most of a CIB, so their fields are found by a hash table with linear probing.
constexpr std::size_t kSlots = 128;
static_assert(kFields.size() < kSlots / 2);

constexpr std::size_t slot_of(std::string_view name) {
  return name.empty() ? 0 : (7 * name.size() + static_cast<unsigned char>(name.front())) % kSlots;
}

/// Indices of kFields; its size where a slot is free.
constexpr auto kFieldInSlot = [] {
  std::array<std::uint8_t, kSlots> slots{};
  slots.fill(kFields.size());
  for (std::size_t field = 0; field < kFields.size(); ++field) {
    std::size_t slot = slot_of(kFields[field].name);
    while (slots[slot] != kFields.size()) {
      slot = (slot + 1) % kSlots;
    }
    slots[slot] = static_cast<std::uint8_t>(field);
  }
  return slots;
}();

/// Null: nobody asks for it.
const Field* find_field(std::string_view name) {
  for (std::size_t slot = slot_of(name); kFieldInSlot[slot] != kFields.size();
       slot = (slot + 1) % kSlots) {
    if (const Field& field = kFields[kFieldInSlot[slot]]; field.name == name) {
      return &field;
    }
  }
  return nullptr;
}

/// Who asked for an operation, and in which of its transitions; -1 is a shutdown, the last there
/// is.
struct Origin {
  std::string_view controller;
  int transition = -1;
};

/// From "STATUS:RC;ACTION:TRANSITION:EXPECTED:CONTROLLER".
Origin origin_of(const HistoryEntry& entry) {
  Origin origin;
  const std::string_view magic = entry.magic;
  constexpr std::size_t kNone = std::string_view::npos;
  const std::size_t action = magic.find(';');
  const std::size_t number = action == kNone ? action : magic.find(':', action);
  const std::size_t rc = number == kNone ? number : magic.find(':', number + 1);
  const std::size_t who = rc == kNone ? rc : magic.find(':', rc + 1);
  if (who != kNone) {
    origin.transition = parse_int(magic.substr(number + 1, rc - number - 1), -1);
    origin.controller = magic.substr(who + 1);
  }
  return origin;
}

int compare(std::int64_t a, std::int64_t b) {
  return a == b ? 0 : (a < b ? -1 : 1);
}

/// One of them is pending: the newer one, unless its controller has gone on to later transitions.
int compare_with_pending(const HistoryEntry& a, const HistoryEntry& b) {
  const Origin origin_a = origin_of(a);
  const Origin origin_b = origin_of(b);
  if (origin_a.controller != origin_b.controller || origin_a.transition == origin_b.transition) {
    return a.call_id < 0 ? 1 : -1;
  }
  if (origin_a.transition < 0 || origin_b.transition < 0) {
    return origin_a.transition < 0 ? 1 : -1;
  }
  return compare(origin_a.transition, origin_b.transition);
}

}  // namespace

int compare_age(const HistoryEntry& a, const HistoryEntry& b, bool same_node) {
  if ((same_node && a.id == b.id) || (a.call_id < 0 && b.call_id < 0)) {
    return 0;
  }
  if (a.call_id < 0 || b.call_id < 0) {
    return compare_with_pending(a, b);
  }
  if (same_node && a.call_id != b.call_id) {
    return compare(a.call_id, b.call_id);
  }
  const bool dated = a.last_change > 0 && b.last_change > 0;
  return dated ? compare(a.last_change, b.last_change) : 0;
}

std::optional<int> compare_transitions(const HistoryEntry& a, const HistoryEntry& b) {
  const Origin origin_a = origin_of(a);
  const Origin origin_b = origin_of(b);
  if (origin_a.controller != origin_b.controller) {
    return std::nullopt;
  }
  return compare(origin_a.transition, origin_b.transition);
}

HistoryEntry read_entry(pugi::xml_node xml) {
  HistoryEntry entry;
  entry.status = -2;  // neither this nor an exit code: no result at all
  entry.rc = -1;
  entry.call_id = -1;
  for (auto given = xml.first_attribute(); !given.empty(); given = given.next_attribute()) {
    if (const Field* const field = find_field(given.name())) {
      field->read(entry, given.value());
    }
  }
  return entry;
}

/// Results of the actions that are known to; not that something was cancelled, nor what has no
/// result.
bool rules::affects_state(const HistoryEntry& entry) {
  return cib::is_one_of(entry.task, {"monitor", "start", "stop", "promote", "demote", "migrate_to",
                                     "migrate_from", "asyncmon"}) &&
         entry.status >= model::kOpPending && entry.status <= model::kOpNoSecrets &&
         entry.status != model::kOpCancelled && entry.rc >= 0;
}

}  // namespace mainstay::scheduler
