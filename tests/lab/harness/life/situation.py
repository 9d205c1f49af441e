# SPDX-License-Identifier: Apache-2.0
"""A situation and its steps as plain data, so that they can be sent to another process and fingerprinted."""

import hashlib
from dataclasses import dataclass, field

NODE1, NODE2, NODE3 = "node1", "node2", "node3"
BOTH = "both"  # node1 and node2
ALL = "all"
ACTIVE = "active"  # the node that had the address last

_FUNCTIONS = {}


@dataclass(frozen=True)
class Step:
    name: str
    arguments: tuple

    def perform(self, cluster):
        _FUNCTIONS[self.name](cluster, *self.arguments)

    def __repr__(self):
        return f"{self.name}({', '.join(map(repr, self.arguments))})"


def step(function):
    """Turns function(cluster, *arguments) into a function of the arguments that returns a Step."""
    _FUNCTIONS[function.__name__] = function
    return lambda *arguments: Step(function.__name__, arguments)


@dataclass(frozen=True)
class Service:
    commands: tuple  # in the syntax of pcs
    files: dict = field(default_factory=dict)
    shared_disk: bool = False


@dataclass(frozen=True)
class Situation:
    name: str
    source: str
    service: Service
    steps: list
    prepare: list = field(default_factory=list)
    nodes: str = "node1 node2"
    spare_node: bool = True
    fencings: int = 0
    starts_second_copy: bool = False
    worse_because: str = ""

    def hosts(self):
        return [word for word in self.nodes.split() if word in (NODE1, NODE2, NODE3)]

    def fingerprint(self):
        """Changes with everything that affects a run, and not with the expectations."""
        return hashlib.sha256(repr((self.service, self.steps, self.prepare, self.nodes, self.spare_node)).encode()).hexdigest()[:16]
