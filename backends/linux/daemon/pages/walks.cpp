#include "backends/linux/daemon/pages/walks.hpp"

#include <numeric>
#include <span>

#include "api/codec/ids.hpp"

namespace meseta {

namespace {

std::vector<Slot> copied(std::span<const Slot> slots) { return {slots.begin(), slots.end()}; }

// Returns the sequence numbers of the entries that `all` still remembers, restricted to the range
// `which`.
template <class Latest>
std::vector<std::uint64_t> numbers_of(const Latest& all, Numbers which = {}) {
  const std::uint64_t begin = std::max(which.begin, all.added() - all.size());
  const std::uint64_t end = std::min(which.end, all.added());
  std::vector<std::uint64_t> numbers(begin < end ? end - begin : 0);
  std::iota(numbers.begin(), numbers.end(), begin);
  return numbers;
}

Text role_of(const FrameworkRecord& framework, const TaskInfo& task) {
  return task.role.empty() ? framework.default_role() : task.role;
}

}  // namespace

void begin_list(const Page& page, const char* key) {
  page.steps.once([&page, key] { page.json.key(key).open_array(); });
}

void end(const Page& page) {
  page.steps.once([&page] { page.json.close(); });
}

const FrameworkRecord* find_framework(const Page& page, FrameworkId id) {
  const Slot slot = page.master.frameworks().find(id);
  if (slot != kNoSlot) return &page.master.frameworks()[slot];
  const Recent<MasterHistory::CompletedFramework>& ended =
      page.master_history.completed_frameworks();
  for (std::uint64_t n = ended.added(); n-- > ended.added() - ended.size();) {
    if (ended.nth(n)->framework.id == id) return &ended.nth(n)->framework;
  }
  return nullptr;
}

void walk_agents(const Page& page, std::function<void(const AgentRecord&)> visit) {
  page.steps.once([&page, visit = std::move(visit)] {
    // If an agent is removed during the walk, its slot is either empty or reused by a new agent,
    // which is then visited too.
    walk(page, copied(page.master.agents().ordered()), Order::OldestFirst,
         [&page, visit](Slot slot) {
           const AgentRecord& agent = page.master.agents()[slot];
           if (agent.id.valid()) visit(agent);
         });
  });
}

void walk_chosen_agents(const Page& page, std::function<void(const AgentRecord&)> visit) {
  const std::string id = page.request.parameter("slave_id");
  const std::string name = page.request.parameter("agent");
  walk_agents(page, [id, name, visit = std::move(visit), by_id = api::agent_id(id),
                     by_name = api::agent_id(name)](const AgentRecord& agent) {
    if (!id.empty() && agent.id != by_id) return;
    if (name.empty() || agent.id == by_name ||
        (agent.info && equals_ignoring_case(agent.info->hostname.view(), name))) {
      visit(agent);
    }
  });
}

void walk_frameworks(const Page& page, std::function<void(const FrameworkRecord&)> visit) {
  page.steps.once([&page, visit = std::move(visit)] {
    walk(page, copied(page.master.frameworks().ordered()), Order::OldestFirst,
         [&page, visit](Slot slot) {
           const FrameworkRecord& framework = page.master.frameworks()[slot];
           if (page.view.sees(framework)) visit(framework);
         });
  });
}

void walk_tasks(const Page& page, FrameworkId of, VisitTask visit, std::function<bool()> more) {
  // The framework's task list may be compacted between steps, so the position is kept as a launch
  // number (`before`) instead of an index.
  page.steps.add(
      [&page, of, visit = std::move(visit), more = std::move(more), before = UINT32_MAX]() mutable {
        const Slot framework = page.master.frameworks().find(of);
        if (framework == kNoSlot || (more && !more())) return false;
        const std::vector<Roster::Entry>& all = page.master.frameworks()[framework].tasks.entries();
        const auto last = std::partition_point(
            all.begin(), all.end(), [&](Roster::Entry entry) { return entry.generation < before; });
        if (last == all.begin()) return false;
        const std::span<const Roster::Entry> part(
            last - std::min(last - all.begin(), kPrefetchBatch), last);
        before = part.front().generation;
        prefetch_tasks(page, part, true);
        walk_tasks(page, std::vector(part.begin(), part.end()), visit, Order::NewestFirst);
        return true;
      });
}

void prefetch_tasks(const Page& page, std::span<const Roster::Entry> which, bool descriptions) {
  const TaskTable& table = page.master.task_table();
  for (const Roster::Entry entry : which) __builtin_prefetch(&table[entry.slot]);
  if (!descriptions) return;
  for (const Roster::Entry entry : which) table[entry.slot].info.prefetch();
  for (const Roster::Entry entry : which) {
    if (table.lives(entry)) table[entry.slot].info->payload.prefetch();
  }
}

void walk_tasks(const Page& page, std::vector<Roster::Entry> which, VisitTask visit, Order order) {
  walk(page, std::move(which), order,
       [&page, visit = std::move(visit)](Roster::Entry place) { visit_task(page, place, visit); });
}

void visit_task(const Page& page, Roster::Entry place, const VisitTask& visit) {
  if (!page.master.task_table().lives(place)) return;
  const TaskRecord& task = page.master.task_table()[place.slot];
  const FrameworkRecord& owner = page.master.frameworks()[task.framework];
  if (!page.view.sees(owner, *task.info)) return;
  visit({owner, *task.info, owner.roles[task.role], task.state, &task.history, place});
}

void walk_unreachable(const Page& page, FrameworkId of, VisitTask visit, Order order,
                      std::uint64_t from) {
  page.steps.once([&page, of, visit = std::move(visit), order, from] {
    const auto& all = page.master_history.removed().of(of).unreachable;
    std::vector<std::uint64_t> keys;
    for (auto one = all.lower_bound(from); one != all.end(); ++one) keys.push_back(one->first);
    walk(page, std::move(keys), order,
         [&page, of, visit](std::uint64_t key) { visit_unreachable(page, of, key, visit); });
  });
}

void visit_unreachable(const Page& page, FrameworkId of, std::uint64_t key,
                       const VisitTask& visit) {
  const FrameworkRecord* const owner = find_framework(page, of);
  const auto& all = page.master_history.removed().of(of).unreachable;
  const auto found = all.find(key);
  if (owner == nullptr || found == all.end()) return;
  const RemovedTask& task = *found->second;
  if (!page.view.sees(*owner, *task.info)) return;
  visit({*owner, *task.info, role_of(*owner, *task.info), task.state(), nullptr, {}, &task});
}

void walk_completed(const Page& page, FrameworkId of, VisitTask visit, Order order, Numbers which) {
  page.steps.once([&page, of, visit = std::move(visit), order, which] {
    const FrameworkRecord* const framework = find_framework(page, of);
    if (framework == nullptr) return;
    walk(page, numbers_of(page.master_history.completed_tasks(*framework), which), order,
         [&page, of, visit](std::uint64_t number) { visit_completed(page, of, number, visit); });
  });
}

void visit_completed(const Page& page, FrameworkId of, std::uint64_t number,
                     const VisitTask& visit) {
  const FrameworkRecord* const owner = find_framework(page, of);
  if (owner == nullptr) return;
  const CompletedTasks::Entry task = page.master_history.completed_tasks(*owner).nth(number);
  if (!task.info || !page.view.sees(*owner, *task.info)) return;
  const Text role = role_of(*owner, *task.info);
  visit({*owner, *task.info, role, task.state, nullptr, {}, task.removed.get()});
}

void walk_offers(const Page& page, FrameworkId of,
                 std::function<void(OfferId, const OfferRecord&)> visit) {
  page.steps.once([&page, of, visit = std::move(visit)] {
    const Slot framework = page.master.frameworks().find(of);
    if (framework == kNoSlot) return;
    const OfferTable& all = page.master.offer_table();
    std::vector<OfferId> offers;
    for_each<&OfferRecord::of_framework>(
        all, page.master.frameworks()[framework].offers,
        [&](OfferTable::Number number) { offers.push_back(all.id(number)); });
    walk(page, std::move(offers), Order::OldestFirst, [&page, visit](OfferId id) {
      const OfferTable& now = page.master.offer_table();
      if (const OfferTable::Number number = now.find(id); number != kNoSlot) visit(id, now[number]);
    });
  });
}

void walk_executors(const Page& page, FrameworkId of,
                    std::function<void(const ExecutorRecord&)> visit) {
  page.steps.once([&page, of, visit = std::move(visit)] {
    const Slot framework = page.master.frameworks().find(of);
    if (framework == kNoSlot) return;
    std::vector<Slot> executors;
    for_each<&ExecutorRecord::of_framework>(page.master.executor_table(),
                                            page.master.frameworks()[framework].executors,
                                            [&](Slot slot) { executors.push_back(slot); });
    walk(page, std::move(executors), Order::OldestFirst, [&page, of, visit](Slot slot) {
      const ExecutorRecord& executor = page.master.executor_table()[slot];
      if (!executor.info) return;
      const FrameworkRecord& owner = page.master.frameworks()[executor.framework];
      if (owner.id == of && page.view.sees(owner, *executor.info)) visit(executor);
    });
  });
}

void walk_completed_frameworks(
    const Page& page, std::function<void(const MasterHistory::CompletedFramework&)> visit) {
  page.steps.once([&page, visit = std::move(visit)] {
    walk(page, numbers_of(page.master_history.completed_frameworks()), Order::OldestFirst,
         [&page, visit](std::uint64_t number) {
           const MasterHistory::CompletedFramework* const ended =
               page.master_history.completed_frameworks().nth(number);
           if (ended != nullptr && page.view.sees(ended->framework)) visit(*ended);
         });
  });
}

std::string name_of(const Page& page, FrameworkId id) {
  const FrameworkRecord* const framework = find_framework(page, id);
  return known_as(id, framework == nullptr ? Ref<FrameworkInfo>() : framework->info);
}

}  // namespace meseta
