// ServicesPolicy is the framework that keeps services running and runs jobs. Masters, `meseta up`
// and the simulator all use the same policy, each with its own Host.
//
//     offers, updates, changes --> State --step--> launches and kills
//
// The callbacks only record what has happened. A step follows shortly afterwards, so that a burst
// of updates costs only one pass through the affected services. The policy acts only while the
// framework is subscribed.
//
// The policy's owner must store state() before it sends the calls that a callback has made.
#pragma once

#include <memory>
#include <set>
#include <string>

#include "engine/scheduler/policy.hpp"
#include "services/change_facts.hpp"
#include "services/host.hpp"
#include "services/offer_pool.hpp"
#include "services/offer_requests.hpp"
#include "services/rollout.hpp"
#include "services/state.hpp"

namespace meseta::services {

class AddressBook;
class AgentRoster;
class DataMover;
class DataOffers;
class HostPaths;
struct EndCause;
class DemandShapes;
struct DataAnswer;
struct InstanceSlot;
struct PathAnswer;
struct PathVerdict;

// An agent that is connected to the master.
struct KnownAgent {
  AgentId id;
  Ref<AgentInfo> info;
  // True if the agent can be offered, which means that it is neither deactivated nor drained.
  bool offered = true;
};

class ServicesPolicy final : public SchedulerPolicy {
 public:
  ServicesPolicy(State state, std::shared_ptr<Host> host, std::shared_ptr<TextMatchers> matchers);
  ~ServicesPolicy() override;

  [[nodiscard]] const State& state() const {
    close_gaps();
    return state_;
  }
  [[nodiscard]] Host& host() const { return *host_; }
  // Sets the placement rules of a scenario. It must be called before the policy has started.
  void set_rules(std::shared_ptr<AgentRules> rules);
  // Applies a user's change, and returns the lines to show to the user. The caller must call
  // woken() after this function, and after each of the following functions up to
  // on_cluster_changed().
  [[nodiscard]] Result<std::string> change(const Change& change, const ChangeFacts& facts = {});
  // Sets the list of all agents. Call it whenever the list changes. If it is never called, the
  // policy knows only the agents that it is offered.
  void set_agents(std::span<const KnownAgent> agents);
  // Sets the IP addresses of the connected agents. Call it whenever they change. Returns true if
  // the address of an instance or a volume has changed.
  [[nodiscard]] bool set_ips(const std::map<AgentId, Text>& ips);
  // Reports that the agent has completed the Host::refill() request with this ticket.
  void on_refilled(const Text& task, std::uint64_t ticket);
  // Passes on an agent's answer to an order that was sent with Host::send().
  void on_answer(const DataAnswer& answer);
  // Passes on an agent's answer to a question that was sent with Host::query_paths().
  void on_answer(AgentId agent, const PathAnswer& answer);
  // Records why a task's health check fails during the start, while its agent does not count the
  // failures yet.
  void note_early_check(const Text& task, std::string failure);
  // Makes the next step read Host::abilities() and Host::quota_limits() again. With `only_quotas`,
  // this affects only services that have instances waiting for offers, and the function returns
  // false if there are none. Otherwise it returns true.
  [[nodiscard]] bool on_cluster_changed(bool only_quotas);

  void started(Time now, Calls& calls) override;
  void subscribed(FrameworkId framework, Time now, Calls& calls) override;
  void disconnected(Time now, Calls& calls) override;
  void offered(std::span<const Offer> offers, Time now, Calls& calls) override;
  void rescinded(std::span<const OfferId> offers, Time now, Calls& calls) override;
  void update(const StatusUpdate& status, Time now, Calls& calls) override;
  void inverse_offered(std::span<const InverseOffer> offers, Time now, Calls& calls) override;
  void inverse_rescinded(std::span<const OfferId> offers, Time now, Calls& calls) override;
  void operation_update(const OperationStatus& status, Time now, Calls& calls) override;
  void agent_failed(AgentId agent, Time now, Calls& calls) override;
  void woken(Time now, Calls& calls) override;
  [[nodiscard]] std::vector<Reconcile::Claim> claims() const override;
  [[nodiscard]] std::string unsettled() const override;

 private:
  struct OwnPool;

  void wake_soon(Time now, Calls& calls);
  void touch(Service& service);
  void touch_all();
  [[nodiscard]] bool is_stray(const Text& task, Time now);
  void on_abandoned_task(Service* service, const StatusUpdate& status, Time now, Calls& calls);
  void note_stray(const StatusUpdate& status);

