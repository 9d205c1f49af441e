# SPDX-License-Identifier: Apache-2.0
"""Random values for the product's options. The list comes from the reference page, which is generated from core/cib/options.cpp.

A new option is drawn automatically, with the values of its type. An option must be in OMITTED, with a reason, to be left out.
"""

import re
import xml.etree.ElementTree as ET
from dataclasses import dataclass

from .running import ROOT

OWNERS = {"Cluster properties": "cluster", "Resource meta attributes": "resource", "Operation options": "operation",
          "Node attributes": "node"}
VALUES_OF_TYPE = {"boolean": ("true", "false"), "integer": ("0", "1", "2"), "score": ("0", "1", "100"), "time": ("0s", "30s", "2min")}
PROBABILITY = 0.25

BY_COMMAND = "the commands of a run set it, and revert it"
UNSAFE = "it gives up a guarantee by design"
STAYS_DOWN = "resources or nodes would stay down by design, so that the run could not check the recovery"
STRUCTURE = "it changes the set of instances or operations, which the oracle takes as given"
OMITTED = {
    ("cluster", "maintenance-mode"): BY_COMMAND,
    ("cluster", "fencing-enabled"): "the variant without_fencing sets it",
    ("cluster", "enable-startup-probes"): UNSAFE,
    ("cluster", "startup-fencing"): UNSAFE,
    ("cluster", "fencing-watchdog-timeout"): "containers have no watchdog; see nightly/watchdog.py",
    ("cluster", "fence-reaction"): "a container must not panic the kernel",
    ("cluster", "fencing-reaction"): "a container must not panic the kernel",
    ("cluster", "fencing-action"): STAYS_DOWN,
    ("cluster", "stop-all-resources"): STAYS_DOWN,
    ("cluster", "symmetric-cluster"): STAYS_DOWN,
    ("cluster", "shutdown-lock"): STAYS_DOWN,
    ("cluster", "cluster-name"): "it must match corosync.conf",
    ("resource", "is-managed"): BY_COMMAND,
    ("resource", "maintenance"): BY_COMMAND,
    ("resource", "target-role"): BY_COMMAND,
    ("resource", "allow-data-loss"): UNSAFE,
    ("resource", "allow-migrate"): "the agent cannot migrate",
    ("resource", "health-check-url"): "the agent has no server",
    **{("resource", name): "the cluster has no remote or guest node"
       for name in ("container", "remote-addr", "remote-connect-timeout", "remote-node", "remote-port")},
    **{("resource", name): STRUCTURE for name in ("clone-max", "clone-min", "clone-node-max", "globally-unique", "promotable",
                                                  "promoted-max", "promoted-node-max")},
    **{("operation", name): STRUCTURE for name in ("id", "name", "interval", "role")},
    ("node", "maintenance"): BY_COMMAND,
    ("node", "standby"): BY_COMMAND,
}
# For options whose type has no values, or has some that the reason excludes.
VALUES = {
    ("cluster", "no-quorum-policy"): (("stop", "freeze", "demote"), "ignore is unsafe by design, and a container cannot reset itself"),
    ("cluster", "fencing-timeout"): (("30s", "2min"), "a fencing operation takes time"),
    ("cluster", "lost-daemon-timeout"): (("30s", "60s"), "with 0s, a restart of the daemon is a cause for fencing"),
    ("cluster", "shutdown-escalation"): (("2min", "20min"), "a shutdown must have the time to stop the resources"),
    ("cluster", "priority-fencing-delay"): (("0s", "5s"), "a longer delay only makes the run longer"),
    ("cluster", "transition-delay"): (("0s", "2s"), "a longer delay only makes the run longer"),
    ("cluster", "load-threshold"): (("80%", "200%"), "it is a percentage"),
    ("resource", "agent-implementation"): (("shell",), "it is a string"),
    ("resource", "requires"): (("fencing",), "quorum and nothing are unsafe by design, and no device unfences"),
    ("resource", "multiple-active"): (("stop_start", "stop_unexpected"), STAYS_DOWN),
    ("resource", "migration-threshold"): (("5", "INFINITY"), STAYS_DOWN),
    ("resource", "resource-stickiness"): (("100", "INFINITY"), "without stickiness, a returning node is a cause for a move"),
    ("resource", "monitor-tolerance"): (("1", "3"), "0 is not valid"),
    ("resource", "ordered"): (("true",), "an unordered group changes the orders, which the oracle takes as given"),
    ("operation", "interval-origin"): (("2020-01-01",), "it is a string"),
    ("operation", "on-fail"): (("restart", "fence"), STAYS_DOWN),
    ("operation", "start-delay"): (("0s", "1s"), "a longer delay only makes the run longer"),
    ("operation", "timeout"): (("30s", "2min"), "slow actions must not time out"),
    ("node", "site-name"): (("east",), "it is a string"),
}


