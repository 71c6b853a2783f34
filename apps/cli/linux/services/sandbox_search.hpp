// A SandboxSearch finds the agent that has the output of a task on its disk.
//
// A master forgets tasks that have ended, and an agent can register under a new id. The path
// /frameworks/F/executors/T/runs/latest on an agent depends on neither.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cli/linux/cluster/master_query.hpp"

namespace meseta::cli {

class SandboxSearch {
 public:
  // `framework`: its id.
  SandboxSearch(MasterQuery& master, std::string framework)
      : master_(master), framework_(std::move(framework)) {}

  struct Found {
    std::string agent;                 // Its id.
    std::vector<std::string> members;  // The tasks of an instance that is a group.
  };
  // Asks the connected agents with this hostname. It asks the others too if there is none, or if
  // the hostname is empty.
  [[nodiscard]] Result<Found> find(const std::string& executor, const std::string& hostname = "");
  // The latest instance of which an agent lists a sandbox, and that agent's hostname.
  [[nodiscard]] std::optional<std::pair<std::string, std::string>> latest_instance(
      const std::string& service);

  // The agent with this id. If the master has none and the task has `ended`, the one that is found.
  [[nodiscard]] Result<HttpClient> agent(const std::string& id, const std::string& executor,
                                         bool ended);
  // Agents may have come or changed their addresses.
  void forget_agents();

 private:
  struct Candidate {
    std::string id;
    std::string hostname;
    std::string failure;  // It has not answered, and is not asked again.
  };

  [[nodiscard]] Result<void> list_agents();
  [[nodiscard]] Result<HttpClient> client(const std::string& id);
  // Nothing: the agent has no such folder, or has failed.
  [[nodiscard]] std::optional<std::vector<std::string>> browse(Candidate& agent,
                                                               const std::string& executor,
                                                               const std::string& folder);

  MasterQuery& master_;
  std::string framework_;
  std::vector<Candidate> agents_;  // The one that had the latest sandbox first.
  std::map<std::string, HttpClient> clients_;
};

}  // namespace meseta::cli
