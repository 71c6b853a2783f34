#include "backends/linux/daemon/endpoints/operators/state_snapshot.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "api/page_fields.hpp"

namespace meseta {

namespace {

// Calls `visit` for each of the master's frameworks that the client may see.
template <class Visit>
void for_each_visible(const Master& master, const View& view, Visit visit) {
  for (const Slot slot : master.frameworks().ordered()) {
    if (view.sees(master.frameworks()[slot])) visit(master.frameworks()[slot]);
  }
}

template <class T, class Visit>
void for_each_recent(const Recent<T>& all, Visit visit) {
  for (std::uint64_t n = all.added() - all.size(); n < all.added(); ++n) visit(*all.nth(n));
}

// A visitor that returns the resources or volumes that an operation acts on.
struct OperationSubject {
  template <class Content>
  Resources operator()(const Content& content) const {
    if constexpr (requires { content.resources; }) return content.resources;
    if constexpr (requires { content.volumes; }) return content.volumes;
    if constexpr (requires { content.volume; }) return content.volume;
    return {};
  }
};

// Infers the role of the offer on which the operation was made, because the master does not store
// that role. Returns an empty text unless exactly one of the framework's roles can use the
// operation's resources.
Text allocation_role(const FrameworkRecord& owner, const Operation& operation) {
  const Resources subject = std::visit(OperationSubject(), operation.content);
  std::vector<Text> roles = owner.roles;
  std::erase_if(roles,
                [&](const Text& role) { return subject.allocatable_to(role.view()) != subject; });
  return roles.size() == 1 ? roles.front() : Text();
}

}  // namespace

StateSnapshot::StateSnapshot(const MasterSources& sources, const Subject& client,
                             api::StateQuery query, api::Encoding encoding, PresentTasks* tasks)
    : master_(sources.master),
      master_history_(sources.master_history),
      tasks_(tasks),
      reader_(sources.read_as(client)),
      text_(api::begin_state(query, encoding, sources.heartbeat_interval)) {
  using Query = api::StateQuery;
  const auto add_part = [this](const char* field, void (StateSnapshot::*note)()) {
    steps_.once([this, field] { text_.open(field); });
    (this->*note)();
    steps_.once([this] { text_.close(); });
  };
  const bool all = query == Query::State || query == Query::Subscribe;
  if (has_tasks(query)) add_part("get_tasks", &StateSnapshot::collect_tasks);
  if (all || query == Query::Executors)
    add_part("get_executors", &StateSnapshot::collect_executors);
  if (all || query == Query::Frameworks)
    add_part("get_frameworks", &StateSnapshot::collect_frameworks);
  if (all || query == Query::Agents) add_part("get_agents", &StateSnapshot::collect_agents);
  if (query == Query::Operations) add_part("get_operations", &StateSnapshot::collect_operations);
}

// Adds the steps that write the list `field`. Each step writes one entry and then frees it.
template <class Entry, class Write>
void StateSnapshot::add_list(const char* field, std::deque<Entry> entries, Write write) {
  steps_.once([this, field] { text_.begin_list(field); });
  steps_.add([entries = std::move(entries), write]() mutable {
    if (entries.empty()) return false;
    write(entries.front());
    entries.pop_front();
    return true;
  });
}

const FrameworkRecord* StateSnapshot::remember(const FrameworkRecord& framework) {
  owners_.push_back({.id = framework.id, .info = framework.info, .session = framework.session});
  return &owners_.back();
}

void StateSnapshot::collect_tasks() {
  tasks_->finish();
  std::map<FrameworkId, const FrameworkRecord*> owners;
  std::deque<Task> unreachable;
  std::deque<Task> completed;
  const auto note = [&](const FrameworkRecord& framework) {
    const FrameworkRecord* const owner = remember(framework);
    if (master_.frameworks().find(framework.id) != kNoSlot) owners[framework.id] = owner;
    for (const auto& [key, task] : master_history_.removed().of(framework.id).unreachable) {
      unreachable.push_back({owner, task->info, task->state(), task});
    }
    const CompletedTasks ended = master_history_.completed_tasks(framework);
    for (std::uint64_t n = ended.added() - ended.size(); n < ended.added(); ++n) {
      const CompletedTasks::Entry task = ended.nth(n);
      completed.push_back({owner, task.info, task.state, task.removed});
    }
  };
  for_each_visible(master_, reader_.view(), note);
  for_each_recent(master_history_.completed_frameworks(), [&](const auto& ended) {
    // A framework enters the master's history as soon as its removal begins. Skip it while it is
    // still among the current frameworks, so that its tasks are not listed twice.
    if (master_.frameworks().find(ended.framework.id) == kNoSlot) note(ended.framework);
  });
  const auto write = [this](const Task& task) { write_task(task); };
  steps_.once([this] { text_.begin_list("tasks"); });
  steps_.add([this, owners = std::move(owners)] {
    const auto next = tasks_->take();
    if (!next) return false;
    const PresentTasks::Task& task = next->task;
    if (const auto owner = owners.find(next->framework); task.info && owner != owners.end()) {
      write_task(
          {owner->second, task.info, task.state, nullptr, task.status_uuid, task.status_state});
    }
    return true;
  });
  add_list("completed_tasks", std::move(completed), write);
  add_list("unreachable_tasks", std::move(unreachable), write);
}

void StateSnapshot::write_task(const Task& task) {
  if (!reader_.view().sees(*task.owner, *task.info)) return;
  api::TaskDescription shown = MasterReader::task(*task.owner, *task.info, task.state);
  shown.status_uuid = task.status_uuid;
  shown.status_state = task.status_state;
  const auto write = [this](const api::TaskDescription& one) { api::add_task(one, text_); };
  if (task.removed) {
    shown.changes = task.removed->changes;
    return reader_.show(*task.owner, shown, write);
  }
  shown.changes = master_history_.changes(task.owner->id, task.info->name);
  auto last = std::ranges::find(shown.changes, task.state, &api::StateChange::state);
  // The master learns a task's latest state before the update for that state, if an earlier update
  // is still unacknowledged. In that case, use the state of the last update.
  if (last == shown.changes.end() && task.status_uuid.valid()) {
    last = std::ranges::find(shown.changes, task.status_state, &api::StateChange::state);
  }
  std::vector<api::StateChange> reported;
  if (last != shown.changes.end()) {
    // Leave out the state changes that happened after the snapshot.
    shown.changes = {shown.changes.begin(), last + 1};
  } else if (is_terminal(task.state)) {
    reported = api::changes_in(task.info->payload);
    shown.changes = reported;
  }
  const auto cause = master_history_.preemption(task.owner->id, task.info->name, task.state);
  if (cause && !shown.changes.empty()) {
    reported = std::vector(shown.changes.begin(), shown.changes.end());
    reported.back().partial_status = api::with_preemption(reported.back().partial_status, *cause);
    reported.back().reason = StatusReason::ContainerPreempted;
    shown.changes = reported;
  }
  reader_.show(*task.owner, shown, write);
}

void StateSnapshot::collect_executors() {
  struct Executor {
    const FrameworkRecord* owner;
    Ref<ExecutorInfo> info;
    AgentId agent;
  };
  std::deque<Executor> all;
  const ExecutorTable& table = master_.executor_table();
  for_each_visible(master_, reader_.view(), [&](const FrameworkRecord& framework) {
    const FrameworkRecord* const owner = remember(framework);
    for_each<&ExecutorRecord::of_framework>(table, framework.executors, [&](Slot slot) {
      all.push_back({owner, table[slot].info, master_.agents()[table[slot].agent].id});
    });
  });
  add_list("executors", std::move(all), [this](const Executor& one) {
    if (!reader_.view().sees(*one.owner, *one.info)) return;
    api::add_executor(known_as(one.owner->id, one.owner->info), one.agent, *one.info, text_);
  });
}

void StateSnapshot::collect_frameworks() {
  std::deque<const FrameworkRecord*> present;
  for_each_visible(master_, reader_.view(),
                   [&](const FrameworkRecord& one) { present.push_back(remember(one)); });
  add_list("frameworks", std::move(present), [this](const FrameworkRecord* one) {
    api::open_framework(reader_.framework(*one, one->session.valid()), text_);
    const Slot slot = master_.frameworks().find(one->id);
    if (slot != kNoSlot) write_offers(master_.frameworks()[slot]);
    steps_.once([this] { text_.close(); });
  });
  std::deque<api::FrameworkDescription> completed;
  for_each_recent(master_history_.completed_frameworks(), [&](const auto& ended) {
    const FrameworkRecord& one = ended.framework;
    if (master_.frameworks().find(one.id) != kNoSlot || !reader_.view().sees(one)) return;
    completed.push_back(reader_.framework(ended));
  });
  add_list("completed_frameworks", std::move(completed), [this](const auto& one) {
    api::open_framework(one, text_);
    text_.close();
  });
}

void StateSnapshot::write_offers(const FrameworkRecord& framework) {
  const std::string name = known_as(framework.id, framework.info);
  const OfferTable& table = master_.offer_table();
  std::deque<Offer> offers;
  for_each<&OfferRecord::of_framework>(table, framework.offers, [&](OfferTable::Number number) {
    const OfferRecord& offer = table[number];
    const AgentRecord& agent = master_.agents()[offer.agent];
    offers.push_back({table.id(number), agent.id, agent.info, framework.roles[offer.role],
                      offer.resources, agent.unavailability});
  });
  add_list("offers", std::move(offers), [this, name](Offer& offer) {
    offer.resources = reader_.visible(offer.resources);
    api::add_offer(name, offer, text_);
  });
  const InverseOfferTable& inverse = master_.inverse_offer_table();
  std::deque<InverseOffer> requests;
  for_each<&InverseOfferRecord::of_framework>(inverse, framework.inverse_offers, [&](Slot slot) {
    const AgentRecord& agent = master_.agents()[inverse[slot].agent];
    const std::optional<Time>& drain = inverse[slot].drain_deadline;
    const Unavailability away = drain ? Unavailability{.start = *drain} : agent.unavailability;
    requests.push_back({inverse[slot].id, agent.id, away, drain.has_value()});
  });
  add_list("inverse_offers", std::move(requests),
           [this, name](const InverseOffer& offer) { api::add_inverse_offer(name, offer, text_); });
}

void StateSnapshot::collect_agents() {
  using Known = std::pair<AgentId, Ref<AgentInfo>>;
  std::deque<Known> present;
  std::deque<Known> recovered;
  for (const Slot slot : master_.agents().ordered()) {
    const AgentRecord& agent = master_.agents()[slot];
    if (agent.accounted) present.emplace_back(agent.id, agent.info);
    if (agent.state == AgentState::Awaited) recovered.emplace_back(agent.id, agent.info);
  }
  add_list("agents", std::move(present), [this](const Known& one) {
    api::add_agent(reader_.agent(one.first, one.second), text_);
  });
  add_list("recovered_agents", std::move(recovered), [this](const Known& one) {
    api::add_recovered_agent(reader_.agent(one.first, one.second), text_);
  });
}

void StateSnapshot::collect_operations() {
  const OperationTable& table = master_.operation_table();
  std::deque<OperationRecord> all;
  for (const Slot agent : master_.agents().ordered()) {
    for_each<&OperationRecord::of_agent>(table, master_.agents()[agent].operations,
                                         [&](Slot slot) { all.push_back(table[slot]); });
  }
  add_list("operations", std::move(all), [this](const auto& one) { write_operation(one); });
}

// Writes the operation only if the client may see all details of its framework, and all resources
// that it involves.
void StateSnapshot::write_operation(const OperationRecord& record) {
  const View& view = reader_.view();
  const auto hidden = [&](const Resources& some) { return reader_.visible(some) != some; };
  if (hidden(record.status.converted)) return;
  if (record.operation && hidden(std::visit(OperationSubject(), record.operation->content))) return;
  std::string name;
  Text role;
  if (const Slot slot = master_.frameworks().find(record.status.framework); slot != kNoSlot) {
    const FrameworkRecord& owner = master_.frameworks()[slot];
    if (!view.sees(owner) || reader_.hides_details(owner)) return;
    name = known_as(owner.id, owner.info);
    if (record.operation) role = allocation_role(owner, *record.operation);
  }
  api::add_operation(name, role, record.operation, record.status, text_);
}

}  // namespace meseta
