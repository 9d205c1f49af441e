// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/procedure_record.h"

#include "core/base/json.h"
#include "core/ipc/json_fields.h"

namespace mainstay::report {
namespace {

ProcedureRecord read_procedure_record(const Json& json) {
  return {ipc::text(json, "subject"), ipc::texts(json, "command"), ipc::text(json, "node"),
          ipc::text(json, "saved")};
}

}  // namespace

std::string record_text(const ProcedureRecord& record) {
  return to_line({{"subject", record.subject},
                  {"command", record.command},
                  {"node", record.node},
                  {"saved", record.saved}});
}

Result<ProcedureRecord> parse_procedure_record(std::string_view text) {
  return ipc::decode(text, "record", read_procedure_record);
}

}  // namespace mainstay::report
