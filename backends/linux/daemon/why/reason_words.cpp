#include "backends/linux/daemon/why/reason_words.hpp"

#include <string_view>

#include "api/page_fields.hpp"

namespace meseta {

namespace {

// Returns the cause of a task's end in words. Returns an empty string for a reason that only says
// why an update was sent, such as a reconciliation.
std::string_view cause_in_words(StatusReason reason) {
  switch (reason) {
    case StatusReason::ExecutorTerminated:
      return "its executor ended";
    case StatusReason::FrameworkRemoved:
      return "its framework was removed";
    case StatusReason::GcError:
      return "its agent could not keep its sandbox";
    case StatusReason::InvalidOffers:
      return "its offer was no longer valid";
    case StatusReason::MasterDisconnected:
      return "its framework was not connected to the master";
    case StatusReason::ContainerLimitationMemory:
      return "it was killed for exceeding its memory limit";
    case StatusReason::ContainerLimitationDisk:
      return "it was killed for exceeding its disk limit";
    case StatusReason::ContainerLimitation:
      return "it was killed for exceeding a limit of its container";
    case StatusReason::AgentDisconnected:
      return "its agent was disconnected";
    case StatusReason::AgentRemoved:
      return "its agent was removed";
    case StatusReason::AgentRemovedByOperator:
      return "an operator marked its agent as gone";
    case StatusReason::AgentRestarted:
      return "its agent restarted";
    case StatusReason::AgentReregistered:
      return "its agent reregistered without it";
    case StatusReason::AgentDraining:
      return "its agent was drained";
    case StatusReason::TaskInvalid:
      return "its description was invalid";
    case StatusReason::TaskUnauthorized:
      return "its launch was not authorized";
    case StatusReason::TaskGroupInvalid:
      return "its task group was invalid";
    case StatusReason::TaskGroupUnauthorized:
      return "the launch of its task group was not authorized";
    case StatusReason::ContainerPreempted:
      return "its resources were taken back";
    case StatusReason::ResourcesUnknown:
      return "its agent did not have the resources assigned to it";
    case StatusReason::ContainerLaunchFailed:
      return "its container could not be launched";
    case StatusReason::ContainerUpdateFailed:
      return "its container's resources could not be updated";
    case StatusReason::ExecutorRegistrationTimeout:
      return "its executor did not register in time";
    case StatusReason::ExecutorReregistrationTimeout:
      return "its executor did not reregister in time";
    case StatusReason::IoSwitchboardExited:
      return "the forwarding of its input and output failed";
    case StatusReason::TaskKilledDuringLaunch:
      return "it was killed before it started";
    case StatusReason::MaxCompletionTimeReached:
      return "it reached its max_completion_time";
    case StatusReason::Reconciliation:
    case StatusReason::TaskCheckStatusUpdated:
    case StatusReason::TaskHealthCheckStatusUpdated:
    case StatusReason::None:
      break;
  }
  return {};
}

}  // namespace

std::string reason_in_words(const api::StateChange& end) {
  if (end.reason == StatusReason::None) return {};
  const std::string cause(cause_in_words(end.reason));
  const std::string source = end.source ? ", " + std::string(to_string(*end.source)) : "";
  return (cause.empty() ? "" : " because " + cause) + " (" + api::reason_name(end.reason) + source +
         ")";
}

}  // namespace meseta
