// SPDX-License-Identifier: Apache-2.0
// Alerts: programs that are notified of events, and their recipients.
#pragma once

#include "core/cib_edit/cib_change.h"

namespace mainstay::cib_edit {

/// "path=PATH [id=ID] [description=TEXT] [options NAME=VALUE…] [meta NAME=VALUE…]".
Result<CibChange> create_alert(const cib::Document& cib, const Strings& args);
/// "ALERT value=VALUE [id=ID] [description=TEXT] [options …] [meta …]".
Result<CibChange> add_recipient(const cib::Document& cib, const Strings& args, bool force = false);

/// `tag`: "alert" or "recipient". "ID [NAME=VALUE…] [options …] [meta …]"; an empty value removes.
Result<CibChange> update_alert_part(const cib::Document& cib, const char* tag, const Strings& args);
Result<CibChange> delete_alert_parts(const cib::Document& cib, const char* tag, const Strings& ids);

}  // namespace mainstay::cib_edit
