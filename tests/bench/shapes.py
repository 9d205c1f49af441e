#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Generates large CIBs of ordinary shapes: shapes.py SHAPE SIZE prints one. Equal arguments give equal CIBs."""

import hashlib
import random
import sys

NOW = 1_700_000_000
DUMMY = 'class="ocf" provider="heartbeat" type="Dummy"'
CONNECTION = 'class="ocf" provider="pacemaker" type="remote"'
FENCE_DEVICE = 'class="stonith" type="fence_ipmilan"'
INTERVAL = 10_000
DIGESTS = {0: hashlib.md5(b" <parameters/>\n").hexdigest(),
           INTERVAL: hashlib.md5(b' <parameters CRM_meta_timeout="20000"/>\n').hexdigest()}


def nvpairs(tag, owner, values):
    pairs = "".join(f'<nvpair id="{owner}-{name.replace("#", ".")}" name="{name}" value="{value}"/>' for name, value in values.items())
    return f'<{tag} id="{owner}-{tag}">{pairs}</{tag}>' if values else ""


class Cluster:
    """A CIB under construction, with fencing enabled and a stickiness of 1."""

    def __init__(self, members, with_history=True):
        self.members = [f"node{number + 1}" for number in range(members)]
        self.with_history = with_history
        self.history = {node: [] for node in self.members}
        self.attributes = {}
        self.lost = None
        self.calls = 0
        self.constraints = []
        self.resources = [self.primitive("fence", self.members, self.members[:1], FENCE_DEVICE)]

    def operation(self, name, node, suffix, task, interval=0, rc=0, expected=0):
        self.calls += 1
        key = f"{self.calls % 1000}:1:{expected}:00000000-0000-0000-0000-000000000001"
        return (f'<lrm_rsc_op id="{name}_{suffix}" operation_key="{name}_{task}_{interval}" operation="{task}" crm_feature_set="3.16.1" '
                f'transition-key="{key}" transition-magic="0:{rc};{key}" exit-reason="" on_node="{node}" call-id="{self.calls}" '
                f'rc-code="{rc}" op-status="0" interval="{interval}" last-rc-change="{NOW - 1000}" exec-time="10" queue-time="0" '
                f'op-digest="{DIGESTS[interval]}"/>')

    def primitive(self, name, probed, active, agent=DUMMY, failed=False):
        """Records the history of a primitive on the nodes `probed`, and returns its XML."""
        for node in probed if self.with_history else ():
            if node not in active:
                entries = self.operation(name, node, "last_0", "monitor", rc=7, expected=7)
            else:
                entries = self.operation(name, node, "last_0", "start")
                entries += self.operation(name, node, f"monitor_{INTERVAL}", "monitor", INTERVAL)
                if failed:
                    entries += self.operation(name, node, "last_failure_0", "monitor", INTERVAL, rc=1)
                    self.attributes.setdefault(node, {}).update({f"fail-count-{name}#monitor_{INTERVAL}": 1,
                                                                 f"last-failure-{name}#monitor_{INTERVAL}": NOW - 1000})
            self.history.setdefault(node, []).append(f'<lrm_resource id="{name}" {agent}>{entries}</lrm_resource>\n')
        return f'<primitive id="{name}" {agent}><operations><op id="{name}-m" name="monitor" interval="10s"/></operations></primitive>\n'

    def clone(self, name, nodes):
        meta = nvpairs("meta_attributes", name, {"interleave": "true"})
        self.resources.append(f'<clone id="{name}-clone">{meta}{self.primitive(name, nodes, set(nodes))}</clone>')

    def tie(self, dependent, primary):
        self.constraints += [f'<rsc_colocation id="c-{dependent}" rsc="{dependent}" with-rsc="{primary}" score="INFINITY"/>\n',
                             f'<rsc_order id="o-{dependent}" first="{primary}" then="{dependent}"/>\n']

    def node_state(self, node):
        key, state = node, 'remote_node="true" in_ccm="true"'
        if node in self.members:
            key = self.members.index(node) + 1
            state = 'in_ccm="false" crmd="offline" join="down"' if node == self.lost else 'in_ccm="true" crmd="online" join="member"'
            state += ' expected="member"'
        attributes = nvpairs("instance_attributes", f"status-{key}", self.attributes.get(node, {}))
        return (f'<node_state id="{key}" uname="{node}" {state}><transient_attributes id="{key}">{attributes}</transient_attributes>'
                f'<lrm id="{key}"><lrm_resources>{"".join(self.history[node])}</lrm_resources></lrm></node_state>\n')

    def text(self):
        nodes = "".join(f'<node id="{number + 1}" uname="{node}"/>' for number, node in enumerate(self.members))
        return ('<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" '
                f'dc-uuid="1" execution-date="{NOW}"><configuration><crm_config/><nodes>{nodes}</nodes>'
                f'<resources>{"".join(self.resources)}</resources><constraints>{"".join(self.constraints)}</constraints>'
                f'<rsc_defaults>{nvpairs("meta_attributes", "defaults", {"resource-stickiness": 1})}</rsc_defaults></configuration>'
                f'<status>{"".join(map(self.node_state, self.history))}</status></cib>\n')


