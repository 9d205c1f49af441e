// SPDX-License-Identifier: Apache-2.0
// Every path and name that differs between distributions. tests/tidy refuses them in other files.
//
// Nothing detects the distribution: a user of a list takes the entries that exist on the host. The
// nodes of a cluster may differ, so a path from here must never be sent to another node.
#pragma once

#include <array>
#include <string_view>

namespace mainstay::distributions {

/// The settings of Pacemaker and of sbd, on Debian and on the others.
inline constexpr std::array kPacemakerSettings = {"/etc/default/pacemaker",
                                                  "/etc/sysconfig/pacemaker"};
inline constexpr std::array kSbdSettings = {"/etc/default/sbd", "/etc/sysconfig/sbd"};

/// A shell command that lists the installed packages.
inline constexpr const char* kListPackages = "dpkg-query -W 2>/dev/null || rpm -qa | sort";

/// A package manager holds a record lock on one of these files while it changes packages.
inline constexpr std::array kPackageLocks = {"/var/lib/dpkg/lock-frontend", "/var/lib/dpkg/lock",
                                             "/var/lib/rpm/.rpm.lock",
                                             "/usr/lib/sysimage/rpm/.rpm.lock"};

/// The names of routing tables and protocols. Newer versions of iproute2 install the second.
inline constexpr std::array kRouteNameDirectories = {"/etc/iproute2", "/usr/share/iproute2"};

struct WebServer {
  const char* config_file;
  const char* unit;
  const char* pid_file;  ///< with that configuration
};

/// Has the scripts of Debian's packages. Unlike those of RPMs, they also start a stopped unit.
inline constexpr const char* kPackageScripts = "/var/lib/dpkg/info";

/// SUSE, Debian and Enterprise Linux, in the order in which the OCF script looks for them.
inline constexpr auto kWebServers = std::to_array<WebServer>({
    {"/etc/apache2/httpd.conf", "apache2.service", "/run/httpd.pid"},
    {"/etc/apache2/apache2.conf", "apache2.service", "/run/apache2/apache2.pid"},
    {"/etc/httpd/conf/httpd.conf", "httpd.service", "/run/httpd/httpd.pid"},
});
inline constexpr std::array kWebServerPrograms = {
    "/sbin/httpd2",    "/usr/sbin/httpd2", "/usr/sbin/apache2",           "/sbin/httpd",
    "/usr/sbin/httpd", "/usr/sbin/apache", "/opt/IBMHTTPServer/bin/httpd"};
/// The script's default of `envfiles`, which Debian's unit reads too.
inline constexpr const char* kWebServerEnvironment = "/etc/apache2/envvars";

/// The defaults of Debian's mysql script. Those of the installed script replace them.
inline constexpr const char* kMysqlConfig = "/etc/mysql/my.cnf";
inline constexpr const char* kMysqlPidFile = "/var/run/mysqld/mysqld.pid";
inline constexpr const char* kMysqlSocket = "/var/run/mysqld/mysqld.sock";

/// The redis script takes the first if it exists, and otherwise the second.
inline constexpr std::array kRedisConfigs = {"/etc/redis.conf", "/etc/redis/redis.conf"};

/// Formats with the major version: Debian, the PostgreSQL project's RPMs, and Enterprise Linux.
inline constexpr std::array kPostgresqlPrograms = {"/usr/lib/postgresql/{}/bin",
                                                   "/usr/pgsql-{}/bin", "/usr/bin"};
/// Debian keeps the configuration of each database in MAJOR/NAME below this directory, and its log
/// in postgresql-MAJOR-NAME.log in the next one.
inline constexpr const char* kPostgresqlConfigurations = "/etc/postgresql";
inline constexpr const char* kPostgresqlLogs = "/var/log/postgresql";
/// Debian's default for the data is MAJOR/NAME below this directory.
inline constexpr const char* kPostgresqlData = "/var/lib/postgresql";

/// mainstay-pacemaker-compat has this program. Its pacemaker.service runs mainstayd.
inline constexpr const char* kPacemakerUnitOfCompat = "/usr/libexec/pacemaker/pacemaker-unit";

/// Prefixes of the units without which a host cannot boot, be reached or join its cluster.
inline constexpr auto kUnitsOfTheHost = std::to_array<std::string_view>({"auditd.",
                                                                         "chrony.",
                                                                         "chronyd.",
                                                                         "corosync.",
                                                                         "corosync-qdevice.",
                                                                         "cron.",
                                                                         "crond.",
                                                                         "dbus.",
                                                                         "dbus-",
                                                                         "default.",
                                                                         "firewalld.",
                                                                         "getty@",
                                                                         "iscsid.",
                                                                         "mainstayd.",
                                                                         "mainstay-",
                                                                         "multi-user.",
                                                                         "multipathd.",
                                                                         "network.",
                                                                         "network-",
                                                                         "networking.",
                                                                         "NetworkManager",
                                                                         "nftables.",
                                                                         "ntp.",
                                                                         "ntpd.",
                                                                         "ntpsec.",
                                                                         "open-iscsi.",
                                                                         "pacemaker",
                                                                         "pcsd.",
                                                                         "polkit.",
                                                                         "rpcbind.",
                                                                         "rsyslog.",
                                                                         "sbd.",
                                                                         "serial-getty@",
                                                                         "ssh.",
                                                                         "sshd.",
                                                                         "sssd.",
                                                                         "systemd-fsck",
                                                                         "systemd-journald.",
                                                                         "systemd-logind.",
                                                                         "systemd-networkd",
                                                                         "systemd-resolved.",
                                                                         "systemd-timesyncd.",
                                                                         "systemd-udevd."});

struct UnitOfAgent {
  std::string_view agent;
  const char* unit;
  /// The unit runs the resource's own instance if this parameter is not set, or has a value of the
  /// list. Null: that is unknown.
  const char* parameter = nullptr;
  std::array<std::string_view, 2> values = {};
};

/// These agents start their daemon through its unit. All others run it themselves.
inline constexpr auto kAgentsWithUnits = std::to_array<std::string_view>({"apache", "nfsserver"});

/// The units that start the same daemon as an OCF agent.
inline constexpr auto kUnitsOfAgents = std::to_array<UnitOfAgent>({
    {"apache", "apache2", "configfile", {"/etc/apache2/apache2.conf", "/etc/apache2/httpd.conf"}},
    {"apache", "httpd", "configfile", {"/etc/httpd/conf/httpd.conf"}},
    {"nginx", "nginx", "configfile", {"/etc/nginx/nginx.conf"}},
    {"mysql", "mariadb", "datadir", {"/var/lib/mysql"}},
    {"mysql", "mysqld", "datadir", {"/var/lib/mysql"}},
    {"mariadb", "mariadb", "datadir", {"/var/lib/mysql"}},
    {"galera", "mariadb", "datadir", {"/var/lib/mysql"}},
    {"pgsql", "postgresql"},
    {"postgresql", "postgresql"},
    // The PostgreSQL project's RPMs have a unit for each major version.
    {"postgresql", "postgresql-15"},
    {"postgresql", "postgresql-16"},
    {"postgresql", "postgresql-17"},
    {"postgresql", "postgresql-18"},
    {"postgresql", "postgresql-19"},
    {"postgresql", "postgresql-20"},
    {"redis", "redis-server", "config", {kRedisConfigs[0], kRedisConfigs[1]}},
    {"redis", "redis", "config", {kRedisConfigs[0], kRedisConfigs[1]}},
    {"nfsserver", "nfs-server", ""},
    {"drbd", "drbd"},
});

}  // namespace mainstay::distributions
