# SPDX-License-Identifier: Apache-2.0
"""What a cluster is, as lines that can be compared with another's, whichever manager runs it: read by Pacemaker's own commands."""

import difflib
import re
import xml.etree.ElementTree as ET

READ = "cibadmin --query --scope configuration && crm_mon --one-shot --inactive --output-as=xml"
# What a manager says about itself, and times.
OWN_PROPERTIES = ("dc-version", "cluster-infrastructure", "cluster-name", "have-watchdog", "last-lrm-refresh")


def plain(name, value):
    """A time without a unit is one of seconds."""
    return re.sub(r"^(\d+)s$", r"\1", value) if name in ("interval", "timeout") else value


def configuration_lines(text):
    """Each element with its attributes, indented, in the order of the configuration."""
    lines = []

    def add(element, depth):
        # Pacemaker's crm_resource leaves empty sets behind.
        if element.get("name") in OWN_PROPERTIES or (element.tag.endswith("_attributes") and len(element) == 0):
            return
        words = [element.tag, *(f"{name}={plain(name, value)!r}" for name, value in sorted(element.attrib.items()))]
        if element.text and element.text.strip():
            words.append(element.text.strip())
        lines.append("  " * depth + " ".join(words))
        for child in element:
            add(child, depth + 1)

    add(ET.fromstring(text), 0)
    return lines


def place_lines(text):
    """Each resource with its role and node; instances of a clone by the nodes that they are on."""
    lines = []
    for resource in ET.fromstring(text).iter("resource"):
        words = [resource.get("id").partition(":")[0], "is", resource.get("role"),
                 *(f"on {node.get('name')}" for node in resource.iter("node"))]
        words += [what for what, value in (("unmanaged", resource.get("managed") == "false"), ("failed", resource.get("failed") == "true"))
                  if value]
        lines.append(" ".join(words))
    return sorted(lines)


def read(host):
    """Configuration and places as lines; while the cluster does not answer, what its commands say."""
    answer = host.run(READ, check=False)
    found = re.search(r"(<configuration.*</configuration>).*(<pacemaker-result.*</pacemaker-result>)", answer.out, re.S)
    if answer.code != 0 or not found:
        return [answer.out]
    return configuration_lines(found[1]) + place_lines(found[2])


def differences(ours, theirs):
    """Lines that only one of them has: "Pacemaker: …", "mainstay: …"."""
    names = {"- ": "Pacemaker: ", "+ ": "mainstay: "}
    return [names[line[:2]] + line[2:].strip() for line in difflib.ndiff(theirs, ours) if line[:2] in names]
