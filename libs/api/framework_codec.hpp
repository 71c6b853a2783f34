// FrameworkCodec translates between the messages of a Driver and the v1 scheduler API, so that a
// Driver can talk to any master that implements this API.
//
//     Driver --messages--> write() --calls-->  master  --events--> read() --messages--> Driver
//
// Other masters may use ids of any format. The Driver therefore sees hashes of the ids, and the
// codec remembers the original texts. A codec serves one subscription. If a call refers to an agent
// that no event of this subscription has named, the agent id is left out, which the API allows in
// KILL and RECONCILE.
//
// The codec supports only the calls and events that the scheduler of services needs. It supports
// neither custom executors nor shrinking of volumes.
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

  // `framework` is the framework id from an earlier subscription, or empty for a new framework.
  explicit FrameworkCodec(std::string framework, Encoding encoding = Encoding::Protobuf)
      : framework_(std::move(framework)), encoding_(encoding) {}

  // id_of() and agent_id_of() return the hashed id that a Driver sees for the master's id text.
  [[nodiscard]] static FrameworkId id_of(std::string_view framework);
  [[nodiscard]] static AgentId agent_id_of(std::string_view agent);
  [[nodiscard]] const std::string& framework() const { return framework_; }
  // Returns the master's id text for the agent `id`, or an empty string if no event of this
  // subscription has named the agent.
  [[nodiscard]] std::string agent(AgentId id) const;

  // Returns the encoded call for `message`, or an empty string if the message is not a supported
  // call. A task's payload must be a TaskInfo with the fields that the engine does not model. If
  // the task has no resources, only its ids, name and priorities are added to that TaskInfo. An
  // executor's payload must be an ExecutorInfo.
  [[nodiscard]] std::string write(const Body& message);
  // Translates one event into a message for the Driver. Returns std::monostate for events that a
  // Driver does not need.
  [[nodiscard]] Result<Message> read(std::string_view record);
  // Returns the heartbeat interval if `record` is a SUBSCRIBED event in protobuf, and otherwise 0.
  [[nodiscard]] static double heartbeat_seconds(std::string_view record);

  // Returns a marker call, which has no effect, but which every master answers in order with the
  // other calls. The call is a RECONCILE for a task on an agent that does not exist.
  [[nodiscard]] std::string write_marker() const;
  [[nodiscard]] static bool answers_marker(const Message& message);

 private:
  class Reader;
  class Writer;

  std::string framework_;
  Encoding encoding_;
  std::map<AgentId, std::string> agents_;
  // The master's id texts of the offers that have not been answered yet.
  std::map<OfferId, std::string> offers_;
  // The original uuid bytes of the updates that have not been acknowledged yet.
  std::map<Uuid, std::string> uuids_;
  // The master's id texts of the inverse offers that have been neither answered nor rescinded. Only
  // the latest few are kept for each agent.
  std::map<OfferId, std::string> inverse_offers_;
  std::map<AgentId, std::vector<OfferId>> latest_inverse_;
};

}  // namespace meseta::api
