// SPDX-License-Identifier: Apache-2.0
// What crosses the boundary between an agent host and a plugin: plain data and function pointers.
// Authors of plugins need not read it; see mainstay_agent.h.
#pragma once

#include <cstdint>

namespace mainstay::agent {

/// Exit codes of the OCF resource agent API 1.1.
enum class OcfExitCode : std::int32_t {
  declined = -1,  ///< not of OCF: this agent does not serve these parameters, use the script
  success = 0,
  err_generic = 1,
  err_args = 2,
  err_unimplemented = 3,
  err_perm = 4,
  err_installed = 5,
  err_configured = 6,
  not_running = 7,
  running_promoted = 8,
  failed_promoted = 9,
  degraded = 190,
  degraded_promoted = 191,
};

/// What a failed action reveals besides its exit code. Other cluster managers ignore it.
enum class FailureKind : std::int32_t {
  ordinary = 0,
  /// The node lacks something that may return, such as a device. The cluster clears the failure
  /// when the node check succeeds.
  outage = 1,
  /// The resource is active and intact, but useless while the node lacks something, such as a link.
  /// The cluster counts no failure, and moves the resource only to a node that passes the check.
  impaired = 2,
  /// A stop must not be repeated, because the node must be fenced without delay.
  final = 3,
};

/// The meta attribute that makes a validate-all a node check.
inline constexpr const char* kNodeCheck = "mainstay-node-check";

/// The reserved names among the details of an instance. The fitness is "true" or "false".
inline constexpr const char* kDetailSummary = "summary";
inline constexpr const char* kDetailFitness = "fit_for_promotion";

/// The meta attribute of a monitor that a partial plugin must leave to the script.
inline constexpr const char* kUntestedScript = "mainstay-untested-script";

/// Followed by a name: the meta attribute with an argument of a command.
inline constexpr const char* kArgumentPrefix = "argument_";
/// The meta attribute of a background job. Its value is the prefix of the job's files.
inline constexpr const char* kJobFiles = "jobfiles";

enum class WriteOutcome : std::int32_t {
  durable = 0,
  conflict = 1,  ///< the record has another version. Read it again
  pending = 2,   ///< the write may or may not take effect, and permits nothing
};

enum class NodeState : std::int32_t {
  offline = 0,
  online = 1,
  /// Its host is a cluster member, but its daemon is not. Its resources may still be running.
  unattended = 2,
};

enum class ParameterType : std::int32_t { string = 0, integer = 1, boolean = 2, time = 3 };

enum class LogSeverity : std::int32_t { error = 3, warning = 4, notice = 5, info = 6, debug = 7 };

/// One parameter, plain data. A null default_value means that there is none.
struct Parameter {
  const char* name = nullptr;
  const char* shortdesc = "";
  const char* longdesc = "";
  const char* default_value = nullptr;
  const char* replaced_with = nullptr;  ///< set: deprecated in favour of that parameter
  ParameterType type = ParameterType::string;
  bool required = false;
  bool unique = false;
  bool reloadable = false;  ///< a change needs a reload-agent, not a restart
  // Added later: beyond `parameter_size` in older plugins.
  /// The allowed values, separated by spaces. A start with any other value fails. Null: any value.
  const char* values = nullptr;
  bool secret = false;  ///< the value is removed from logs and from the output of the agent
};

/// One action that the agent offers, with the least timeout to advise and, for monitors, the
/// interval. One entry per monitor depth.
struct Action {
  const char* name = nullptr;
  std::int64_t timeout_ms = 20'000;
  std::int64_t interval_ms = 0;
  std::int32_t depth = 0;
  const char* role = nullptr;  ///< "Promoted", "Unpromoted" or none
  // Added later: beyond `action_size` in older plugins.
  /// Makes the action a command for administrators (`mainstay resource action`), and describes it.
  const char* description = nullptr;
  const char* arguments = nullptr;  ///< the names that the command accepts, separated by spaces
  /// The command requires --yes. The description must state its consequences.
  bool destructive = false;
};

/// The descriptions in another language than English. A null parameter: of the agent itself.
struct Translation {
  const char* language = nullptr;  ///< "de", "pt_BR"
  const char* parameter = nullptr;
  const char* shortdesc = "";
  const char* longdesc = "";
};

/// What the boundary consists of. Structures only grow at their end; every one that the other side
/// allocates says its size, so that either side may be older.
namespace abi {

inline constexpr std::uint32_t kVersion = 1;

struct NameValue {
  const char* name;
  const char* value;
};

struct Node {
  const char* name;
  const char* address;  ///< on corosync's first link; may be a host name, or empty
  const char* shared;
  NodeState state;
};

/// See RecordView in mainstay_agent_record.h.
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

/// Filled by the host; valid during the call.
struct ActionInput {
  std::uint32_t size;
  std::int32_t probe;    ///< 1: a one-off monitor that asks whether something runs here at all
  const char* action;    ///< OCF action: "start", "monitor", …
  const char* resource;  ///< resource id, "VIP" or "VIP:0"
  const char* type;      ///< the agent type asked for (a unit name when the plugin's is "*")
  const NameValue* parameters;
  std::uint64_t parameter_count;
  const NameValue* meta;  ///< CRM_meta_* values without that prefix, dashes as configured
  std::uint64_t meta_count;
  std::int64_t timeout_ms;
  std::int64_t deadline_ms;     ///< on CLOCK_MONOTONIC; the host is killed soon after
  std::int64_t interval_ms;     ///< 0: not recurring
  std::int32_t check_level;     ///< OCF_CHECK_LEVEL, the monitor's depth
  std::int32_t last;            ///< 1: the process ends when this action does
  const char* state_directory;  ///< HA_RSCTMP: emptied at boot
  void* host;
  void (*log)(void* host, std::int32_t severity, const char* message);
  // Added later: beyond `size` in older hosts.
  /// Sets, or with a null value deletes, an attribute of this node that lasts until it leaves the
  /// cluster. Told to the cluster after `dampening_ms` without another change of it.
  void (*set_attribute)(void* host, const char* name, const char* value, std::int64_t dampening_ms);
  /// Replaces the line that `status` shows for this running action.
  void (*progress)(void* host, const char* text);
  /// 1 if the result of this action is no longer needed.
  std::int32_t (*is_cancelled)(void* host);
  /// The code of the installed script of the same name and of its libraries, without comments and
  /// indentation. Null if no such script is installed.
  const char* script;
  /// Reports one detail of this instance. See ActionContext::set_detail().
  void (*set_detail)(void* host, const char* name, const char* value);
  /// The result is valid until the next call. Only one thread may use this and write_record.
  const RecordView* (*read_record)(void* host);
  /// Returns a WriteOutcome. `text` receives the new version or the reason, until the next call.
  std::int32_t (*write_record)(void* host, const char* expected, const char* value,
                               std::int32_t is_takeover, std::int64_t limit_ms, const char** text);
  /// Replaces the text that the instances on the other nodes read. An empty text removes it.
  void (*share)(void* host, const char* text);
  /// With the arguments `plugin_file`, `type` and an action, this program runs that action in the
  /// environment of an OCF agent. Both may be null.
  const char* ocf_program;
  const char* plugin_file;
};

/// Memory of the host's; the plugin writes a NUL-terminated reason of at most the capacity.
struct ActionOutput {
  std::uint32_t size;
  std::int32_t exit_code;
  char* reason;
  std::uint64_t reason_capacity;
  // Added later: beyond `size` in older hosts.
  std::int32_t failure_kind = 0;  ///< a FailureKind
};

/// What a watch is given to tell the host of changes, and to wait for them. Every function may be
/// called from any thread.
struct WatchInput {
  std::uint32_t size;
  std::uint32_t reserved;
  void* watch;  ///< for the two below; valid until unwatch() has returned
  /// Something that matters may have changed: the resource is to be monitored at once.
  void (*changed)(void* watch);
  /// The watch hears nothing any more; it will be ended and begun anew.
  void (*lost)(void* watch, const char* why);
  void* loop;  ///< for the two below; valid as long as the process
  /// Calls ready(context) on the host's watching thread whenever the descriptor is readable or
  /// broken, now and then without need. Null if there are too many.
  void* (*add_descriptor)(void* loop, int descriptor, void (*ready)(void* context), void* context);
  /// When it returns, `ready` does not run any more, unless this is called from inside it.
  void (*remove_descriptor)(void* loop, void* registration);
};

struct Plugin {
  std::uint32_t abi_version;  ///< looked at before anything else
  std::uint32_t size;
  const char* standard;  ///< "ocf", "systemd", …
  const char* provider;  ///< "" unless ocf
  const char* type;      ///< "*": serves every type of its class
  const char* version;
  const char* shortdesc;
  const char* longdesc;
  const Parameter* parameters;
  std::uint64_t parameter_count;
  std::uint64_t parameter_size;  ///< sizeof of one element, as the plugin was built
  const Action* actions;
  std::uint64_t action_count;
  std::uint64_t action_size;
  /// Null, with a reason in the output, if no object can be made.
  void* (*create)(ActionOutput*);
  void (*destroy)(void* agent);
  void (*run)(void* agent, const ActionInput*, ActionOutput*);
  /// May be null. For "*": calls `found` for every type that could be configured on this host.
  void (*list_types)(void* context, void (*found)(void* context, const char* type));
  // Added later: null in plugins of older headers.
  /// May be null: nothing tells this agent of changes. Begins to watch the resource and gives what
  /// stands for the watch. Null with success in the output: there is nothing to watch with these
  /// parameters; null with another code: the watch failed and is tried again later.
  void* (*watch)(void* agent, const ActionInput*, const WatchInput*, ActionOutput*);
  /// Ends it: no callback comes from it any more when this has returned.
  void (*unwatch)(void* watch);
  /// The Linux capabilities that the actions need, "CAP_NET_ADMIN CAP_NET_RAW", "" for none; the
  /// host gives up all others. Null: not declared, it keeps all.
  const char* capabilities;
  /// With declared capabilities: 0: whatever a process of the host's has started ends with it.
  std::uint32_t leaves_processes;
  std::uint32_t reserved;
  const Translation* translations;
  std::uint64_t translation_count;
  std::uint64_t translation_size;
  /// May be null. list_types(), with a code and a reason in the output if the list is incomplete.
  void (*try_list_types)(void* context, void (*found)(void* context, const char* type),
                         ActionOutput*);
  /// 1: the plugin only assists the script of the same name. See mainstay_agent_partial.h.
  std::uint64_t partial;
  /// Both may be null. See Description.
  const char* tested_scripts;
  const char* script_defaults;
};

}  // namespace abi

}  // namespace mainstay::agent
