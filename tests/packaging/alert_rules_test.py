# SPDX-License-Identifier: Apache-2.0
"""promtool evaluates each shipped alerting rule on a healthy cluster and after a fault."""

import json
import pathlib
import re
import subprocess

import pytest

RULES = pathlib.Path(__file__).resolve().parents[2] / "packaging/monitoring/prometheus-rules.yml"
FAULT_MINUTE = 10

# For each alert: the metric, its labels, its values before and after the fault, and the minutes until the alert fires.
FAULTS = {
    "MainstayResourceDown": ("mainstay_resource_down", 'resource="Web"', 0, 1, 1),
    "MainstayNoQuorum": ("ha_cluster_corosync_quorate", "", 1, 0, 1),
    "MainstayNodeUnclean": ("ha_cluster_pacemaker_nodes", 'node="node3",status="unclean"', 0, 1, 2),
    "MainstayFencingFailed": ("mainstay_fencings_total", 'result="failed"', 0, 1, 0),
    "MainstayDaemonDown": ("ha_cluster_scrape_success", 'collector="pacemaker"', 1, 0, 2),
    "MainstayStatusOutdated": ("mainstay_status_stale", "", 0, 1, 2),
    "MainstayClusterUnreachable": ("up", "", 1, 0, 2),
    "MainstayNodeOffline": ("ha_cluster_pacemaker_nodes", 'node="node3",status="online"', 1, 0, 5),
    "MainstayResourceDegraded": ("mainstay_resource_degraded", 'resource="Web"', 0, 1, 5),
    "MainstayNodeFenced": ("mainstay_fencings_total", 'result="succeeded"', 0, 1, 0),
    "MainstayResourceFailed": ("ha_cluster_pacemaker_fail_count", 'node="node1",resource="Web"', 0, 1, 0),
    "MainstayFenceDeviceDown": ("mainstay_fence_device_down", 'resource="ipmi"', 0, 1, 5),
    "MainstayFencingDisabled": ("ha_cluster_pacemaker_stonith_enabled", "", 1, 0, 60),
    "MainstayActionsBlocked": ("mainstay_blocked_decisions", "", 0, 2, 5),
    "MainstayLinkDown": ("ha_cluster_corosync_ring_errors", "", 0, 1, 5),
    "MainstayMonitorSlow": ("mainstay_operation_recent_seconds", 'resource="Web"', 15, 17, 5),
    "MainstayLongMaintenance": ("ha_cluster_pacemaker_nodes", 'node="node3",status="standby"', 0, 1, 240),
}
CONSTANTS = [("mainstay_build_info", "", 1), ("mainstay_operation_timeout_seconds", 'resource="Web"', 20),
             ("ha_cluster_scrape_success", 'collector="sbd"', 0), ("ha_cluster_pacemaker_maintenance_mode_enabled", "", 0)]
# The other alerts fire once for the cluster, although every node reports the fault.
OF_ONE_NODE = {"MainstayNoQuorum", "MainstayDaemonDown", "MainstayStatusOutdated", "MainstayLinkDown", "MainstayMonitorSlow"}


def promtool(*args):
    result = subprocess.run(["promtool", *args], capture_output=True, text=True, timeout=120)
    assert result.returncode == 0, result.stdout + result.stderr


def test_every_rule_is_valid_and_has_a_case():
    promtool("check", "rules", "--lint-fatal", RULES)
    assert re.findall(r"- alert: (\w+)", RULES.read_text()) == list(FAULTS)


@pytest.mark.parametrize("alert", FAULTS)
def test_only_the_alert_of_the_fault_fires(alert, tmp_path):
    values = [(metric, labels, f"{good}+0x{FAULT_MINUTE - 1} {bad if name == alert else good}+0x300")
              for name, (metric, labels, good, bad, _) in FAULTS.items()]
    values += [(metric, labels, f"{value}+0x300") for metric, labels, value in CONSTANTS]
    series = [{"series": f'{metric}{{job="web",instance="{node}",{labels}}}', "values": samples}
              for metric, labels, samples in values for node in ("node1", "node2")]
    series.append({"series": 'up{job="unrelated"}', "values": "0+0x300"})
    firing = 'count by (alertname) (ALERTS{alertstate="firing"})'
    minute = FAULT_MINUTE + FAULTS[alert][4]
    expected = {"labels": f'{{alertname="{alert}"}}', "value": 2 if alert in OF_ONE_NODE else 1}
    case = {"interval": "1m", "input_series": series,
            "promql_expr_test": [{"expr": firing, "eval_time": f"{minute - 1}m", "exp_samples": []},
                                 {"expr": firing, "eval_time": f"{minute}m", "exp_samples": [expected]}]}
    (tmp_path / "case.yml").write_text(json.dumps({"rule_files": [str(RULES)], "tests": [case]}))
    promtool("test", "rules", tmp_path / "case.yml")
