// SPDX-License-Identifier: Apache-2.0
// The agent ABI in plain C, installed as <mainstay/agent_c.h>, for plugins in C and for bindgen.
//
// A plugin defines the constant `mainstay_agent_plugin`. The structures have the layout of those in
// <mainstay/agent_abi.h>. They grow only at their end: use MAINSTAY_HAS_FIELD before reading a
// field that an older agent host may lack. Do not include this header together with
// <mainstay/agent.h>.
//
// Actions of different resources run concurrently on different threads. Actions of one resource
// never do. The agent host can be terminated at any time, so keep no state in memory.
#ifndef MAINSTAY_AGENT_C_H
#define MAINSTAY_AGENT_C_H

// NOLINTBEGIN(modernize-*,readability-identifier-naming): this is C.
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

#define MAINSTAY_ABI_VERSION 1

/// True if the structure that the agent host has passed contains the field.
#define MAINSTAY_HAS_FIELD(type, pointer, field) \
  ((pointer)->size >= offsetof(type, field) + sizeof((pointer)->field))

/// The exit codes of the OCF resource agent API 1.1.
enum mainstay_exit_code {
  MAINSTAY_DECLINED = -1,  ///< not an OCF code: the script of the same name must run the action
  MAINSTAY_SUCCESS = 0,
  MAINSTAY_ERR_GENERIC = 1,
  MAINSTAY_ERR_ARGS = 2,
  MAINSTAY_ERR_UNIMPLEMENTED = 3,
  MAINSTAY_ERR_PERM = 4,
  MAINSTAY_ERR_INSTALLED = 5,
  MAINSTAY_ERR_CONFIGURED = 6,
  MAINSTAY_NOT_RUNNING = 7,
  MAINSTAY_RUNNING_PROMOTED = 8,
  MAINSTAY_FAILED_PROMOTED = 9,
  MAINSTAY_DEGRADED = 190,
  MAINSTAY_DEGRADED_PROMOTED = 191
};

/// See FailureKind in <mainstay/agent_abi.h>.
enum mainstay_failure_kind {
  MAINSTAY_FAILURE_ORDINARY = 0,
  MAINSTAY_FAILURE_OUTAGE = 1,
  MAINSTAY_FAILURE_IMPAIRED = 2,
  MAINSTAY_FAILURE_FINAL = 3
};

enum mainstay_parameter_type {
  MAINSTAY_TYPE_STRING = 0,
  MAINSTAY_TYPE_INTEGER = 1,
  MAINSTAY_TYPE_BOOLEAN = 2,
  MAINSTAY_TYPE_TIME = 3
};

enum mainstay_log_severity {
  MAINSTAY_LOG_ERROR = 3,
  MAINSTAY_LOG_WARNING = 4,
  MAINSTAY_LOG_NOTICE = 5,
  MAINSTAY_LOG_INFO = 6,
  MAINSTAY_LOG_DEBUG = 7
};

struct mainstay_parameter {
  const char* name;
  const char* shortdesc;
  const char* longdesc;
  const char* default_value;  ///< may be NULL; the plugin must apply the default itself
  const char* replaced_with;  ///< NULL unless the parameter is deprecated
  int32_t type;               ///< a mainstay_parameter_type
  bool required;
  bool unique;
  bool reloadable;
  const char* values;  ///< the allowed values, separated by spaces; NULL for any value
  bool secret;         ///< the value is removed from logs and from the output of the agent
};

struct mainstay_action {
  const char* name;
  int64_t timeout_ms;
  int64_t interval_ms;
  int32_t depth;
  const char* role;         ///< "Promoted", "Unpromoted" or NULL
  const char* description;  ///< not NULL for a command that administrators run
  const char* arguments;    ///< its names, separated by spaces; the meta values are argument_NAME
  bool destructive;         ///< the command requires --yes
};

struct mainstay_translation {
  const char* language;
  const char* parameter;  ///< NULL for the description of the agent
  const char* shortdesc;
  const char* longdesc;
};

struct mainstay_name_value {
  const char* name;
  const char* value;
};

enum mainstay_node_state {
  MAINSTAY_NODE_OFFLINE = 0,
  MAINSTAY_NODE_ONLINE = 1,
  MAINSTAY_NODE_UNATTENDED = 2  ///< its host is a cluster member, but its daemon is not
};

enum mainstay_write_outcome {
  MAINSTAY_WRITE_DURABLE = 0,
  MAINSTAY_WRITE_CONFLICT = 1,
  MAINSTAY_WRITE_PENDING = 2  ///< the write may or may not take effect, and permits nothing
};

struct mainstay_node {
  const char* name;
  const char* address;
  const char* shared;
  int32_t state;  ///< a mainstay_node_state
};

/// See RecordView in <mainstay/agent_record.h>.
struct mainstay_record_view {
  uint32_t size;
  int32_t is_durable;
  int32_t is_managed;
  int32_t is_idle;
  const char* value;
  const char* version;
  const char* obstacle;
  const char* limitation;
  const struct mainstay_node* nodes;
  uint64_t node_count;
  uint64_t node_size;  ///< the size of one element
};

