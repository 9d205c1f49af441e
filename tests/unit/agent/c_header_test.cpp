// SPDX-License-Identifier: Apache-2.0
// The C header describes the same structures and constants as the C++ header.
#include <gtest/gtest.h>

#include <cstddef>

#include "core/agent/mainstay_agent_abi.h"
#include "core/agent/mainstay_agent_c.h"

namespace mainstay::agent {
namespace {

// NOLINTBEGIN(bugprone-macro-parentheses,bugprone-sizeof-expression)
#define SAME_FIELD(field)                                     \
  static_assert(offsetof(C, field) == offsetof(Cxx, field) && \
                sizeof(C::field) == sizeof(Cxx::field))
// NOLINTEND(bugprone-macro-parentheses,bugprone-sizeof-expression)

// NOLINTBEGIN(bugprone-sizeof-expression)
TEST(CHeader, ParameterHasTheSameLayout) {
  using C = mainstay_parameter;
  using Cxx = Parameter;
  EXPECT_EQ(sizeof(C), sizeof(Cxx));
  SAME_FIELD(name);
  SAME_FIELD(shortdesc);
  SAME_FIELD(longdesc);
  SAME_FIELD(default_value);
  SAME_FIELD(replaced_with);
  SAME_FIELD(type);
  SAME_FIELD(required);
  SAME_FIELD(unique);
  SAME_FIELD(reloadable);
  SAME_FIELD(values);
  SAME_FIELD(secret);
}

TEST(CHeader, ActionHasTheSameLayout) {
  using C = mainstay_action;
  using Cxx = Action;
  EXPECT_EQ(sizeof(C), sizeof(Cxx));
  SAME_FIELD(name);
  SAME_FIELD(timeout_ms);
  SAME_FIELD(interval_ms);
  SAME_FIELD(depth);
  SAME_FIELD(role);
  SAME_FIELD(description);
  SAME_FIELD(arguments);
  SAME_FIELD(destructive);
}

TEST(CHeader, TranslationHasTheSameLayout) {
  using C = mainstay_translation;
  using Cxx = Translation;
  EXPECT_EQ(sizeof(C), sizeof(Cxx));
  SAME_FIELD(language);
  SAME_FIELD(parameter);
  SAME_FIELD(shortdesc);
  SAME_FIELD(longdesc);
}

TEST(CHeader, NameValueHasTheSameLayout) {
  using C = mainstay_name_value;
  using Cxx = abi::NameValue;
  EXPECT_EQ(sizeof(C), sizeof(Cxx));
  SAME_FIELD(name);
  SAME_FIELD(value);
}

TEST(CHeader, ActionInputHasTheSameLayout) {
  using C = mainstay_action_input;
  using Cxx = abi::ActionInput;
  EXPECT_EQ(sizeof(C), sizeof(Cxx));
  SAME_FIELD(size);
  SAME_FIELD(probe);
  SAME_FIELD(action);
  SAME_FIELD(resource);
  SAME_FIELD(type);
  SAME_FIELD(parameters);
  SAME_FIELD(parameter_count);
  SAME_FIELD(meta);
  SAME_FIELD(meta_count);
  SAME_FIELD(timeout_ms);
  SAME_FIELD(deadline_ms);
  SAME_FIELD(interval_ms);
  SAME_FIELD(check_level);
  SAME_FIELD(last);
  SAME_FIELD(state_directory);
  SAME_FIELD(host);
  SAME_FIELD(log);
  SAME_FIELD(set_attribute);
  SAME_FIELD(progress);
  SAME_FIELD(is_cancelled);
  SAME_FIELD(script);
  SAME_FIELD(set_detail);
  SAME_FIELD(read_record);
  SAME_FIELD(write_record);
  SAME_FIELD(share);
  SAME_FIELD(ocf_program);
  SAME_FIELD(plugin_file);
}

TEST(CHeader, NodeHasTheSameLayout) {
  using C = mainstay_node;
  using Cxx = abi::Node;
  EXPECT_EQ(sizeof(C), sizeof(Cxx));
  SAME_FIELD(name);
  SAME_FIELD(address);
  SAME_FIELD(shared);
  SAME_FIELD(state);
}

TEST(CHeader, RecordViewHasTheSameLayout) {
  using C = mainstay_record_view;
  using Cxx = abi::RecordView;
  EXPECT_EQ(sizeof(C), sizeof(Cxx));
  SAME_FIELD(size);
  SAME_FIELD(is_durable);
  SAME_FIELD(is_managed);
  SAME_FIELD(is_idle);
  SAME_FIELD(value);
  SAME_FIELD(version);
  SAME_FIELD(obstacle);
  SAME_FIELD(limitation);
  SAME_FIELD(nodes);
  SAME_FIELD(node_count);
  SAME_FIELD(node_size);
}

TEST(CHeader, ActionOutputHasTheSameLayout) {
  using C = mainstay_action_output;
  using Cxx = abi::ActionOutput;
  EXPECT_EQ(sizeof(C), sizeof(Cxx));
  SAME_FIELD(size);
  SAME_FIELD(exit_code);
  SAME_FIELD(reason);
  SAME_FIELD(reason_capacity);
}

TEST(CHeader, WatchInputHasTheSameLayout) {
  using C = mainstay_watch_input;
  using Cxx = abi::WatchInput;
  EXPECT_EQ(sizeof(C), sizeof(Cxx));
  SAME_FIELD(size);
  SAME_FIELD(reserved);
  SAME_FIELD(watch);
  SAME_FIELD(changed);
  SAME_FIELD(lost);
  SAME_FIELD(loop);
  SAME_FIELD(add_descriptor);
  SAME_FIELD(remove_descriptor);
}

TEST(CHeader, PluginHasTheSameLayout) {
  using C = mainstay_plugin;
  using Cxx = abi::Plugin;
  EXPECT_EQ(sizeof(C), sizeof(Cxx));
  SAME_FIELD(abi_version);
  SAME_FIELD(size);
  SAME_FIELD(standard);
  SAME_FIELD(provider);
  SAME_FIELD(type);
  SAME_FIELD(version);
  SAME_FIELD(shortdesc);
  SAME_FIELD(longdesc);
  SAME_FIELD(parameters);
  SAME_FIELD(parameter_count);
  SAME_FIELD(parameter_size);
  SAME_FIELD(actions);
  SAME_FIELD(action_count);
  SAME_FIELD(action_size);
  SAME_FIELD(create);
  SAME_FIELD(destroy);
  SAME_FIELD(run);
  SAME_FIELD(list_types);
  SAME_FIELD(watch);
  SAME_FIELD(unwatch);
  SAME_FIELD(capabilities);
  SAME_FIELD(leaves_processes);
  SAME_FIELD(reserved);
  SAME_FIELD(translations);
  SAME_FIELD(translation_count);
  SAME_FIELD(translation_size);
  SAME_FIELD(try_list_types);
  SAME_FIELD(partial);
  SAME_FIELD(tested_scripts);
  SAME_FIELD(script_defaults);
}

// NOLINTEND(bugprone-sizeof-expression)

TEST(CHeader, ConstantsHaveTheSameValues) {
  EXPECT_EQ(MAINSTAY_ABI_VERSION, abi::kVersion);
  static_assert(MAINSTAY_DECLINED == static_cast<int>(OcfExitCode::declined));
  static_assert(MAINSTAY_SUCCESS == static_cast<int>(OcfExitCode::success));
  static_assert(MAINSTAY_ERR_GENERIC == static_cast<int>(OcfExitCode::err_generic));
  static_assert(MAINSTAY_ERR_ARGS == static_cast<int>(OcfExitCode::err_args));
  static_assert(MAINSTAY_ERR_UNIMPLEMENTED == static_cast<int>(OcfExitCode::err_unimplemented));
  static_assert(MAINSTAY_ERR_PERM == static_cast<int>(OcfExitCode::err_perm));
  static_assert(MAINSTAY_ERR_INSTALLED == static_cast<int>(OcfExitCode::err_installed));
  static_assert(MAINSTAY_ERR_CONFIGURED == static_cast<int>(OcfExitCode::err_configured));
  static_assert(MAINSTAY_NOT_RUNNING == static_cast<int>(OcfExitCode::not_running));
  static_assert(MAINSTAY_RUNNING_PROMOTED == static_cast<int>(OcfExitCode::running_promoted));
  static_assert(MAINSTAY_FAILED_PROMOTED == static_cast<int>(OcfExitCode::failed_promoted));
  static_assert(MAINSTAY_DEGRADED == static_cast<int>(OcfExitCode::degraded));
  static_assert(MAINSTAY_DEGRADED_PROMOTED == static_cast<int>(OcfExitCode::degraded_promoted));
  static_assert(MAINSTAY_TYPE_STRING == static_cast<int>(ParameterType::string));
  static_assert(MAINSTAY_TYPE_INTEGER == static_cast<int>(ParameterType::integer));
  static_assert(MAINSTAY_TYPE_BOOLEAN == static_cast<int>(ParameterType::boolean));
  static_assert(MAINSTAY_TYPE_TIME == static_cast<int>(ParameterType::time));
  static_assert(MAINSTAY_NODE_OFFLINE == static_cast<int>(NodeState::offline));
  static_assert(MAINSTAY_NODE_ONLINE == static_cast<int>(NodeState::online));
  static_assert(MAINSTAY_NODE_UNATTENDED == static_cast<int>(NodeState::unattended));
  static_assert(MAINSTAY_WRITE_DURABLE == static_cast<int>(WriteOutcome::durable));
  static_assert(MAINSTAY_WRITE_CONFLICT == static_cast<int>(WriteOutcome::conflict));
  static_assert(MAINSTAY_WRITE_PENDING == static_cast<int>(WriteOutcome::pending));
  static_assert(MAINSTAY_LOG_ERROR == static_cast<int>(LogSeverity::error));
  static_assert(MAINSTAY_LOG_WARNING == static_cast<int>(LogSeverity::warning));
  static_assert(MAINSTAY_LOG_NOTICE == static_cast<int>(LogSeverity::notice));
  static_assert(MAINSTAY_LOG_INFO == static_cast<int>(LogSeverity::info));
  static_assert(MAINSTAY_LOG_DEBUG == static_cast<int>(LogSeverity::debug));
}

}  // namespace
}  // namespace mainstay::agent
