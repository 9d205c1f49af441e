// SPDX-License-Identifier: Apache-2.0
// Shared parts of Pacemaker's command-line tools: exit codes, errors and access to the cluster.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>

#include "core/base/command_line.h"
#include "core/client/cib_access.h"
#include "core/client/command.h"
#include "core/model/cluster_state.h"
#include "core/report/xml_lines.h"

namespace mainstay::cli::crm {

using cib_edit::CibChange;
using cib_edit::local_node;

// Pacemaker's crm_exit_t (include/crm/common/results.h).
inline constexpr int kOk = 0;
inline constexpr int kError = 1;
inline constexpr int kInvalidParameter = 2;
inline constexpr int kNotAllowed = 4;
inline constexpr int kUsage = 64;
inline constexpr int kDataError = 65;
inline constexpr int kDisconnected = 102;
inline constexpr int kOld = 103;
inline constexpr int kCannotCreate = 73;
inline constexpr int kConfig = 78;
inline constexpr int kNoSuch = 105;
inline constexpr int kUnsafe = 107;
inline constexpr int kExists = 108;
inline constexpr int kMultiple = 109;
inline constexpr int kExpired = 110;
inline constexpr int kNotYetInEffect = 111;
inline constexpr int kIndeterminate = 112;
inline constexpr int kTimedOut = 124;

int code_of(const Error& error);

/// Empty where it is not set.
std::string environment(const char* variable);

/// Where crm_shadow keeps a copy of the CIB.
std::string shadow_file(const std::string& name);

/// The state's histories are views into the CIB.
struct KnownState {
  Snapshot snapshot;
  model::ClusterState state;
};

/// One run of a tool. Options of its own are added to its grammar before parse().
struct Run {
  explicit Run(const char* name);

  Grammar grammar() const { return command_line_.grammar(); }
  /// The tool's name.
  const char* program() const { return command_line_.program(); }

  /// Of tools that answer as XML, too: --output-as, --output-to.
  void offer_xml() { offer_forms({"text", "xml"}); }
  void offer_forms(std::initializer_list<const char*> forms);
  /// Adds --wait. It has no effect, because every update returns when the cluster has ordered it.
  void offer_wait() const;
  const std::string& form() const { return form_; }
  bool as_xml() const { return form_ == "xml"; }
  /// The file that the answer is for; empty: stdout.
  const std::string& page() const { return page_; }
  /// The words of the command.
  const std::string& request() const { return request_; }
  bool verbose() const { return verbose_; }

  /// Prints nothing if the output is XML.
  void print(std::string_view text);
  /// Prints XML text. An XML result has it as the CDATA of `element`.
  void print_document(const char* element, const std::string& text);
  /// One a line; as XML <list name=`list`> with an <item name=`item`> each (nullptr: without name).
  void output_list(const char* list, const char* item, const Strings& args);
  /// Where a tool adds its elements to an answer as XML.
  report::XmlLines& xml() { return xml_; }
  /// How it ended; an answer as XML is printed now. The exit code.
  int end(int code);

  /// Returns an exit code if the tool must exit. Its messages were then printed.
  std::optional<int> parse(int argc, char** argv);

  /// The file that the environment names by CIB_shadow or CIB_file; empty if it names none.
  static std::string cib_file();
  /// That file, or else the cluster's CIB.
  CibAccess cib() const;
  /// For data that no CIB file has.
  CibAccess cluster() const;
  /// The state of cib(), for display.
  Result<KnownState> state() const;
  /// "crm_node: …" on stderr, or among the errors of an answer as XML; the code that fits the
  /// error.
  int print_error(const Error& error);
  /// The same with another code.
  int print_error(int code, const std::string& sentence);
  /// A line on stderr, or among the errors of an XML result, without the name of the tool.
  void print_diagnostic(const std::string& line);
  /// The same for what is not there, in Pacemaker's words.
  int nothing_there();
  /// Without a word: warnings of a change are for operators.
  int perform(const Snapshot& read, const ChangeBuilder& build);
  /// Runs a mainstay command, such as {"resource", "ban"}, and prints its messages.
  int serve(const Strings& command, const CommandArgs& command_args);
  int set_transient(const std::string& node, const model::AttributeUpdate& update);

  std::string socket = ipc::kDefaultSocket;
  /// The user whose ACLs apply in addition to the caller's; empty: none.
  std::string user = environment("CIB_user");
  bool quiet = false;

 private:
  CommandLine command_line_;
  bool verbose_ = false;
  std::string form_ = "text";
  std::string page_;
  std::string request_;
  std::string text_;  ///< for the page
  report::XmlLines xml_;
  std::vector<std::string> errors_;
};

}  // namespace mainstay::cli::crm