/// The agent host owns this structure. It is valid during the call.
struct mainstay_action_input {
  uint32_t size;
  int32_t probe;  ///< 1 for a monitor that does not recur
  const char* action;
  const char* resource;
  const char* type;
  const struct mainstay_name_value* parameters;
  uint64_t parameter_count;
  const struct mainstay_name_value* meta;  ///< without the prefix CRM_meta_
  uint64_t meta_count;
  int64_t timeout_ms;
  int64_t deadline_ms;  ///< on CLOCK_MONOTONIC
  int64_t interval_ms;
  int32_t check_level;
  int32_t last;                 ///< 1 if the process exits after this action
  const char* state_directory;  ///< emptied at boot
  void* host;                   ///< the first argument of the following functions
  void (*log)(void* host, int32_t severity, const char* message);
  /// Sets a transient attribute of this node. A NULL value deletes it. The function may be NULL,
  /// and older agent hosts lack the field.
  void (*set_attribute)(void* host, const char* name, const char* value, int64_t dampening_ms);
  // Older agent hosts lack the following fields. Check `size`.
  /// Replaces the line that `status` shows for this running action.
  void (*progress)(void* host, const char* text);
  /// 1 if the result of this action is no longer needed.
  int32_t (*is_cancelled)(void* host);
  /// The code of the installed script of the same name and of its libraries, without comments and
  /// indentation. NULL if no such script is installed.
  const char* script;
  /// Reports one detail of this instance: "summary", "fit_for_promotion" ("true" or "false"), or a
  /// value with a name of your own. Each monitor must report all its details again.
  void (*set_detail)(void* host, const char* name, const char* value);
  /// The result is valid until the next call. Only one thread may use this and write_record.
  const struct mainstay_record_view* (*read_record)(void* host);
  /// A compare-and-set. Returns a mainstay_write_outcome. `text` receives the new version or the
  /// reason, until the next call.
  int32_t (*write_record)(void* host, const char* expected, const char* value, int32_t is_takeover,
                          int64_t limit_ms, const char** text);
  /// Replaces the text that the instances on the other nodes read. An empty text removes it.
  void (*share)(void* host, const char* text);
  /// With the arguments `plugin_file`, `type` and an action, this program runs that action in the
  /// environment of an OCF agent. Both may be NULL.
  const char* ocf_program;
  const char* plugin_file;
};

/// The plugin sets the exit code, and may write a NUL-terminated reason of one line.
struct mainstay_action_output {
  uint32_t size;
  int32_t exit_code;  ///< a mainstay_exit_code
  char* reason;
  uint64_t reason_capacity;
  int32_t failure_kind;  ///< a mainstay_failure_kind. Older agent hosts lack the field.
};

/// A watch must copy this structure to keep it. Any thread may call its functions.
struct mainstay_watch_input {
  uint32_t size;
  uint32_t reserved;
  void* watch;  ///< valid until unwatch() returns
  /// Requests an immediate monitor.
  void (*changed)(void* watch);
  /// Reports that the watch no longer works. The agent host replaces it.
  void (*lost)(void* watch, const char* why);
  void* loop;
  /// Calls `ready` on the watching thread while the descriptor is readable. Returns NULL on
  /// failure.
  void* (*add_descriptor)(void* loop, int descriptor, void (*ready)(void* context), void* context);
  void (*remove_descriptor)(void* loop, void* registration);
};

struct mainstay_plugin {
  uint32_t abi_version;  ///< MAINSTAY_ABI_VERSION
  uint32_t size;         ///< sizeof(struct mainstay_plugin)
  const char* standard;  ///< "ocf"
  const char* provider;
  const char* type;
  const char* version;
  const char* shortdesc;
  const char* longdesc;
  const struct mainstay_parameter* parameters;
  uint64_t parameter_count;
  uint64_t parameter_size;  ///< the size of one element
  const struct mainstay_action* actions;
  uint64_t action_count;
  uint64_t action_size;
  /// Returns the object of one resource, or NULL with a reason in the output.
  void* (*create)(struct mainstay_action_output*);
  void (*destroy)(void* agent);
  void (*run)(void* agent, const struct mainstay_action_input*, struct mainstay_action_output*);
  // All following fields may be zero.
  void (*list_types)(void* context, void (*found)(void* context, const char* type));
  /// Returns the object of a watch. NULL with MAINSTAY_SUCCESS means that nothing can be watched.
  void* (*watch)(void* agent, const struct mainstay_action_input*,
                 const struct mainstay_watch_input*, struct mainstay_action_output*);
  void (*unwatch)(void* watch);
  /// The required Linux capabilities, separated by spaces. NULL keeps all capabilities.
  const char* capabilities;
  /// With capabilities: 1 if the processes that actions start must outlive the agent host.
  uint32_t leaves_processes;
  uint32_t reserved;
  const struct mainstay_translation* translations;
  uint64_t translation_count;
  uint64_t translation_size;
  void (*try_list_types)(void* context, void (*found)(void* context, const char* type),
                         struct mainstay_action_output*);
  /// 1 if the plugin only assists the script of the same name. It then receives only recurring
  /// monitors, and returns MAINSTAY_SUCCESS with the observed state as the reason, or declines.
  uint64_t partial;
  /// The tested versions of the script of the same name: VERSION=DIGEST, separated by spaces.
  const char* tested_scripts;
  /// The script's defaults that the plugin implements: NAME=VALUE or NAME, separated by spaces.
  const char* script_defaults;
};

__attribute__((visibility("default"))) extern const struct mainstay_plugin mainstay_agent_plugin;

#ifdef __cplusplus
}
#endif
// NOLINTEND(modernize-*,readability-identifier-naming)

#endif
