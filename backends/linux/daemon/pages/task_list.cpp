// The page /tasks. The tasks of all frameworks are in the order of their launch, for which their
// lists are merged. Those of tasks that have not ended are in order already, and are not copied.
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

constexpr std::int64_t kTasksDefault = 100;  // On one page, without `limit` in the query.
constexpr std::uint32_t kLaunchMax = std::numeric_limits<std::uint32_t>::max();

// The parameter, or `otherwise` if it is not a number.
std::int64_t number_in(const HttpRequest& request, std::string_view name, std::int64_t otherwise) {
  const std::string text = request.parameter(name);
  std::int64_t number = otherwise;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

// Which tasks of the list are on the page.
struct Window {
  std::int64_t offset;  // Tasks to skip.
  std::int64_t limit;   // Tasks to show after that; negative: all.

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

  // False: the page is complete, except for the tasks of add_late().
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

  // Tasks that ended or became unreachable while the page was written. Some are on it already.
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
    std::uint32_t launch = 0;  // See MasterHistory::launch_of().
    bool running = true;       // The task has not ended. It has
    Slot slot = 0;             // this slot, and
    std::uint32_t last = 0;    // the launches of its framework's list end here.
    std::uint64_t number = 0;  // Else: its number among the completed tasks of its framework,
    bool unreachable = false;  // or, if this is set, its key in RemovedTasks.
  };
  // Of several tasks with the same name the launch of the latest one is known. It runs, or ended
  // last.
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
    std::uint64_t completed;    // How many tasks had ended when the framework was added.
    std::uint64_t unreachable;  // RemovedTasks::next_key() at that time.
  };

  // Adds the task that the framework launched next to `from`, if it still has one. It passes over
  // some that the filter does not want, so a sparse filter costs no merging.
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
    const auto count = std::min(kWalkedAtOnce, newest ? place - all.begin() : all.end() - place);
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
  Text name_;  // Of the tasks to show; empty: all.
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

// A team that names only a task means its own, even if other teams have tasks of that name.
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

// From the oldest to the newest.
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
  page.steps.once([&page, list] { page.json.close(); });  // The list is in use until now.
}

}  // namespace meseta
