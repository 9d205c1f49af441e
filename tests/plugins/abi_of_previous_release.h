// SPDX-License-Identifier: Apache-2.0
// The structures of mainstay_agent_abi.h in 0.5.0. They must not follow later changes.
#pragma once

#include <cstdint>

namespace previous_release {

struct Parameter {
  const char* name;
  const char* shortdesc;
  const char* longdesc;
  const char* default_value;
  const char* replaced_with;
  std::int32_t type;
  bool required;
  bool unique;
  bool reloadable;
  const char* values;
  bool secret;
};

struct Action {
  const char* name;
  std::int64_t timeout_ms;
  std::int64_t interval_ms;
  std::int32_t depth;
  const char* role;
  const char* description;
  const char* arguments;
  bool destructive;
};

struct Translation {
  const char* language;
  const char* parameter;
  const char* shortdesc;
  const char* longdesc;
};

struct NameValue {
  const char* name;
  const char* value;
};

struct Node {
  const char* name;
  const char* address;
  const char* shared;
  std::int32_t state;
};

struct RecordView {
  std::uint32_t size;
  std::int32_t is_durable;
  std::int32_t is_managed;
  std::int32_t is_idle;
  const char* value;
  const char* version;
  const char* obstacle;
  const char* limitation;
  const Node* nodes;
  std::uint64_t node_count;
  std::uint64_t node_size;
};

struct ActionInput {
  std::uint32_t size;
  std::int32_t probe;
  const char* action;
  const char* resource;
  const char* type;
  const NameValue* parameters;
  std::uint64_t parameter_count;
  const NameValue* meta;
  std::uint64_t meta_count;
  std::int64_t timeout_ms;
  std::int64_t deadline_ms;
  std::int64_t interval_ms;
  std::int32_t check_level;
  std::int32_t last;
  const char* state_directory;
  void* host;
  void (*log)(void* host, std::int32_t severity, const char* message);
  void (*set_attribute)(void* host, const char* name, const char* value, std::int64_t dampening_ms);
  void (*progress)(void* host, const char* text);
  std::int32_t (*is_cancelled)(void* host);
  const char* script;
  void (*set_detail)(void* host, const char* name, const char* value);
  const RecordView* (*read_record)(void* host);
  std::int32_t (*write_record)(void* host, const char* expected, const char* value,
                               std::int32_t is_takeover, std::int64_t limit_ms, const char** text);
  void (*share)(void* host, const char* text);
  const char* ocf_program;
  const char* plugin_file;
};

struct ActionOutput {
  std::uint32_t size;
  std::int32_t exit_code;
  char* reason;
  std::uint64_t reason_capacity;
  std::int32_t failure_kind;
};

struct WatchInput {
  std::uint32_t size;
  std::uint32_t reserved;
  void* watch;
  void (*changed)(void* watch);
  void (*lost)(void* watch, const char* why);
  void* loop;
  void* (*add_descriptor)(void* loop, int descriptor, void (*ready)(void* context), void* context);
  void (*remove_descriptor)(void* loop, void* registration);
};

struct Plugin {
  std::uint32_t abi_version;
  std::uint32_t size;
  const char* standard;
  const char* provider;
  const char* type;
  const char* version;
  const char* shortdesc;
  const char* longdesc;
  const Parameter* parameters;
  std::uint64_t parameter_count;
  std::uint64_t parameter_size;
  const Action* actions;
  std::uint64_t action_count;
  std::uint64_t action_size;
  void* (*create)(ActionOutput*);
  void (*destroy)(void* agent);
  void (*run)(void* agent, const ActionInput*, ActionOutput*);
  void (*list_types)(void* context, void (*found)(void* context, const char* type));
  void* (*watch)(void* agent, const ActionInput*, const WatchInput*, ActionOutput*);
  void (*unwatch)(void* watch);
  const char* capabilities;
  std::uint32_t leaves_processes;
  std::uint32_t reserved;
  const Translation* translations;
  std::uint64_t translation_count;
  std::uint64_t translation_size;
  void (*try_list_types)(void* context, void (*found)(void* context, const char* type),
                         ActionOutput*);
  std::uint64_t partial;
  const char* tested_scripts;
  const char* script_defaults;
};

}  // namespace previous_release
