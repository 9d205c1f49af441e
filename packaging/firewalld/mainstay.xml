<?xml version="1.0" encoding="utf-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<service>
  <short>mainstay cluster</short>
  <description>The ports of a mainstay cluster: corosync, the API server and web UI, the quorum server, Booth and DLM.</description>
  <port protocol="udp" port="5405-5412"/>
  <port protocol="tcp" port="2224"/>
  <port protocol="tcp" port="5403"/>
  <port protocol="tcp" port="9929"/>
  <port protocol="udp" port="9929"/>
  <port protocol="tcp" port="21064"/>
</service>
