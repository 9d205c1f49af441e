// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/crm_codes.h"

#include <algorithm>
#include <array>
#include <cstring>

namespace mainstay::report {
namespace {

constexpr std::array kExitStatuses{
    CodeMeaning{0, "CRM_EX_OK", "OK"},
    CodeMeaning{1, "CRM_EX_ERROR", "Error occurred"},
    CodeMeaning{2, "CRM_EX_INVALID_PARAM", "Invalid parameter"},
    CodeMeaning{3, "CRM_EX_UNIMPLEMENT_FEATURE", "Unimplemented"},
    CodeMeaning{4, "CRM_EX_INSUFFICIENT_PRIV", "Insufficient privileges"},
    CodeMeaning{5, "CRM_EX_NOT_INSTALLED", "Not installed"},
    CodeMeaning{6, "CRM_EX_NOT_CONFIGURED", "Not configured"},
    CodeMeaning{7, "CRM_EX_NOT_RUNNING", "Not running"},
    CodeMeaning{8, "CRM_EX_PROMOTED", "Promoted"},
    CodeMeaning{9, "CRM_EX_FAILED_PROMOTED", "Failed in promoted role"},
    CodeMeaning{64, "CRM_EX_USAGE", "Incorrect usage"},
    CodeMeaning{65, "CRM_EX_DATAERR", "Invalid data given"},
    CodeMeaning{66, "CRM_EX_NOINPUT", "Input file not available"},
    CodeMeaning{67, "CRM_EX_NOUSER", "User does not exist"},
    CodeMeaning{68, "CRM_EX_NOHOST", "Host does not exist"},
    CodeMeaning{69, "CRM_EX_UNAVAILABLE", "Necessary service unavailable"},
    CodeMeaning{70, "CRM_EX_SOFTWARE", "Internal software bug"},
    CodeMeaning{71, "CRM_EX_OSERR", "Operating system error occurred"},
    CodeMeaning{72, "CRM_EX_OSFILE", "System file not available"},
    CodeMeaning{73, "CRM_EX_CANTCREAT", "Cannot create output file"},
    CodeMeaning{74, "CRM_EX_IOERR", "I/O error occurred"},
    CodeMeaning{75, "CRM_EX_TEMPFAIL", "Temporary failure, try again"},
    CodeMeaning{76, "CRM_EX_PROTOCOL", "Protocol violated"},
    CodeMeaning{77, "CRM_EX_NOPERM", "Insufficient privileges"},
    CodeMeaning{78, "CRM_EX_CONFIG", "Invalid configuration"},
    CodeMeaning{100, "CRM_EX_FATAL", "Fatal error occurred, will not respawn"},
    CodeMeaning{101, "CRM_EX_PANIC", "System panic required"},
    CodeMeaning{102, "CRM_EX_DISCONNECT", "Not connected"},
    CodeMeaning{103, "CRM_EX_OLD", "Update was older than existing configuration"},
    CodeMeaning{104, "CRM_EX_DIGEST", "Digest mismatch"},
    CodeMeaning{105, "CRM_EX_NOSUCH", "No such object"},
    CodeMeaning{106, "CRM_EX_QUORUM", "Quorum required"},
    CodeMeaning{107, "CRM_EX_UNSAFE", "Operation not safe"},
    CodeMeaning{108, "CRM_EX_EXISTS", "Requested item already exists"},
    CodeMeaning{109, "CRM_EX_MULTIPLE", "Multiple items match request"},
    CodeMeaning{110, "CRM_EX_EXPIRED", "Requested item has expired"},
    CodeMeaning{111, "CRM_EX_NOT_YET_IN_EFFECT", "Requested item is not yet in effect"},
    CodeMeaning{112, "CRM_EX_INDETERMINATE", "Could not determine status"},
    CodeMeaning{113, "CRM_EX_UNSATISFIED", "Not applicable under current conditions"},
    CodeMeaning{124, "CRM_EX_TIMEOUT", "Timeout occurred"},
    CodeMeaning{190, "CRM_EX_DEGRADED", "Service is active but might fail soon"},
    CodeMeaning{191, "CRM_EX_DEGRADED_PROMOTED", "Service is promoted but might fail soon"},
    CodeMeaning{193, "CRM_EX_NONE", "No exit status available"}};

constexpr std::array kReturnCodes{
    CodeMeaning{-1033, "pcmk_rc_duplicate_id", "Two or more XML elements have the same ID"},
    CodeMeaning{-1032, "pcmk_rc_unpack_error", "Unable to parse CIB XML"},
    CodeMeaning{-1031, "pcmk_rc_invalid_transition",
                "Cluster simulation produced invalid transition"},
    CodeMeaning{-1030, "pcmk_rc_graph_error", "Error writing graph file"},
    CodeMeaning{-1029, "pcmk_rc_dot_error", "Error writing dot(1) file"},
    CodeMeaning{-1028, "pcmk_rc_underflow", "Value too small to be stored in data type"},
    CodeMeaning{-1027, "pcmk_rc_no_input", "Input file not available"},
    CodeMeaning{-1026, "pcmk_rc_no_output", "Output message produced no output"},
    CodeMeaning{-1025, "pcmk_rc_after_range", "Result occurs after given range"},
    CodeMeaning{-1024, "pcmk_rc_within_range", "Result occurs within given range"},
    CodeMeaning{-1023, "pcmk_rc_before_range", "Result occurs before given range"},
    CodeMeaning{-1022, "pcmk_rc_undetermined", "Result undetermined"},
    CodeMeaning{-1021, "pcmk_rc_op_unsatisfied", "Not applicable under current conditions"},
    CodeMeaning{-1020, "pcmk_rc_ipc_pid_only",
                "IPC server process is active but not accepting connections"},
    CodeMeaning{-1019, "pcmk_rc_ipc_unresponsive", "IPC server is unresponsive"},
    CodeMeaning{-1018, "pcmk_rc_ipc_unauthorized", "IPC server is blocked by unauthorized process"},
    CodeMeaning{-1017, "pcmk_rc_no_quorum", "Operation requires quorum"},
    CodeMeaning{-1016, "pcmk_rc_schema_validation",
                "Update does not conform to the configured schema"},
    CodeMeaning{-1015, "pcmk_rc_schema_unchanged", "Schema is already the latest available"},
    CodeMeaning{-1014, "pcmk_rc_transform_failed", "Schema transform failed"},
    CodeMeaning{-1013, "pcmk_rc_old_data", "Update was older than existing configuration"},
    CodeMeaning{-1012, "pcmk_rc_diff_failed", "Application of update diff failed"},
    CodeMeaning{-1011, "pcmk_rc_diff_resync",
                "Application of update diff failed, requesting full refresh"},
    CodeMeaning{-1010, "pcmk_rc_cib_modified", "On-disk configuration was manually modified"},
    CodeMeaning{-1009, "pcmk_rc_cib_backup", "Could not archive previous configuration"},
    CodeMeaning{-1008, "pcmk_rc_cib_save", "Could not save new configuration to disk"},
    CodeMeaning{-1007, "pcmk_rc_cib_corrupt", "Could not parse on-disk configuration"},
    CodeMeaning{-1006, "pcmk_rc_multiple", "Resource active on multiple nodes"},
    CodeMeaning{-1005, "pcmk_rc_node_unknown", "Node not found"},
    CodeMeaning{-1004, "pcmk_rc_already", "Already in requested state"},
    CodeMeaning{-1003, "pcmk_rc_bad_nvpair", "Bad name/value pair given"},
    CodeMeaning{-1002, "pcmk_rc_unknown_format", "Unknown output format"},
    CodeMeaning{-1001, "pcmk_rc_error", "Error"}};

constexpr std::array kOlderCodes{
    CodeMeaning{201, "pcmk_err_generic", "Error"},
    CodeMeaning{202, "pcmk_err_no_quorum", "Operation requires quorum"},
    CodeMeaning{203, "pcmk_err_schema_validation",
                "Update does not conform to the configured schema"},
    CodeMeaning{204, "pcmk_err_transform_failed", "Schema transform failed"},
    CodeMeaning{205, "pcmk_err_old_data", "Update was older than existing configuration"},
    CodeMeaning{206, "pcmk_err_diff_failed", "Application of update diff failed"},
    CodeMeaning{207, "pcmk_err_diff_resync",
                "Application of update diff failed, requesting full refresh"},
    CodeMeaning{208, "pcmk_err_cib_modified", "On-disk configuration was manually modified"},
    CodeMeaning{209, "pcmk_err_cib_backup", "Could not archive previous configuration"},
    CodeMeaning{210, "pcmk_err_cib_save", "Could not save new configuration to disk"},
    CodeMeaning{212, "pcmk_err_cib_corrupt", "Could not parse on-disk configuration"},
    CodeMeaning{213, "pcmk_err_multiple", "Resource active on multiple nodes"},
    CodeMeaning{214, "pcmk_err_node_unknown", "Node not found"},
    CodeMeaning{215, "pcmk_err_already", "Already in requested state"},
    CodeMeaning{216, "pcmk_err_bad_nvpair", "Bad name/value pair given"},
    CodeMeaning{217, "pcmk_err_unknown_format", "Unknown output format"}};

std::optional<CodeMeaning> find(std::span<const CodeMeaning> codes, int number) {
  const auto found = std::find_if(codes.begin(), codes.end(), [number](const CodeMeaning& each) {
    return each.number == number;
  });
  return found == codes.end() ? std::nullopt : std::optional(*found);
}

std::optional<CodeMeaning> system_error(int number) {
  if (number == 0) {
    return CodeMeaning{0, "pcmk_rc_ok", "OK"};
  }
  const char* const name = ::strerrorname_np(number);
  return name == nullptr ? std::nullopt
                         : std::optional(CodeMeaning{number, name, ::strerrordesc_np(number)});
}

}  // namespace

std::optional<CodeMeaning> meaning_of(CodeKind kind, int number) {
  if (kind == CodeKind::exit_status) {
    return find(kExitStatuses, number);
  }
  const auto known =
      kind == CodeKind::returned ? find(kReturnCodes, number) : find(kOlderCodes, number);
  return known ? known : system_error(number);
}

const char* exit_text(int status) {
  const auto known = meaning_of(CodeKind::exit_status, status);
  return known ? known->text : status > 128 ? "Interrupted by signal" : "Unknown exit status";
}

CodeRange range_of(CodeKind kind) {
  constexpr int kLastSystemError = 133;
  switch (kind) {
    case CodeKind::exit_status:
      return {0, kExitStatuses.back().number};
    case CodeKind::returned:
      return {kReturnCodes.front().number, kLastSystemError};
    case CodeKind::older:
      break;
  }
  return {0, kOlderCodes.back().number};
}

}  // namespace mainstay::report
