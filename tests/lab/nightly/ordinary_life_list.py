# SPDX-License-Identifier: Apache-2.0
"""The situations of ordinary life. The service runs on node1 when a situation begins, and node1 wins a fence race.

A source documents the event or the behavior that a situation relies on. harness/life/README.md describes the fields.
"""

from harness.life.machine_steps import (bmc_restarts, fake_clock, fill, freeze, lose_power, memory_pressure, pause, reboot, slow_power_off,
                                        small_var, step_clock, stutter)
from harness.life.network_steps import carrier_loss, drop_packets, ifdown, link, name_server, open_download, use_networkd
from harness.life.services import APACHE_OCF, APACHE_UNIT, APP, APP_AND_WORKER, APP_IN_TARGET, APP_SOCKET, APP_UMBRELLA, FILE_SYSTEM
from harness.life.situation import ACTIVE, BOTH, NODE1, NODE2, Situation
from harness.life.steps import (admin, attempt, await_service, background, drop_in, kill_main, move, run, sleep, standby, start_at_boot,
                                unstandby)

CARRIER = "Linux, Documentation/networking/operstates.rst"
AGENTS = "https://github.com/ClusterLabs/resource-agents"
PACEMAKER = "https://github.com/ClusterLabs/pacemaker"
COROSYNC = "https://github.com/corosync/corosync"
TOKEN = "corosync.conf(5), token"

HEARTBEAT, SERVICE = "eth0", "eth1"
TWO_LINKS = "node1 addr=172.16.0.1 addr=192.168.56.1 node2 addr=172.16.0.2 addr=192.168.56.2"
SLOW_TOKEN = "node1 node2 totem token=30000 consensus=36000"
APACHE_PID = "$(cat /run/apache2/apache2.pid)"
TYPO = "/etc/apache2/conf-enabled/typo.conf"


def exits_after(node, seconds):
    return drop_in(node, "app", f"[Service]\nExecStart=\nExecStart=/usr/bin/timeout {seconds} /usr/local/bin/app")


def repeat(times, *steps):
    return list(steps) * times


def each(values, steps):
    return [step for value in values for step in steps(value)]


