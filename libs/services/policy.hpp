// ServicesPolicy is the framework that keeps services running and runs jobs. Masters,
// `meseta up` and the simulator use it unchanged; what differs between them is its Host.
//
//     offers, updates, changes --> State --step--> launches and kills
//
// Callbacks only note what has happened. A step follows shortly after, so that a burst of updates
// costs one walk through the services that they are about. It acts only while the framework is
// subscribed.
//
// The owner must store state() before the calls of a callback leave the process.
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
class RoomShapes;
struct DataAnswer;
struct InstanceSlot;
struct PathAnswer;
struct PathVerdict;

// An agent that is connected to the master.
struct KnownAgent {
  AgentId id;
  Ref<AgentInfo> info;
  bool offered = true;  // It is neither deactivated nor drained.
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
  // Only before it has started.
  void obey(std::shared_ptr<AgentRules> rules);
  // woken() must be called after each of these eight.
  [[nodiscard]] Result<std::string> change(const Change& change, const ChangeFacts& facts = {});
  // All agents, whenever they change. Without this call the policy knows those that it is offered.
  void set_agents(std::span<const KnownAgent> agents);
  // The addresses of the connected agents, whenever they change. False if no instance has moved.
  [[nodiscard]] bool set_ips(const std::map<AgentId, Text>& ips);
  // The answer to Host::refill().
  void refilled(const Text& task, std::uint64_t ticket);
  // The answer to Host::send().
  void hear(const DataAnswer& answer);
  // The answer to Host::ask().
  void hear(AgentId agent, const PathAnswer& answer);
  // Notes how the health check of a task fails while its agent counts no failure yet.
  void note_early_check(const Text& task, std::string failure);
  // Reads Host::abilities() and Host::quota_limits() again. With `only_quotas`, it returns false if
  // no service is concerned.
  [[nodiscard]] bool review_cluster(bool only_quotas);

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
  void on_given_up(Service* service, const StatusUpdate& status, Time now, Calls& calls);
  void note_stray(const StatusUpdate& status);

  // policy_ends.cpp
  // Takes an update that says that a task has ended, or that its agent is away.
  void on_absent_task(Service& service, Instance& instance, const StatusUpdate& status, Time now);
  void on_member_absent(Service& service, Instance& instance, const StatusUpdate& status, Time now);
  void on_absent(Service& service, Instance& instance, const StatusUpdate& status, Time now);
  // Forgets the instance. `counts` is true if the scheduler did not request its end.
  void on_end(Service& service, const Instance& instance, const StatusUpdate& status, bool counts,
              Time now);
  // Erasing an instance moves all later ones, so update() leaves a gap, and the gaps of a burst of
  // ends are closed together. A gap looks like an instance that stops and has no agent. Any other
  // function must close the gaps before it walks through instances, also after it has called
  // update().
  void leave_gap(Service& service, const Instance& instance);
  void close_gaps() const;
  // Whether the end shows that the next launch must be another, and so is no failure.
  [[nodiscard]] bool learn_from(Service& service, const Instance& ended, const EndCause& cause);

  // policy_silence.cpp
  [[nodiscard]] Time watch_silence(Time now, Calls& calls);
  void watch_silence_soon(Time now);

  // policy_held.cpp
  void update_while_held(Instance* instance, const StatusUpdate& status, Time now);
  [[nodiscard]] Time step_while_held(Time now, Calls& calls);

  // policy_prefetch.cpp
  // False unless the update is about a task that pulls an image.
  [[nodiscard]] bool on_prefetch_update(Service& service, const StatusUpdate& status, Time now);
  [[nodiscard]] bool launch_prefetch(Service& service, AgentId agent, Prefetch& prefetch, Time now);
  [[nodiscard]] bool advance_prefetches(Service& service, Time now, Calls& calls);  // Needs offers.

  // policy_folders.cpp. Each function that returns true has recorded why the service waits.
  // Returns true if a volume that the task shares is not ready for it.
  [[nodiscard]] bool awaits_data(Service& service, const TaskSpec& task, Time now);
  // Returns true if no agent is known to have the task's paths. Otherwise it confines the offers.
  [[nodiscard]] bool awaits_paths(Service& service, const TaskSpec& task, Time now);
  // Returns true if the target could not start where the present instances must be replaced.
  [[nodiscard]] bool update_awaits_paths(Service& service, Time now);
  // Confines the offers to the agents to which the service's data can move.
  void confine_move(Service& service, Time now);
  void confine_offers(const Service& service, const PathVerdict& verdict);

