// SPDX-License-Identifier: Apache-2.0
// `resource bundle create|update|reset`: containers, their network and storage, in the grammar of
// pcs.
#pragma once

#include "core/cib_edit/cib_change.h"

namespace mainstay::cib_edit {

/// ID [container [TYPE] NAME=VALUE…] [network NAME=VALUE…] [port-map NAME=VALUE…]… [storage-map
/// NAME=VALUE…]… [meta NAME=VALUE…]. With `force`, unknown names are warnings.
Result<CibChange> create_bundle(const cib::Document& cib, const Strings& args, bool disabled,
                                bool force);

/// The same without a type; maps are changed by "port-map add NAME=VALUE…" and "port-map remove
/// ID…". An empty value removes.
Result<CibChange> update_bundle(const cib::Document& cib, const Strings& args, bool force);

/// Creates the bundle again, and keeps its resource.
Result<CibChange> reset_bundle(const cib::Document& cib, const Strings& args, bool disabled,
                               bool force);

}  // namespace mainstay::cib_edit
