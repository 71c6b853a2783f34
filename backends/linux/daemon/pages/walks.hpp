// A walk goes through objects of a master, one at each step of a page.
//
//     begin_list(page, "frameworks");
//     walk_frameworks(page, [&page](const FrameworkRecord& framework) { ... });
//     end(page);
//
// All of these calls only add steps, which run later in this order. Direct calls of `page.json`
// write at once, so in an object the plain members come before the lists. The engine runs between
// steps.
//  1. A walk visits the objects that exist when it begins, except those that are removed meanwhile.
//  2. It skips objects that the reader may not see at that moment.
//  3. A record is valid only during its visit. For later steps keep the id.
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
void end(const Page& page);  // Closes a list or an object.

enum class Order : std::uint8_t { OldestFirst, NewestFirst };

// Walks through any entries, forwards or backwards.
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
// Those that the parameters choose: `slave_id`, and `agent`, which is an id or a hostname.
void walk_chosen_agents(const Page& page, std::function<void(const AgentRecord&)> visit);
void walk_frameworks(const Page& page, std::function<void(const FrameworkRecord&)> visit);

// The tasks of a framework that have not ended, the newest first, while `more` says so.
using VisitTask = std::function<void(const ShownTask&)>;
void walk_tasks(const Page& page, FrameworkId of, VisitTask visit, std::function<bool()> more = {});
// So many tasks are loaded side by side, which is faster than one after the other.
inline constexpr std::ptrdiff_t kWalkedAtOnce = 64;
void prefetch_tasks(const Page& page, std::span<const Roster::Entry> which, bool descriptions);
// Visits the task at once, if it has not ended.
void visit_task(const Page& page, Roster::Entry place, const VisitTask& visit);
// Those of these tasks (ShownTask::place) that have not ended.
void walk_tasks(const Page& page, std::vector<Roster::Entry> which, VisitTask visit, Order order);

// The remembered tasks of a framework on unreachable agents, from this key of RemovedTasks on.
void walk_unreachable(const Page& page, FrameworkId of, VisitTask visit,
                      Order order = Order::NewestFirst, std::uint64_t from = 0);
// Visits one of them at once, if it is still among them.
void visit_unreachable(const Page& page, FrameworkId of, std::uint64_t key, const VisitTask& visit);

// The remembered tasks of a framework that have ended. The framework may have completed. Tasks are
// numbered in the order in which they ended.
struct Numbers {
  std::uint64_t begin = 0;
  std::uint64_t end = UINT64_MAX;
};
void walk_completed(const Page& page, FrameworkId of, VisitTask visit,
                    Order order = Order::NewestFirst, Numbers which = {});

// Visits one of them at once, if it is still remembered.
void visit_completed(const Page& page, FrameworkId of, std::uint64_t number,
                     const VisitTask& visit);

void walk_offers(const Page& page, FrameworkId of,
                 std::function<void(OfferId, const OfferRecord&)> visit);
void walk_executors(const Page& page, FrameworkId of,
                    std::function<void(const ExecutorRecord&)> visit);

// The remembered frameworks that have completed.
void walk_completed_frameworks(const Page& page,
                               std::function<void(const MasterHistory::CompletedFramework&)> visit);

// Also finds completed frameworks. Null if the framework is unknown.
[[nodiscard]] const FrameworkRecord* find_framework(const Page& page, FrameworkId id);
// The id by which clients know the framework.
[[nodiscard]] std::string name_of(const Page& page, FrameworkId id);

}  // namespace meseta
