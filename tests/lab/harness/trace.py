# SPDX-License-Identifier: Apache-2.0
"""The actions that the agent `tracer` really ran, and the promises that they must keep."""

import itertools
from dataclasses import dataclass
from typing import Optional

DISRUPTIONS = ("stop", "demote")


@dataclass
class Action:
    host: str
    boot: str
    resource: str
    name: str
    begin: float  # CLOCK_REALTIME
    end: float  # the last sign of life
    code: Optional[int] = None  # None: it still runs, or it was killed

    def __str__(self):
        return f"{self.name} of {self.resource} on {self.host} at {self.begin:.3f}"


@dataclass(frozen=True)
class Order:
    """`then` runs on the node of `first`, and only while `first` runs there, or is promoted there."""

    first: str
    then: str
    promoted: bool = False
    symmetrical: bool = True  # False: `then` stops after the demotion instead of before it, by an optional order


def parse(lines):
    """The actions in the order of their beginnings."""
    actions, running = [], {}
    for line in lines:
        if not line.endswith("\n"):
            break
        moment, host, boot, process, resource, name, event = line.split()
        if event == "begin":
            running[boot, process] = Action(host, boot, resource, name, float(moment), float(moment))
            actions.append(running[boot, process])
        else:
            running[boot, process].end = float(moment)
            running[boot, process].code = None if event == "alive" else int(event)
    return sorted(actions, key=lambda action: action.begin)


def _by(key, actions):
    return [list(group) for _, group in itertools.groupby(sorted(actions, key=key), key)]


def overlaps(actions):
    """Violations of: one action at a time for each resource on each node."""
    return [f"{later} began during {earlier}"
            for same in _by(lambda action: (action.boot, action.resource), actions)
            for earlier, later in zip(same, same[1:]) if later.begin < earlier.end]


def _role(actions, resource, moment):
    """From the actions of one boot: stopped, started or promoted; the name of an action in flight; or unknown after a failure."""
    after = {"start": "started", "demote": "started", "promote": "promoted", "stop": "stopped"}
    role = "stopped"
    for action in actions:
        if action.resource == resource and action.name in after and action.begin < moment:
            if action.end > moment:
                role = action.name
            elif action.name != "demote" or role != "stopped":
                role = after[action.name] if action.code == 0 else "unknown"
    return role


def _disorder(action, order, role_of):
    """The role of the other resource if it forbids the action."""
    if (action.resource, action.name) == (order.then, "start"):
        role = role_of(order.first)
        # A demotion may begin while a start is on its way, unless the order is symmetrical.
        allowed = ("started",) if not order.promoted else ("promoted",) if order.symmetrical else ("promoted", "demote")
        return None if role in allowed else f"{order.first} was in the state {role}"
    if order.symmetrical and (action.resource, action.name) == (order.first, "demote" if order.promoted else "stop"):
        role = role_of(order.then)
        return None if role == "stopped" or role_of(order.first) == "stopped" else f"{order.then} was in the state {role}"
    if not order.symmetrical and (action.resource, action.name) == (order.then, "stop") and role_of(order.then) == "started":
        return f"{order.first} was being demoted" if role_of(order.first) == "demote" else None
    return None


def disorders(actions, orders, since):
    """Violations of: orderings, groups and mandatory colocations hold for the actions as they ran."""
    found = []
    for on_boot in _by(lambda action: action.boot, [action for action in actions if action.name not in ("monitor", "probe")]):
        for action, order in itertools.product(on_boot, orders):
            if action.begin >= since:
                reason = _disorder(action, order, lambda resource: _role(on_boot, resource, action.begin))
                found += [f"{action} began while {reason}"] if reason else []
    return found


def needless_disruptions(actions, excused, since):
    """Violations of: a healthy resource is stopped or demoted only for a cause. `excused` are the resources that have one."""
    return [f"{action} had no cause" for action in actions
            if action.begin >= since and action.name in DISRUPTIONS and action.resource not in excused]
