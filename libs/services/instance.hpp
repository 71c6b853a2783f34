// An Instance is one task of a service or a job, with its sidecars and steps.
//
//     Launched --> Running --> Stopping --> (forgotten when it has ended)
//          \        |   ^
//           +-----> Lost                     its agent is unreachable, and may reregister
//
// `phase` is the stored form of two things, which the scheduler keeps apart and reads through the
// methods of Instance. The observed state is what agents have reported, and only hear() and the
// note_ methods change it. The intent is what the scheduler has decided. No report takes back the
// intent to stop an instance.
//
// Only what visit_fields() names is stored: a restarted process begins with defaults for the rest.
// So no stored time depends on the clock of another process.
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

// A StopReason says why an instance is replaced although its version is right. A later reason is
// more urgent. reconcile/stop_reasons.hpp says how to add one.
enum class StopReason : std::uint8_t {
  None,
  Maintenance,  // Its agent will be down soon. The instance waits for a replacement.
  Stale,        // It has old addresses of other services.
  Drain,
  Transfer,  // Its data are copied.
};

// The scheduler computes why and how urgently an instance must stop again in each step.
struct Departure {
  StopReason reason = StopReason::None;
  bool forced = false;   // True if its agent is drained whatever `at_least` says.
  bool overdue = false;  // True if the time of that drain is over.

  // Returns true if the instance must stop even if no replacement can start before.
  [[nodiscard]] bool is_urgent() const { return reason > StopReason::Maintenance; }
};

struct Instance {
  enum class Phase : std::uint8_t { Launched, Running, Stopping, Lost };

  Text task;
  std::uint32_t version = 0;
  AgentId agent;
  std::string hostname;
  std::string address;  // In the private network; else that of its agent, or the hostname.
  std::string place;    // The value of the property by which the service is spread.
  std::vector<Port> ports;
  bool docker = false;
  bool checked = false;  // It has a health check.
  Phase phase = Phase::Launched;
  bool healthy = false;  // It runs, and has passed one of its two latest checks if it has any.
  bool proven = false;   // It has been healthy for `healthy_for`.

  bool confirmed = false;         // Its state was heard or decided during this subscription.
  bool draining = false;          // It is in no listing, and will be killed.
  Time kill_at = kTimeMax;        // When it has drained, or when its kill is repeated.
  std::optional<Time> unchanged;  // Since when `healthy` has been as it is.
  std::string digest;             // Of its image. Empty: the name decides.
  bool pulls = false;             // Its agent asks the registry, even if it has the image.
  bool image_user = false;        // It is launched as root, and so runs as the user of its image.

  std::uint32_t index = 0;          // Of its volume, or in the run of its job.
  std::vector<Peer> peers;          // One for each of `uses`.
  std::uint64_t filled = 0;         // A digest of the addresses in its templates without a signal.
  std::uint64_t refilled = 0;       // The same for those with one.
  std::vector<Text> members;        // Of a group: its tasks that have not ended.
  std::optional<StatusUpdate> end;  // Of a group that ends unasked: why.
  bool replaced = false;            // It is Lost, and its service has been complete without it.
  Departure departure = {};
  Time stale_since = kTimeMax;      // Since when it has had addresses that are not current.
  Time refill_at{INT64_MIN};        // When its agent is asked again to refill its templates.
  std::uint64_t refill_ticket = 0;  // Of the latest such request,
  std::uint64_t refill_digest = 0;  // and what it sets `refilled` to.
  bool started = false;             // Its program was heard to run.
  std::uint32_t failed_checks = 0;  // In a row.
  Uuid latest_check;                // The update that has told of the latest of them.
  bool port_closed = false;         // By a port check beside its health check.
  bool unhealthy = false;           // It is stopped for its health, and that will be a failure.
  bool unknown = false;  // No agent has confirmed it for a while. See policy_silence.cpp.
  Time lost_since = kTimeMax;
  bool stop_blocked = false;     // True if it should stop, but that would violate `at_least`.
  bool ended = false;            // Only while the state is held. See recovery.hpp.
  bool first_on_volume = false;  // Its volume was unused, and no task of it was heard to run.
  Ip private_address = 0;
  std::string folders_volume = {};  // For its launch: the id of the volume with its data folders.
  // The id of the volume for each item of the task's `other_data`. Only the launch uses it.
  std::vector<std::string> other_volumes = {};
  std::string check_failure = {};  // How its latest health check has failed. Empty: it has passed.
  std::string warning = {};        // What its agent has said about fields that it ignores.
  std::uint32_t unenforced = 0;    // The limits that it runs without. See abilities/needs.hpp.
  bool interrupted = false;  // True for a run that is being killed, but whose result still counts.
  // True if it was launched with `restart: on_failure`, on an agent that can tell an exit from a
  // stop.
  bool may_finish = false;
  // True if it only keeps the place of an instance that has ended. No state() of a policy has one.
  bool is_gap = false;

