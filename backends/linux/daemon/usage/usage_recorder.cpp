#include "backends/linux/daemon/usage/usage_recorder.hpp"

#include <algorithm>
#include <utility>

#include "engine/event/messages.hpp"

namespace meseta {

namespace {

constexpr Duration kUsageTick = milliseconds(100);
constexpr Duration kUsageMarkInterval = seconds(10);
constexpr Duration kUsageRetryInterval = seconds(1);
constexpr Duration kUsageReportAgeMax = minutes(1);

UsageAmounts usage_amounts(const Resources& resources) {
  UsageAmounts amounts;
  const Quantities all =
      resources.simple() ? resources.scalars() : resources.non_shared().scalars();
  all.for_each([&](const ResourceName& name, Quantity amount) {
    amounts.emplace_back(name.view(), amount.milli);
  });
  return amounts;
}

std::shared_ptr<const UsageAgent> usage_agent(AgentId id, const AgentInfo& info, Time now) {
  UsageAgent agent{.id = to_string(id),
                   .hostname = info.hostname.str(),
                   .domain = info.domain.str(),
                   .resources = usage_amounts(info.resources),
                   .start = now};
  for (const Resource& one : info.resources.reserved().list()) {
    agent.reserved.emplace(one.role(), usage_amounts(info.resources.reserved_to(one.role())));
  }
  for (const Attribute& one : info.attributes.list) {
    agent.attributes.emplace(one.name.str(), to_string(one).substr(one.name.view().size() + 1));
  }
  return std::make_shared<const UsageAgent>(std::move(agent));
}

}  // namespace

UsageRecorder::UsageRecorder(Reactor& reactor, EventLog& log, const Master& master, Options options)
    : reactor_(reactor),
      log_(log),
      master_(master),
      options_(std::move(options)),
      writer_({options_.folder, options_.bytes_max}) {
  tick();
}

UsageRecorder::~UsageRecorder() { end_term(); }

void UsageRecorder::handled(const Handled& what, std::span<const Want> wants,
                            std::span<const MasterNews> updates) {
  if (!master_.leading()) return end_term();
  if (what.event.kind() == kind_of<Elected>) {
    end_term();
    leads_ = true;
    cluster_ = to_string(what.event.as<Elected>().cluster);
    submit_batch(std::max(what.now, submitted_at_), true);
  }
  if (what.event.kind() == kind_of<RegisterAgent>) {
    const auto& message = what.event.as<RegisterAgent>();
    Report& registration = reports_[message.agent] = {.at = what.now};
    for (const RegisterAgent::Running& one : message.tasks) {
      if (one.task && one.since != Time{})
        registration.since[{one.framework, one.task->name}] = one.since;
    }
  }
  for (const MasterNews& one : updates) apply_update(one, what);
  demands_.handled(what, wants);
}

void UsageRecorder::apply_update(const MasterNews& update, const Handled& what) {
  const StatusUpdate& status = update.status;
  switch (update.kind) {
    case MasterNews::Kind::TaskAdded:
      return add_task(update, what);
    case MasterNews::Kind::TaskUpdated:
      return end_task(status, what.now);
    case MasterNews::Kind::AgentAdded:
      agents_[status.agent] = usage_agent(status.agent, *update.agent, what.now);
      return enqueue({.agent = agents_[status.agent]}, what.now);
    case MasterNews::Kind::AgentRemoved:
      if (auto known = agents_.extract(status.agent)) {
        enqueue({.agent = std::move(known.mapped()), .end = what.now}, what.now);
      }
      return;
    case MasterNews::Kind::FrameworkAdded:
    case MasterNews::Kind::FrameworkUpdated:
    case MasterNews::Kind::FrameworkRemoved:
      const Slot slot = master_.frameworks().find(status.framework);
      return demands_.set_session(
          status.framework, slot == kNoSlot ? SessionId() : master_.frameworks()[slot].session,
          update.kind == MasterNews::Kind::FrameworkAdded);
  }
}

void UsageRecorder::add_task(const MasterNews& update, const Handled& what) {
  const StatusUpdate& status = update.status;
  const TaskInfo& info = *update.task;
  const FrameworkInfo& owner = *update.framework;
  const Text role = !info.role.empty()    ? info.role
                    : owner.roles.empty() ? Text("*")
                                          : owner.roles[0];
  const auto task = std::make_shared<UsageTask>(UsageTask{
      .framework = known_as(status.framework, update.framework),
      .id = status.task.str(),
      .agent = to_string(status.agent),
      .framework_name = owner.name.str(),
      .role = role.str(),
      .principal = owner.principal.str(),
      .resources = usage_amounts(*info.resources),
      .priority = info.priority ? info.priority : owner.priority,
      .start = what.now,
      // A task is `found` if a registering agent has reported it. The tasks of an agent that was
      // unreachable are added only at the Stored event that completes its registration.
      .reported_by_agent =
          what.event.kind() == kind_of<RegisterAgent> || what.event.kind() == kind_of<Stored>,
      .executor = static_cast<bool>(info.executor)});
  const TaskId id{status.framework, status.task};
  if (const auto registration = reports_.find(status.agent);
      task->reported_by_agent && registration != reports_.end()) {
    const auto since = registration->second.since.find(id);
    if (since != registration->second.since.end()) task->start = std::min(since->second, what.now);
  }
  if (is_terminal(status.state)) {
    return enqueue({.task = task, .end = task->start, .state = to_string(status.state)}, what.now);
  }
  if (!task->reported_by_agent)
    task->wanted_since = demands_.take(what.event, status.framework, role, info);
  tasks_[id] = task;
  enqueue({.task = task}, what.now);
}

void UsageRecorder::end_task(const StatusUpdate& status, Time now) {
  const TaskState state = status.latest_state;
  if (!is_terminal(state) && state != TaskState::Unreachable) return;
  if (auto known = tasks_.extract({status.framework, status.task})) {
    enqueue({.task = std::move(known.mapped()), .end = now, .state = to_string(state)}, now);
  }
}

void UsageRecorder::enqueue(UsageEvent event, Time now) {
  if (batch_.events.size() < options_.queue_max) return batch_.events.push_back(std::move(event));
  if (batch_.dropped++ == 0) batch_.complete_until = std::max(now, submitted_at_);
}

void UsageRecorder::tick() {
  reactor_.after(kUsageTick, [this] { tick(); });
  demands_.forget_answered(master_.offer_table());
  const Time now = reactor_.clock().now();
  std::erase_if(reports_, [&](const auto& one) {
    return agents_.contains(one.first) || now - one.second.at > kUsageReportAgeMax;
  });
  auto outcome = writer_.outcome();
  if (!outcome) return;
  report(*std::move(outcome));
  const bool urgent = outcome_.wants_file || !batch_.events.empty();
  const Duration pause = !outcome_.error.empty() ? kUsageRetryInterval
                         : urgent                ? Duration{}
                                                 : kUsageMarkInterval;
  if (leads_ && now - submitted_at_ >= pause)
    submit_batch(now, outcome_.wants_file || batch_.dropped > 0);
}

void UsageRecorder::report(UsageFolder::Outcome outcome) {
  if (!outcome.error.empty() && outcome_.error.empty()) {
    log_.write(LogLevel::Error, "usage_not_written",
               {{"folder", options_.folder}, {"why", outcome.error}});
  } else if (outcome.error.empty() && (outcome.lost > outcome_.lost || !outcome_.error.empty())) {
    log_.write(LogLevel::Warning, "usage_gap", {{"events_lost", std::to_string(outcome.lost)}});
  }
  outcome_ = std::move(outcome);
}

void UsageRecorder::submit_batch(Time now, bool new_file) {
  submitted_at_ = batch_.at = now;
  if (batch_.dropped == 0) batch_.complete_until = now;
  batch_.waiting = demands_.waiting();
  if (new_file) {
    batch_.cluster = cluster_;
    std::vector<UsageEvent>& present = batch_.snapshot.emplace();
    present.reserve(agents_.size() + tasks_.size());
    for (const auto& [id, agent] : agents_) present.push_back({.agent = agent});
    for (const auto& [id, task] : tasks_) present.push_back({.task = task});
  }
  writer_.write(std::exchange(batch_, {}));
}

void UsageRecorder::end_term() {
  if (!std::exchange(leads_, false)) return;
  batch_.last = true;
  submit_batch(reactor_.clock().now(), false);
  demands_ = {};
  agents_.clear();
  tasks_.clear();
}

}  // namespace meseta
