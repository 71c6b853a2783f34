// ClientEvent and the functions here are the scheduler API from the side of the framework, as far
// as a framework needs it to run a single command.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/container.hpp"
#include "api/encoding.hpp"
#include "engine/base/result.hpp"
#include "engine/resources/resources.hpp"

namespace meseta::api {

// All ids are texts, as the master has sent them.
struct ClientOffer {
  std::string id;
  std::string agent;
  Resources resources;
};

struct ClientStatus {
  std::string task;
  std::string agent;
  std::string state;  // Such as `TASK_RUNNING`.
  std::string message;
  std::string uuid;  // Bytes. Empty: the update needs no acknowledgement.

  [[nodiscard]] bool terminal() const;
};

struct ClientEvent {
  std::string type;                 // Such as `OFFERS`.
  std::string framework;            // Of a SUBSCRIBED event.
  std::vector<ClientOffer> offers;  // Of an OFFERS event.
  ClientStatus status;              // Of an UPDATE event.
  std::string error;                // Of an ERROR event.
};

[[nodiscard]] Result<ClientEvent> read_client_event(std::string_view event,
                                                    Encoding encoding = Encoding::Json);

struct ClientFramework {
  std::string name;
  std::string user;
  std::string role;             // Empty: the default role.
  std::string id;               // Of an earlier subscription. Empty: it is new.
  double failover_timeout = 0;  // Seconds.
  bool checkpoint = false;
  bool gpus = false;
  bool revocable = false;  // It takes revocable resources.
};

struct ClientTask {
  std::string name;
  std::string command;  // For the shell.
  double cpus = 0;
  double mem = 0;    // Megabytes.
  std::string user;  // Empty: the user of the framework.
  std::vector<std::pair<std::string, std::string>> environment;
  std::optional<Container> docker;  // Only its image, network, ports and volumes are used.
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

  // The resources of the offer that the task takes. None: it does not fit.
  [[nodiscard]] std::optional<Resources> share_of(const ClientOffer& offer) const;
};

[[nodiscard]] Result<DescribedTask> describe(const ClientTask& task);
// Reads a TaskInfo. Missing ids are filled in. A missing name and missing resources are taken from
// `defaults`. Errors name the field.
[[nodiscard]] Result<DescribedTask> read_task(std::string_view json, const ClientTask& defaults);

// The functions below write calls. `framework` is the id of the framework.
[[nodiscard]] std::string subscribe_call(const ClientFramework& framework,
                                         Encoding encoding = Encoding::Json);
// The unused part of the offer is not refused: the master offers it again at once.
[[nodiscard]] std::string launch_call(const std::string& framework, const ClientOffer& offer,
                                      const std::vector<ClientTask>& tasks,
                                      Encoding encoding = Encoding::Json);
[[nodiscard]] std::string launch_call(const std::string& framework, const ClientOffer& offer,
                                      const DescribedTask& task);
// Without `refuse_seconds` the default of the master applies.
[[nodiscard]] std::string decline_call(const std::string& framework,
                                       const std::vector<ClientOffer>& offers,
                                       std::optional<double> refuse_seconds = std::nullopt,
                                       Encoding encoding = Encoding::Json);
[[nodiscard]] std::string suppress_call(const std::string& framework, Encoding encoding);
[[nodiscard]] std::string acknowledge_call(const std::string& framework, const ClientStatus& status,
                                           Encoding encoding = Encoding::Json);
// Asks for the state of a task.
[[nodiscard]] std::string reconcile_call(const std::string& framework, const std::string& task);
[[nodiscard]] std::string kill_call(const std::string& framework, const std::string& task);
[[nodiscard]] std::string teardown_call(const std::string& framework);

}  // namespace meseta::api
