# SPDX-License-Identifier: Apache-2.0
"""What an administrator types while faults occur, and what reverts it. {node} is the node on which it is typed."""

from dataclasses import dataclass


@dataclass(frozen=True)
class Command:
    line: str
    undo: str = ""


COMMANDS = (
    Command("resource cleanup"),
    Command("resource refresh"),
    Command("resource refresh VIP"),
    Command("node standby {node}", "node unstandby {node}"),
    Command("node maintenance {node}", "node unmaintenance {node}"),
    Command("property set maintenance-mode=true", "property set maintenance-mode=false"),
    Command("resource ban VIP {node}", "resource clear VIP"),
    Command("resource disable Web", "resource enable Web"),
    Command("resource unmanage VIP", "resource manage VIP"),
    Command("cluster stop", "cluster start"),
)
