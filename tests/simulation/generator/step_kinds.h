// SPDX-License-Identifier: Apache-2.0
// The kinds of steps that the generator draws from. In a pattern, the words in capitals are
// placeholders, and a semicolon separates the steps that follow each other on one node.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace mainstay::simulation {

struct StepKind {
  std::uint32_t weight;
  std::string_view pattern;
};

inline constexpr auto kFaults = std::to_array<StepKind>({
    {10, "power-loss"},
    {2, "blackout"},
    {2, "store-damage"},
    {4, "breakdown"},
    {10, "partition"},
    {4, "partition NODE"},
    {10, "daemon-crash"},
    {2, "daemon-crash-loop"},
    {4, "daemon-hang"},
    {4, "corosync-crash"},
    {3, "corosync-hang"},
    {5, "disk-full"},
    {3, "disk-hang"},
    {3, "disk-error"},
    {2, "corosync-helper-crash"},
    {1, "corosync-helper-hang"},
    {3, "agent-host-crash"},
    {3, "agent-error RESOURCE"},
    {3, "agent-hang RESOURCE"},
    {3, "agent-missing RESOURCE"},
    {5, "service-crash RESOURCE"},
    {3, "service-crash-respawn DB"},
    {2, "device-unreachable"},
    {2, "device-error"},
    {2, "device-error DEVICE"},
    {2, "device-hang DEVICE"},
    {3, "clock-skew SKEW"},
    {2, "quorum-device-loss"},
});

inline constexpr auto kCommands = std::to_array<StepKind>({
    {8, "node attribute node1 MARK"},
    {8, "resource meta RESOURCE MARK"},
    {2, "resource update RESOURCE MARK"},
    {2, "cib push MARK"},
    {2, "resource update RESOURCE SIZE"},
    {3, "resource delete EXPENDABLE"},
    {2, "resource rename EXPENDABLE NEW"},
    {4, "OPTION"},
    {3, "CONSTRAINT"},
    {1, "constraint order remove UNIT"},
    {1, "constraint colocation remove A DB-clone"},
    {1, "resource group remove G EXPENDABLE"},
    {1, "resource ungroup G"},
    {1, "node attribute NODE HEALTH"},
    {2, "resource ban UNIT"},
    {2, "resource move-with-constraint UNIT NODE"},
    {2, "resource move-with-constraint DB-clone NODE --promoted"},
    {1, "resource clear UNIT"},
    {1, "resource meta RESOURCE maintenance=true"},
    {2, "resource unmanage RESOURCE; resource update RESOURCE SIZE; resource refresh RESOURCE"},
    {2, "restart --all"},
    {3, "resource create NEW ocf:test:Service op monitor interval=10s"},
    {2, "tag update T add RESOURCE"},
    {2, "resource group add G A"},
    {1, "resource group remove G A"},
    {2, "constraint location A prefers NODE"},
    {3, "resource cleanup"},
    {4, "resource refresh"},
    {2, "resource refresh RESOURCE"},
    {3, "node standby"},
    {1, "node unstandby --all"},
    {1, "attrd_updater standby on"},
    {4, "node maintenance"},
    {1, "node unmaintenance --all"},
    {1, "property set maintenance-mode=true"},
    {1, "property set maintenance-mode=false"},
    {1, "resource disable RESOURCE"},
    {1, "resource unmanage RESOURCE"},
    {1, "resource ban A NODE"},
    {5, "cluster stop"},
    {2, "node maintenance; cluster stop"},
    {2, "cluster start"},
    {1, "cluster stop --all"},
    {1, "cluster start --all"},
    {1, "cluster node add SPARE"},
    {1, "cluster node add SPARE --start"},
    {1, "cluster node remove LAST"},
    {4, "restart"},
    {3, "quiet-restart"},
    {2, "stonith fence NODE"},
    {1, "stonith fence NODE --off"},
    {2, "stonith confirm BROKEN"},
    {1, "stonith history cleanup"},
    {1, "wait"},
});

/// Steps that begin with "@" run on a remote or guest node.
inline constexpr auto kRemoteFaults = std::to_array<StepKind>({
    {6, "@ power-loss"},
    {2, "@ breakdown"},
    {8, "@ unreachable"},
    {5, "@ unreachable NODE"},
    {6, "@ daemon-crash"},
    {3, "@ daemon-hang"},
    {1, "@ wrong-key"},
    {2, "@ agent-error RESOURCE"},
    {2, "@ agent-hang RESOURCE"},
    {5, "site-partition"},
    {2, "service-crash box-podman-0"},
    {3, "@ unreachable; restart --all"},
    {2, "resource unmanage VM; @ daemon-crash; restart --all"},
});

