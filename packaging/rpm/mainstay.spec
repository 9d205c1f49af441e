# SPDX-License-Identifier: Apache-2.0
# For Enterprise Linux (with EPEL and the HighAvailability and CRB repositories) and Fedora: `packaging/build source`, then
#   rpmbuild -ba --define "_sourcedir $PWD/out" packaging/rpm/mainstay.spec
# Where the macros of those systems are missing, as with Debian's rpm, those below do.
%bcond_without check

# Who builds the same source twice gets the same packages.
%global source_date_epoch_from_changelog 1
%global clamp_mtime_to_source_date_epoch 1
%global use_source_date_epoch_as_buildtime 1
%{!?_buildhost: %global _buildhost localhost}

%if %{undefined cmake}
%global debug_package %{nil}
%global __cmake_builddir %{?mainstay_build}%{!?mainstay_build:build/rpm}
# With --build-in-place, rpm 4.20 enters the tree through a symbolic link, which CMake must not record.
%global cmake cd -P . && cmake --preset release -B %{__cmake_builddir}
%global cmake_build cmake --build %{__cmake_builddir} %{?_smp_mflags}
%global cmake_install DESTDIR=%{buildroot} cmake --install %{__cmake_builddir} --strip >/dev/null
%endif
%if %{undefined systemd_post}
%global _unitdir %{_prefix}/lib/systemd/system
%global _systemdgeneratordir %{_prefix}/lib/systemd/system-generators
%global _sysusersdir %{_usr}/lib/sysusers.d
%global _tmpfilesdir %{_usr}/lib/tmpfiles.d
%define systemd_post() if [ -d /run/systemd/system ]; then systemctl daemon-reload; fi
%define systemd_preun() if [ "$1" = 0 ] && [ -d /run/systemd/system ]; then systemctl --no-reload disable --now %*; fi
%define systemd_postun_with_restart() if [ -d /run/systemd/system ]; then systemctl daemon-reload; [ "$1" = 0 ] || systemctl try-restart %* || :; fi
%endif

%global runtime_drop_ins /run/systemd/system/mainstayd.service.d
%global selinux_module %{_datadir}/selinux/packages/targeted/mainstay.cil
%global selinux_relabel if selinuxenabled; then load_policy && restorecon -iR %{_sbindir}/mainstayd %{_sbindir}/mainstay-remoted %{_unitdir}/mainstayd.service %{_unitdir}/mainstay-remoted.service /var/lib/mainstay /run/mainstay; fi

Name:           mainstay
Version:        0.6.0
Release:        1%{?dist}
Summary:        High-availability cluster resource manager
License:        Apache-2.0
Source0:        %{name}-%{version}.tar.gz

%if %{defined fedora}
BuildRequires:  cmake >= 4.4, gcc-c++ >= 16
%endif
# Enterprise Linux has older packages of these two, so the build takes them from PATH. Its annobin plugin fits only its own GCC.
%if %{defined rhel}
%global __cmake cmake
%undefine _annotated_build
%endif
%if %{defined fedora} || %{defined rhel}
BuildRequires:  cmake, gcc-c++, ninja-build, systemd-rpm-macros
BuildRequires:  boost-devel >= 1.74, cli11-devel, json-devel, pugixml-devel, sdbus-cpp-devel, yaml-cpp-devel
BuildRequires:  bzip2-devel, corosynclib-devel, libcap-ng-devel, libmount-devel, libnl3-devel, nettle-devel, OpenIPMI-devel, openssl-devel >= 3, pam-devel, systemd-devel
BuildRequires:  libpq-devel, libvirt-devel, mariadb-connector-c-devel
%if %{with check}
BuildRequires:  gtest-devel, gmock-devel, google-benchmark-devel, python3
%endif
%endif

# The package contains a private C++ runtime if the distribution's is too old. %%define looks for it only after the installation.
%global runtime %{_usr}/lib/mainstay/runtime
%global __provides_exclude_from ^%{runtime}/
%define private_libraries %(for file in %{buildroot}%{runtime}/*; do [ ! -e "$file" ] || printf '|^%%s' "${file##*/}"; done | sed 's/+/[+]/g')
# Only an alert agent is written in Python.
%define __requires_exclude ^/usr/bin/python3$%{private_libraries}
%{?systemd_requires}
Requires:       bzip2, dbus, diffutils, iproute, openssh-clients, systemd, tar
# The suggestion makes dnf prefer corosync.
Requires:       (corosync or mainstay-remote)
Suggests:       corosync
Recommends:     fence-agents-all, python3, resource-agents
Recommends:     (mainstay-selinux if selinux-policy-targeted)
Suggests:       booth-site, corosync-qdevice, mainstay-agent-libvirt, mainstay-agent-mariadb, mainstay-agent-postgresql, mainstay-doc

