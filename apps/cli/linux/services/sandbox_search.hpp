// SandboxSearch finds the agent that has the output of a task on its disk.
//
// The master cannot always tell, because it forgets tasks that have ended, and an agent can
// register under a new id. The search therefore asks the agents for the path
// /frameworks/F/executors/T/runs/latest, which needs only the framework id and the executor id.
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
  // `framework` is the id of the framework whose sandboxes are searched.
  SandboxSearch(MasterQuery& master, std::string framework)
      : master_(master), framework_(std::move(framework)) {}

  struct Found {
    std::string agent;  // The id of the agent that has the sandbox.
    // The ids of the instance's tasks if the instance is a task group, and otherwise empty.
    std::vector<std::string> members;
  };
  // Searches for the sandbox of `executor`. If connected agents have the given `hostname`, only
  // those agents are asked. Otherwise all connected agents are asked.
  [[nodiscard]] Result<Found> find(const std::string& executor, const std::string& hostname = "");
  // Returns the id of the newest instance of `service` for which any agent has a sandbox, and the
  // hostname of that agent. Returns nullopt if there is none.
  [[nodiscard]] std::optional<std::pair<std::string, std::string>> latest_instance(
      const std::string& service);

  // Returns a client for the agent `id`. If the master does not know that agent and the task has
  // `ended`, returns a client for the agent that has the sandbox of `executor`.
  [[nodiscard]] Result<HttpClient> agent(const std::string& id, const std::string& executor,
                                         bool ended);
  // Clears the cached agents, so that the next search sees new agents and changed addresses.
  void forget_agents();

 private:
  struct Candidate {
    std::string id;
    std::string hostname;
    // The error from a failed request to this agent, or empty. An agent that has failed is not
    // asked again.
    std::string failure;
  };

  [[nodiscard]] Result<void> list_agents();
  [[nodiscard]] Result<HttpClient> client(const std::string& id);
  // Returns the file names in `folder` of the executor's sandbox on `agent`. Returns nullopt if the
  // folder does not exist or the request fails.
  [[nodiscard]] std::optional<std::vector<std::string>> browse(Candidate& agent,
                                                               const std::string& executor,
                                                               const std::string& folder);

  MasterQuery& master_;
  std::string framework_;
  // The connected agents. The agent on which a sandbox was last found comes first.
  std::vector<Candidate> agents_;
  std::map<std::string, HttpClient> clients_;
};

}  // namespace meseta::cli
