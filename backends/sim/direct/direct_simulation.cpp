#include "backends/sim/direct/direct_simulation.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/base/prefetch.hpp"
#include "model/components/mean_latency.hpp"

namespace meseta {

namespace {

constexpr Site kToFramework{"direct.to_framework"};
constexpr Site kFromFramework{"direct.from_framework"};

constexpr auto kRunAlarm = static_cast<std::uint32_t>(master::AlarmKind::Run);
constexpr auto kWakeAlarm = static_cast<std::uint32_t>(Driver::AlarmKind::Policy);

// Returns the value that an event adds to the run's digest. Only status updates add their content,
// because together with the times of all events they determine which task ran where and how it
// ended.
std::uint64_t content_of(const Event& event) {
  if (!event.body.is<UpdateForward>()) return event.kind();
  const StatusUpdate& status = event.as<UpdateForward>().status;
  return status.task.hash() + (status.agent.word() << 8U) +
         static_cast<std::uint64_t>(status.state);
}

// Returns true if a placement rule of one framework can count the tasks of another framework.
bool frameworks_share_rules(const Scenario& scenario) {
  if (scenario.rules.empty()) return false;
  std::uint64_t with_rules = 0;
  for (const FrameworkSpec& one : scenario.frameworks) {
    const bool lacks = one.rules.empty() && ((one.batch && one.batch->task.rules.empty()) ||
                                             (one.service && one.service->task.rules.empty()));
    if (!lacks) with_rules += one.count;
  }
  return with_rules > 1;
}

}  // namespace

DirectSimulation::DirectSimulation(const Parts& parts, const Choices& choices)
    : cast_(parts.cast),
      census_(parts.census),
      loop_(parts.loop),
      clock_(parts.clock),
      network_(parts.network),
      latency_(parts.scenario.network.latency, choices),
      records_all_(parts.scenario.policy.preemption.enabled),
      carries_all_(frameworks_share_rules(parts.scenario)),
      mean_latency_(mean_latency(parts.scenario.network.latency)),
      agents_(steps_, parts.usage, parts.checkers, choices, parts.scenario.network.latency,
              cast_.count(Boot::Role::Scheduler)),
      costs_(network_.master_costs(), agents_),
      frameworks_(cast_.count(Boot::Role::Scheduler)),
      master_out_(loop_.dispatcher().bodies()),
      framework_out_(loop_.dispatcher().bodies()) {
  loop_.set_alarm_delegate(*this);
  loop_.dispatcher().bodies().skip_digests();
}

void DirectSimulation::join(NodeId node, Place place, Boot::Role role, std::uint32_t index,
                            Component& component) {
  CHECK(node.value >> DirectStep::kNodeBits == 0);
  if (node.value >= nodes_.size()) nodes_.resize(node.value + std::size_t{1});
  nodes_[node.value] = {.component = &component, .index = index, .role = role};
  if (role == Boot::Role::Agent) agents_.join(node, place);
  if (role != Boot::Role::Scheduler) return;
  frameworks_[index].node = node;
  frameworks_[index].policy = cast_.policy(index);
  frameworks_[index].role = cast_.framework(index)->roles.front();
}

master::State& DirectSimulation::leader() const {
  return static_cast<Master*>(nodes_[master_.value].component)->state();
}

// Within one instant, queued steps run first, so that a task starts before it ends. Task ends come
// next, and the allocator's run comes last.
void DirectSimulation::step() {
  catch_up();
  if (steps_.next() == clock_.now()) return take_step();
  if (agents_.next_end() == clock_.now()) return take_end();
  next_allocation_ = kTimeMax;
  fire_alarm(master_, kRunAlarm);
}

// Prefetches the memory of a framework that will be woken soon. This matters only with many
// frameworks, which do not all fit into the processor's cache.
void DirectSimulation::prefetch_wakes() const {
  constexpr std::size_t kAhead = 2;
  constexpr std::size_t kCachedMax = 100;
  const auto upcoming = steps_.upcoming();
  if (frameworks_.size() <= kCachedMax || upcoming.size() <= kAhead) return;
  const DirectStep step(upcoming[kAhead]);
  if (step.kind() != Step::Wake) return;
  const Node& node = nodes_[step.node().value];
  prefetch_lines(node.component, sizeof(Driver));
  frameworks_[node.index].policy->prefetch({}, 1);
}

void DirectSimulation::take_step() {
  prefetch_wakes();
  const DirectStep step = steps_.pop();
  const NodeId node = step.node();
  switch (step.kind()) {
    case Step::Call:
      return serve(framework_at(node), {step.take_body(), step.session(), node});
    case Step::Message: {
      --framework_at(node).in_flight;
      const Event event{step.take_body(), step.session(), master_};
      if (loop_.hears(event.session, node)) call(node, event);
      return;
    }
    case Step::Start:
      return start(node, step.session(), step.take_body());
    case Step::Started:
      costs_.read();
      return report_start(node, step.session(), step.take_body());
    case Step::Death:
      return end(step.task(), step.state());
    case Step::Report:
      return send_end(step.task(), step.state());
    case Step::Ended:
      costs_.read();
      return report_end(step.task(), step.state());
    case Step::Wake:
      if (nodes_[node.value].wake != step.at()) return;
      nodes_[node.value].wake = kTimeMax;
      return fire_alarm(node, kWakeAlarm);
  }
}

bool DirectSimulation::take(NodeId from, const Want& want) {
  Node& node = nodes_[from.value];
  // If offers time out, the allocator's alarm stays in the loop's queue. Allocator runs and offer
  // timeouts often fall on the same instant, and they keep the order of the full-detail simulation
  // only if they are in the same queue. That order can decide whether a framework ever holds all
  // offers at once.
  const bool runs =
      node.role == Boot::Role::Master && want.kind == kRunAlarm && !cast_.master().offer_timeout;
  const bool wakes = node.role == Boot::Role::Scheduler && want.kind == kWakeAlarm;
  if (!runs && !wakes) return false;
  const Time at = want.verb == Want::Verb::Disarm
                      ? kTimeMax
                      : std::max(clock_.global(from, want.at), clock_.now());
  if (runs) {
    master_ = from;
    next_allocation_ = at;
  } else if (std::exchange(node.wake, at) != at && at != kTimeMax) {
    steps_.add_wake(at, from);
  }
  return true;
}

void DirectSimulation::fire_alarm(NodeId node, std::uint32_t kind) {
  alarm_.node.value.kind = kind;
  call(node, {alarm_.body(), {}, {}});
}

void DirectSimulation::send(NodeId from, SessionId session, Body message) {
  const NodeId to = loop_.peer(session, from);
  const Boot::Role sender = nodes_[from.value].role;
  if (sender == Boot::Role::Scheduler) master_ = to;
  if (message.is<RunTask>()) return run_task(to, message);
  if (message.is<KillTask>()) {
    costs_.charge_send(from, message, clock_.now());
    return kill_task(to, message.as<KillTask>());
  }
  const bool of_agent = sender == Boot::Role::Agent || nodes_[to.value].role == Boot::Role::Agent;
  if (of_agent) return network_.send(from, session, std::move(message));
  Framework& framework = framework_at(sender == Boot::Role::Scheduler ? from : to);
  if (carries_all_ || !framework.id.valid())
    return carry(from, framework, session, std::move(message));
  if (sender == Boot::Role::Scheduler) return send_call(framework, session, std::move(message));
  const Duration delay = costs_.charge_send(from, message, clock_.now());
  send_to_framework(framework, session, std::move(message), delay);
}

void DirectSimulation::carry(NodeId from, Framework& framework, SessionId session, Body message) {
  const std::optional<Time> arrival = network_.carry(from, session, message);
  if (!arrival) return;
  framework.session = session;
  const bool calls = from == framework.node;
  (calls ? framework.call_arrival : framework.message_arrival) = *arrival;
  if (calls) framework.carried_arrival = *arrival;
  if (!calls) ++framework.in_flight;
  steps_.add(*arrival, calls ? Step::Call : Step::Message, framework.node, std::move(message),
             session);
}

// Queues a framework's call with two latencies: its own, and the latency that was skipped when the
// event that it answers was delivered at once. All calls that answer the same event share that
// skipped latency.
void DirectSimulation::send_call(Framework& framework, SessionId session, Body message) {
  const std::uint32_t index = nodes_[framework.node.value].index;
  const std::uint32_t unrecorded = records_all_ ? 0 : agents_.tasks_of(index);
  const Time done = costs_.charge_call(master_, message, unrecorded, clock_.now());
  const Time arrival = done + latency_.draw(kToFramework, index, loop_.dispatcher().events()) +
                       latency_.draw(kFromFramework, index, ++framework.calls);
  framework.call_arrival = std::max(framework.call_arrival, arrival);
  steps_.add(framework.call_arrival, Step::Call, framework.node, std::move(message), session);
}

void DirectSimulation::send_to_framework(Framework& framework, SessionId session, Body message,
                                         Duration delay) {
  if (framework.in_flight == 0 && delay <= DirectCosts::kNegligibleWait) {
    return call(framework.node, {std::move(message), session, master_});
  }
  ++framework.in_flight;
  framework.message_arrival = std::max(framework.message_arrival, clock_.now() + delay);
  steps_.add(framework.message_arrival, Step::Message, framework.node, std::move(message), session);
}

void DirectSimulation::serve(Framework& framework, const Event& event) {
  if (!loop_.hears(event.session, master_)) return;
  if (!records_all_) {
    if (event.body.is<Accept>() && accept(framework, event)) return;
    if (event.body.is<Kill>()) record_victim(framework, event.as<Kill>());
  }
  call(master_, event);
}

// Lets a component handle an event at once. A message from the master can call a framework while
// the master's outbox is still in use, but a framework never calls the master directly. So two
// outboxes are enough.
void DirectSimulation::call(NodeId node, const Event& event) {
  const Node& called = nodes_[node.value];
  Outbox& out = called.role == Boot::Role::Master ? master_out_ : framework_out_;
  const Time now = clock_.local(node, clock_.now());
  called.component->handle(event, now, out);
  conclude(node, event, now, out);
}

void DirectSimulation::conclude(NodeId node, const Event& event, Time now, Outbox& out) {
  Dispatcher& dispatcher = loop_.dispatcher();
  const std::uint64_t number = dispatcher.count_event(node, now, content_of(event));
  if (Observer* const observer = dispatcher.observer()) {
    observer->handled({number, now, node, kept(event)}, out.wants());
  }
  if (out.wants().empty()) return;
  loop_.execute(node, out.wants());
  out.clear();
}

// Returns a copy of the event that does not refer to a reused body, because an observer may keep
// the events that it sees.
Event DirectSimulation::kept(const Event& event) const {
  Bodies& bodies = loop_.dispatcher().bodies();
  Event copy = event;
  if (event.body.is<Alarm>()) copy.body = bodies.make(event.as<Alarm>());
  if (event.body.is<Update>()) copy.body = bodies.make(event.as<Update>());
  if (event.body.is<UpdateForward>()) copy.body = bodies.make(event.as<UpdateForward>());
  return copy;
}

}  // namespace meseta
