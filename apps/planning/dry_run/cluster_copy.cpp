#include "planning/dry_run/cluster_copy.hpp"

#include <algorithm>

#include "services/change.hpp"
#include "text/re2_matchers.hpp"

namespace meseta::planning {

namespace {

constexpr Duration kLossNoticed = seconds(3);
// The minimum length of a run, which lets subscriptions, drains and agent losses take effect.
constexpr Duration kShortestRun = seconds(10);
// The time without progress after which a run counts as stuck. It is longer than the policy's pause
// between two attempts.
constexpr Duration kStallTime = seconds(90);

class IdealHost final : public services::Host {
 public:
  IdealHost(services::Owner owner, const ClusterImage& cluster)
      : owner_(std::move(owner)), cluster_(cluster) {}

  Text payload(const services::Service& service, const services::TaskSpec&,
               const services::Instance&) override {
    return Text(service.terms.job ? kIdealJob : "");
  }
  services::Payloads payloads(const services::InstanceFacts& facts) override {
    services::Payloads result = Host::payloads(facts);
    result.companions.assign(facts.task.before.size(), Text(kIdealStep));
    return result;
  }
  bool refill(const services::InstanceFacts&, std::uint64_t) override { return true; }
  [[nodiscard]] bool master_preempts() const override {
    return cluster_.options.preemption.enabled;
  }
  [[nodiscard]] const services::ClusterAbilities* abilities() const override {
    return cluster_.abilities.groups.empty() ? nullptr : &cluster_.abilities;
  }
  [[nodiscard]] services::Owner owner() const override { return owner_; }

 private:
  services::Owner owner_;
  const ClusterImage& cluster_;
};

MasterOptions options_of_copy(MasterOptions options) {
  options.agent_reregister_timeout = kLossNoticed;
  options.text_matchers = std::make_shared<Re2Matchers>(Re2Matchers::Options{});
  return options;
}

Ref<FrameworkInfo> info_with_failover(const ImageFramework& framework) {
  FrameworkInfo info = framework.info;
  info.failover_timeout = days(365);
  info.checkpoint = true;
  return make_ref(std::move(info));
}

}  // namespace

ClusterCopy::ClusterCopy(const ClusterImage& cluster, FrameworkId own, services::State state,
                         const services::Owner& owner)
    : cluster_(cluster),
      clock_(cluster.now),
      master_(options_of_copy(cluster.options)),
      policy_(std::move(state), std::make_shared<IdealHost>(owner, cluster),
              master_.options().text_matchers),
      driver_({.info = info_with_failover(cluster.frameworks[own.number]),
               .subscription_backoff = milliseconds(100)},
              policy_),
      scheduler_(loop_.add(*this)) {
  const NodeId leader = loop_.add(master_);
  const Epoch epoch{kImageEpoch + 1};
  std::vector<Record> registry;
  for (const ImageAgent& agent : cluster.agents) {
    registry.emplace_back(AgentAdmitted{agent.registration.agent, agent.registration.info});
    const NodeId node = loop_.add(agents_.emplace_back(agent.registration, activity_));
    sessions_.push_back(ports_.connect(node, leader));
  }
  for (FrameworkId id{kImageEpoch, 0}; id.number < cluster.frameworks.size(); ++id.number) {
    const Ref<FrameworkInfo> info = info_with_failover(cluster.frameworks[id.number]);
    registry.emplace_back(FrameworkAdmitted{id, info});
    // A framework that pauses lending stays unsubscribed, because the master pauses the lending of
    // a role while one of the role's frameworks is disconnected.
    if (id == own || cluster.frameworks[id.number].pauses_lending) continue;
    const NodeId node = loop_.add(others_);
    ports_.send(node, ports_.connect(node, leader),
                loop_.dispatcher().bodies().make(
                    Subscribe{.framework = id, .info = info, .suppressed_roles = info->roles}));
  }
  registry.insert(registry.end(), cluster.records.begin(), cluster.records.end());
  loop_.post(leader, Boot{}, cluster.now);
  loop_.post(leader, Elected{.epoch = epoch, .records = std::move(registry)}, cluster.now);
  loop_.post(scheduler_, Boot{.role = Boot::Role::Scheduler, .records = {FrameworkIdentity{own}}},
             cluster.now);
  loop_.post(scheduler_, LeaderIs{leader, epoch}, cluster.now + milliseconds(100));
  report_agents();
}

void ClusterCopy::wake() { loop_.post(scheduler_, WallStepped{}, clock_.now()); }

void ClusterCopy::handle(const Event& event, Time now, Outbox& out) {
  if (event.kind() != kind_of<WallStepped>) return driver_.handle(event, now, out);
  Calls calls(driver_, now, out);
  policy_.woken(now, calls);
}

void ClusterCopy::report_agents() {
  if (!policy_.host().owner().in_cluster) return;
  std::vector<services::KnownAgent> known;
  for (const ImageAgent& agent : cluster_.agents) {
    const AgentId id = agent.registration.agent;
    if (sessions_[id.number].valid()) known.push_back({id, agent.registration.info, agent.offered});
  }
  policy_.set_agents(known);
  wake();
}

void ClusterCopy::fail_agents(const std::set<AgentId>& agents) {
  for (const AgentId agent : agents) {
    const SessionId session = std::exchange(sessions_[agent.number], {});
    ports_.close(loop_.opener(session), session);
    loop_.remove(loop_.opener(session));
  }
  report_agents();
}

void ClusterCopy::promote_canaries() {
  services::Change change{.kind = services::Change::Kind::Promote};
  for (const services::Service& service : state().services) {
    if (service.canaries() > 0 && services::is_complete(service))
      change.subjects.push_back({.name = service.name});
  }
  if (!change.subjects.empty() && policy_.change(change)) wake();
}

// Returns how long the services policy may make no progress without being stuck.
Duration ClusterCopy::stall_time_max() const {
  Duration longest;
  for (const services::Service& service : state().services) {
    const services::UpdateTerms& update = service.terms.update;
    for (const services::Instance& one : service.instances) {
      if (one.live() && !one.proven) longest = std::max(longest, update.healthy_for);
      if (one.draining) longest = std::max(longest, update.drain + update.timeout);
    }
  }
  return kStallTime + cluster_.options.allocator.interval + longest;
}

bool ClusterCopy::run(const std::function<bool()>& reached, const std::function<bool()>& late) {
  activity_.latest = clock_.now();
  Time stuck_at;
  for (Time look = clock_.now() + kShortestRun;; look = look + seconds(2)) {
    while (loop_.next() <= look) {
      if (late()) return false;
      clock_.advance(std::max(clock_.now(), loop_.next()));
      loop_.step();
    }
    clock_.advance(look);
    promote_canaries();
    stuck_at = std::max(stuck_at, activity_.latest + stall_time_max());
    if (reached() || look >= stuck_at) return true;
    if (late()) return false;
  }
}

}  // namespace meseta::planning