%description
mainstay starts and monitors resources on a Linux cluster, recovers them after
a failure, and fails them over when a node is lost. It replaces Pacemaker, pcs
and pcsd, and uses the same CIB and command syntax. Existing OCF and fence
agents run unmodified. It runs on corosync, or standalone on a single node.

%package remote
Summary:        Remote and guest node service for mainstay clusters
BuildArch:      noarch
Requires:       mainstay >= %{version}

%description remote
The service mainstay-remoted, with which a host or virtual machine runs the
resources of a mainstay cluster without corosync. It replaces pacemaker-remote.

%package agent-postgresql
Summary:        PostgreSQL agent for mainstay
Requires:       mainstay%{?_isa} = %{version}-%{release}

%description agent-postgresql
ocf:mainstay:postgresql runs PostgreSQL with synchronous replication, fails
over without losing an acknowledged commit, and repairs a failed node by
itself. A second plugin runs the recurring monitors of ocf:heartbeat:pgsql with
libpq.

%package agent-mariadb
Summary:        MariaDB and MySQL monitoring plugin for mainstay
Requires:       mainstay%{?_isa} = %{version}-%{release}

%description agent-mariadb
Runs the recurring monitors of ocf:heartbeat:mysql with libmariadb while the
server is healthy, and reports the replication state of ocf:heartbeat:mariadb.
The OCF scripts run all other actions and decide every failure.

%package agent-libvirt
Summary:        Libvirt monitoring plugin for mainstay
Requires:       mainstay%{?_isa} = %{version}-%{release}

%description agent-libvirt
Watches the virtual machines of ocf:heartbeat:VirtualDomain, and runs their
recurring monitors while they are healthy. The OCF script runs all other
actions and decides every failure.

%package selinux
Summary:        SELinux file contexts for mainstay
BuildArch:      noarch
Requires:       selinux-policy-targeted
Requires(post): libselinux-utils, policycoreutils, selinux-policy-targeted
Requires(postun): libselinux-utils, policycoreutils

%description selinux
Runs mainstayd in the SELinux domain of cluster managers, so that the services
that resource agents start enter their own confined domains.

%package devel
Summary:        Header and CMake package for writing resource agents for mainstay

%description devel
The C++ header and the CMake package for building native resource agents as
mainstay plugins.

%package doc
Summary:        Documentation of the mainstay cluster resource manager
BuildArch:      noarch

%description doc
The manual in Markdown: guides, concepts, operations, troubleshooting, and the
reference of commands, options, agents, log messages and the REST API.

%package pacemaker-compat
Summary:        Pacemaker compatibility tools for mainstay clusters
BuildArch:      noarch
Requires:       mainstay >= %{version}
# mainstay creates the group haclient.
Requires(pre):  mainstay >= %{version}
# crmsh looks up names in the schemas. This package cannot contain them, because sbd and DLM require the original package.
Requires:       (pacemaker-schemas if crmsh)
# pcs 0.12 requires Pacemaker 3, and the pcs 0.11 of Enterprise Linux 9 refuses it.
%if 0%{?rhel} >= 10 || 0%{?fedora} >= 42
%global pacemaker 3.0.0
%else
%global pacemaker 2.1.5
%endif
Provides:       pacemaker = %{pacemaker}, pacemaker-cli = %{pacemaker}, pcmk-cluster-manager = %{pacemaker}
Provides:       pacemaker-ticket-support = 2.0
Conflicts:      pacemaker, pacemaker-cli, pacemaker-remote

%description pacemaker-compat
Installs Pacemaker's command-line tools, systemd unit and directories, backed
by mainstay. With them, pcs, crmsh and scripts that were written for Pacemaker
work unmodified on a mainstay cluster.

%package pcs
Summary:        mainstay under the names pcs and pcsd
BuildArch:      noarch
Requires:       mainstay >= %{version}
# Tutorials also use crm_verify and pacemaker.service. This is a weak dependency, because a node may keep Pacemaker.
Recommends:     mainstay-pacemaker-compat
Provides:       pcs = 0.11
Conflicts:      pcs

%description pcs
Installs the mainstay command as pcs, and the API server as pcsd.service, so
that existing tutorials and scripts work.

%prep
%setup -q

%build
# Fedora has merged /usr/sbin into /usr/bin.
%cmake -DCMAKE_BUILD_TYPE=Release -DCMAKE_INSTALL_LIBDIR=%{_lib} -DCMAKE_INSTALL_SBINDIR=%{basename:%{_sbindir}}
%cmake_build --target product

