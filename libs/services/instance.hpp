// An Instance is one task of a service or a job, with its sidecars and steps.
//
//     Launched --> Running --> Stopping --> (forgotten when it has ended)
//          \        |   ^
//           +-----> Lost                     its agent is unreachable, and may reregister
//
// `phase` stores two things that the scheduler keeps apart, and reads through the methods of
// Instance. The first is the observed state, which is what agents have reported. Only hear() and
// the note_ methods change the observed state. The second is the intent, which is what the
// scheduler has decided. No report from an agent cancels the intent to stop an instance.
//
// Only the fields that visit_fields() lists are stored, and a restarted process begins with
// defaults for the other fields. So no stored time depends on the clock of another process.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/id.hpp"
#include "engine/event/info.hpp"
#include "services/address.hpp"

namespace meseta::services {

// A StopReason says why an instance is replaced although it runs the right version. The values are
// ordered from the least to the most urgent. reconcile/stop_reasons.hpp explains how to add a
// reason.
enum class StopReason : std::uint8_t {
  None,
  // The agent will soon go down for maintenance. The instance runs until a replacement is ready.
  Maintenance,
  Stale,  // The instance has outdated addresses of other services.
  Drain,
  Transfer,  // The instance's volume is being copied.
};

// A StopRequest says why and how urgently an instance must stop. The scheduler recomputes it in
// each step.
struct StopRequest {
  StopReason reason = StopReason::None;
  // True if the agent is being drained by force, so that `at_least` does not keep the instance
  // running.
  bool forced = false;
  bool overdue = false;  // True if the deadline for draining the instance's agent has passed.

  // Returns true if the instance must stop even if no replacement can start first.
  [[nodiscard]] bool is_urgent() const { return reason > StopReason::Maintenance; }
};

struct Instance {
  enum class Phase : std::uint8_t { Launched, Running, Stopping, Lost };

  Text task;
  std::uint32_t version = 0;
  AgentId agent;
  std::string hostname;
  // The instance's address in the private network. Outside that network, it is the IP address of
  // the agent, or the hostname if the IP address is unknown.
  std::string address;
  // The agent's value for the property by which the service is spread, such as its zone.
  std::string place;
  std::vector<Port> ports;
  bool docker = false;
  bool checked = false;  // True if the instance has a health check.
  Phase phase = Phase::Launched;
  // True if the instance was healthy at its latest report, even if it has been lost since. With a
  // health check, that requires an open port and a pass in one of the last two checks. With the
  // check of an image, the last check must have passed.
  bool healthy = false;
  // True once the instance has been healthy for the time `update.healthy_for`.
  bool proven = false;

  // True if the instance was launched, or its state was reported, during the current subscription.
  bool confirmed = false;
  // True if the instance has been taken out of all listings and will be killed.
  bool draining = false;
  // For a draining instance, the time at which it will be killed. For a stopping instance, the time
  // at which the kill is repeated.
  Time kill_at = kTimeMax;
  std::optional<Time> unchanged;  // The time since which `healthy` has had its current value.
  // The digest of the image that the instance runs. If empty, the image is chosen by name.
  std::string digest;
  // True if the agent must pull the image from the registry even if it already has the image.
  bool pulls = false;
  // True if the task is launched as root, so that its program runs as the user that the image
  // names.
  bool image_user = false;

  // The index of the instance's volume or binding. For a job, the index of the instance within its
  // run.
  std::uint32_t index = 0;
  std::vector<Peer> peers;  // The address that the instance was given for each service in `uses`.
  // A hash of the addresses that were written into the instance's templates that have no signal.
  std::uint64_t templates_digest = 0;
  // A hash of the addresses that were written into the instance's templates that have a signal.
  std::uint64_t refilled_digest = 0;
  // If the instance is a task group: the tasks of the group that have not ended.
  std::vector<Text> members;
  // If the instance is a task group that is ending without the scheduler's request: the status
  // update that shows the cause.
  std::optional<StatusUpdate> end;
  // True if the instance is lost, and its service has since become complete without it.
  bool replaced = false;
  StopRequest stop_request = {};
  // The time since which the instance has had outdated addresses of other services, or kTimeMax.
  Time stale_since = kTimeMax;
  // The time at which the agent is asked again to refill the instance's templates.
  Time refill_at{INT64_MIN};
  // The ticket of the latest request to refill the instance's templates.
  std::uint64_t refill_ticket = 0;
  // The value that `refilled_digest` gets when the latest refill request succeeds.
  std::uint64_t pending_digest = 0;
  bool started = false;  // True if the agent has reported that the instance's program is running.
  std::uint32_t failed_checks = 0;  // The number of consecutive health checks that have failed.
  // The id of the status update that reported the latest failed health check. It keeps a repeated
  // update from being counted twice.
  Uuid latest_check;
  // True if the instance has a port check in addition to its health check, and that port check has
  // not passed.
  bool port_closed = false;
  // True if the instance is being stopped because its health checks failed. Its end will count as a
  // failure.
  bool unhealthy = false;
  // True if no agent has confirmed the instance for a while. See policy_silence.cpp.
  bool unknown = false;
  Time lost_since = kTimeMax;
  // True if the instance should stop, but that would violate `at_least`.
  bool stop_blocked = false;
  // True if the task has ended while the state is on hold after a restore. At other times, an ended
  // instance is removed instead. See reconcile/recovery.hpp.
  bool ended = false;
  // True if the instance's volume was unused at the launch, and none of the instance's tasks is
  // known to have run.
  bool first_on_volume = false;
  Ip private_address = 0;
  // The id of the volume that holds the instance's data folders. Only the launch uses this field.
  std::string folders_volume = {};
  // The id of the volume for each item of the task's `other_data`. Only the launch uses this field.
  std::vector<std::string> other_volumes = {};
  // A description of how the latest health check failed. Empty if the check passed.
  std::string check_failure = {};
  std::string warning = {};  // The agent's warning about fields of the task that the agent ignores.
  // The limits that are not enforced for this instance, with one bit for each row of key_needs().
  // See abilities/needs.hpp.
  std::uint32_t unenforced = 0;
  // True if this is an instance of a job that is being killed, but whose result still counts.
  bool interrupted = false;
  // True if the instance was launched with `restart: on_failure`, on an agent that can distinguish
  // a program that exits by itself from a program that is stopped.
  bool may_finish = false;
  // True if this element is only a placeholder for an instance that has ended.
  // ServicesPolicy::state() never returns such placeholders.
  bool is_gap = false;

