// SPDX-License-Identifier: Apache-2.0
// Watches directories with inotify.
#pragma once

#include <memory>

#include <boost/asio/io_context.hpp>

#include "core/os/loop.h"

namespace mainstay::os {

/// See Loop::watch_directories(). Fails if the kernel's limit of inotify instances is reached.
Result<std::unique_ptr<DirectoryWatch>> watch_with_inotify(boost::asio::io_context& io,
                                                           Loop::Callback on_change);

}  // namespace mainstay::os