inline constexpr auto kRemoteCommands = std::to_array<StepKind>({
    {4, "@ cluster stop"},
    {2, "@ cluster start"},
    {4, "@ restart"},
    {3, "@ quiet-restart"},
    {3, "resource ban node11 NODE"},
    {2, "resource disable node11"},
    {1, "resource unmanage node11"},
    {2, "resource refresh node11"},
    {1, "resource disable VM; @ restart"},
    {2, "resource ban RESOURCE NODE"},
    {3, "resource ban A node11"},
    {2, "stonith fence node11"},
    {1, "node standby node11"},
    {2, "node maintenance node11"},
    {3, "node maintenance node11; @ breakdown"},
});

/// The changes after which a new transition no longer contains an action in flight as it began.
inline constexpr auto kEdits = std::to_array<std::string_view>({
    "resource update RESOURCE SIZE",
    "resource update RESOURCE SIZE",
    "resource delete EXPENDABLE",
    "resource rename EXPENDABLE NEW",
    "resource group remove G EXPENDABLE",
    "resource clear UNIT",
    "resource enable UNIT",
    "resource disable UNIT",
    "resource refresh RESOURCE",
    "constraint order remove UNIT",
    "node unstandby --all",
});

/// The routine work that must disturb no resource.
inline constexpr auto kRoutines = std::to_array<StepKind>({
    {4, "restart"},
    {4, "restart --all"},
    {2, "resource cleanup"},
    {3, "resource refresh"},
    {3, "resource refresh RESOURCE"},
    {2, "resource meta RESOURCE MARK"},
    {2, "resource create NEW ocf:test:Service op monitor interval=10s"},
    {2, "resource unmanage RESOURCE"},
    {1, "resource manage RESOURCE"},
    {2, "resource unmanage RESOURCE; resource refresh RESOURCE; resource manage RESOURCE"},
    {2,
     "resource meta RESOURCE maintenance=true; resource refresh RESOURCE; "
     "resource meta RESOURCE maintenance=false"},
    {2, "node maintenance; restart; node unmaintenance"},
    {2, "node maintenance; resource refresh; node unmaintenance"},
    {1, "property set maintenance-mode=true; restart --all; property set maintenance-mode=false"},
    {1,
     "property set maintenance-mode=true; resource refresh; property set maintenance-mode=false"},
});

inline constexpr auto kRemoteRoutines = std::to_array<StepKind>({
    {3, "@ restart"},
    {3, "restart --all"},
    {2, "resource refresh node11"},
    {3, "resource unmanage node11"},
    {1, "resource manage node11"},
    {2, "node maintenance node11"},
    {2, "node maintenance node11; @ breakdown"},
    {2, "resource create NEW ocf:test:Service op monitor interval=10s"},
});

/// A kind of action, and a step that makes it happen soon.
struct Provocation {
  std::string_view trigger;
  std::string_view pattern;
  std::string_view setting = {};  ///< The scenario must have it.
};

inline constexpr auto kProvocations = std::to_array<Provocation>({
    {"start", "resource ban UNIT"},
    {"start", "node standby"},
    {"start:RESOURCE", "resource update RESOURCE SIZE"},
    {"start", "resource create NEW ocf:test:Service op monitor interval=10s"},
    {"stop", "node standby"},
    {"stop", "cluster stop"},
    {"stop", "resource ban UNIT"},
    {"stop:RESOURCE", "resource ban UNIT"},
    {"stop:RESOURCE", "resource disable UNIT"},
    {"stop:RESOURCE", "resource update RESOURCE SIZE"},
    {"stop:RESOURCE", "service-crash RESOURCE"},
    {"promote", "resource ban DB-clone --promoted", "promotable"},
    {"promote", "resource update DB SIZE", "promotable"},
    {"monitor", "service-crash-respawn DB", "promotable"},
    {"demote", "resource ban DB-clone --promoted", "promotable"},
    {"demote", "resource move-with-constraint DB-clone NODE --promoted", "promotable"},
    {"demote", "node standby", "promotable"},
    {"notify", "node standby", "clone-notify"},
    {"notify", "resource ban DB-clone --promoted", "clone-notify"},
    {"probe", "resource refresh"},
    {"probe", "restart"},
    {"probe", "resource create NEW ocf:test:Service op monitor interval=10s"},
    {"monitor:RESOURCE", "wait"},
    {"migrate_to", "resource ban A", "allow-migrate"},
    {"migrate_from", "resource ban A", "allow-migrate"},
    {"reload", "resource update RESOURCE MARK", "reloadable"},
    {"fence", "stonith fence NODE"},
    {"fence", "power-loss"},
    {"shutdown", "cluster stop"},
});

}  // namespace mainstay::simulation
