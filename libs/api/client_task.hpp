// A ClientTask is a task that a user describes on the command line, either with flags or as a
// TaskInfo in JSON.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/container.hpp"
#include "engine/base/result.hpp"
#include "engine/resources/priority.hpp"
#include "engine/resources/resources.hpp"

namespace meseta::api {

struct ClientTask {
  std::string name;
  std::string command;  // The command line, which a shell runs.
  double cpus = 0;
  double mem = 0;    // The memory in megabytes.
  std::string user;  // The user to run the task as. If empty, the framework's user is used.
  std::vector<std::pair<std::string, std::string>> environment;
  // The task's container. Only its type, image, network, ports and volumes are used. For a secret
  // volume, `path` holds the name of the secret.
  std::optional<Container> container;
  double gpus = 0;
  // Environment variables that get their values from secrets, as pairs of the variable's name and
  // the secret's name.
  std::vector<std::pair<std::string, std::string>> secrets;

  struct Persistent {
    Resource volume;
    // Where the volume is mounted: a path relative to the sandbox, or an absolute path.
    std::string target;
    bool read_only = false;
  };
  std::vector<Persistent> persistent;
  // The id of the only agent on which the task may run. If empty, any agent is allowed.
  std::string agent;
  std::optional<Priority> priority;
};

// A task that is ready to be launched, as a complete TaskInfo. Unlike a ClientTask, it can use
// every field of the API.
struct DescribedTask {
  std::string id;
  std::string executor;  // The id of the executor in whose sandbox the task's output is written.
  // The id of the only agent on which the task may run. If empty, any agent is allowed.
  std::string agent;
  Resources resources;  // The resources of the task and of its executor together.
  std::string info;     // The complete TaskInfo, serialized as protobuf.
  bool docker = false;  // True if the task runs in a Docker container.
  // True if only the amounts in `resources` matter, so that the task can use reserved as well as
  // unreserved resources.
  bool amounts_only = false;
  bool has_executor = false;
  std::optional<Priority> priority;
  // `resources` in the form in which they appear in offers. Empty if the task uses a persistent
  // volume and the container path with which that volume was created is unknown.
  std::optional<Resources> shape;

  // Returns the serialized TaskInfo with the part of `offered` that the task will use. Returns
  // std::nullopt if the task does not fit into `offered`.
  [[nodiscard]] std::optional<std::string> info_for(const Resources& offered) const;
  // Like info_for(), but for an offer that the master made as one copy of `shape`. Such an offer
  // may contain the role's reserved resources in place of the requested ones.
  [[nodiscard]] std::optional<std::string> info_for_copy(const Resources& copy) const;
};

[[nodiscard]] Result<DescribedTask> describe(const ClientTask& task);
// Parses a TaskInfo in JSON, and fills in missing ids. If the name or the resources are missing,
// they are taken from `defaults`. An error message names the invalid field.
[[nodiscard]] Result<DescribedTask> read_task(std::string_view json, const ClientTask& defaults);

}  // namespace meseta::api
