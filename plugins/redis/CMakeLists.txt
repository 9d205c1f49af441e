# SPDX-License-Identifier: Apache-2.0
mainstay_agent_plugin(redis SOURCES redis_agent.cpp replication.cpp session.cpp DEPENDS mainstay_shared_partial)
