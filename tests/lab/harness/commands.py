# SPDX-License-Identifier: Apache-2.0
"""What an administrator types while faults occur, and what reverts it. {node} is the node on which it is typed.

{number} is a value that no earlier command had.
"""

from dataclasses import dataclass
from typing import Optional


@dataclass(frozen=True)
class Command:
    line: str
    undo: str = ""
    disrupts: Optional[tuple] = None  # the resources that it may stop or demote; None: all


COMMANDS = (
    Command("resource cleanup", disrupts=()),
    Command("resource refresh", disrupts=()),
    Command("resource refresh VIP", disrupts=()),
    Command("node standby {node}", "node unstandby {node}"),
    Command("node maintenance {node}", "node unmaintenance {node}", ()),
    Command("property set maintenance-mode=true", "property set maintenance-mode=false", ()),
    Command("resource ban VIP {node}", "resource clear VIP", ("VIP", "Web")),
    Command("resource disable Web", "resource enable Web", ("Web",)),
    Command("resource unmanage VIP", "resource manage VIP", ()),
    Command("cluster stop", "cluster start"),
)