NETWORK = [
    Situation("switch_restarts_for_2s", CARRIER, APACHE_UNIT, [carrier_loss(BOTH, SERVICE, 2)]),
    Situation("switch_restarts_for_15s", CARRIER, APACHE_UNIT, [carrier_loss(BOTH, SERVICE, 15)]),
    Situation("switch_restarts_for_40s", CARRIER, APACHE_OCF, [carrier_loss(BOTH, SERVICE, 40)]),
    Situation("switch_ports_return_one_by_one", CARRIER, FILE_SYSTEM,
              [link(BOTH, SERVICE, "down"), sleep(6), link(NODE2, SERVICE, "up"), sleep(10), link(NODE1, SERVICE, "up")]),
    Situation("active_link_drops_for_half_a_second", CARRIER, APACHE_UNIT, [carrier_loss(NODE1, SERVICE, 0.5)]),
    Situation("active_link_returns_after_25s", CARRIER, APACHE_UNIT, [carrier_loss(NODE1, SERVICE, 25)]),
    Situation("active_link_flaps", "https://github.com/kronosnet/kronosnet/issues/434", APACHE_UNIT,
              each((0.1, 1, 0.3, 3, 0.2, 2), lambda seconds: [carrier_loss(NODE1, SERVICE, seconds), sleep(1.5)])),
    Situation("links_flap_in_turn", CARRIER, APP,
              each((1, 4), lambda seconds: [carrier_loss(NODE1, SERVICE, seconds), sleep(2),
                                            carrier_loss(NODE2, SERVICE, seconds), sleep(2)])),
    Situation("move_to_a_node_without_link", CARRIER, APACHE_UNIT,
              [link(NODE2, SERVICE, "down"), sleep(1), standby(NODE1), sleep(8), link(NODE2, SERVICE, "up")]),
    Situation("links_come_up_after_the_cluster", CARRIER, APACHE_UNIT,
              [admin("crm_resource -r VIP --meta -p target-role -v Stopped"), link(BOTH, SERVICE, "down"), sleep(5),
               admin("crm_resource -r VIP --meta -p target-role -v Started"), sleep(8), link(BOTH, SERVICE, "up")]),
    Situation("networkd_restarts_on_both_nodes", "https://github.com/systemd/systemd/issues/12050", APACHE_UNIT,
              [run(BOTH, "systemctl restart systemd-networkd"), sleep(3), run(BOTH, "networkctl reconfigure eth1")],
              prepare=[use_networkd()]),
    Situation("networkd_drops_addresses_without_carrier", "systemd.network(5), IgnoreCarrierLoss=", APACHE_UNIT,
              [carrier_loss(BOTH, SERVICE, 3)], prepare=[use_networkd()]),
    Situation("ifdown_and_ifup_on_the_active_node", "https://github.com/acassen/keepalived/issues/1092", APACHE_UNIT,
              [ifdown(NODE1, SERVICE, 1)]),
    Situation("network_restarts_on_both_nodes", "https://github.com/acassen/keepalived/issues/905", APACHE_OCF, [ifdown(BOTH, SERVICE, 2)]),
    Situation("interface_is_set_down_for_12s", f"{AGENTS}/issues/2047", APP,
              [run(NODE1, "ip link set eth1 down"), sleep(12), run(NODE1, "ip link set eth1 up")]),
    Situation("one_of_two_corosync_links_fails", "corosync.conf(5), link_mode", APACHE_UNIT,
              each((1, 8), lambda seconds: [carrier_loss(NODE1, HEARTBEAT, seconds), sleep(4)]), nodes=TWO_LINKS),
    Situation("ifdown_of_one_of_two_corosync_links", f"{COROSYNC}/issues/569", APACHE_UNIT, [ifdown(NODE2, HEARTBEAT, 10)],
              nodes=TWO_LINKS),
    Situation("corosync_link_drops_within_the_token_timeout", f"{COROSYNC}/issues/696", APACHE_UNIT,
              each((0.3, 0.6, 1), lambda seconds: [carrier_loss(NODE2, HEARTBEAT, seconds), sleep(5)])),
    Situation("corosync_link_fails_for_20s", "votequorum(5), two_node", FILE_SYSTEM, [carrier_loss(NODE2, HEARTBEAT, 20)], fencings=1),
    Situation("corosync_loses_packets_during_moves", f"{COROSYNC}/issues/660", APACHE_UNIT,
              [drop_packets(BOTH, "iifname eth0", 3), move(), move(), sleep(5), run(BOTH, "nft flush ruleset")]),
    Situation("service_network_loses_packets", f"{COROSYNC}/issues/660", APACHE_OCF,
              [drop_packets(NODE1, "iifname eth1", 10), sleep(15), run(NODE1, "nft flush ruleset")]),
    Situation("move_with_a_slow_name_server", "resolv.conf(5), timeout", APACHE_OCF, [name_server("silent"), sleep(12), move()]),
    Situation("crash_without_a_name_server", "resolv.conf(5)", APACHE_UNIT, [name_server("absent"), kill_main(NODE1, "apache2")]),
]