def remotes(size, tied=False, cold=False, ring=False):
    """Three members, and remote nodes with a clone and three primitives each. One connection has failed.

    A primitive is probed on its node and on a partner. In a ring, the partners and the status section have a random order."""
    cluster = Cluster(3, with_history=not cold)
    names = [f"remote{number + 1}" for number in range(size)]
    if ring:
        random.Random(size).shuffle(names)
    cluster.clone("base", names)
    cluster.constraints.append('<rsc_location id="l-base" rsc="base-clone" resource-discovery="exclusive"><rule id="l-rule" score="0">'
                               '<expression id="l-kind" attribute="#kind" operation="eq" value="remote"/></rule></rsc_location>')
    for number, node in enumerate(names):
        cluster.resources.append(cluster.primitive(node, cluster.members, [cluster.members[number % 3]], CONNECTION, number == size // 2))
        partner = names[(number + 1 if ring else number ^ 1) % size]
        for name in (f"r{number}-{each}" for each in range(3)):
            cluster.resources.append(cluster.primitive(name, [node, partner], [node]))
            cluster.constraints += [f'<rsc_location id="l-{name}-{score}" rsc="{name}" node="{where}" score="{score}" '
                                    'resource-discovery="exclusive"/>\n' for where, score in ((node, 100), (partner, 50))]
            if tied:
                cluster.tie(name, "base-clone")
    return cluster


def primitives(size, members, failed=False):
    """Independent primitives with a history on every node. Either all of them have failed, or the last node is lost."""
    cluster = Cluster(members)
    cluster.resources += [cluster.primitive(f"r{number}", cluster.members, [cluster.members[number % members]], failed=failed)
                          for number in range(size)]
    cluster.lost = None if failed else cluster.members[-1]
    return cluster


def stack(size, kind, restart=False, cold=False):
    """Primitives that run together and start in order. Their node enters standby, or the first of them has failed."""
    cluster = Cluster(3, with_history=not cold)
    names = [f"r{number}" for number in range(size)]
    members = "".join(cluster.primitive(name, cluster.members, ["node1"], failed=restart and name == "r0") for name in names)
    cluster.resources.append(f'<group id="all">{members}</group>' if kind == "group" else members)
    if kind == "chain":
        for primary, dependent in zip(names, names[1:]):
            cluster.tie(dependent, primary)
    elif kind == "set":
        references = "".join(f'<resource_ref id="{name}"/>' for name in names)
        cluster.constraints += [f'<rsc_colocation id="c" score="INFINITY"><resource_set id="s">{references}</resource_set>'
                                "</rsc_colocation>",
                                f'<rsc_order id="o"><resource_set id="t">{references}</resource_set></rsc_order>']
    if not restart:
        cluster.attributes["node1"] = {"standby": "on"}
    return cluster


def clones(size, cold=False):
    """A chain of ten interleaved clones on `size` nodes, one of which enters standby."""
    cluster = Cluster(size, with_history=not cold)
    for number in range(10):
        cluster.clone(f"r{number}", cluster.members)
        if number:
            cluster.tie(f"r{number}-clone", f"r{number - 1}-clone")
    cluster.attributes["node1"] = {"standby": "on"}
    return cluster


SHAPES = {
    "pairs": remotes,
    "tied": lambda size: remotes(size, tied=True),
    "tied-ring": lambda size: remotes(size, tied=True, ring=True),
    "pairs-cold": lambda size: remotes(size, cold=True),
    "tied-cold": lambda size: remotes(size, tied=True, cold=True),
    "32-nodes": lambda size: primitives(size, 32),
    "2-nodes": lambda size: primitives(size, 2),
    "failures": lambda size: primitives(size, 2, failed=True),
    "group": lambda size: stack(size, "group"),
    "group-restart": lambda size: stack(size, "group", restart=True),
    "group-cold": lambda size: stack(size, "group", cold=True),
    "chain": lambda size: stack(size, "chain"),
    "set": lambda size: stack(size, "set"),
    "clones": clones,
    "clones-cold": lambda size: clones(size, cold=True),
}

if __name__ == "__main__":
    if len(sys.argv) != 3 or sys.argv[1] not in SHAPES:
        sys.exit(f"usage: shapes.py {'|'.join(SHAPES)} SIZE")
    sys.stdout.write(SHAPES[sys.argv[1]](int(sys.argv[2])).text())
