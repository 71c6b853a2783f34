#include "cli/manual/foreign_words.hpp"

#include <set>
#include <vector>

#include "cli/manual/command_list.hpp"

namespace meseta::cli {

std::string foreign_word_advice(const std::string& word, std::span<const Command> commands) {
  struct Advice {
    std::set<std::string> words;
    std::string command;
    std::string rest;  // The rest of the advice, which follows "`meseta COMMAND`".
  };
  static const std::vector<Advice> kAdvice{
      {{"services", "service", "jobs", "job", "deployments", "namespaces"},
       "ps",
       "lists services and jobs"},
      {{"ls", "list", "get"},
       "ps",
       "lists services, `meseta tasks` lists tasks, and `meseta agents` lists agents"},
      {{"status", "info"}, "ps", "shows the services, and `meseta state` shows the cluster"},
      {{"inspect", "describe"},
       "ps",
       "shows the instances of a service that you name, and `meseta why` shows what the service is "
       "waiting for"},
      {{"nodes", "node", "sinfo"}, "agents", "lists the machines that run tasks"},
      {{"pods", "pod", "alloc", "squeue"}, "tasks", "lists the tasks"},
      {{"deploy", "apply", "create", "update", "stack", "compose"},
       "up",
       "starts or updates the services of a file"},
      {{"start"}, "up", "starts services, and `meseta local` starts a cluster on this machine"},
      {{"stop", "rm", "remove", "delete", "scancel"},
       "down",
       "stops services, and `meseta kill` stops a task"},
      {{"rollout", "revert", "undo"},
       "rollback",
       "returns to a version that `meseta history` lists"},
      {{"cordon"}, "deactivate", "keeps new tasks away from an agent"},
      {{"uncordon"}, "reactivate", "lets an agent take tasks again"},
      {{"stats"}, "top", "shows the busiest frameworks, agents or services"},
      {{"attach", "shell", "ssh"}, "exec", "runs a command in the container of a task"},
      {{"submit", "srun", "sbatch"},
       "execute",
       "runs one task, and `meseta up` runs the jobs in a file"},
      {{"swarm", "server"}, "init", "starts a cluster, and `meseta masters` lists its masters"},
      {{"backup", "snapshot"}, "registry backup", "saves the state of the masters"}};
  for (const Advice& advice : kAdvice) {
    if (advice.words.contains(word) && line_named(advice.command, commands) != nullptr) {
      return "`meseta " + advice.command + "` " + advice.rest;
    }
  }
  return {};
}

}  // namespace meseta::cli
