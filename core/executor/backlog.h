// SPDX-License-Identifier: Apache-2.0
// Reports that actions wait for their turn, so that the DC counts their deadlines from when they
// can run. An action that does not end in time withdraws the report: the DC must then give up.
#pragma once

#include <functional>
#include <unordered_map>

#include "core/base/while_alive.h"
#include "core/executor/job.h"
#include "core/model/attribute.h"
#include "core/os/system.h"

namespace mainstay::executor {

class Backlog {
 public:
  using Jobs = std::unordered_map<std::uint64_t, JobPtr>;
  using Publish = std::function<void(const model::AttributeUpdate&)>;

  /// `jobs` must outlive it. `publish` receives the values of model::kBacklogAttribute.
  Backlog(os::Loop& loop, const Jobs& jobs, Publish publish)
      : loop_(loop), jobs_(jobs), publish_(std::move(publish)) {}

  /// Call it when a job is added.
  void watch();

 private:
  bool is_advancing() const;

  os::Loop& loop_;
  const Jobs& jobs_;
  Publish publish_;
  bool is_watching_ = false;
  bool is_reported_ = false;
  WhileAlive while_alive_;
};

}  // namespace mainstay::executor