  // policy_slots.cpp
  [[nodiscard]] bool take_slot(Service& service, const InstanceSlot& slot, std::size_t offer,
                               const Resources& volume, Time now);
  // Removes the slots that need no offer any more. Returns those that have no agent yet.
  [[nodiscard]] std::vector<InstanceSlot> take_slots(Service& service,
                                                     std::vector<InstanceSlot>& empty, Time now);
  // Whether the slot waits for its volume to grow. If it has not, the instance takes it as it is.
  [[nodiscard]] bool grows(Service& service, const InstanceSlot& slot, std::size_t offer,
                           const Resources& volume, Time now);
  // Takes the slots that have no agent yet, and removes those that have got one.
  void make_volumes(Service& service, std::vector<InstanceSlot>& unbound, Time now);
  // Returns what still needs offers.
  [[nodiscard]] OfferRequests::Need fill_slots(Service& service, Time now);

  // policy_launch.cpp
  // Fills the slots of replicas and of runs, which any agent can have. Returns what still needs
  // offers.
  [[nodiscard]] OfferRequests::Need fill_free_slots(Service& service, Time now);
  // Launches an instance for each slot on the best agent that has room, and removes those slots.
  void place_slots(Service& service, std::vector<InstanceSlot>& slots, Time now);
  void launch(Service& service, const Version& version, const OfferPool::Placed& placed,
              std::uint32_t index, Time now);
  [[nodiscard]] Instance new_instance(Service& service, const Version& version, const Offer& offer,
                                      Time now);
  // Returns true if the task lacks an address, a folder or a service of `uses`, and records that
  // as a wait.
  [[nodiscard]] bool lacks_needs(Service& service, const TaskSpec& task, Time now);
  // Returns true if a task that we have no record of still runs for this service, so that a new
  // instance must wait. Records that as a wait.
  [[nodiscard]] bool awaits_stray(Service& service) const;

  [[nodiscard]] Time step(Time now, Calls& calls);
  void declare(Calls& calls);
  void kill_unwanted_strays(Calls& calls);
  [[nodiscard]] OfferRequests::Need use_offers(Service& service, Time now, Calls& calls);
  [[nodiscard]] std::vector<Service*> due_services(Time now);
  [[nodiscard]] Time advance(Service& service, Time now, Calls& calls);
  [[nodiscard]] Time advance_runs(Service& job, Time now);
  [[nodiscard]] Time advance_service(Service& service, Time now);
  void publish(const Service& service);
  [[nodiscard]] std::optional<Condition> missing_ability(const Service& service,
                                                         const ClusterAbilities& cluster) const;
  // Returns true if the update would stop instances whose successors no agent could run.
  [[nodiscard]] bool update_awaits_abilities(const Service& service) const;
  void review_findings(Service& service, Time now) const;
  [[nodiscard]] AddressPool& address_pool(Time now);
  [[nodiscard]] Publication publication_of(Service& service, Time now, Time& next);

  mutable State state_;  // Only close_gaps() changes it in a const function.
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
  std::unique_ptr<RoomShapes> rooms_;  // Used only with a master that preempts.
  std::unique_ptr<AgentRoster> agents_;
  std::unique_ptr<DataOffers> data_;
  std::uint64_t revisions_ = 0;
  Duration wall_offset_;
  std::shared_ptr<AgentRules> rules_;                     // Can be null.
  std::optional<std::vector<DeclaredService>> declared_;  // In this subscription.
  bool declaration_due_ = true;
  bool ends_drains_ = false;  // A service has `at_least`, so the master may not.
  Time subscribed_at_;
  Time next_silence_watch_ = kTimeMax;
  std::map<Text, StatusUpdate> deferred_;  // Ends of instances while the state is held.
  Time as_stored_since_ = kTimeMax;        // A held state has shown no difference since then.
  std::map<std::string, std::string> needed_by_;  // See ordering.hpp, for this step.
  std::shared_ptr<OwnPool> own_pool_;             // If the host has none, and one was needed.
  std::shared_ptr<DataMover> mover_;
  std::shared_ptr<HostPaths> paths_;
  bool revival_due_ = false;  // Offers that were declined may suit a service now.
};

}  // namespace meseta::services
