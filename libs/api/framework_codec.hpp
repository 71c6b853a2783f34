// FrameworkCodec is the scheduler API between a Driver and any master that speaks it.
//
//     Driver --messages--> write() --calls-->  master  --events--> read() --messages--> Driver
//
// Ids of other masters have no form that is known here. So the Driver sees hashes of them, and the
// codec remembers their texts. One codec is for one subscription. A call leaves out an agent that
// the subscription has not named, which the API allows in KILL and RECONCILE.
//
// It has the calls and events that the scheduler of services needs: no custom executors, and no
// resizing of volumes.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "api/encoding.hpp"
#include "engine/base/result.hpp"
#include "engine/event/body.hpp"
#include "engine/event/executor_messages.hpp"
#include "engine/event/maintenance_messages.hpp"
#include "engine/event/operation_messages.hpp"
#include "engine/event/scheduler_events.hpp"

namespace meseta::api {

class FrameworkCodec {
 public:
  using Message = std::variant<std::monostate, Subscribed, Offers, Rescind, UpdateForward,
                               FrameworkError, OperationUpdateForward, InverseOffers,
                               RescindInverse, AgentFailure, MessageToFramework>;

  // `framework`: the id of an earlier subscription, or empty.
  explicit FrameworkCodec(std::string framework, Encoding encoding = Encoding::Protobuf)
      : framework_(std::move(framework)), encoding_(encoding) {}

  // The id that a Driver has for this text.
  [[nodiscard]] static FrameworkId id_of(std::string_view framework);
  [[nodiscard]] static AgentId agent_id_of(std::string_view agent);
  [[nodiscard]] const std::string& framework() const { return framework_; }
  // The master's id of an agent. Empty if the subscription has not named it.
  [[nodiscard]] std::string agent(AgentId id) const;

  // The payload of a task is a TaskInfo with what the engine has no fields for. If the task has no
  // resources, only its ids are added to that. That of an executor is an ExecutorInfo. Empty if the
  // message is none of these calls.
  [[nodiscard]] std::string write(const Body& message);
  // No message for events that a Driver does not need.
  [[nodiscard]] Result<Message> read(std::string_view record);
  // The interval that a SUBSCRIBED event in protobuf announces. Else 0.
  [[nodiscard]] static double heartbeat_seconds(std::string_view record);

  // A call without an effect that each master answers at its turn: RECONCILE of a task on an agent
  // that does not exist.
  [[nodiscard]] std::string write_mark() const;
  [[nodiscard]] static bool answers_mark(const Message& message);

 private:
  class Reader;
  class Writer;

  std::string framework_;
  Encoding encoding_;
  std::map<AgentId, std::string> agents_;
  std::map<OfferId, std::string> offers_;  // Not answered yet.
  std::map<Uuid, std::string> uuids_;      // Not acknowledged yet.
  // Neither answered nor rescinded. Only the latest few of an agent are kept.
  std::map<OfferId, std::string> inverse_offers_;
  std::map<AgentId, std::vector<OfferId>> latest_inverse_;
};

}  // namespace meseta::api