@dataclass(frozen=True)
class Option:
    owner: str
    name: str
    values: tuple  # empty: its type has none


def all_options():
    options, heading = [], None
    with open(f"{ROOT}/docs/reference/options.md", encoding="utf-8") as page:
        for line in page:
            if line.startswith("## "):
                heading = line[3:].strip()
            elif row := re.match(r"\| `([^`]+)`[^|]*\| ([^|]+) \|", line):
                name, kind = row.groups()
                of_type = tuple(kind.split(", ")) if ", " in kind else VALUES_OF_TYPE.get(kind, ())
                options.append(Option(OWNERS[heading], name, VALUES.get((OWNERS[heading], name), (of_type,))[0]))
    return options


def _replace_set(parent, tag, owner_id, values):
    """The drawn values have their own set, which takes precedence. Commands may have added other values to it, which stay."""
    drawn = parent.find(f"{tag}[@id='{owner_id}-drawn']")
    if drawn is None:
        drawn = ET.Element(tag, id=f"{owner_id}-drawn", score="100")
        parent.insert(0, drawn)
    for old in [pair for pair in drawn if pair.get("id").startswith("drawn-")]:
        drawn.remove(old)
    for name, value in values.items():
        ET.SubElement(drawn, "nvpair", id=f"drawn-{owner_id}-{name}", name=name, value=value)


def _draw_discovery(dice, constraints, resources, nodes):
    """resource-discovery is an attribute of constraints. Their score of 0 changes no placement."""
    for old in [each for each in constraints if each.get("id").endswith("-drawn")]:
        constraints.remove(old)
    for resource in resources:
        mode = dice.choice((None, None, "never", "exclusive"))
        for node in nodes if mode == "exclusive" else dice.sample(nodes, dice.randint(1, len(nodes))) if mode else ():
            ET.SubElement(constraints, "rsc_location", {"id": f"{resource}-{node}-drawn", "rsc": resource, "node": node, "score": "0",
                                                        "resource-discovery": mode})
            yield f"{resource} on {node}: resource-discovery={mode}"


def draw(dice, cib, resources):
    """Replaces the drawn options in the element `cib`, for the cluster, its nodes and these top-level resources. Describes them."""
    options = [option for option in all_options() if (option.owner, option.name) not in OMITTED]
    described = []

    def set_on(element, tag, owner, owner_id, without=()):
        values = {option.name: dice.choice(option.values) for option in options
                  if option.owner == owner and option.name not in without and dice.random() < PROBABILITY}
        _replace_set(element, tag, owner_id, values)
        described.extend(f"{owner_id}: {name}={value}" for name, value in values.items())

    set_on(cib.find("configuration/crm_config"), "cluster_property_set", "cluster", "cluster")
    nodes = cib.findall("configuration/nodes/node")
    for node in nodes:
        set_on(node, "instance_attributes", "node", node.get("uname"))
    for name in resources:
        resource = cib.find(f"configuration/resources/*[@id='{name}']")
        set_on(resource, "meta_attributes", "resource", name)
        for operation in resource.iter("op"):
            # A stop that fails must lead to fencing.
            set_on(operation, "meta_attributes", "operation", operation.get("id"), ("on-fail",) if operation.get("name") == "stop" else ())
    names = [node.get("uname") for node in nodes]
    return described + list(_draw_discovery(dice, cib.find("configuration/constraints"), resources, names))
