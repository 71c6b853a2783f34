// The state of a master is its tasks, executors, frameworks, agents and operations. These functions
// write them as entries of the answer to a StateQuery, and as the events that follow SUBSCRIBED.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/master/call.hpp"
#include "api/master/long_message.hpp"
#include "api/task_description.hpp"

namespace meseta::api {

// Each is zero if it is unknown or has not happened.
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
  Time draining_since;  // Zero if unknown.
  RegistrationTimes times;
  Resources configured;  // Those of `info`. All four have only what the reader may see.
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
  bool recovered = false;  // It has not subscribed to this master.
  RegistrationTimes times;
  std::vector<std::pair<Text, Quantities>> allocated;  // By role.
  Quantities offered;
};

// It is open at the message that has the fields `get_tasks`, `get_agents` and so on.
[[nodiscard]] LongMessage begin_state(StateQuery query, Encoding encoding,
                                      Duration heartbeat_interval);

// These add to the present list. `framework`: the id by which clients know it.
void add_task(const TaskDescription& task, LongMessage& to);
void add_executor(const std::string& framework, AgentId agent, const ExecutorInfo& executor,
                  LongMessage& to);
void add_agent(const AgentDescription& agent, LongMessage& to);
void add_recovered_agent(const AgentDescription& agent, LongMessage& to);
void open_framework(const FrameworkDescription& framework, LongMessage& to);  // Offers can follow.
void add_offer(const std::string& framework, const Offer& offer, LongMessage& to);
void add_inverse_offer(const std::string& framework, const InverseOffer& offer, LongMessage& to);
// `framework` is empty for the operation of an operator. `operation` is null if it is unknown.
// `role`: that of the offer. Empty if unknown.
void add_operation(const std::string& framework, const Text& role, const Ref<Operation>& operation,
                   const OperationStatus& status, LongMessage& to);

// Each is a record of RecordIO.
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