  // The following functions are defined in policy_ends.cpp.
  //
  // Handles a status update which says that a task has ended, or that its agent is unreachable.
  void on_absent_task(Service& service, Instance& instance, const StatusUpdate& status, Time now);
  void on_member_absent(Service& service, Instance& instance, const StatusUpdate& status, Time now);
  void on_absent(Service& service, Instance& instance, const StatusUpdate& status, Time now);
  // Removes the ended instance from its service. `counts` is true if the scheduler did not request
  // the end, so that the end can count as a failure.
  void on_end(Service& service, const Instance& instance, const StatusUpdate& status, bool counts,
              Time now);
  // Replaces an ended instance with a placeholder, called a gap. Erasing an instance would move all
  // later instances, so update() leaves gaps, and close_gaps() removes the gaps of a whole burst of
  // updates at once. A gap looks like a stopping instance without an agent. Every other function
  // must call close_gaps() before it iterates over instances, and again after it has called
  // update().
  void leave_gap(Service& service, const Instance& instance);
  void close_gaps() const;
  // Returns true if the cause shows that the instance must be launched in another way, for example
  // without Docker. The function records that for the next launch, and the end does not count as a
  // failure.
  [[nodiscard]] bool adapt_launch(Service& service, const Instance& ended, const EndCause& cause);

  // The following functions are defined in policy_silence.cpp.
  [[nodiscard]] Time check_unconfirmed(Time now, Calls& calls);
  void schedule_unconfirmed_check(Time now);

  // The following functions are defined in policy_held.cpp.
  void update_while_held(Instance* instance, const StatusUpdate& status, Time now);
  [[nodiscard]] Time step_while_held(Time now, Calls& calls);

  // The following functions are defined in policy_prefetch.cpp.
  //
  // Handles the update and returns true if it is about a task that pulls an image in advance.
  // Otherwise returns false.
  [[nodiscard]] bool on_prefetch_update(Service& service, const StatusUpdate& status, Time now);
  [[nodiscard]] bool launch_prefetch(Service& service, AgentId agent, Prefetch& prefetch, Time now);
  // Launches and supervises the tasks that pull images in advance. Returns true if one of these
  // tasks still needs an offer.
  [[nodiscard]] bool advance_prefetches(Service& service, Time now, Calls& calls);

  // The following functions are defined in policy_folders.cpp. When one of them returns true, it
  // has also recorded why the service waits.
  //
  // Returns true if the task uses a shared volume or folder that is not ready for it yet.
  [[nodiscard]] bool awaits_data(Service& service, const TaskSpec& task, Time now);
  // Returns true if no agent is known to have the host paths that the task mounts. It also
  // restricts the offers to the agents that have these paths.
  [[nodiscard]] bool awaits_paths(Service& service, const TaskSpec& task, Time now);
  // Returns true if an update must wait because the target version mounts host paths that are
  // missing on the agents where the current instances would be replaced.
  [[nodiscard]] bool update_awaits_paths(Service& service, Time now);
  // Restricts the offers to the agents to which the service's volume can be moved.
  void confine_move(Service& service, Time now);
  void confine_offers(const Service& service, const PathVerdict& verdict);

  // The following functions are defined in policy_slots.cpp.
  [[nodiscard]] bool take_slot(Service& service, const InstanceSlot& slot, std::size_t offer,
                               const Resources& volume, Time now);
  // Launches instances for the slots in `empty` where possible, and removes from `empty` the slots
  // that need no further offer. Returns the slots that have no agent yet.
  [[nodiscard]] std::vector<InstanceSlot> take_slots(Service& service,
                                                     std::vector<InstanceSlot>& empty, Time now);
  // Returns true if the slot must wait while its volume is being enlarged. If the volume cannot
  // grow, returns false, and the instance uses the volume at its current size.
  [[nodiscard]] bool awaits_growth(Service& service, const InstanceSlot& slot, std::size_t offer,
                                   const Resources& volume, Time now);
  // Creates volumes for the slots in `unbound`, which have no agent yet. Removes from `unbound`
  // each slot that gets a volume or waits for an existing volume.
  void make_volumes(Service& service, std::vector<InstanceSlot>& unbound, Time now);
  // Launches instances for the empty slots of a service whose instances belong to volumes or
  // agents. Returns a description of the offers that the service still needs.
  [[nodiscard]] OfferRequests::Need fill_slots(Service& service, Time now);