  // The following methods read the observed state. is_starting(), is_running() and is_lost() all
  // return false once the instance is being stopped.
  [[nodiscard]] bool is_starting() const { return phase == Phase::Launched; }
  [[nodiscard]] bool is_running() const { return phase == Phase::Running; }
  [[nodiscard]] bool is_lost() const { return phase == Phase::Lost; }
  // Returns true if the instance's agent is unreachable, even if the instance is being stopped.
  [[nodiscard]] bool is_unreachable() const { return is_lost() || lost_since != kTimeMax; }
  // Returns true if the instance's program is known to have started, even if the instance is being
  // stopped.
  [[nodiscard]] bool has_run() const { return live() ? is_running() : healthy || started; }

  // The following methods read what the scheduler intends for the instance.
  [[nodiscard]] bool is_stopping() const { return phase == Phase::Stopping; }
  [[nodiscard]] bool is_to_be_killed() const { return is_stopping() || (interrupted && live()); }
  // Returns true if this instance only stands for a task that reappeared after the scheduler had
  // dropped it from the state. Such a task is killed.
  [[nodiscard]] bool is_abandoned() const { return version == 0; }

  // Returns true if the instance counts toward the service's desired number of instances.
  [[nodiscard]] bool live() const { return is_starting() || is_running(); }
  // Returns true if the instance is in the listings, so that clients are sent to it.
  [[nodiscard]] bool listed() const { return is_running() && healthy && !draining; }
  // Returns true if the instance is confirmed to be healthy and stable, so that other instances may
  // be stopped while it serves.
  [[nodiscard]] bool is_reliable() const {
    return is_running() && confirmed && healthy && proven && failed_checks == 0;
  }

  // Applies a status update which says that the task is on an agent and has not ended.
  void hear(const StatusUpdate& status, Time now);
  // Records that the instance's agent is unreachable. The instance must not be stopping.
  void note_lost();
  // Records that the instance's agent is reachable again, when the agent has not said whether the
  // task has started.
  void note_reachable();
  // Records that the instance's program may have started, although no agent has reported that.
  void note_possible_start();

  // Marks the instance as stopping. The next step of the policy kills its tasks.
  void stop();

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.task, self.version, self.agent, self.hostname, self.address, self.place,
              self.ports, self.docker, self.checked, self.phase, self.healthy, self.proven);
    visit_for_namespaces(v, self.index, self.peers, self.templates_digest, self.refilled_digest,
                         self.members, self.end, self.replaced);
    visit_for_network(v, self.private_address);
    visit_for_compose(v, self.may_finish);
  }
};

// Returns the name of an instance's task, such as `web.17`. A launch number is never used twice.
[[nodiscard]] Text task_name(const std::string& service, std::uint64_t number);
// Returns the service that a task belongs to, such as `web` for `web.17`. Returns an empty string
// if the name has no dot.
[[nodiscard]] std::string service_of(const Text& task);
// Returns the instance that a task belongs to. For example, it returns `web.17` both for `web.17`
// and for the sidecar `web.17.logs`.
[[nodiscard]] Text instance_of(const Text& task);
// Returns the launch number in a task name, such as 17 for `web.17` or `web.17.logs`. Returns 0 if
// the name has another form.
[[nodiscard]] std::uint64_t launch_number_of(const Text& task);

// Returns true if a task in this state has not ended and is on an agent that is reachable.
[[nodiscard]] constexpr bool is_present(TaskState state) {
  return !is_terminal(state) && state != TaskState::Unreachable && state != TaskState::Unknown;
}

}  // namespace meseta::services
