// SPDX-License-Identifier: Apache-2.0
// Translates between the requests of clients and the controller. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/controller/controller.h"
#include "core/node/clients.h"

namespace mainstay::node {

/// The controller's event for a request; none for a query that the node answers by itself. Only
/// root may name another user as the origin of a change.
std::optional<controller::Event> event_of(std::uint64_t id, ipc::Request& request,
                                          const cib::User& user);

/// The ID of the request for which the event awaits a Reply, if it does.
std::optional<std::uint64_t> request_of(const controller::Event& event);

/// An idempotency key as the controller has it. The keys of different users are distinct.
std::string key_of(const cib::User& user, const std::string& key);

/// The private attributes, and those whose dampening has not expired. ACLs protect the CIB, so a
/// restricted user receives no value that is on its way there.
model::PrivateAttributes attributes_outside_cib(const controller::ClusterInfo& info,
                                                bool is_restricted);

/// The part of the CIB and of the status that the query names and the peer's ACLs allow.
ipc::Reply status_reply(const ipc::QueryStatus& query, const Peer& peer, const cib::Document& cib,
                        ipc::ClusterStatus status);

}  // namespace mainstay::node
