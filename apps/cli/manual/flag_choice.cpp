#include "cli/manual/flag_choice.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <tuple>

#include "cli/manual/command_list.hpp"

namespace meseta::cli {

bool is_shown_by_default(const CommandLine& line, const Flag& flag) {
  // The flags that each of these subcommands shows without --all. Any other subcommand shows all
  // its flags, except the flags for state folders, modules and stores.
  static const std::map<std::string, std::set<std::string>> kShown{
      {"local",
       {"config", "agents", "work-dir", "logging-level", "port", "resources", "containerizers"}},
      {"master",
       {"config", "standby", "work-dir", "logging-level", "port", "ip", "credentials", "acls",
        "insecure", "store"}},
      {"agent",
       {"config", "master", "work-dir", "logging-level", "port", "ip", "hostname", "credential",
        "resources", "attributes", "containerizers", "isolation"}},
      {"execute",
       {"command", "name", "cpus", "mem", "gpus", "env", "docker-image", "image", "volume", "role",
        "master"}},
      {"up", {"dry-run", "detach", "set", "pull", "wait", "namespace"}},
      {"init", {"foreground", "dir", "ip", "port", "hostname", "no-agent", "attributes"}},
      {"handover", {"namespace", "undo", "state-dir"}},
      {"account add",
       {"deploy", "roles", "ports", "admin", "viewer", "metrics", "expires", "uses"}},
      {"plan fit", {"task", "file", "role", "constraint", "failure-domain", "json", "set", "out"}},
      {"plan buy", {"goal", "keep", "failure-domain", "growth", "file", "json", "set", "out"}},
      {"check", {"seeds", "for", "faults", "out", "fail-fast", "junit", "set", "kill", "restart"}},
      {"serve", {"port", "ip", "speed", "seed", "set"}},
      {"module", {"modules", "modules-dir"}}};
  if (const auto listed = kShown.find(line.command); listed != kShown.end()) {
    return listed->second.contains(flag.name);
  }
  const bool is_for_state_folders =
      line.find("state-dir") != nullptr && (flag.name == "state-dir" || flag.name == "framework");
  const bool is_for_modules = flag.name == "authorizer" || flag.name.starts_with("modules");
  return !is_for_state_folders && !is_for_modules && !flag.name.starts_with("store-");
}

std::vector<Flag> connection_flags(std::span<const Command> commands) {
  // The connection flags are defined in a higher layer, which this file cannot include. So we take
  // them from `deactivate`, which has no other flags.
  const CommandLine* const client = line_named("deactivate", commands);
  return client == nullptr ? std::vector<Flag>{} : client->flags;
}

bool is_described_in(const std::vector<Flag>& flags, const Flag& flag) {
  const auto described = [](const Flag& one) {
    return std::tie(one.name, one.alias, one.letter, one.value, one.help, one.range, one.standard,
                    one.repeatable);
  };
  return std::ranges::any_of(flags,
                             [&](const Flag& one) { return described(one) == described(flag); });
}

}  // namespace meseta::cli
