// Kind is the number of an event type: its position in EventTypes, the list of all event types.
//
// History files contain these numbers. So append to the list, but never insert or reorder.
#pragma once

#include <cstddef>
#include <cstdint>
#include <tuple>
#include <type_traits>

#include "engine/event/agent_calls.hpp"
#include "engine/event/allotment_messages.hpp"
#include "engine/event/calls.hpp"
#include "engine/event/declared_services.hpp"
#include "engine/event/executor_messages.hpp"
#include "engine/event/leadership.hpp"
#include "engine/event/maintenance_messages.hpp"
#include "engine/event/messages.hpp"
#include "engine/event/operation_messages.hpp"
#include "engine/event/operator_calls.hpp"
#include "engine/event/policy_calls.hpp"
#include "engine/event/registration_messages.hpp"
#include "engine/event/reports.hpp"
#include "engine/event/scheduler_events.hpp"

namespace meseta {

template <class... T>
struct TypeList {
  static constexpr std::size_t kSize = sizeof...(T);
};

using EventTypes =
    TypeList<Boot, Alarm, SessionOpened, SessionClosed, PeerSilent, PeerBack, Stored, StoreFailed,
             Elected, Deposed, LeaderIs, WallStepped, TaskStarted, TaskEnded,          // reports
             RegisterAgent, AgentRegistered, ShutdownAgent, RunTask, KillTask,         // messages
             ShutdownFramework, Update, UpdateForward, Ack, AckForward,                //
             Subscribe, Subscribed, FrameworkError, Offers, Rescind, Accept, Decline,  // calls
             Suppress, Revive, Kill, Reconcile, Teardown, AgentFailure,                //
             ApplyOperation, OperationUpdate, OperationUpdateForward, OperationAck,    // operations
             OperationAckForward, ReconcileOperations, AgentTotal, RunTaskGroup,       //
             ExitedExecutor, InverseOffers, RescindInverse, AcceptInverse,          // maintenance
             DeclineInverse, OperatorReply, UpdateWeights, UpdateQuotas,            // operators
             UpdateMaintenance, StartMaintenance, StopMaintenance, OperateOnAgent,  //
             UpdateWhitelist, UpdateRateLimits, CallsQueued, TeardownFramework, DeactivateAgent,
             ReactivateAgent, DrainAgent, MarkAgentGone, Drain, MissedTasks, UnregisterAgent,
             ExecutorFailure, SubscribeExecutor, ExecutorSubscribed, ExecutorUpdate,  // executors
             ExecutorAcknowledged, LaunchTasks, ShutdownExecutor, MessageToExecutor,  //
             MessageToFramework, KillFrameworkTask, TaskChecked, AgentRefused, RequestOffers,
             DeactivateFramework, Allot, Allotted, EndAllotment, AllotmentPreempted,
             DeclareServices, UpdateTeams>;

using Kind = std::uint16_t;

inline constexpr Kind kKinds = EventTypes::kSize;

namespace detail {

template <class T, class... Rest>
constexpr Kind index_in(TypeList<Rest...>) {
  constexpr bool kSame[] = {std::is_same_v<T, Rest>...};
  for (Kind i = 0; i < sizeof...(Rest); ++i) {
    if (kSame[i]) return i;
  }
  return UINT16_MAX;
}

}  // namespace detail

template <class T>
inline constexpr Kind kind_of = detail::index_in<T>(EventTypes{});

template <class T>
concept EventType = kind_of<T>
!= UINT16_MAX;

// Returns the kName of the event type with this number, or "?" for an unknown number.
const char* kind_name(Kind kind);

}  // namespace meseta
