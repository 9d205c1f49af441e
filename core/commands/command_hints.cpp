// SPDX-License-Identifier: Apache-2.0
#include "core/commands/command_hints.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "core/base/format.h"
#include "core/commands/commands.h"

namespace mainstay::cli {
namespace {

struct Hint {
  std::string_view groups;  ///< separated by commas; "-" is the top level
  std::string_view words;
  const char* purpose;
  const char* command;
};

constexpr auto kHints = std::to_array<Hint>({
    {"-,resource", "stop,disable,halt,down", "stop a resource", "resource disable ID"},
    {"-,resource", "start,enable,up", "start a resource", "resource enable ID"},
    {"-,resource,cluster", "promote,demote,switchover,switch", "move the promoted role",
     "resource move ID [NODE] --promoted"},
    {"-,resource,cluster", "failover,migrate,move,takeover", "move a resource",
     "resource move ID [NODE]"},
    {"-", "restart,reload", "restart a resource", "resource restart ID"},
    {"-", "cleanup,clear", "clear the failures of a resource", "resource cleanup ID"},
    {"-", "create,add", "create a resource", "resource create ID AGENT"},
    {"-", "list,ls,ps,show,info,health,mon,nodes,resources", "see the nodes and resources",
     "status"},
    {"resource", "reload", "restart a resource", "resource restart ID"},
    {"resource", "add,new", "create a resource", "resource create ID AGENT"},
    {"resource", "rm,destroy", "delete a resource", "resource delete ID"},
    {"resource", "set,edit,modify,change,param", "change a resource",
     "resource update ID NAME=VALUE"},
    {"resource op", "update,set,edit,modify,change", "change an operation",
     "resource update ID op OPERATION NAME=VALUE"},
    {"resource", "unban,unmove,unmigrate", "remove a ban or a move", "resource clear ID"},
    {"resource", "remove-group,add-group,groups", "change a group",
     "resource group add|remove GROUP ID…"},
    {"resource", "reset,clean", "clear the failures of a resource", "resource cleanup ID"},
    {"resource", "maintenance,pause,freeze", "leave a resource alone",
     "resource meta ID maintenance=true"},
    {"resource", "why,explain", "see why a resource is where it is", "explain ID"},
    {"-,resource,node,cluster", "log,logs,history,journal", "see what has happened", "events [ID]"},
    {"resource,config", "rename,edit", "edit the configuration as a file",
     "config export >FILE, and then mainstay apply FILE"},
    {"config", "import,apply,load", "apply a configuration file", "apply FILE"},
    {"node", "stop,shutdown,offline", "stop the cluster on a node", "cluster stop NODE"},
    {"node", "start", "start the cluster on a node", "cluster start NODE"},
    {"-,node,cluster", "reboot,restart", "reboot nodes one at a time",
     "cluster rolling-reboot [NODE]"},
    {"-,node,cluster", "fence,poweroff", "fence a node", "stonith fence NODE"},
    {"-,node", "standby,drain,evacuate,disable,cordon", "move all resources off a node",
     "node standby NODE"},
    {"-,node", "unstandby,online,undrain,enable,uncordon", "let a node run resources again",
     "node unstandby NODE"},
    {"node", "add,join", "add a node", "cluster node add NODE"},
    {"node", "remove,delete,rm", "remove a node", "cluster node remove NODE"},
    {"node,cluster node", "list,ls,show,status", "list the nodes", "status nodes"},
    {"-,cluster", "maintenance,freeze,pause", "put the cluster in maintenance mode",
     "property set maintenance-mode=true"},
    {"-,cluster", "create,init,new,setup", "create a cluster", "cluster setup NAME NODE…"},
    {"-", "fencing,fences", "manage fence devices", "stonith"},
    {"-", "backup,restore", "back up or restore the configuration",
     "config backup FILE, or mainstay config restore FILE"},
    {"stonith", "add,new", "create a fence device", "stonith create ID AGENT NAME=VALUE…"},
    {"stonith", "test,check,monitor", "test the fence devices", "check"},
    {"stonith", "reboot,off,kill", "fence a node", "stonith fence NODE"},
    {"constraint", "add,create", "create a constraint", "constraint location|colocation|order …"},
});

/// Each list has words that users exchange, the most usual command first.
constexpr std::array kSynonyms = {
    "create,add,new,set,define", "delete,remove,rm,del,destroy,drop,unset",
    "config,status,show,list,ls,get,print,view,info", "update,set,edit,modify,change"};

bool lists(std::string_view list, std::string_view word) {
  while (!list.empty()) {
    if (take_until(list, ',') == word) {
      return true;
    }
  }
  return false;
}

}  // namespace

std::string command_hint(const Strings& group, const std::string& word) {
  const std::string path = group.empty() ? "-" : join(group, " ");
  const auto* const hint = std::ranges::find_if(kHints, [&](const Hint& each) {
    return lists(each.groups, path) && lists(each.words, word);
  });
  if (hint != kHints.end()) {
    return formatted("To {}, run: mainstay {}", hint->purpose, hint->command);
  }
  if (path == "property" && word.contains('=')) {
    return "To set a property, run: mainstay property set NAME=VALUE";
  }
  return "";
}

std::string synonym_in(const Strings& group, const std::string& word) {
  const Strings names = command_names(group);
  for (const std::string_view synonyms : kSynonyms) {
    for (auto rest = lists(synonyms, word) ? synonyms : ""; !rest.empty();) {
      if (std::string name(take_until(rest, ',')); std::ranges::count(names, name) > 0) {
        return name;
      }
    }
  }
  return "";
}

Strings command_names(const Strings& group) {
  Strings names;
  for (const Command& command : group.empty() ? commands() : command_at(group).commands) {
    if (!command.unlisted) {
      names.push_back(names_of(command).front());
    }
  }
  return names;
}

}  // namespace mainstay::cli