THE_SERVICE = [
    Situation("apache_unit_loses_its_main_process", "systemd.service(5), Restart=", APACHE_UNIT, [kill_main(NODE1, "apache2")]),
    Situation("apache_agent_loses_its_main_process", "https://github.com/inverse-inc/packetfence/issues/3553", APACHE_OCF,
              [run(NODE1, f"kill -KILL {APACHE_PID}")]),
    Situation("apache_loses_a_worker", "proc(5), oom_score", APACHE_OCF,
              repeat(3, run(ACTIVE, "pkill -KILL -n -u www-data apache2"), sleep(3))),
    Situation("unit_dies_300ms_after_each_start", "systemd.service(5), Type=", APP, [exits_after(NODE1, 0.3), kill_main(NODE1, "app")],
              spare_node=False),
    Situation("unit_dies_1500ms_after_each_start", "systemd.service(5), Type=", APP, [exits_after(NODE1, 1.5), kill_main(NODE1, "app")],
              spare_node=False),
    Situation("unit_crashes_three_times_and_then_runs", "systemd.unit(5), StartLimitIntervalSec=", APP,
              each((1, 0.5, 0), lambda seconds: [attempt(NODE1, "pkill -KILL -x app"), sleep(seconds)])),
    Situation("unit_cannot_run_anywhere_for_3s", "systemd.service(5), Type=", APP,
              [run(BOTH, "touch /run/app.fails"), kill_main(NODE1, "app"), sleep(3), run(BOTH, "rm /run/app.fails")]),
    Situation("apache_hangs_for_8s", f"{AGENTS}/pull/265", APACHE_OCF,
              [run(NODE1, "pkill -STOP -x apache2"), sleep(8), attempt(NODE1, "pkill -CONT -x apache2")]),
    Situation("apache_hangs_for_good", f"{AGENTS}/pull/1057", APACHE_OCF, [run(NODE1, "pkill -STOP -x apache2")]),
    Situation("apache_reloads_20_times", f"{AGENTS}/pull/1210", APACHE_OCF,
              repeat(10, attempt(ACTIVE, f"kill -USR1 {APACHE_PID}"), sleep(0.7), attempt(ACTIVE, f"kill -HUP {APACHE_PID}"), sleep(0.7))),
    Situation("unit_reloads_for_12s", f"{PACEMAKER}/pull/1191", APP, [attempt(NODE1, "systemctl reload app")],
              prepare=[drop_in(BOTH, "app", "[Service]\nExecReload=/bin/sleep 12")]),
    Situation("reload_with_a_typo_that_is_corrected", "apache2ctl(8), graceful", APACHE_UNIT,
              [run(BOTH, f"echo Lisen 81 >{TYPO}"), attempt(NODE1, "systemctl reload apache2"), sleep(12), run(BOTH, f"rm {TYPO}")]),
    Situation("unit_starts_and_stops_slowly", "systemd.service(5), ExecStop=", APP, [move()],
              prepare=[drop_in(NODE1, "app", "[Service]\nExecStop=/bin/sleep 12"),
                       drop_in(NODE2, "app", "[Service]\nExecStartPre=/bin/sleep 8")]),
    Situation("unit_ignores_sigterm", "systemd.service(5), TimeoutStopSec=", APP, [move()],
              prepare=[drop_in(NODE1, "app", "[Service]\nEnvironment=IGNORE_SIGTERM=1\nTimeoutStopSec=10")]),
    Situation("stop_command_fails", "https://github.com/FRRouting/frr/issues/21776", APP, [move()],
              prepare=[drop_in(BOTH, "app", "[Service]\nExecStop=/bin/false")]),
    Situation("unit_moves_with_an_open_download", "apache2ctl(8), graceful", APACHE_UNIT, [open_download(), move()]),
    Situation("agent_moves_with_an_open_download", "systemd.kill(5), KillSignal=", APACHE_OCF, [open_download(), move()],
              prepare=[drop_in(BOTH, "apache2", "[Service]\nExecStop=\nKillSignal=SIGWINCH")]),
    Situation("unit_is_misconfigured_on_one_node", "apache2ctl(8), restart", APACHE_UNIT,
              [run(NODE1, f"echo Lisen 81 >{TYPO}"), attempt(NODE1, "systemctl restart apache2")], spare_node=False),
    Situation("agent_moves_to_a_misconfigured_node", f"{AGENTS}/issues/1556", APACHE_OCF,
              [run(NODE2, f"echo Lisen 81 >{TYPO}"), standby(NODE1), sleep(5), unstandby(NODE1)], spare_node=False),
    Situation("pid_file_is_removed", "https://github.com/cfengine/masterfiles/pull/2477", APACHE_OCF,
              [run(NODE1, "rm /run/apache2/apache2.pid"), sleep(12)]),
    Situation("systemd_restarts_the_unit_at_once", "systemd.service(5), Restart=", APP,
              repeat(4, attempt(ACTIVE, "pkill -KILL -x app"), sleep(3)), prepare=[drop_in(BOTH, "app", "[Service]\nRestart=always")]),
    Situation("systemd_restarts_the_unit_until_its_backend_returns", "systemd.service(5), RestartSec=", APP,
              [run(BOTH, "touch /run/app.fails"), kill_main(NODE1, "app"), sleep(3), run(BOTH, "rm /run/app.fails")],
              prepare=[drop_in(BOTH, "app", "[Service]\nRestart=on-failure\nRestartSec=2")]),
    Situation("socket_activates_the_unit_again", "systemd.socket(5)", APP_SOCKET,
              [kill_main(NODE1, "app"), sleep(3), attempt(NODE1, "systemctl stop app.service"), sleep(3), move()]),
    Situation("socket_activated_unit_crashes", "systemd.socket(5)", APP_SOCKET,
              repeat(6, attempt(ACTIVE, "pkill -KILL -x app"), sleep(3)), spare_node=False),
    # Pacemaker 2.1.5 cannot start a target as a resource, so the target is outside the cluster, and the umbrella is a service.
    Situation("target_of_the_unit_is_restarted", "systemd.unit(5), PartOf=", APP_IN_TARGET,
              [attempt(NODE1, "systemctl start site.target; systemctl restart site.target"), sleep(3),
               attempt(NODE1, "systemctl stop site.target; sleep 1; systemctl start site.target")]),
    Situation("umbrella_unit_moves_while_its_part_stops_slowly", "systemd.unit(5), PartOf=", APP_UMBRELLA, [move()],
              prepare=[drop_in(NODE1, "app", "[Service]\nExecStop=/bin/sleep 8")]),
    Situation("bound_units_move_four_times", "systemd.unit(5), BindsTo=", APP_AND_WORKER, repeat(4, move(), admin("crm_resource --wait")),
              prepare=[drop_in(BOTH, "app", "[Unit]\nBindsTo=worker.service")]),
    Situation("required_unit_is_restarted", "systemd.unit(5), Requires=", APP_AND_WORKER,
              repeat(4, attempt(ACTIVE, "systemctl restart app"), sleep(3)),
              prepare=[drop_in(BOTH, "worker", "[Unit]\nRequires=app.service\nAfter=app.service")]),
    Situation("file_system_is_busy_during_a_move", f"{AGENTS}/issues/1944", FILE_SYSTEM,
              [background(NODE1, "cd /srv/site && trap '' TERM && exec sleep 300"), sleep(1), move()]),
    Situation("file_system_has_a_bind_mount_during_a_move", f"{AGENTS}/pull/1721", FILE_SYSTEM,
              [run(NODE1, "mount --bind /srv/site /mnt"), move()]),
]

