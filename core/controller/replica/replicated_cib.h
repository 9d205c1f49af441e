// SPDX-License-Identifier: Apache-2.0
// The CIB that all parts of a replica write to, with its protocol level and its position.
#pragma once

#include <cstdint>
#include <utility>

#include "core/cib/document.h"
#include "core/cib/evidence.h"
#include "core/cib/settings.h"
#include "core/controller/wire/codec_fwd.h"
#include "core/controller/wire/features.h"

namespace mainstay::controller {

class ReplicatedCib {
 public:
  explicit ReplicatedCib(cib::Document document) : document_(std::move(document)) {}

  const cib::Document& document() const { return document_; }
  cib::Document& document() { return document_; }

  int level() const { return level_; }
  bool supports(Feature feature) const { return controller::supports(level_, feature); }
  void set_level(int level) { level_ = level; }

  /// The only way in which a replica may read a setting. Rules use the time of the ordered message
  /// and the zone of the DC, so that all replicas find the same value.
  cib::Settings settings() const {
    return settings_at({time_, std::chrono::floor<std::chrono::seconds>(utc_offset_)});
  }
  cib::Settings settings_at(LocalTime now) const {
    return supports(Feature::effective_settings) ? cib::Settings(document_, now)
                                                 : cib::Settings::of_previous_release(document_);
  }
  WallTime time() const { return time_; }
  void set_time(WallTime sent) {
    time_ = supports(Feature::effective_settings) ? sent : WallTime{};
  }
  void set_utc_offset(Duration offset) { utc_offset_ = offset; }

  std::uint64_t position() const { return position_; }
  /// Something has changed that a plan may depend on. Returns the new position.
  std::uint64_t advance() { return ++position_; }

  /// The fields in a snapshot, except for the document.
  void code(Codec& codec);

 private:
  cib::Document document_;
  int level_ = kOldestLevel;
  std::uint64_t position_ = 0;
  WallTime time_{};
  Duration utc_offset_{0};
};

}  // namespace mainstay::controller
