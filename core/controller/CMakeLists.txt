# SPDX-License-Identifier: Apache-2.0
mainstay_library(controller
  SOURCES clients.cpp controller.cpp fence_steps.cpp fence_wire.cpp latency.cpp lead_steps.cpp leave_steps.cpp local_operations.cpp messages.cpp order_steps.cpp
          own_attributes.cpp packed_action.cpp plan.cpp real_planner.cpp replica.cpp replica_codec.cpp replica_fencing.cpp
          sync_round.cpp sync_steps.cpp transition.cpp transport.cpp wire.cpp
  DEPENDS mainstay_base mainstay_model mainstay_cib mainstay_scheduler mainstay_fencing)