%install
%cmake_install
DESTDIR=%{buildroot} cmake --install %{__cmake_builddir} --component pacemaker-compat >/dev/null
rm -r %{buildroot}%{_datadir}/pacemaker
echo %{pacemaker} >%{buildroot}%{_libexecdir}/mainstay/pacemaker-version
install -d %{buildroot}%{_usr}/lib/ocf/resource.d/pacemaker
install -D -p -m 644 packaging/selinux/mainstay.cil %{buildroot}%{selinux_module}
# CMake selects the file by the system on which it runs.
install -p -m 644 packaging/pam/redhat %{buildroot}%{_sysconfdir}/pam.d/mainstay
install -p -m 644 packaging/pcs/pcsd.service %{buildroot}%{_unitdir}
ln -s ../bin/mainstay %{buildroot}%{_sbindir}/pcs
ln -s ../bin/mainstay %{buildroot}%{_sbindir}/pcsd
ln -s mainstay.8 %{buildroot}%{_mandir}/man8/pcs.8
ln -s mainstayd.8 %{buildroot}%{_mandir}/man8/pcsd.8

%if %{with check}
%check
%cmake_build --target tests-of-package
ctest --test-dir %{__cmake_builddir} --output-on-failure %{?_smp_mflags} -L '^package$'
%endif

%pre -f packaging/refuse-old-daemon
%pre remote -f packaging/refuse-old-daemon
%pre agent-postgresql -f packaging/refuse-old-daemon
%pre agent-mariadb -f packaging/refuse-old-daemon
%pre agent-libvirt -f packaging/refuse-old-daemon
%pre pacemaker-compat -f packaging/refuse-old-daemon
%pre pcs -f packaging/refuse-old-daemon

%post
systemd-sysusers mainstay.conf
systemd-tmpfiles --create mainstay.conf || :
%systemd_post mainstayd.service mainstay-gate.socket mainstay-metrics.socket mainstay-checks.socket

%preun
%systemd_preun mainstay-gate.socket mainstay-metrics.socket mainstay-checks.socket mainstayd.service
if [ "$1" = 0 ] && [ -d /run/systemd/system ]; then
  systemctl stop mainstay-session.socket mainstay-journals.socket mainstay-operations.socket mainstay-resources.target
fi

