// A walk iterates over a master's objects while a page is being written, and visits one object in
// each step.
//
//     begin_list(page, "frameworks");
//     walk_frameworks(page, [&page](const FrameworkRecord& framework) { ... });
//     end(page);
//
// These calls only add steps, which run later in the same order. In contrast, direct calls on
// `page.json` write immediately, so the plain members of an object come before its lists. The
// engine runs between the steps, which has these consequences:
//  1. A walk visits the objects that exist when it begins, unless they are removed meanwhile.
//  2. A walk skips the objects that the reader may not see at the time of the visit.
//  3. A record is valid only during its visit. To use an object in a later step, keep its id.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <utility>
#include <vector>

#include "backends/linux/daemon/pages/page.hpp"

namespace meseta {

void begin_list(const Page& page, const char* key);
void end(const Page& page);  // Adds a step that closes the current JSON list or object.

enum class Order : std::uint8_t { OldestFirst, NewestFirst };

// Visits the given entries, one in each step. `entries` must be sorted oldest first; `order`
// chooses the direction.
template <class Entry, class Visit>
void walk(const Page& page, std::vector<Entry> entries, Order order, Visit visit) {
  if (order == Order::OldestFirst) std::reverse(entries.begin(), entries.end());
  page.steps.add([entries = std::move(entries), visit = std::move(visit)]() mutable {
    if (entries.empty()) return false;
    const Entry entry = entries.back();
    entries.pop_back();
    visit(entry);
    return true;
  });
}

void walk_agents(const Page& page, std::function<void(const AgentRecord&)> visit);
// Visits the agents that the query parameters select: `slave_id`, and `agent`, which is an id or a
// hostname. Without these parameters it visits all agents.
void walk_chosen_agents(const Page& page, std::function<void(const AgentRecord&)> visit);
void walk_frameworks(const Page& page, std::function<void(const FrameworkRecord&)> visit);

// walk_tasks() visits the framework's tasks in the master's task table, the newest first. It stops
// early if `more` is set and returns false.
using VisitTask = std::function<void(const ShownTask&)>;
void walk_tasks(const Page& page, FrameworkId of, VisitTask visit, std::function<bool()> more = {});
// The number of tasks that are prefetched into the CPU cache together, which is faster than loading
// them one by one.
inline constexpr std::ptrdiff_t kPrefetchBatch = 64;
void prefetch_tasks(const Page& page, std::span<const Roster::Entry> which, bool descriptions);
// Visits the task immediately, if it is still in the master's task table and the reader may see it.
void visit_task(const Page& page, Roster::Entry place, const VisitTask& visit);
// Visits the tasks at the positions `which` (see ShownTask::place), except for those that have left
// the master's task table.
void walk_tasks(const Page& page, std::vector<Roster::Entry> which, VisitTask visit, Order order);

// Visits the framework's remembered tasks on unreachable agents whose key in RemovedTasks is at
// least `from`.
void walk_unreachable(const Page& page, FrameworkId of, VisitTask visit,
                      Order order = Order::NewestFirst, std::uint64_t from = 0);
// Immediately visits the framework's unreachable task with this key in RemovedTasks, if it is still
// there.
void visit_unreachable(const Page& page, FrameworkId of, std::uint64_t key, const VisitTask& visit);

// A half-open range of completed tasks. A framework's completed tasks are numbered in the order in
// which they ended.
struct Numbers {
  std::uint64_t begin = 0;
  std::uint64_t end = UINT64_MAX;
};
// Visits the framework's remembered completed tasks whose numbers are in `which`. The framework
// itself may have completed.
void walk_completed(const Page& page, FrameworkId of, VisitTask visit,
                    Order order = Order::NewestFirst, Numbers which = {});

// Immediately visits the framework's completed task with this number, if it is still remembered.
void visit_completed(const Page& page, FrameworkId of, std::uint64_t number,
                     const VisitTask& visit);

void walk_offers(const Page& page, FrameworkId of,
                 std::function<void(OfferId, const OfferRecord&)> visit);
void walk_executors(const Page& page, FrameworkId of,
                    std::function<void(const ExecutorRecord&)> visit);

// Visits the completed frameworks that the master's history still remembers.
void walk_completed_frameworks(const Page& page,
                               std::function<void(const MasterHistory::CompletedFramework&)> visit);

// Returns the record of a current or completed framework, or null if the framework is unknown.
[[nodiscard]] const FrameworkRecord* find_framework(const Page& page, FrameworkId id);
// Returns the id by which clients know the framework.
[[nodiscard]] std::string name_of(const Page& page, FrameworkId id);

}  // namespace meseta
