// SPDX-License-Identifier: Apache-2.0
// Reads and writes the data records of replicated resources (core/model/data_standing.h).
#pragma once

#include <map>
#include <string>

#include "core/cib/document.h"
#include "core/model/data_standing.h"

namespace mainstay::cib {

using DataRecord = std::map<std::string, model::DataStanding>;  ///< by node
using DataRecords = std::map<std::string, DataRecord>;          ///< by primitive

/// Leaves a document at rest.
DataRecords data_records(const Document& document);

/// The edits that give these nodes their standings. The other nodes keep theirs.
Change record_standings(const Document& document, const std::string& primitive,
                        const DataRecord& standings);
Edit data_record_removal(const std::string& primitive);

/// The text of a configuration that is to replace `present`, with the records of `present`. An
/// older record would allow the promotion of a replica that has fallen behind since.
std::string with_data_records(std::string replacement, const Document& present);

}  // namespace mainstay::cib