  // The following functions are defined in policy_launch.cpp.
  //
  // Launches the missing instances of a job, or of a service whose instances can run on any agent.
  // Returns a description of the offers that the service still needs.
  [[nodiscard]] OfferRequests::Need fill_free_slots(Service& service, Time now);
  // Launches an instance for each slot on the best agent with enough free capacity, and removes the
  // filled slots from `slots`.
  void place_slots(Service& service, std::vector<InstanceSlot>& slots, Time now);
  void launch(Service& service, const Version& version, const OfferPool::Placed& placed,
              std::uint32_t index, Time now);
  [[nodiscard]] Instance new_instance(Service& service, const Version& version, const Offer& offer,
                                      Time now);
  // Returns true if the task cannot start because it lacks a private address, a folder, or a
  // service that it names in `uses`. Records that as the reason for waiting.
  [[nodiscard]] bool awaits_prerequisites(Service& service, const TaskSpec& task, Time now);
  // Returns true if a task that we have no record of still runs for this service, so that a new
  // instance must wait. Records that as the reason for waiting.
  [[nodiscard]] bool awaits_stray(Service& service) const;

  [[nodiscard]] Time step(Time now, Calls& calls);
  void declare_services(Calls& calls);
  void kill_unwanted_strays(Calls& calls);
  [[nodiscard]] OfferRequests::Need use_offers(Service& service, Time now, Calls& calls);
  [[nodiscard]] std::vector<Service*> due_services(Time now);
  [[nodiscard]] Time advance(Service& service, Time now, Calls& calls);
  [[nodiscard]] Time advance_runs(Service& job, Time now);
  [[nodiscard]] Time advance_service(Service& service, Time now);
  void publish(const Service& service);
  [[nodiscard]] std::optional<Condition> missing_ability(const Service& service,
                                                         const ClusterAbilities& cluster) const;
  // Returns true if an update must wait because it would stop instances although no agent is known
  // to be able to run their replacements.
  [[nodiscard]] bool update_awaits_abilities(const Service& service) const;
  void update_findings(Service& service, Time now) const;
  [[nodiscard]] AddressPool& address_pool(Time now);
  [[nodiscard]] Publication publication_of(Service& service, Time now, Time& next);

  mutable State state_;  // The state is mutable only so that const functions can call close_gaps().
  mutable bool has_gaps_ = false;
  std::shared_ptr<Host> host_;
  OfferPool offers_;
  OfferRequests requests_;
  std::set<AgentId> without_docker_;
  std::set<AgentId> without_root_;
  Time wake_at_ = kTimeMax;
  Time next_change_ = kTimeMax;
  Owner owner_;
  std::unique_ptr<AddressBook> addresses_;
  std::unique_ptr<DemandShapes> demand_shapes_;  // Used only with a master that preempts.
  std::unique_ptr<AgentRoster> agents_;
  std::unique_ptr<DataOffers> data_;
  std::uint64_t revisions_ = 0;
  Duration wall_offset_;
  std::shared_ptr<AgentRules> rules_;  // The placement rules of a scenario, or null.
  // The services that were declared to the master during the current subscription.
  std::optional<std::vector<DeclaredService>> declared_;
  bool declaration_due_ = true;
  // True if some service has `at_least`. The master may then not kill the tasks when a drain's
  // deadline passes, so this scheduler does that.
  bool enforces_drains_ = false;
  Time subscribed_at_;
  Time next_unconfirmed_check_ = kTimeMax;
  // The status updates about ended or unreachable tasks that arrived while the state was on hold.
  // They are applied when the hold ends.
  std::map<Text, StatusUpdate> deferred_;
  // While the state is on hold after a restore: the time since which the running tasks have matched
  // the stored state, or kTimeMax.
  Time matching_since_ = kTimeMax;
  // Maps each removed service that may not stop yet to a service that must stop first. It is
  // recomputed in each step. See reconcile/ordering.hpp.
  std::map<std::string, std::string> needed_by_;
  // The policy's own pool of private addresses. It is created on first use, and only if the host
  // has no shared pool.
  std::shared_ptr<OwnPool> own_pool_;
  std::shared_ptr<DataMover> mover_;
  std::shared_ptr<HostPaths> paths_;
  // True if offers must be revived, because offers that were declined may suit a service after a
  // change in the cluster.
  bool revival_due_ = false;
};

}  // namespace meseta::services
