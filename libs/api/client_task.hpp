// A ClientTask is a task as the user of a command describes it: by flags, or as a TaskInfo.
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
  std::string command;  // For the shell.
  double cpus = 0;
  double mem = 0;    // Megabytes.
  std::string user;  // Empty: the user of the framework.
  std::vector<std::pair<std::string, std::string>> environment;
  // Only its type, image, network, ports and volumes are used. The `path` of a secret is its name.
  std::optional<Container> container;
  double gpus = 0;
  std::vector<std::pair<std::string, std::string>> secrets;  // Variables, and names of secrets.

  struct Persistent {
    Resource volume;
    std::string target;  // In the sandbox, or absolute.
    bool read_only = false;
  };
  std::vector<Persistent> persistent;
  std::string agent;  // The only one on which it may run. Empty: any agent.
  std::optional<Priority> priority;
};

// A task with any fields that the API has.
struct DescribedTask {
  std::string id;
  std::string executor;  // The output of the task is in the sandbox of this executor.
  std::string agent;     // The only agent on which it may run. Empty: any agent.
  Resources resources;   // Of the task and its executor.
  std::string info;      // The whole TaskInfo, as protobuf.
  bool docker = false;   // It runs in a Docker container.
  bool amounts = false;  // Only amounts matter: reserved resources are as good as others.
  bool has_executor = false;
  std::optional<Priority> priority;
  // `resources` as offers have them. None: the path with which a volume was created is unknown.
  std::optional<Resources> shape;

  // `info` with the part of these resources that the task takes. None: it does not fit.
  [[nodiscard]] std::optional<std::string> info_for(const Resources& offered) const;
  // The same for a copy of `shape`, which has the role's reservations in place of other resources.
  [[nodiscard]] std::optional<std::string> info_for_copy(const Resources& copy) const;
};

[[nodiscard]] Result<DescribedTask> describe(const ClientTask& task);
// Reads a TaskInfo. Missing ids are filled in. A missing name and missing resources are taken from
// `defaults`. Errors name the field.
[[nodiscard]] Result<DescribedTask> read_task(std::string_view json, const ClientTask& defaults);

}  // namespace meseta::api
