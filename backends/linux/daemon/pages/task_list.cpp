// This file writes the page /tasks. It lists the tasks of all frameworks in the order of their
// launch, by merging the lists of the individual frameworks. The lists of current tasks are already
// in that order, so they are not copied.
#include <algorithm>
#include <charconv>
#include <cstdint>
#include <limits>
#include <memory>
#include <queue>
#include <tuple>

#include "backends/linux/daemon/pages/task_filter.hpp"
#include "backends/linux/daemon/pages/walks.hpp"

namespace meseta {

namespace {

// The number of tasks on a page if the query has no `limit`.
constexpr std::int64_t kTasksDefault = 100;
constexpr std::uint32_t kLaunchMax = std::numeric_limits<std::uint32_t>::max();

// Returns the query parameter `name` as a number, or `otherwise` if it is absent or not a number.
std::int64_t number_in(const HttpRequest& request, std::string_view name, std::int64_t otherwise) {
  const std::string text = request.parameter(name);
  std::int64_t number = otherwise;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

// The range of matching tasks that the page shows.
struct Window {
  std::int64_t offset;  // The number of tasks that remain to be skipped.
  // The number of tasks that remain to be shown after the skipped ones. Negative means no limit.
  std::int64_t limit;

  bool takes_next() {
    if (offset > 0) return --offset, false;
    if (limit > 0) return --limit, true;
    return limit < 0;
  }
};

class TaskList {
 public:
  TaskList(const Page& page, Order order)
      : page_(page),
        name_(page.request.parameter("task_id")),
        filter_(*TaskFilter::of(page.request)),
        details_(page.request.parameter("details") == "true"),
        order_(order),
        window_{number_in(page.request, "offset", 0),
                number_in(page.request, "limit", kTasksDefault)},
        queue_(Later{order}) {}

  void add(FrameworkId id) {
    const FrameworkRecord* const framework = find_framework(page_, id);
    if (framework == nullptr || window_.limit == 0) return;
    if (!page_.wants("framework_id", known_as(id, framework->info))) return;
    const CompletedTasks completed = page_.master_history.completed_tasks(*framework);
    add_running({.framework = id,
                 .launch = order_ == Order::NewestFirst ? kLaunchMax : 0,
                 .last = framework->tasks.entries().empty()
                             ? 0
                             : framework->tasks.entries().back().generation});
    add_unreachable(id);
    frameworks_.push_back({id, completed.added(), page_.master_history.removed().next_key()});
    if (!filter_.wants_ended()) return;
    page_.steps.add(
        [this, id, next = completed.added() - completed.size(), end = completed.added()]() mutable {
          if (next < end) add_completed(id, next++);
          return next < end;
        });
  }

  // Writes the next task in launch order, if it matches. Returns false when the page is complete,
  // except for the tasks that add_late() writes.
  bool write_next() {
    if (queue_.empty() || window_.limit == 0) return false;
    const Candidate next = queue_.top();
    queue_.pop();
    if (next.running) {
      visit_task(page_, {next.slot, next.launch}, [this](const ShownTask& task) { show(task); });
      if (name_.empty()) add_running(next);
    } else if (next.unreachable) {
      visit_unreachable(page_, next.framework, next.number,
                        [this](const ShownTask& task) { show(task); });
    } else {
      visit_completed(page_, next.framework, next.number,
                      [this](const ShownTask& task) { show(task); });
    }
    return true;
  }

  // Adds the tasks that ended or became unreachable while the page was being written. Some of them
  // may already be on the page in their earlier state.
  void add_late() {
    if (window_.limit == 0) return;
    walk(page_, std::move(frameworks_), order_, [this](const Listed& framework) {
      const VisitTask visit = [this](const ShownTask& task) { show(task); };
      walk_unreachable(page_, framework.id, visit, order_, framework.unreachable);
      walk_completed(page_, framework.id, visit, order_, {.begin = framework.completed});
    });
  }

 private:
  struct Candidate {
    FrameworkId framework;
    std::uint32_t launch = 0;  // The task's launch number; see MasterHistory::launch_of().
    bool running = true;       // True if the task is in the master's task table.
    Slot slot = 0;             // If `running` is true, the task's slot in the task table.
    // If `running` is true, the highest launch number that the framework had when the page began.
    // Tasks that were launched later are left out.
    std::uint32_t last = 0;
    // If `running` is false, the task's number among its framework's completed tasks, or its key in
    // RemovedTasks if `unreachable` is true.
    std::uint64_t number = 0;
    bool unreachable = false;  // True if the task was removed with an unreachable agent.
  };
  // Orders the candidates by their launch. Tasks with the same name all get the launch number of
  // the latest one, which is the only one known. Among those, a running task counts as the newest,
  // followed by the task that ended last.
  struct Later {
    Order order;
    bool operator()(const Candidate& a, const Candidate& b) const {
      const auto place = [](const Candidate& one) {
        return std::tuple(one.launch, one.running, one.number);
      };
      return order == Order::NewestFirst ? place(a) < place(b) : place(b) < place(a);
    }
  };
  struct Listed {
    FrameworkId id;
    // The number of the framework's tasks that had ended when the framework was added to the list.
    std::uint64_t completed;
    // The value of RemovedTasks::next_key() when the framework was added to the list.
    std::uint64_t unreachable;
  };

  // Queues the framework's current task that follows `from` in the page's order, if there is one.
  // It skips a limited number of tasks that the filter rejects, so that a selective filter does not
  // send every task through the merge queue.
  void add_running(Candidate from) {
    const Slot slot = page_.master.frameworks().find(from.framework);
    if (slot == kNoSlot) return;
    const TaskTable& table = page_.master.task_table();
    if (!name_.empty()) {
      from.slot = table.find(slot, name_);
      if (from.slot == kNoSlot) return;
      from.launch = table[from.slot].generation;
      return queue_.push(from);
    }
    const std::vector<Roster::Entry>& all = page_.master.frameworks()[slot].tasks.entries();
    const bool newest = order_ == Order::NewestFirst;
    auto place = std::partition_point(all.begin(), all.end(), [&](Roster::Entry entry) {
      return newest ? entry.generation < from.launch : entry.generation <= from.launch;
    });
    if (place == (newest ? all.begin() : all.end())) return;
    const auto count = std::min(kPrefetchBatch, newest ? place - all.begin() : all.end() - place);
    const std::span<const Roster::Entry> part(newest ? place - count : place,
                                              static_cast<std::size_t>(count));
    if (newest) --place;
    for (std::ptrdiff_t passed = 1; passed < count; ++passed, place += newest ? -1 : 1) {
      if (table.lives(*place) && filter_.matches(page_, table[place->slot])) break;
      if (passed == 1) prefetch_tasks(page_, part, filter_.reads_names());
    }
    if (place->generation > from.last) return;
    from.slot = place->slot;
    from.launch = place->generation;
    queue_.push(from);
  }

  void add_completed(FrameworkId id, std::uint64_t number) {
    const FrameworkRecord* const framework = find_framework(page_, id);
    if (framework == nullptr) return;
    const CompletedTasks::Entry task = page_.master_history.completed_tasks(*framework).nth(number);
    if (!task.info || (!name_.empty() && task.info->name != name_)) return;
    const std::uint32_t launch =
        task.removed ? task.removed->launch : page_.master_history.launch_of(id, task.info->name);
    queue_.push({.framework = id, .launch = launch, .running = false, .number = number});
  }

  void add_unreachable(FrameworkId id) {
    for (const auto& [key, task] : page_.master_history.removed().of(id).unreachable) {
      if (!name_.empty() && task->info->name != name_) continue;
      queue_.push({.framework = id,
                   .launch = task->launch,
                   .running = false,
                   .number = key,
                   .unreachable = true});
    }
  }

  void show(const ShownTask& task) {
    if (!name_.empty() && task.info.name != name_) return;
    if (filter_.matches(page_, task) && window_.takes_next()) write_task(page_, task, details_);
  }

  const Page& page_;
  Text name_;  // The task id that the query asks for. Empty means all tasks.
  TaskFilter filter_;
  bool details_;
  Order order_;
  Window window_;
  std::priority_queue<Candidate, std::vector<Candidate>, Later> queue_;
  std::vector<Listed> frameworks_;
};

bool has_had_task(const Page& page, const FrameworkRecord& framework, const Text& name) {
  const Slot slot = page.master.frameworks().find(framework.id);
  if (slot != kNoSlot && page.master.task_table().find(slot, name) != kNoSlot) return true;
  const CompletedTasks ended = page.master_history.completed_tasks(framework);
  for (std::uint64_t n = ended.added() - ended.size(); n < ended.added(); ++n) {
    if (const auto task = ended.nth(n); task.info && task.info->name == name) return true;
  }
  return false;
}

// Narrows `ids` to the reader's own frameworks if the reader is a team that asks for a task id
// without a framework id, and has such a task. A team then gets its own task, even if other teams
// have tasks with the same id.
std::vector<FrameworkId> preferring_own(const Page& page, std::vector<FrameworkId> ids) {
  const Text name(page.request.parameter("task_id"));
  if (name.empty() || !page.request.parameter("framework_id").empty()) return ids;
  std::vector<FrameworkId> own = ids;
  std::erase_if(own, [&](FrameworkId id) {
    const FrameworkRecord* const framework = find_framework(page, id);
    return framework == nullptr || page.state.hides_details(*framework);
  });
  const auto has_it = [&](FrameworkId id) {
    return has_had_task(page, *find_framework(page, id), name);
  };
  return own.size() < ids.size() && std::ranges::any_of(own, has_it) ? own : ids;
}

// Returns the ids of the frameworks whose tasks are listed: first the completed frameworks, then
// the current ones, each from the oldest to the newest.
std::vector<FrameworkId> frameworks_known(const Page& page) {
  std::vector<FrameworkId> ids;
  const Recent<MasterHistory::CompletedFramework>& ended =
      page.master_history.completed_frameworks();
  for (std::uint64_t n = ended.added() - ended.size(); n < ended.added(); ++n) {
    const FrameworkId id = ended.nth(n)->framework.id;
    if (page.master.frameworks().find(id) == kNoSlot) ids.push_back(id);
  }
  for (const Slot slot : page.master.frameworks().ordered()) {
    ids.push_back(page.master.frameworks()[slot].id);
  }
  return preferring_own(page, std::move(ids));
}

}  // namespace

void write_tasks(const Page& page) {
  const bool ascending = page.request.parameter("order") == "asc";
  const Order order = ascending ? Order::OldestFirst : Order::NewestFirst;
  const auto list = std::make_shared<TaskList>(page, order);
  begin_list(page, "tasks");
  walk(page, frameworks_known(page), Order::OldestFirst, [list](FrameworkId id) { list->add(id); });
  page.steps.add([list] { return list->write_next(); });
  page.steps.once([list] { list->add_late(); });
  // This last step captures `list` to keep it alive, because the earlier steps still use it.
  page.steps.once([&page, list] { page.json.close(); });
}

}  // namespace meseta
