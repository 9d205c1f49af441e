# SPDX-License-Identifier: Apache-2.0
"""Generated runs of a promotable clone with notifications. Its agents change their scores during actions of unequal durations."""

import re

from . import parity_steps
from .managed_cluster import WITNESS

# An action outlasts the write of its score, so that both managers abort the transition at the same point.
DURATIONS = (1.5, 2.3, 3.1)
# So does an action of the dependent, which may begin together with that write. Its move ends before any of those actions.
DEPENDENT_DURATION = 0.5
KINDS = ("start", "monitor", "promote", "demote",
         *(f"{when}-{task}" for when in ("pre", "post") for task in ("start", "stop", "promote", "demote")))


def configuration(dice, nodes):
    """The contents of <resources> and of <constraints>. The scores of the nodes differ, so that there is no tie."""
    meta = '<nvpair id="P-promotable" name="promotable" value="true"/><nvpair id="P-notify" name="notify" value="true"/>'
    operations = ('<op id="P-monitor" name="monitor" interval="5s"/><op id="P-promoted" name="monitor" interval="6s" role="Promoted"/>')
    resources = (f'<clone id="P-clone"><meta_attributes id="P-meta">{meta}</meta_attributes>'
                 f'<primitive id="P" class="ocf" provider="lab" type="Witness"><operations>{operations}</operations></primitive></clone>'
                 '<primitive id="A" class="ocf" provider="lab" type="Witness"><instance_attributes id="A-instance">'
                 f'<nvpair id="A-pause" name="pause" value="{DEPENDENT_DURATION}"/></instance_attributes></primitive>')
    constraints = '<rsc_colocation id="A-with-P" rsc="A" with-rsc="P-clone" with-rsc-role="Promoted" score="INFINITY"/>'
    if dice.random() < 0.7:
        constraints += '<rsc_order id="P-then-A" first="P-clone" first-action="promote" then="A" then-action="start"/>'
    for rank, node in enumerate(dice.sample(nodes, len(nodes)), 1):
        constraints += f'<rsc_location id="P-{node}" rsc="P-clone" node="{node}" score="{rank}"/>'
    return resources, constraints


def new_scores(dice, nodes):
    """A step that draws the durations, and the actions in which each agent sets a score once."""
    lines = {}
    for node, duration in zip(nodes, dice.sample(DURATIONS, len(nodes))):
        scores = {kind: 100 * dice.randrange(1, 5000) for kind in (dice.choice(("start", "monitor")), *dice.sample(KINDS, 2))}
        lines[node] = "; ".join([f"mkdir -p {WITNESS}; rm -f {WITNESS}/score-*; echo {duration} >{WITNESS}/duration",
                                 *(f"echo {score} >{WITNESS}/score-{kind}" for kind, score in scores.items())])

    def apply(cluster):
        for node in cluster.members:
            cluster.run(lines[node], node)

    return parity_steps.Step("new scores", apply)


def steps(dice, cluster):
    node = dice.choice(cluster.members)
    promoted = next((place.split()[-1] for place in cluster.places() if place.startswith("P promoted")), node)
    lines = [f"crm_standby -N {node} -v {'on' if cluster.can_spare(node) else 'off'}",
             *(f"crm_standby -N {name} -v off" for name in cluster.members if not any(place.endswith(name) for place in cluster.places())),
             f"crm_resource --ban -r P-clone -N {promoted} --promoted", "crm_resource --clear -r P-clone",
             f"crm_attribute -N {node} -l reboot -n master-P -v {100 * dice.randrange(5000, 9000)}"]
    return [parity_steps.Step(line, lambda each, line=line: each.run(line)) for line in lines]


def comparable(action):
    """The managers may number the instances differently, and list the nodes in another order."""
    kind, *variables = re.sub(r":\d+", "", action).split(";")
    pairs = (variable.split("=") for variable in variables if variable)
    return " ".join([kind, *(f"{name}={','.join(sorted(filter(None, words.split(','))))}" for name, words in pairs if words.strip(","))])
