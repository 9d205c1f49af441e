# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_controller LABEL unit COST 10 TIMEOUT 300
  SOURCES background_plan_test.cpp controller_test.cpp durability_test.cpp hint_pace_test.cpp latency_test.cpp local_operations_test.cpp messages_test.cpp
          own_attributes_test.cpp packed_action_test.cpp plan_test.cpp remote_nodes_test.cpp replica_test.cpp sync_round_test.cpp
          transition_test.cpp transport_test.cpp
  ALONE controller_test.cpp plan_test.cpp sync_round_test.cpp
  DEPENDS mainstay_controller mainstay_cib PkgConfig::pugixml nlohmann_json::nlohmann_json)
