<?xml version="1.0" encoding="utf-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<service>
  <short>mainstay checks</short>
  <description>The checks with which load balancers find the resources of a mainstay node. This port requires no login.</description>
  <port protocol="tcp" port="9665"/>
</service>
