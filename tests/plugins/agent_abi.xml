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
    <pointer-type-def type-id='type-id-18' size-in-bits='64' id='type-id-19'/>
    <qualified-type-def type-id='type-id-20' const='yes' id='type-id-21'/>
    <pointer-type-def type-id='type-id-21' size-in-bits='64' id='type-id-22'/>
    <qualified-type-def type-id='type-id-23' const='yes' id='type-id-24'/>
    <pointer-type-def type-id='type-id-24' size-in-bits='64' id='type-id-25'/>
    <qualified-type-def type-id='type-id-26' const='yes' id='type-id-27'/>
    <pointer-type-def type-id='type-id-27' size-in-bits='64' id='type-id-28'/>
    <qualified-type-def type-id='type-id-29' const='yes' id='type-id-30'/>
    <pointer-type-def type-id='type-id-30' size-in-bits='64' id='type-id-31'/>
    <qualified-type-def type-id='type-id-32' const='yes' id='type-id-33'/>
    <pointer-type-def type-id='type-id-33' size-in-bits='64' id='type-id-34'/>
    <qualified-type-def type-id='type-id-35' const='yes' id='type-id-36'/>
    <pointer-type-def type-id='type-id-36' size-in-bits='64' id='type-id-37'/>
    <qualified-type-def type-id='type-id-38' const='yes' id='type-id-39'/>
    <pointer-type-def type-id='type-id-39' size-in-bits='64' id='type-id-40'/>
    <qualified-type-def type-id='type-id-41' const='yes' id='type-id-42'/>
    <pointer-type-def type-id='type-id-42' size-in-bits='64' id='type-id-43'/>
    <pointer-type-def type-id='type-id-44' size-in-bits='64' id='type-id-45'/>
    <qualified-type-def type-id='type-id-46' const='yes' id='type-id-47'/>
    <pointer-type-def type-id='type-id-47' size-in-bits='64' id='type-id-48'/>
    <pointer-type-def type-id='type-id-49' size-in-bits='64' id='type-id-50'/>
    <pointer-type-def type-id='type-id-51' size-in-bits='64' id='type-id-52'/>
    <pointer-type-def type-id='type-id-53' size-in-bits='64' id='type-id-54'/>
    <pointer-type-def type-id='type-id-55' size-in-bits='64' id='type-id-56'/>
    <pointer-type-def type-id='type-id-57' size-in-bits='64' id='type-id-58'/>
    <pointer-type-def type-id='type-id-59' size-in-bits='64' id='type-id-60'/>
    <pointer-type-def type-id='type-id-61' size-in-bits='64' id='type-id-62'/>
    <pointer-type-def type-id='type-id-63' size-in-bits='64' id='type-id-64'/>
    <pointer-type-def type-id='type-id-65' size-in-bits='64' id='type-id-66'/>
    <pointer-type-def type-id='type-id-67' size-in-bits='64' id='type-id-68'/>
    <pointer-type-def type-id='type-id-69' size-in-bits='64' id='type-id-70'/>
    <pointer-type-def type-id='type-id-71' size-in-bits='64' id='type-id-72'/>
    <pointer-type-def type-id='type-id-73' size-in-bits='64' id='type-id-74'/>
    <pointer-type-def type-id='type-id-75' size-in-bits='64' id='type-id-76'/>
    <pointer-type-def type-id='type-id-77' size-in-bits='64' id='type-id-78'/>
    <pointer-type-def type-id='type-id-79' size-in-bits='64' id='type-id-80'/>
    <type-decl name='void' id='type-id-73'/>
    <namespace-decl name='mainstay'>
      <namespace-decl name='agent'>
        <enum-decl name='LogSeverity' id='type-id-81'>
          <underlying-type type-id='type-id-15'/>
          <enumerator name='error' value='3'/>
          <enumerator name='warning' value='4'/>
          <enumerator name='notice' value='5'/>
          <enumerator name='info' value='6'/>
          <enumerator name='debug' value='7'/>
        </enum-decl>
        <enum-decl name='NodeState' id='type-id-82'>
          <underlying-type type-id='type-id-15'/>
          <enumerator name='offline' value='0'/>
          <enumerator name='online' value='1'/>
          <enumerator name='unattended' value='2'/>
        </enum-decl>
        <enum-decl name='OcfExitCode' id='type-id-83'>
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
        <enum-decl name='ParameterType' id='type-id-84'>
          <underlying-type type-id='type-id-15'/>
          <enumerator name='string' value='0'/>
          <enumerator name='integer' value='1'/>
          <enumerator name='boolean' value='2'/>
          <enumerator name='time' value='3'/>
        </enum-decl>
        <class-decl name='Action' size-in-bits='512' is-struct='yes' visibility='default' id='type-id-20'>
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
          <data-member access='public' layout-offset-in-bits='320'>
            <var-decl name='description' type-id='type-id-18' visibility='default'/>
          </data-member>
          <data-member access='public' layout-offset-in-bits='384'>
            <var-decl name='arguments' type-id='type-id-18' visibility='default'/>
          </data-member>
          <data-member access='public' layout-offset-in-bits='448'>
            <var-decl name='destructive' type-id='type-id-1' visibility='default'/>
          </data-member>
        </class-decl>
        <class-decl name='Parameter' size-in-bits='512' is-struct='yes' visibility='default' id='type-id-23'>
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
            <var-decl name='type' type-id='type-id-84' visibility='default'/>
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
          <data-member access='public' layout-offset-in-bits='384'>
            <var-decl name='values' type-id='type-id-18' visibility='default'/>
          </data-member>
          <data-member access='public' layout-offset-in-bits='448'>
            <var-decl name='secret' type-id='type-id-1' visibility='default'/>
          </data-member>
        </class-decl>
        <class-decl name='Translation' size-in-bits='256' is-struct='yes' visibility='default' id='type-id-26'>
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
          <class-decl name='ActionInput' size-in-bits='1600' is-struct='yes' visibility='default' id='type-id-29'>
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
              <var-decl name='parameters' type-id='type-id-34' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='320'>
              <var-decl name='parameter_count' type-id='type-id-14' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='384'>
              <var-decl name='meta' type-id='type-id-34' visibility='default'/>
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
              <var-decl name='host' type-id='type-id-74' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='896'>
              <var-decl name='log' type-id='type-id-66' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='960'>
              <var-decl name='set_attribute' type-id='type-id-62' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1024'>
              <var-decl name='progress' type-id='type-id-58' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1088'>
              <var-decl name='is_cancelled' type-id='type-id-52' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1152'>
              <var-decl name='script' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1216'>
              <var-decl name='set_detail' type-id='type-id-60' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1280'>
              <var-decl name='read_record' type-id='type-id-45' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1344'>
              <var-decl name='write_record' type-id='type-id-54' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1408'>
              <var-decl name='share' type-id='type-id-58' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1472'>
              <var-decl name='ocf_program' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1536'>
              <var-decl name='plugin_file' type-id='type-id-18' visibility='default'/>
            </data-member>
          </class-decl>
          <class-decl name='ActionOutput' size-in-bits='256' is-struct='yes' visibility='default' id='type-id-49'>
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
          <class-decl name='NameValue' size-in-bits='128' is-struct='yes' visibility='default' id='type-id-32'>
            <data-member access='public' layout-offset-in-bits='0'>
              <var-decl name='name' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='64'>
              <var-decl name='value' type-id='type-id-18' visibility='default'/>
            </data-member>
          </class-decl>
          <class-decl name='Node' size-in-bits='256' is-struct='yes' visibility='default' id='type-id-35'>
            <data-member access='public' layout-offset-in-bits='0'>
              <var-decl name='name' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='64'>
              <var-decl name='address' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='128'>
              <var-decl name='shared' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='192'>
              <var-decl name='state' type-id='type-id-82' visibility='default'/>
            </data-member>
          </class-decl>
          <class-decl name='Plugin' size-in-bits='1792' is-struct='yes' visibility='default' id='type-id-38'>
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
              <var-decl name='parameters' type-id='type-id-25' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='512'>
              <var-decl name='parameter_count' type-id='type-id-14' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='576'>
              <var-decl name='parameter_size' type-id='type-id-14' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='640'>
              <var-decl name='actions' type-id='type-id-22' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='704'>
              <var-decl name='action_count' type-id='type-id-14' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='768'>
              <var-decl name='action_size' type-id='type-id-14' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='832'>
              <var-decl name='create' type-id='type-id-76' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='896'>
              <var-decl name='destroy' type-id='type-id-56' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='960'>
              <var-decl name='run' type-id='type-id-64' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1024'>
              <var-decl name='list_types' type-id='type-id-68' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1088'>
              <var-decl name='watch' type-id='type-id-78' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1152'>
              <var-decl name='unwatch' type-id='type-id-56' visibility='default'/>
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
              <var-decl name='translations' type-id='type-id-28' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1408'>
              <var-decl name='translation_count' type-id='type-id-14' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1472'>
              <var-decl name='translation_size' type-id='type-id-14' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='1536'>
              <var-decl name='try_list_types' type-id='type-id-70' visibility='default'/>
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
          <class-decl name='RecordView' size-in-bits='576' is-struct='yes' visibility='default' id='type-id-41'>
            <data-member access='public' layout-offset-in-bits='0'>
              <var-decl name='size' type-id='type-id-13' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='32'>
              <var-decl name='is_durable' type-id='type-id-11' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='64'>
              <var-decl name='is_managed' type-id='type-id-11' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='96'>
              <var-decl name='is_idle' type-id='type-id-11' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='128'>
              <var-decl name='value' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='192'>
              <var-decl name='version' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='256'>
              <var-decl name='obstacle' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='320'>
              <var-decl name='limitation' type-id='type-id-18' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='384'>
              <var-decl name='nodes' type-id='type-id-37' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='448'>
              <var-decl name='node_count' type-id='type-id-14' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='512'>
              <var-decl name='node_size' type-id='type-id-14' visibility='default'/>
            </data-member>
          </class-decl>
          <class-decl name='WatchInput' size-in-bits='448' is-struct='yes' visibility='default' id='type-id-46'>
            <data-member access='public' layout-offset-in-bits='0'>
              <var-decl name='size' type-id='type-id-13' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='32'>
              <var-decl name='reserved' type-id='type-id-13' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='64'>
              <var-decl name='watch' type-id='type-id-74' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='128'>
              <var-decl name='changed' type-id='type-id-56' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='192'>
              <var-decl name='lost' type-id='type-id-58' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='256'>
              <var-decl name='loop' type-id='type-id-74' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='320'>
              <var-decl name='add_descriptor' type-id='type-id-80' visibility='default'/>
            </data-member>
            <data-member access='public' layout-offset-in-bits='384'>
              <var-decl name='remove_descriptor' type-id='type-id-72' visibility='default'/>
            </data-member>
          </class-decl>
        </namespace-decl>
      </namespace-decl>
    </namespace-decl>
    <var-decl name='agent_table' type-id='type-id-40' mangled-name='agent_table' visibility='default' elf-symbol-id='agent_table'/>
    <var-decl name='agent_exit_code' type-id='type-id-83' mangled-name='agent_exit_code' visibility='default' elf-symbol-id='agent_exit_code'/>
    <var-decl name='agent_log_severity' type-id='type-id-81' mangled-name='agent_log_severity' visibility='default' elf-symbol-id='agent_log_severity'/>
    <function-type size-in-bits='64' id='type-id-44'>
      <parameter type-id='type-id-74'/>
      <return type-id='type-id-43'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-51'>
      <parameter type-id='type-id-74'/>
      <return type-id='type-id-11'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-53'>
      <parameter type-id='type-id-74'/>
      <parameter type-id='type-id-18'/>
      <parameter type-id='type-id-18'/>
      <parameter type-id='type-id-11'/>
      <parameter type-id='type-id-12'/>
      <parameter type-id='type-id-19'/>
      <return type-id='type-id-11'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-55'>
      <parameter type-id='type-id-74'/>
      <return type-id='type-id-73'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-57'>
      <parameter type-id='type-id-74'/>
      <parameter type-id='type-id-18'/>
      <return type-id='type-id-73'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-59'>
      <parameter type-id='type-id-74'/>
      <parameter type-id='type-id-18'/>
      <parameter type-id='type-id-18'/>
      <return type-id='type-id-73'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-61'>
      <parameter type-id='type-id-74'/>
      <parameter type-id='type-id-18'/>
      <parameter type-id='type-id-18'/>
      <parameter type-id='type-id-12'/>
      <return type-id='type-id-73'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-63'>
      <parameter type-id='type-id-74'/>
      <parameter type-id='type-id-31'/>
      <parameter type-id='type-id-50'/>
      <return type-id='type-id-73'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-65'>
      <parameter type-id='type-id-74'/>
      <parameter type-id='type-id-11'/>
      <parameter type-id='type-id-18'/>
      <return type-id='type-id-73'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-67'>
      <parameter type-id='type-id-74'/>
      <parameter type-id='type-id-58'/>
      <return type-id='type-id-73'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-69'>
      <parameter type-id='type-id-74'/>
      <parameter type-id='type-id-58'/>
      <parameter type-id='type-id-50'/>
      <return type-id='type-id-73'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-71'>
      <parameter type-id='type-id-74'/>
      <parameter type-id='type-id-74'/>
      <return type-id='type-id-73'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-75'>
      <parameter type-id='type-id-50'/>
      <return type-id='type-id-74'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-77'>
      <parameter type-id='type-id-74'/>
      <parameter type-id='type-id-31'/>
      <parameter type-id='type-id-48'/>
      <parameter type-id='type-id-50'/>
      <return type-id='type-id-74'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-79'>
      <parameter type-id='type-id-74'/>
      <parameter type-id='type-id-3'/>
      <parameter type-id='type-id-56'/>
      <parameter type-id='type-id-74'/>
      <return type-id='type-id-74'/>
    </function-type>
  </abi-instr>
</abi-corpus>