%postun
if [ "$1" = 0 ]; then
  rm -rf /run/mainstay-gate /run/mainstay/start-by-hand* %{_sysconfdir}/mainstay/guarded-units /run/systemd/system/*.d/zzz-mainstay.conf
  # As what resources were started is kept where they run on.
  rm -f /run/mainstay/mainstayd.lock /run/mainstay/restart-record /run/mainstay/plugin-inventory
  rmdir /run/mainstay/actions /run/mainstay/started /run/mainstay/processes /run/mainstay 2>/dev/null || :
fi
# After a downgrade to 0.5.0.
[ -e %{_libexecdir}/mainstay/mainstay-guard ] || rm -f %{_sysconfdir}/mainstay/guarded-units
# Resources run on.
%systemd_postun_with_restart mainstayd.service mainstay-gate.service
if systemctl --quiet is-active mainstay-remoted.service; then
%systemd_postun_with_restart mainstay-remoted.service
fi

%post remote
%systemd_post mainstay-remoted.service

%preun remote
%systemd_preun mainstay-remoted.service

%postun remote
if [ -d /run/systemd/system ]; then
  systemctl daemon-reload
fi

%post selinux
semodule --noreload --store targeted --priority 200 --install %{selinux_module} || exit
%{selinux_relabel}

%postun selinux
if [ "$1" = 0 ]; then
  semodule --noreload --store targeted --priority 200 --remove mainstay || :
  %{selinux_relabel} || :
fi

%triggerun pacemaker-compat -- pacemaker
# In `dnf swap`, the script of Pacemaker's package disables and stops pacemaker.service after this package has replaced the unit.
# That would also disable and stop mainstayd, so the unit and the drop-in that links the two are masked.
# $1 is 0 if this package is the one that is removed.
if [ "$1" != 0 ] && [ -d /run/systemd/system ]; then
  mkdir -p %{runtime_drop_ins}
  ln -sf /dev/null %{runtime_drop_ins}/mainstayd-is-pacemaker.conf
  systemctl --quiet mask --runtime pacemaker.service || :
fi

%posttrans pacemaker-compat
if [ -d /run/systemd/system ]; then
  systemctl --quiet --no-reload unmask --runtime pacemaker.service
  rm -f %{runtime_drop_ins}/mainstayd-is-pacemaker.conf
  systemctl daemon-reload
  systemctl start var-lib-pacemaker-cib.mount || :
  # Either of the two enables the other.
  if systemctl --quiet is-enabled mainstayd.service pacemaker.service; then
    systemctl --quiet enable pacemaker.service || :
  fi
  # It is active where mainstayd is. The job mode keeps the restart from reaching mainstayd.
  if systemctl --quiet is-active mainstayd.service; then
    systemctl --no-block --job-mode=ignore-requirements restart pacemaker.service
  fi
fi

%preun pacemaker-compat
# The unit is not stopped: mainstayd, and the resources with it, would be.
if [ "$1" = 0 ] && [ -d /run/systemd/system ]; then
  # mainstayd is disabled with it, and is to start at boot as before.
  if systemctl --quiet is-enabled mainstayd.service pacemaker.service; then
    systemctl --quiet --no-reload disable pacemaker.service
    systemctl --quiet --no-reload add-wants multi-user.target mainstayd.service
  fi
  # After a takeover, the unit's other processes belong to resources.
  systemctl kill --kill-who=main pacemaker.service 2>/dev/null || :
  systemctl stop var-lib-pacemaker-cib.mount || :
fi

%postun pacemaker-compat
if [ -d /run/systemd/system ]; then
  systemctl daemon-reload
fi

%post pcs
if [ -d /run/systemd/system ]; then
  systemctl daemon-reload
fi

%preun pcs
%systemd_preun pcsd.service

%files
%license LICENSE
%dir %{_sysconfdir}/mainstay
%config(noreplace) %{_sysconfdir}/mainstay/mainstay.conf
%config(noreplace) %{_sysconfdir}/pam.d/mainstay
%{_sbindir}/mainstayd
# Cluster nodes run it in the containers of bundles.
%{_sbindir}/mainstay-remoted
%{_bindir}/mainstay
%{_libexecdir}/mainstay
%exclude %{_libexecdir}/mainstay/pacemaker-version
%dir %{_usr}/lib/ocf
%dir %{_usr}/lib/ocf/resource.d
%{_usr}/lib/ocf/resource.d/mainstay
%dir %{_usr}/lib/mainstay
%{runtime}
%dir %{_libdir}/mainstay
%{_libdir}/mainstay/agents
%exclude %{_libdir}/mainstay/agents/pgsql.so
%exclude %{_libdir}/mainstay/agents/postgresql.so
%exclude %{_usr}/lib/ocf/resource.d/mainstay/postgresql
%exclude %{_libdir}/mainstay/agents/mariadb.so
%exclude %{_libdir}/mainstay/agents/mysql.so
%exclude %{_libdir}/mainstay/agents/virtualdomain.so
%{_unitdir}/mainstayd.service
%{_unitdir}/mainstay-gate.service
%{_unitdir}/mainstay-gate.socket
%{_unitdir}/mainstay-session.socket
%{_unitdir}/mainstay-journals.socket
%{_unitdir}/mainstay-journals@.service
%{_unitdir}/mainstay-operations.socket
%{_unitdir}/mainstay-operations@.service
%{_unitdir}/mainstay-session@.service
%{_unitdir}/mainstay-checks.socket
%{_unitdir}/mainstay-checks.service
%{_unitdir}/mainstay-metrics.socket
%{_unitdir}/mainstay-metrics@all.service
%{_unitdir}/mainstay-metrics@.service
%{_unitdir}/mainstay-resources.target
%{_systemdgeneratordir}/mainstay-generator
%{_sysusersdir}/mainstay.conf
%{_tmpfilesdir}/mainstay.conf
%dir %{_usr}/lib/firewalld
%dir %{_usr}/lib/firewalld/services
%{_usr}/lib/firewalld/services/mainstay*.xml
# A host without these shells does not have their folders.
%dir %{_datadir}/bash-completion
%dir %{_datadir}/bash-completion/completions
%dir %{_datadir}/fish
%dir %{_datadir}/fish/vendor_completions.d
%dir %{_datadir}/zsh
%dir %{_datadir}/zsh/site-functions
%{_datadir}/bash-completion/completions/mainstay
%{_datadir}/fish/vendor_completions.d/mainstay.fish
%{_datadir}/zsh/site-functions/_mainstay
%{_datadir}/mainstay
%{_mandir}/man5/mainstay*.5*
%{_mandir}/man8/mainstay*.8*
%exclude %{_mandir}/man8/mainstay-pacemaker-compat.8*
# The cluster's configuration is written here, and stays when the package is removed. Its group is made by %%post.
%dir %attr(0750, root, root) %verify(not group) /var/lib/mainstay

%files remote
%{_unitdir}/mainstay-remoted.service
%dir %{_unitdir}/mainstayd.service.d
%{_unitdir}/mainstayd.service.d/not-on-remote-node.conf

%files agent-postgresql
%{_libdir}/mainstay/agents/pgsql.so
%{_libdir}/mainstay/agents/postgresql.so
%{_usr}/lib/ocf/resource.d/mainstay/postgresql

%files agent-mariadb
%{_libdir}/mainstay/agents/mariadb.so
%{_libdir}/mainstay/agents/mysql.so

%files agent-libvirt
%{_libdir}/mainstay/agents/virtualdomain.so

%files selinux
%dir %{_datadir}/selinux/packages/targeted
%{selinux_module}

%files devel
%{_includedir}/mainstay
%dir %{_libdir}/cmake
%{_libdir}/cmake/mainstay

%files doc
%{_docdir}/mainstay

%files pacemaker-compat
%{_sbindir}/attrd_updater
%{_sbindir}/cibadmin
%{_sbindir}/cibsecret
%{_sbindir}/crm*
%{_sbindir}/iso8601
%{_sbindir}/pacemakerd
%{_sbindir}/stonith_admin
%{_usr}/lib/pacemaker
%{_libexecdir}/pacemaker
%dir %{_libexecdir}/mainstay
%{_libexecdir}/mainstay/pacemaker-version
# Booth installs its agent here.
%dir %{_usr}/lib/ocf/resource.d/pacemaker
%dir %{_unitdir}/mainstayd.service.d
%{_unitdir}/mainstayd.service.d/mainstayd-is-pacemaker.conf
%{_unitdir}/pacemaker_remote.service
%{_unitdir}/multi-user.target.wants/var-lib-pacemaker-cib.mount
%{_unitdir}/pacemaker.service
%{_unitdir}/var-lib-pacemaker-cib.mount
%{_mandir}/man8/mainstay-pacemaker-compat.8*
%{_mandir}/man8/attrd_updater.8*
%{_mandir}/man8/cibadmin.8*
%{_mandir}/man8/cibsecret.8*
%{_mandir}/man8/crm*.8*
%{_mandir}/man8/iso8601.8*
%{_mandir}/man8/pacemaker*.8*
%{_mandir}/man8/stonith_admin.8*
%{_mandir}/man8/var-lib-pacemaker-cib.8*
# These directories can contain keys and passwords that Pacemaker has left.
%dir %attr(0750, root, haclient) %{_sysconfdir}/pacemaker
%dir %attr(0750, root, haclient) /var/lib/pacemaker
%dir %attr(0750, root, haclient) /var/lib/pacemaker/pengine
# Covered by a mount of the cluster's configuration, to which an upgrade applies these attributes.
%dir %attr(0750, root, haclient) %verify(not mode user group) /var/lib/pacemaker/cib

%files pcs
%{_sbindir}/pcs
%{_sbindir}/pcsd
%{_unitdir}/pcsd.service
%{_mandir}/man8/pcs*.8*

%changelog
* Sat Jan 09 2027 mainstay maintainers <maintainers@mainstay.invalid> - 0.6.0-1
- Supports a rolling upgrade from 0.5.0. Upgrade an older cluster through 0.5.0, or stop it on all nodes first.
* Fri Jan 01 2027 mainstay maintainers <maintainers@mainstay.invalid> - 0.5.0-1
- Native agent ocf:mainstay:postgresql, and the property self-healing. Recovers from outages of links and devices without a cleanup.
- The fast profile sets corosync's ping timers. Run `cluster profile fast` again.
- Building requires GCC 16 and CMake 4.4. Plugins still require only C++20.
- Supports rolling upgrades from 0.1.0, 0.2.0, 0.3.0 and 0.4.0.
* Tue Dec 29 2026 mainstay maintainers <maintainers@mainstay.invalid> - 0.4.0-1
- Safety fixes in the runtime and in native agents. Supports rolling upgrades from 0.1.0, 0.2.0 and 0.3.0.
* Sat Dec 26 2026 mainstay maintainers <maintainers@mainstay.invalid> - 0.3.0-1
- Safety fixes in fencing, joining and the acknowledgement of changes. Supports rolling upgrades from 0.1.0 and 0.2.0.
* Thu Dec 24 2026 mainstay maintainers <maintainers@mainstay.invalid> - 0.2.0-1
- See the commits of the source.
