# SPDX-License-Identifier: Apache-2.0
mainstay_library(report
  SOURCES graph_dot.cpp graph_xml.cpp history_view.cpp history_xml.cpp interval_text.cpp node_text.cpp score_text.cpp
          status_collectives.cpp status_text.cpp status_xml.cpp transition_text.cpp xml_lines.cpp
  DEPENDS mainstay_base mainstay_model PkgConfig::pugixml)
