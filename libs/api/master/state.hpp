// This file writes a master's state: its tasks, executors, frameworks, agents and operations. They
// are written as entries of the response to a StateQuery, and as the events that follow SUBSCRIBED.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/master/call.hpp"
#include "api/master/long_message.hpp"
#include "api/task_description.hpp"

namespace meseta::api {

// When an agent or a framework first registered, last registered, and was removed. Each time is
// zero if it is unknown or the event has not happened.
struct RegistrationTimes {
  Time first;
  Time latest;
  Time end;
};

struct AgentDescription {
  AgentId id;
  Ref<AgentInfo> info;
  std::string pid;
  bool connected = false;
  bool active = false;
  bool deactivated = false;
  bool drained = false;
  std::optional<DrainTerms> drain;
  Time draining_since;  // The time at which draining began. Zero if it is unknown.
  RegistrationTimes times;
  // The resources that the agent is configured with, from `info`. This field and the next three
  // contain only the resources that the client may see.
  Resources configured;
  Resources total;
  Resources allocated;
  Resources offered;
};

struct FrameworkDescription {
  std::string id;
  Ref<FrameworkInfo> info;
  bool connected = false;
  bool served = false;
  bool deactivated = false;
  bool recovered = false;  // True if the framework has not subscribed to this master yet.
  RegistrationTimes times;
  // The framework's allocated resources for each role.
  std::vector<std::pair<Text, Quantities>> allocated;
  Quantities offered;
};

// Starts the response to `query`. In the returned LongMessage, the open message is the one with the
// fields `get_tasks`, `get_agents` and so on.
[[nodiscard]] LongMessage begin_state(StateQuery query, Encoding encoding,
                                      Duration heartbeat_interval);

// The following functions add one entry to the list that is currently open in `to`. `framework` is
// the framework id in the form that clients use.
void add_task(const TaskDescription& task, LongMessage& to);
void add_executor(const std::string& framework, AgentId agent, const ExecutorInfo& executor,
                  LongMessage& to);
void add_agent(const AgentDescription& agent, LongMessage& to);
void add_recovered_agent(const AgentDescription& agent, LongMessage& to);
// Adds a framework entry and leaves it open, so that the caller can add the framework's offers and
// must then close the entry.
void open_framework(const FrameworkDescription& framework, LongMessage& to);
void add_offer(const std::string& framework, const Offer& offer, LongMessage& to);
void add_inverse_offer(const std::string& framework, const InverseOffer& offer, LongMessage& to);
// Adds an operation. `framework` is empty if an operator requested the operation. `operation` is
// null if only the status is known. `role` is the role of the offer that the operation used, or
// empty if that is unknown.
void add_operation(const std::string& framework, const Text& role, const Ref<Operation>& operation,
                   const OperationStatus& status, LongMessage& to);

// Each of the following functions returns one operator event as a RecordIO record.
[[nodiscard]] std::string task_added(const TaskDescription& task, Encoding encoding);
[[nodiscard]] std::string task_updated(const std::string& framework, const StatusUpdate& status,
                                       Encoding encoding);
[[nodiscard]] std::string agent_added(const AgentDescription& agent, Encoding encoding);
[[nodiscard]] std::string agent_removed(AgentId agent, Encoding encoding);
[[nodiscard]] std::string framework_added(const FrameworkDescription& framework, Encoding encoding);
[[nodiscard]] std::string framework_updated(const FrameworkDescription& framework,
                                            Encoding encoding);
[[nodiscard]] std::string framework_removed(const FrameworkDescription& framework,
                                            Encoding encoding);
[[nodiscard]] std::string operator_heartbeat(Encoding encoding);

}  // namespace meseta::api
