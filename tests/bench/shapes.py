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
        self.options = {}
        self.capacities = {}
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

    def primitive(self, name, probed, active, agent=DUMMY, failed=False, content=""):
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
        return (f'<primitive id="{name}" {agent}>{content}'
                f'<operations><op id="{name}-m" name="monitor" interval="10s"/></operations></primitive>\n')

    def clone(self, name, nodes, option=None, group=False):
        meta = nvpairs("meta_attributes", name, {"interleave": "true"} | ({option: "true"} if option else {}))
        if group:
            child = f'<group id="{name}">{"".join(self.primitive(f"{name}-{each}", nodes, set(nodes)) for each in range(3))}</group>'
        else:
            child = self.primitive(name, nodes, set(nodes))
        self.resources.append(f'<clone id="{name}-clone">{meta}{child}</clone>')

    def confine(self, name, attribute, value):
        self.constraints.append(f'<rsc_location id="l-{name}" rsc="{name}" resource-discovery="exclusive"><rule id="u-{name}" score="0">'
                                f'<expression id="e-{name}" attribute="{attribute}" operation="eq" value="{value}"/></rule></rsc_location>')

    def prefer(self, name, first, second):
        self.constraints += [f'<rsc_location id="l-{name}-{score}" rsc="{name}" node="{node}" score="{score}" '
                             'resource-discovery="exclusive"/>\n' for node, score in ((first, 100), (second, 50))]

    def tie(self, dependent, primary, score="INFINITY"):
        self.constraints += [f'<rsc_colocation id="c-{dependent}" rsc="{dependent}" with-rsc="{primary}" score="{score}"/>\n',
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
        nodes += "".join(f'<node id="{node}" uname="{node}" type="remote">{nvpairs("utilization", f"node-{node}", capacity)}</node>'
                         for node, capacity in self.capacities.items())
        return ('<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" '
                f'dc-uuid="1" execution-date="{NOW}"><configuration>'
                f'<crm_config>{nvpairs("cluster_property_set", "options", self.options)}</crm_config><nodes>{nodes}</nodes>'
                f'<resources>{"".join(self.resources)}</resources><constraints>{"".join(self.constraints)}</constraints>'
                f'<rsc_defaults>{nvpairs("meta_attributes", "defaults", {"resource-stickiness": 1})}</rsc_defaults></configuration>'
                f'<status>{"".join(map(self.node_state, self.history))}</status></cib>\n')


def remotes(size, tie=None, cold=False, ring=False, rules=False, balanced=False):
    """Three members, and remote nodes with a clone and three primitives each. One connection has failed.

    A primitive is probed on its node and on a partner. In a ring, the partners and the status section have a random order.
    `tie` is the score of a colocation with the clone. With `rules`, a node attribute selects the two nodes."""
    cluster = Cluster(3, with_history=not cold)
    names = [f"remote{number + 1}" for number in range(size)]
    if ring:
        random.Random(size).shuffle(names)
    cluster.clone("base", names)
    cluster.confine("base-clone", "#kind", "remote")
    if balanced:
        cluster.options["placement-strategy"] = "balanced"
        cluster.capacities = {node: {"cpu": 16, "memory": 64} for node in names}
    for number, node in enumerate(names):
        cluster.resources.append(cluster.primitive(node, cluster.members, [cluster.members[number % 3]], CONNECTION, number == size // 2))
        partner = names[(number + 1 if ring else number ^ 1) % size]
        for name in (f"r{number}-{each}" for each in range(3)):
            utilization = nvpairs("utilization", name, {"cpu": 2, "memory": 4} if balanced else {})
            cluster.resources.append(cluster.primitive(name, [node, partner], [node], content=utilization))
            if rules:
                cluster.attributes.setdefault(node, {})["rack"] = f"rack{number // 2}"
                cluster.confine(name, "rack", f"rack{number // 2}")
            else:
                cluster.prefer(name, node, partner)
            if tie:
                cluster.tie(name, "base-clone", tie)
    return cluster


def compute_nodes(size, cold=False):
    """As in OpenStack: rules confine a chain of five clones to the remote nodes, and a fence device for each of them to the members."""
    cluster = Cluster(3, with_history=not cold)
    names = [f"remote{number + 1}" for number in range(size)]
    cluster.history |= {node: [] for node in names}
    cluster.attributes = {node: {"role": "controller" if node in cluster.members else "compute"} for node in cluster.history}
    for number, node in enumerate(names):
        host = [cluster.members[number % 3]]
        cluster.resources += [cluster.primitive(node, cluster.members, host, CONNECTION, number == size // 2),
                              cluster.primitive(f"fence-{node}", cluster.members, host, FENCE_DEVICE)]
        cluster.confine(f"fence-{node}", "role", "controller")
    for number in range(5):
        cluster.clone(f"r{number}", names)
        cluster.confine(f"r{number}-clone", "role", "compute")
        if number:
            cluster.tie(f"r{number}-clone", f"r{number - 1}-clone")
    return cluster


def guests(size, cold=False):
    """Guest nodes on eight members, with one primitive each. One virtual machine has failed."""
    cluster = Cluster(8, with_history=not cold)
    for number in range(size):
        node, partner, host = f"guest{number}", f"guest{(number ^ 1) % size}", [cluster.members[number % 8]]
        meta = nvpairs("meta_attributes", f"vm{number}", {"remote-node": node})
        cluster.primitive(node, cluster.members, host, CONNECTION)
        cluster.resources += [cluster.primitive(f"vm{number}", cluster.members, host, failed=number == 0, content=meta),
                              cluster.primitive(f"r{number}", [node, partner], [node])]
        cluster.prefer(f"r{number}", node, partner)
    return cluster


def bundles(size):
    """Bundles of three replicas with a primitive inside, without history."""
    cluster = Cluster(3, with_history=False)
    cluster.resources += [f'<bundle id="b{number}"><podman image="image" replicas="3"/><network control-port="{4000 + number}"/>'
                          f'{cluster.primitive(f"r{number}", [], [])}</bundle>' for number in range(size)]
    return cluster


def primitives(size, members, failed=False, standby=False, cold=False):
    """Independent primitives with a history on every node. By default, the last node is lost."""
    cluster = Cluster(members, with_history=not cold)
    cluster.resources += [cluster.primitive(f"r{number}", cluster.members, [cluster.members[number % members]], failed=failed)
                          for number in range(size)]
    cluster.lost = None if failed or standby or cold else cluster.members[-1]
    if standby:
        cluster.attributes["node1"] = {"standby": "on"}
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


def clones(size, cold=False, option=None, group=False, tie="INFINITY"):
    """A chain of ten interleaved clones on `size` nodes, one of which enters standby."""
    cluster = Cluster(size, with_history=not cold)
    for number in range(10):
        cluster.clone(f"r{number}", cluster.members, option, group)
        if number:
            cluster.tie(f"r{number}-clone", f"r{number - 1}-clone", tie)
    if option == "promotable" and not cold:
        cluster.attributes = {node: {f"master-r{number}": 1 + place % 7 for number in range(10)}
                              for place, node in enumerate(cluster.members)}
    cluster.attributes.setdefault("node1", {})["standby"] = "on"
    return cluster


SHAPES = {
    "pairs": remotes,
    "tied": lambda size: remotes(size, tie="INFINITY"),
    "tied-ring": lambda size: remotes(size, tie="INFINITY", ring=True),
    "pairs-cold": lambda size: remotes(size, cold=True),
    "tied-cold": lambda size: remotes(size, tie="INFINITY", cold=True),
    "tied-finite": lambda size: remotes(size, tie=1000),
    "rules": lambda size: remotes(size, rules=True),
    "balanced": lambda size: remotes(size, balanced=True),
    "compute": compute_nodes,
    "compute-cold": lambda size: compute_nodes(size, cold=True),
    "guests": guests,
    "guests-cold": lambda size: guests(size, cold=True),
    "bundles-cold": bundles,
    "32-nodes": lambda size: primitives(size, 32),
    "2-nodes": lambda size: primitives(size, 2),
    "2-nodes-standby": lambda size: primitives(size, 2, standby=True),
    "2-nodes-cold": lambda size: primitives(size, 2, cold=True),
    "failures": lambda size: primitives(size, 2, failed=True),
    "group": lambda size: stack(size, "group"),
    "group-restart": lambda size: stack(size, "group", restart=True),
    "group-cold": lambda size: stack(size, "group", cold=True),
    "chain": lambda size: stack(size, "chain"),
    "set": lambda size: stack(size, "set"),
    "clones": clones,
    "clones-cold": lambda size: clones(size, cold=True),
    "clones-finite": lambda size: clones(size, tie=1000),
    "cloned-groups": lambda size: clones(size, group=True),
    "cloned-groups-cold": lambda size: clones(size, group=True, cold=True),
    "promotable": lambda size: clones(size, option="promotable"),
    "promotable-cold": lambda size: clones(size, option="promotable", cold=True),
    "ordered": lambda size: clones(size, option="ordered"),
    "ordered-cold": lambda size: clones(size, option="ordered", cold=True),
}

if __name__ == "__main__":
    if len(sys.argv) != 3 or sys.argv[1] not in SHAPES:
        sys.exit(f"usage: shapes.py {'|'.join(SHAPES)} SIZE")
    sys.stdout.write(SHAPES[sys.argv[1]](int(sys.argv[2])).text())
