// SPDX-License-Identifier: Apache-2.0
// The files of page/, compiled into the gate.
#pragma once

#include <span>
#include <string_view>

namespace mainstay::api {

struct PageFile {
  std::string_view name;  ///< "app.css"
  std::string_view content;
};

std::span<const PageFile> page_files();

}  // namespace mainstay::api
