// SPDX-License-Identifier: Apache-2.0
// Helpers for resource agents. They are header-only, and require glibc 2.34 and Linux 5.3.
//
// A helper throws if it cannot determine a result, for example if the process has no free file
// descriptor. The action then fails with that reason, and is never reported as "not running".
#pragma once

#include "core/agent/mainstay_agent.h"
#include "core/agent/mainstay_agent_attributes.h"
#include "core/agent/mainstay_agent_job.h"
#include "core/agent/mainstay_agent_process.h"
#include "core/agent/mainstay_agent_program.h"
#include "core/agent/mainstay_agent_readiness.h"
#include "core/agent/mainstay_agent_record.h"
#include "core/agent/mainstay_agent_service.h"
#include "core/agent/mainstay_agent_values.h"