ADMINISTRATION = [
    Situation("systemctl_restart", "systemctl(1), restart", APACHE_UNIT,
              repeat(8, attempt(ACTIVE, "systemctl restart apache2"), sleep(3))),
    Situation("systemctl_stop_and_start", "systemctl(1), --job-mode=", APACHE_UNIT,
              each(("", "", "sleep 0.005;", "sleep 0.01;", "sleep 0.02;") * 2,
                   lambda gap: [attempt(ACTIVE, f"systemctl stop apache2; {gap} systemctl start apache2"), sleep(2.5)])),
    Situation("systemctl_start_while_the_cluster_stops_the_unit", "systemctl(1), --job-mode=", APP,
              [standby(NODE1), run(NODE1, "until [ $(systemctl is-active app) = deactivating ]; do sleep 0.1; done"),
               attempt(NODE1, "systemctl start app"), await_service(NODE2), unstandby(NODE1)],
              prepare=[drop_in(NODE1, "app", "[Service]\nExecStop=/bin/sleep 4")]),
    Situation("systemctl_restart_of_a_slow_unit", "systemctl(1), restart", APP, [attempt(NODE1, "systemctl restart app")],
              prepare=[drop_in(BOTH, "app", "[Service]\nExecStartPre=/bin/sleep 3\nExecStop=/bin/sleep 1")]),
    Situation("systemctl_stop_and_no_start", "systemctl(1), stop", APACHE_UNIT, [run(NODE1, "systemctl stop apache2")]),
    Situation("apache2ctl_stop_and_start_under_the_agent", "apache2ctl(8)", APACHE_OCF,
              [attempt(NODE1, "apache2ctl stop; sleep 2; apache2ctl start")]),
    Situation("systemctl_start_on_the_passive_node", "crm_resource(8), --refresh", APACHE_UNIT,
              [run(NODE2, "systemctl start apache2"), sleep(2), admin("crm_resource --refresh")], starts_second_copy=True),
    Situation("repair_and_start_by_hand_before_the_cleanup", "crm_resource(8), --cleanup", APACHE_UNIT,
              [run(BOTH, f"echo Lisen 81 >{TYPO}"), run(NODE1, "systemctl stop apache2"), sleep(30), run(BOTH, f"rm {TYPO}"),
               run(NODE1, "systemctl start apache2"), admin("crm_resource --cleanup")]),
    Situation("unit_is_masked_during_an_upgrade", "systemctl(1), mask", APACHE_UNIT,
              [attempt(NODE1, "systemctl mask --now apache2; sleep 2; systemctl unmask apache2; systemctl start apache2")]),
    Situation("apache_package_is_upgraded", "dpkg-reconfigure(8)", APACHE_UNIT,
              [run(BOTH, "rm -f /usr/sbin/policy-rc.d; DEBIAN_FRONTEND=noninteractive dpkg-reconfigure apache2")]),
    Situation("logs_are_rotated", "apache2ctl(8), graceful", APACHE_OCF,
              repeat(2, attempt(ACTIVE, "rm -f /usr/sbin/policy-rc.d; cd /var/log/apache2; for log in *.log; do mv $log $log.1; done; "
                                        "invoke-rc.d apache2 reload"), sleep(3))),
    Situation("daemon_reload_during_moves", "systemctl(1), daemon-reload", APACHE_UNIT,
              [background(BOTH, "for i in $(seq 12); do systemctl daemon-reload; sleep 0.5; done"), move(), move(), sleep(5)]),
    Situation("systemd_is_upgraded_during_moves", f"{PACEMAKER}/pull/3880", APACHE_UNIT,
              [background(BOTH, "for i in $(seq 10); do systemctl daemon-reexec; sleep 0.7; done"), move(), move(), sleep(5)]),
    Situation("dbus_restarts", f"{PACEMAKER}/pull/822", APACHE_UNIT, [run(BOTH, "systemctl restart dbus"), sleep(12)]),
    Situation("dbus_is_down_for_3s_during_a_move", "https://github.com/inverse-inc/packetfence/issues/2833", APACHE_UNIT,
              [run(NODE2, "systemctl stop dbus.socket dbus.service"), standby(NODE1), sleep(3),
               run(NODE2, "systemctl start dbus.socket dbus.service"), await_service(NODE2), unstandby(NODE1)]),
    Situation("cluster_manager_is_upgraded", "systemctl(1), restart", FILE_SYSTEM,
              [attempt(NODE1, "systemctl restart $MANAGER"), sleep(5), attempt(NODE2, "systemctl restart $MANAGER")]),
    Situation("corosync_is_upgraded", "systemd.unit(5), Requires=", APACHE_UNIT,
              [attempt(NODE1, "systemctl restart corosync"), sleep(8), attempt(NODE2, "systemctl restart corosync")]),
    Situation("corosync_is_asked_to_shut_down", "corosync-cfgtool(8), -H", APACHE_UNIT, [attempt(NODE1, "corosync-cfgtool -H"), sleep(8)]),
    Situation("standby_is_taken_back_at_once", "crm_standby(8)", FILE_SYSTEM,
              each((0, 0.1, 1), lambda seconds: [standby(ACTIVE), sleep(seconds), unstandby(BOTH), sleep(4)])),
    Situation("active_node_reboots", "systemctl(1), reboot", FILE_SYSTEM, [reboot(NODE1)], prepare=[start_at_boot()]),
    Situation("both_nodes_reboot", "votequorum(5), wait_for_all", APACHE_OCF, [reboot(BOTH)], prepare=[start_at_boot()]),
    Situation("node_reboots_while_the_service_starts_on_it", "systemctl(1), reboot", APP,
              [standby(NODE1), sleep(3), unstandby(NODE1), reboot(NODE2)],
              prepare=[start_at_boot(), drop_in(NODE2, "app", "[Service]\nExecStartPre=/bin/sleep 6")]),
    Situation("reboot_with_a_unit_after_multi_user_target", "systemd.unit(5), After=", APP, [reboot(NODE1)],
              prepare=[start_at_boot(), drop_in(BOTH, "app", "[Unit]\nAfter=multi-user.target")]),
]

