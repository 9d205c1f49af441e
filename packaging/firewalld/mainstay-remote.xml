<?xml version="1.0" encoding="utf-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<service>
  <short>mainstay remote node</short>
  <description>The port on which a remote or guest node accepts the connection from its cluster.</description>
  <port protocol="tcp" port="3121"/>
</service>
