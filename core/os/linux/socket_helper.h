// SPDX-License-Identifier: Apache-2.0
// Starts a helper process with a Unix socket.
#pragma once

#include <memory>

#include <boost/asio/io_context.hpp>

#include "core/os/processes.h"

namespace mainstay::os {

/// See Processes::start_helper().
Result<std::unique_ptr<Helper>> start_socket_helper(boost::asio::io_context& io,
                                                    HelperRequest request,
                                                    Helper::Listener listener);

}  // namespace mainstay::os
