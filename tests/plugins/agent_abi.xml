<abi-corpus version='2.1' architecture='elf-amd-x86_64'>
  <elf-variable-symbols>
    <elf-symbol name='agent_exit_code' size='4' type='object-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='agent_log_severity' size='4' type='object-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='agent_table' size='8' type='object-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
  </elf-variable-symbols>
  <abi-instr address-size='64' path='agent_abi.cpp' language='LANG_C_plus_plus_14'>
    <type-decl name='bool' size-in-bits='8' id='type-id-1'/>
    <type-decl name='char' size-in-bits='8' id='type-id-2'/>
    <type-decl name='int' size-in-bits='32' id='type-id-3'/>
    <type-decl name='long int' size-in-bits='64' id='type-id-4'/>
    <typedef-decl name='__int32_t' type-id='type-id-3' id='type-id-5'/>
    <typedef-decl name='__int64_t' type-id='type-id-4' id='type-id-6'/>
    <typedef-decl name='__uint32_t' type-id='type-id-7' id='type-id-8'/>
    <typedef-decl name='__uint64_t' type-id='type-id-9' id='type-id-10'/>
    <typedef-decl name='int32_t' type-id='type-id-5' id='type-id-11'/>
    <typedef-decl name='int64_t' type-id='type-id-6' id='type-id-12'/>
    <typedef-decl name='uint32_t' type-id='type-id-8' id='type-id-13'/>
    <typedef-decl name='uint64_t' type-id='type-id-10' id='type-id-14'/>
    <type-decl name='unnamed-enum-underlying-type-32' is-anonymous='yes' size-in-bits='32' alignment-in-bits='32' id='type-id-15'/>
    <type-decl name='unsigned int' size-in-bits='32' id='type-id-7'/>
    <type-decl name='unsigned long int' size-in-bits='64' id='type-id-9'/>
    <pointer-type-def type-id='type-id-2' size-in-bits='64' id='type-id-16'/>
    <qualified-type-def type-id='type-id-2' const='yes' id='type-id-17'/>
    <pointer-type-def type-id='type-id-17' size-in-bits='64' id='type-id-18'/>
    <qualified-type-def type-id='type-id-19' const='yes' id='type-id-20'/>
    <pointer-type-def type-id='type-id-20' size-in-bits='64' id='type-id-21'/>
    <qualified-type-def type-id='type-id-22' const='yes' id='type-id-23'/>
    <pointer-type-def type-id='type-id-23' size-in-bits='64' id='type-id-24'/>
    <qualified-type-def type-id='type-id-25' const='yes' id='type-id-26'/>
    <pointer-type-def type-id='type-id-26' size-in-bits='64' id='type-id-27'/>
    <qualified-type-def type-id='type-id-28' const='yes' id='type-id-29'/>
    <pointer-type-def type-id='type-id-29' size-in-bits='64' id='type-id-30'/>
    <qualified-type-def type-id='type-id-31' const='yes' id='type-id-32'/>
    <pointer-type-def type-id='type-id-32' size-in-bits='64' id='type-id-33'/>
    <qualified-type-def type-id='type-id-34' const='yes' id='type-id-35'/>
    <pointer-type-def type-id='type-id-35' size-in-bits='64' id='type-id-36'/>
    <qualified-type-def type-id='type-id-37' const='yes' id='type-id-38'/>
    <pointer-type-def type-id='type-id-38' size-in-bits='64' id='type-id-39'/>
    <pointer-type-def type-id='type-id-40' size-in-bits='64' id='type-id-41'/>
    <pointer-type-def type-id='type-id-42' size-in-bits='64' id='type-id-43'/>
    <pointer-type-def type-id='type-id-44' size-in-bits='64' id='type-id-45'/>
    <pointer-type-def type-id='type-id-46' size-in-bits='64' id='type-id-47'/>
    <pointer-type-def type-id='type-id-48' size-in-bits='64' id='type-id-49'/>
    <pointer-type-def type-id='type-id-50' size-in-bits='64' id='type-id-51'/>
    <pointer-type-def type-id='type-id-52' size-in-bits='64' id='type-id-53'/>
    <pointer-type-def type-id='type-id-54' size-in-bits='64' id='type-id-55'/>
    <pointer-type-def type-id='type-id-56' size-in-bits='64' id='type-id-57'/>
    <pointer-type-def type-id='type-id-58' size-in-bits='64' id='type-id-59'/>
    <pointer-type-def type-id='type-id-60' size-in-bits='64' id='type-id-61'/>
    <pointer-type-def type-id='type-id-62' size-in-bits='64' id='type-id-63'/>
    <pointer-type-def type-id='type-id-64' size-in-bits='64' id='type-id-65'/>
    <pointer-type-def type-id='type-id-66' size-in-bits='64' id='type-id-67'/>
    <pointer-type-def type-id='type-id-68' size-in-bits='64' id='type-id-69'/>
    <type-decl name='void' id='type-id-62'/>
    <namespace-decl name='mainstay'>
      <namespace-decl name='agent'>
        <enum-decl name='LogSeverity' id='type-id-70'>
          <underlying-type type-id='type-id-15'/>
          <enumerator name='error' value='3'/>
          <enumerator name='warning' value='4'/>
          <enumerator name='notice' value='5'/>
          <enumerator name='info' value='6'/>
          <enumerator name='debug' value='7'/>
        </enum-decl>
        <enum-decl name='OcfExitCode' id='type-id-71'>
          <underlying-type type-id='type-id-15'/>
          <enumerator name='declined' value='-1'/>
          <enumerator name='success' value='0'/>
          <enumerator name='err_generic' value='1'/>
          <enumerator name='err_args' value='2'/>
          <enumerator name='err_unimplemented' value='3'/>
          <enumerator name='err_perm' value='4'/>
          <enumerator name='err_installed' value='5'/>
          <enumerator name='err_configured' value='6'/>
          <enumerator name='not_running' value='7'/>
          <enumerator name='running_promoted' value='8'/>
          <enumerator name='failed_promoted' value='9'/>
          <enumerator name='degraded' value='190'/>
          <enumerator name='degraded_promoted' value='191'/>
        </enum-decl>
        <enum-decl name='ParameterType' id='type-id-72'>
          <underlying-type type-id='type-id-15'/>
          <enumerator name='string' value='0'/>
          <enumerator name='integer' value='1'/>
          <enumerator name='boolean' value='2'/>
          <enumerator name='time' value='3'/>
        </enum-decl>
        <class-decl name='Action' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-19'>
          <data-member access='public' layout-offset-in-bits='0'>
            <var-decl name='name' type-id='type-id-18' visibility='default'/>
          </data-member>
          <data-member access='public' layout-offset-in-bits='64'>
            <var-decl name='timeout_ms' type-id='type-id-12' visibility='default'/>
          </data-member>
          <data-member access='public' layout-offset-in-bits='128'>
            <var-decl name='interval_ms' type-id='type-id-12' visibility='default'/>
          </data-member>
          <data-member access='public' layout-offset-in-bits='192'>
            <var-decl name='depth' type-id='type-id-11' visibility='default'/>
          </data-member>
          <data-member access='public' layout-offset-in-bits='256'>
            <var-decl name='role' type-id='type-id-18' visibility='default'/>
          </data-member>
        </class-decl>
        <class-decl name='Parameter' size-in-bits='384' is-struct='yes' visibility='default' id='type-id-22'>
          <data-member access='public' layout-offset-in-bits='0'>
            <var-decl name='name' type-id='type-id-18' visibility='default'/>
          </data-member>
          <data-member access='public' layout-offset-in-bits='64'>
            <var-decl name='shortdesc' type-id='type-id-18' visibility='default'/>
          </data-member>
          <data-member access='public' layout-offset-in-bits='128'>
            <var-decl name='longdesc' type-id='type-id-18' visibility='default'/>
          </data-member>
          <data-member access='public' layout-offset-in-bits='192'>
            <var-decl name='default_value' type-id='type-id-18' visibility='default'/>
          </data-member>
          <data-member access='public' layout-offset-in-bits='256'>
            <var-decl name='replaced_with' type-id='type-id-18' visibility='default'/>
          </data-member>
          <data-member access='public' layout-offset-in-bits='320'>
            <var-decl name='type' type-id='type-id-72' visibility='default'/>
          </data-member>
          <data-member access='public' layout-offset-in-bits='352'>
            <var-decl name='required' type-id='type-id-1' visibility='default'/>
          </data-member>
          <data-member access='public' layout-offset-in-bits='360'>
            <var-decl name='unique' type-id='type-id-1' visibility='default'/>
          </data-member>
          <data-member access='public' layout-offset-in-bits='368'>
            <var-decl name='reloadable' type-id='type-id-1' visibility='default'/>
          </data-member>
        </class-decl>
        <class-decl name='Translation' size-in-bits='256' is-struct='yes' visibility='default' id='type-id-25'>
          <data-member access='public' layout-offset-in-bits='0'>
            <var-decl name='language' type-id='type-id-18' visibility='default'/>
          </data-member>
          <data-member access='public' layout-offset-in-bits='64'>
            <var-decl name='parameter' type-id='type-id-18' visibility='default'/>
          </data-member>
          <data-member access='public' layout-offset-in-bits='128'>
            <var-decl name='shortdesc' type-id='type-id-18' visibility='default'/>
          </data-member>
          <data-member access='public' layout-offset-in-bits='192'>
            <var-decl name='longdesc' type-id='type-id-18' visibility='default'/>
          </data-member>
        </class-decl>
        <namespace-decl name='abi'>
          <class-decl name='ActionInput' size-in-bits='1280' is-struct='yes' visibility='default' id='type-id-28'>
            <data-member access='public' layout-offset-in-bits='0'>
              <var-decl name='size' type-id='type-id-13' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='32'>
              <var-decl name='probe' type-id='type-id-11' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='64'>
              <var-decl name='action' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='128'>
              <var-decl name='resource' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='192'>
              <var-decl name='type' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='256'>
              <var-decl name='parameters' type-id='type-id-33' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='320'>
              <var-decl name='parameter_count' type-id='type-id-14' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='384'>
              <var-decl name='meta' type-id='type-id-33' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='448'>
              <var-decl name='meta_count' type-id='type-id-14' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='512'>
              <var-decl name='timeout_ms' type-id='type-id-12' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='576'>
              <var-decl name='deadline_ms' type-id='type-id-12' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='640'>
              <var-decl name='interval_ms' type-id='type-id-12' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='704'>
              <var-decl name='check_level' type-id='type-id-11' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='736'>
              <var-decl name='last' type-id='type-id-11' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='768'>
              <var-decl name='state_directory' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='832'>
              <var-decl name='host' type-id='type-id-63' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='896'>
              <var-decl name='log' type-id='type-id-55' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='960'>
              <var-decl name='set_attribute' type-id='type-id-51' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1024'>
              <var-decl name='progress' type-id='type-id-47' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1088'>
              <var-decl name='is_cancelled' type-id='type-id-43' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1152'>
              <var-decl name='script' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1216'>
              <var-decl name='set_detail' type-id='type-id-49' visibility='default'/>
            </data-member>
          </class-decl>
          <class-decl name='ActionOutput' size-in-bits='256' is-struct='yes' visibility='default' id='type-id-40'>
            <data-member access='public' layout-offset-in-bits='0'>
              <var-decl name='size' type-id='type-id-13' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='32'>
              <var-decl name='exit_code' type-id='type-id-11' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='64'>
              <var-decl name='reason' type-id='type-id-16' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='128'>
              <var-decl name='reason_capacity' type-id='type-id-14' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='192'>
              <var-decl name='failure_kind' type-id='type-id-11' visibility='default'/>
            </data-member>
          </class-decl>
          <class-decl name='NameValue' size-in-bits='128' is-struct='yes' visibility='default' id='type-id-31'>
            <data-member access='public' layout-offset-in-bits='0'>
              <var-decl name='name' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='64'>
              <var-decl name='value' type-id='type-id-18' visibility='default'/>
            </data-member>
          </class-decl>
          <class-decl name='Plugin' size-in-bits='1792' is-struct='yes' visibility='default' id='type-id-34'>
            <data-member access='public' layout-offset-in-bits='0'>
              <var-decl name='abi_version' type-id='type-id-13' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='32'>
              <var-decl name='size' type-id='type-id-13' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='64'>
              <var-decl name='standard' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='128'>
              <var-decl name='provider' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='192'>
              <var-decl name='type' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='256'>
              <var-decl name='version' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='320'>
              <var-decl name='shortdesc' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='384'>
              <var-decl name='longdesc' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='448'>
              <var-decl name='parameters' type-id='type-id-24' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='512'>
              <var-decl name='parameter_count' type-id='type-id-14' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='576'>
              <var-decl name='parameter_size' type-id='type-id-14' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='640'>
              <var-decl name='actions' type-id='type-id-21' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='704'>
              <var-decl name='action_count' type-id='type-id-14' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='768'>
              <var-decl name='action_size' type-id='type-id-14' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='832'>
              <var-decl name='create' type-id='type-id-65' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='896'>
              <var-decl name='destroy' type-id='type-id-45' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='960'>
              <var-decl name='run' type-id='type-id-53' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1024'>
              <var-decl name='list_types' type-id='type-id-57' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1088'>
              <var-decl name='watch' type-id='type-id-67' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1152'>
              <var-decl name='unwatch' type-id='type-id-45' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1216'>
              <var-decl name='capabilities' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1280'>
              <var-decl name='leaves_processes' type-id='type-id-13' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1312'>
              <var-decl name='reserved' type-id='type-id-13' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1344'>
              <var-decl name='translations' type-id='type-id-27' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1408'>
              <var-decl name='translation_count' type-id='type-id-14' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1472'>
              <var-decl name='translation_size' type-id='type-id-14' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1536'>
              <var-decl name='try_list_types' type-id='type-id-59' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1600'>
              <var-decl name='partial' type-id='type-id-14' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1664'>
              <var-decl name='tested_scripts' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1728'>
              <var-decl name='script_defaults' type-id='type-id-18' visibility='default'/>
            </data-member>
          </class-decl>
          <class-decl name='WatchInput' size-in-bits='448' is-struct='yes' visibility='default' id='type-id-37'>
            <data-member access='public' layout-offset-in-bits='0'>
              <var-decl name='size' type-id='type-id-13' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='32'>
              <var-decl name='reserved' type-id='type-id-13' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='64'>
              <var-decl name='watch' type-id='type-id-63' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='128'>
              <var-decl name='changed' type-id='type-id-45' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='192'>
              <var-decl name='lost' type-id='type-id-47' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='256'>
              <var-decl name='loop' type-id='type-id-63' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='320'>
              <var-decl name='add_descriptor' type-id='type-id-69' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='384'>
              <var-decl name='remove_descriptor' type-id='type-id-61' visibility='default'/>
            </data-member>
          </class-decl>
        </namespace-decl>
      </namespace-decl>
    </namespace-decl>
    <var-decl name='agent_table' type-id='type-id-36' mangled-name='agent_table' visibility='default' elf-symbol-id='agent_table'/>
    <var-decl name='agent_exit_code' type-id='type-id-71' mangled-name='agent_exit_code' visibility='default' elf-symbol-id='agent_exit_code'/>
    <var-decl name='agent_log_severity' type-id='type-id-70' mangled-name='agent_log_severity' visibility='default' elf-symbol-id='agent_log_severity'/>
    <function-type size-in-bits='64' id='type-id-42'>
      <parameter type-id='type-id-63'/>
      <return type-id='type-id-11'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-44'>
      <parameter type-id='type-id-63'/>
      <return type-id='type-id-62'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-46'>
      <parameter type-id='type-id-63'/>
      <parameter type-id='type-id-18'/>
      <return type-id='type-id-62'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-48'>
      <parameter type-id='type-id-63'/>
      <parameter type-id='type-id-18'/>
      <parameter type-id='type-id-18'/>
      <return type-id='type-id-62'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-50'>
      <parameter type-id='type-id-63'/>
      <parameter type-id='type-id-18'/>
      <parameter type-id='type-id-18'/>
      <parameter type-id='type-id-12'/>
      <return type-id='type-id-62'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-52'>
      <parameter type-id='type-id-63'/>
      <parameter type-id='type-id-30'/>
      <parameter type-id='type-id-41'/>
      <return type-id='type-id-62'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-54'>
      <parameter type-id='type-id-63'/>
      <parameter type-id='type-id-11'/>
      <parameter type-id='type-id-18'/>
      <return type-id='type-id-62'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-56'>
      <parameter type-id='type-id-63'/>
      <parameter type-id='type-id-47'/>
      <return type-id='type-id-62'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-58'>
      <parameter type-id='type-id-63'/>
      <parameter type-id='type-id-47'/>
      <parameter type-id='type-id-41'/>
      <return type-id='type-id-62'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-60'>
      <parameter type-id='type-id-63'/>
      <parameter type-id='type-id-63'/>
      <return type-id='type-id-62'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-64'>
      <parameter type-id='type-id-41'/>
      <return type-id='type-id-63'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-66'>
      <parameter type-id='type-id-63'/>
      <parameter type-id='type-id-30'/>
      <parameter type-id='type-id-39'/>
      <parameter type-id='type-id-41'/>
      <return type-id='type-id-63'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-68'>
      <parameter type-id='type-id-63'/>
      <parameter type-id='type-id-3'/>
      <parameter type-id='type-id-45'/>
      <parameter type-id='type-id-63'/>
      <return type-id='type-id-63'/>
    </function-type>
  </abi-instr>
</abi-corpus>
