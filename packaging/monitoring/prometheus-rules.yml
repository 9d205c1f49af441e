# SPDX-License-Identifier: Apache-2.0
# Prometheus alerting rules for mainstay. Scrape all nodes of one cluster in one job, and each cluster in its own job.
groups:
  - name: mainstay
    rules:
      - alert: MainstayResourceDown
        expr: max by (job, resource) (mainstay_resource_down) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Resource {{ $labels.resource }} should run but does not"
          description: "Run 'mainstay explain {{ $labels.resource }}' for the cause."

      - alert: MainstayNoQuorum
        expr: ha_cluster_corosync_quorate == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no quorum"
          description: "Run 'mainstay check' to test the nodes and the cluster network."

      - alert: MainstayNodeUnclean
        expr: max by (job, node) (ha_cluster_pacemaker_nodes{status="unclean"}) == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Node {{ $labels.node }} has not been fenced"
          description: "Its resources cannot fail over. Run 'mainstay stonith history' for the cause."

      - alert: MainstayFencingFailed
        expr: max by (job) (increase(mainstay_fencings_total{result="failed"}[15m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "A fencing operation has failed"
          description: "Run 'mainstay stonith history' for the cause."

      - alert: MainstayDaemonDown
        expr: ha_cluster_scrape_success{collector="pacemaker"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "mainstayd does not respond on {{ $labels.instance }}"
          description: "Run 'systemctl status mainstayd' on that node."

      - alert: MainstayStatusOutdated
        expr: mainstay_status_stale == 1 or mainstay_synced == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no current cluster status"
          description: "Run 'mainstay status' and 'systemctl status corosync' on that node."

      - alert: MainstayClusterUnreachable
        expr: max by (job) (up) == 0 and on (job) max_over_time(mainstay_build_info[7d])
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "No node of {{ $labels.job }} serves metrics"
          description: "Check the nodes, the network and mainstay-metrics.socket."

      - alert: MainstayNodeOffline
        expr: max by (job, node) (ha_cluster_pacemaker_nodes{status="online"}) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} is offline"
          description: "Run 'mainstay events {{ $labels.node }}' for the cause."

      - alert: MainstayResourceDegraded
        expr: max by (job, resource) (mainstay_resource_degraded) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Resource {{ $labels.resource }} lacks an instance, has a broken replica or cannot fail over"
          description: "Run 'mainstay status' for the cause."

      - alert: MainstayNodeFenced
        expr: max by (job) (increase(mainstay_fencings_total{result="succeeded"}[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "A node was fenced"
          description: "Run 'mainstay events' for the cause."

      - alert: MainstayResourceFailed
        expr: max by (job, resource, node) (ha_cluster_pacemaker_fail_count) > 0
        labels: {severity: warning}
        annotations:
          summary: "Resource {{ $labels.resource }} has failed on {{ $labels.node }}"
          description: "Fix the cause, then run 'mainstay resource cleanup {{ $labels.resource }}'."

      - alert: MainstayFenceDeviceDown
        expr: max by (job, resource) (mainstay_fence_device_down) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Fence device {{ $labels.resource }} is not started"
          description: "Run 'mainstay check' to test the device."

      - alert: MainstayFencingDisabled
        expr: max by (job) (ha_cluster_pacemaker_stonith_enabled) == 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Fencing is disabled"
          description: "A network failure can cause a split brain. Configure fencing and set stonith-enabled=true."

      - alert: MainstayActionsBlocked
        expr: max by (job) (mainstay_blocked_decisions) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Required actions are blocked"
          description: "Run 'mainstay status' for the actions and the cause."

      - alert: MainstayLinkDown
        expr: ha_cluster_corosync_ring_errors > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A corosync link of {{ $labels.instance }} is down"
          description: "Run 'corosync-cfgtool -s' on that node."

      - alert: MainstayMonitorSlow
        expr: mainstay_operation_recent_seconds > 0.8 * mainstay_operation_timeout_seconds
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The monitor of {{ $labels.resource }} is close to its timeout"
          description: "A timeout restarts the resource. Run 'mainstay resource latency' on {{ $labels.instance }}."

      - alert: MainstayLongMaintenance
        expr: max by (job) (ha_cluster_pacemaker_maintenance_mode_enabled or ha_cluster_pacemaker_nodes{status=~"maintenance|standby"}) == 1
        for: 4h
        labels: {severity: warning}
        annotations:
          summary: "Maintenance mode or standby has lasted for 4 hours"
          description: "The cluster may be unable to recover from a failure. Run 'mainstay status'."