MACHINE = [
    Situation("run_is_full_during_a_crash", "systemd.service(5), PIDFile=", APP,
              [fill(NODE1, "/run"), attempt(NODE1, "pkill -KILL -x app"), sleep(15), run(NODE1, "rm /run/filler")]),
    Situation("run_is_full_when_the_cluster_stops", "tmpfs(5), size", APACHE_UNIT,
              [fill(NODE1, "/run"), attempt(NODE1, "systemctl stop $MANAGER")], spare_node=False),
    Situation("var_is_full_during_moves", "https://github.com/ClusterLabs/PAF/issues/188", APACHE_UNIT,
              [fill(NODE1, "/small"), move(), move(), run(NODE1, "rm /small/filler")], prepare=[small_var(NODE1)]),
    Situation("var_is_full_on_both_nodes_during_a_crash", f"{PACEMAKER}/pull/453", APP,
              [fill(BOTH, "/small"), kill_main(NODE1, "app"), sleep(15), run(BOTH, "rm /small/filler")], prepare=[small_var(BOTH)]),
    Situation("shared_memory_is_full_during_a_move", f"{COROSYNC}/issues/358", APACHE_UNIT,
              [fill(NODE1, "/dev/shm"), move(), run(NODE1, "rm /dev/shm/filler")]),
    Situation("clock_steps_forward_a_day", "clock_gettime(2), CLOCK_REALTIME", APP,
              [step_clock(NODE1, 86400), sleep(3), kill_main(NODE1, "app")], prepare=[fake_clock()]),
    Situation("clock_steps_back_an_hour", "clock_gettime(2), CLOCK_REALTIME", APP,
              [step_clock(BOTH, -3600), sleep(3), kill_main(NODE1, "app")], prepare=[fake_clock()]),
    Situation("active_node_pauses_within_the_token_timeout", TOKEN, APACHE_OCF,
              each((0.5, 1, 1.5), lambda seconds: [pause(NODE1, seconds), sleep(4)])),
    Situation("active_node_pauses_for_20s", "https://github.com/seapath/meta-seapath/issues/25", FILE_SYSTEM, [pause(NODE1, 20)],
              fencings=1),
    Situation("both_nodes_pause_for_25s", "cgroups(7), freezer", APACHE_OCF, [pause(BOTH, 25)], fencings=1),
    Situation("active_node_gets_a_fifth_of_the_processor", f"{PACEMAKER}/pull/822", APACHE_OCF, [stutter(NODE1, 20)]),
    Situation("memory_runs_out", "proc(5), oom_score", APACHE_OCF, [memory_pressure(NODE1, 15)]),
    Situation("bmc_takes_12s_to_power_off", "fence_ipmilan(8), --power-timeout", FILE_SYSTEM, [freeze(NODE1), slow_power_off(NODE1, 12)],
              fencings=1),
    Situation("bmc_restarts_while_its_node_is_down", "https://github.com/ClusterLabs/fence-agents/pull/266", APACHE_UNIT,
              [lose_power(NODE1), bmc_restarts(NODE1, 25)], fencings=1),
    Situation("corosync_crashes_on_the_active_node", f"{PACEMAKER}/pull/1773", FILE_SYSTEM, [kill_main(NODE1, "corosync"), sleep(15)],
              fencings=1),
    Situation("cluster_manager_crashes_on_the_active_node", f"{PACEMAKER}/pull/333", APACHE_UNIT, [kill_main(NODE1, "$MANAGER"), sleep(5)]),
    Situation("token_of_30s_and_a_pause_of_20s", TOKEN, APACHE_OCF, [pause(NODE1, 20)], nodes=SLOW_TOKEN),
    Situation("token_of_30s_and_a_crash_while_the_peer_is_cut_off", TOKEN, APP,
              [link(NODE2, HEARTBEAT, "down"), sleep(1), kill_main(NODE1, "app"), sleep(14), link(NODE2, HEARTBEAT, "up")],
              nodes=SLOW_TOKEN),
    Situation("token_of_30s_and_the_passive_node_loses_power", "corosync.conf(5), consensus", APACHE_OCF, [lose_power(NODE2), sleep(70)],
              nodes=SLOW_TOKEN, fencings=1),
]

SITUATIONS = {situation.name: situation for situation in NETWORK + THE_SERVICE + ADMINISTRATION + MACHINE}