  // These methods read the observed state. The first three are false once it is being stopped.
  [[nodiscard]] bool is_starting() const { return phase == Phase::Launched; }
  [[nodiscard]] bool is_running() const { return phase == Phase::Running; }
  [[nodiscard]] bool is_lost() const { return phase == Phase::Lost; }
  // Returns true if its agent is unreachable, whatever is intended for it.
  [[nodiscard]] bool is_away() const { return is_lost() || lost_since != kTimeMax; }
  // Returns true if its program is known to have started, whatever is intended for it.
  [[nodiscard]] bool has_run() const { return live() ? is_running() : healthy || started; }

  // These methods read the intent.
  [[nodiscard]] bool is_stopping() const { return phase == Phase::Stopping; }
  [[nodiscard]] bool is_to_be_killed() const { return is_stopping() || (interrupted && live()); }
  // Returns true if it only stands for a task that the state had given up, and that is killed.
  [[nodiscard]] bool given_up() const { return version == 0; }

  // It counts as one of the wanted instances.
  [[nodiscard]] bool live() const { return is_starting() || is_running(); }
  // Clients are sent to it.
  [[nodiscard]] bool listed() const { return is_running() && healthy && !draining; }
  // Others may stop because of it.
  [[nodiscard]] bool reliable() const {
    return is_running() && confirmed && healthy && proven && failed_checks == 0;
  }

  // Takes an update that says that the task is on an agent, and has not ended.
  void hear(const StatusUpdate& status, Time now);
  // Records that its agent is unreachable. It must not be stopping.
  void note_lost();
  // Records that its agent has reported again, without saying whether the task has started.
  void note_reachable();
  // Records that its program may have started, although no agent has said so.
  void note_possible_start();

  // The next step of the policy kills it.
  void stop();

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.task, self.version, self.agent, self.hostname, self.address, self.place,
              self.ports, self.docker, self.checked, self.phase, self.healthy, self.proven);
    visit_later(v, self.index, self.peers, self.filled, self.refilled, self.members, self.end,
                self.replaced);
    visit_for_network(v, self.private_address);
    visit_for_compose(v, self.may_finish);
  }
};

// `web.17`. The number is never used twice.
[[nodiscard]] Text task_name(const std::string& service, std::uint64_t number);
// `web` for `web.17`. Empty if the name has another form.
[[nodiscard]] std::string service_of(const Text& task);
// `web.17` for that task, and for its sidecar `web.17.logs`.
[[nodiscard]] Text instance_of(const Text& task);
// 17 for both. 0 if the name has another form.
[[nodiscard]] std::uint64_t launch_number_of(const Text& task);

// Whether a task in this state is on an agent that is known to be there.
[[nodiscard]] constexpr bool is_present(TaskState state) {
  return !is_terminal(state) && state != TaskState::Unreachable && state != TaskState::Unknown;
}

}  // namespace meseta::services
