# SPDX-License-Identifier: Apache-2.0
foreach(script one_host many_clusters)
  add_test(NAME component_page_${script} COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/${script}.py ${CMAKE_BINARY_DIR}
    BUILD_DEPENDS product)
  mainstay_describe_tests(component_page_${script} LABEL component TIMEOUT 300 COST 20)
endforeach()
