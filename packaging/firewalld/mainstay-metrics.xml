<?xml version="1.0" encoding="utf-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<service>
  <short>mainstay metrics</short>
  <description>The Prometheus metrics of a mainstay node. This port requires no login.</description>
  <port protocol="tcp" port="9664"/>
</service>
