#include "model/traces/usage_record.hpp"

#include <algorithm>
#include <set>

namespace meseta {

namespace {

// A restarted agent first reports its tasks as running. Within this time, it finds out which of
// these tasks are gone, but not when they ended.
constexpr Duration kUsageRecoveryMax = minutes(1);

class UsageMerger {
 public:
  // Merges `file` into the record. `to` is the time up to which the file is complete.
  void add(UsageFile& file, Time to) {
    running_.clear();
    in_order(file.agents, file.agent_ends, to);
    in_order(file.tasks, file.task_ends, to);
    covered_.emplace_back(file.complete_marks.front(), to);
    for (UsageGap& gap : file.gaps) {
      covered_.emplace_back(gap.from, gap.to);
      UsageGap& known = gaps_[gap.from];
      if (known.to <= gap.to) known = std::move(gap);
    }
    record_.waiting = file.waiting;
  }

  UsageRecord finish() {
    for (const std::size_t task : running_) record_.tasks[task].fate = UsageTask::Fate::Runs;
    for (auto& [from, gap] : gaps_) record_.gaps.push_back(std::move(gap));
    std::sort(covered_.begin(), covered_.end());
    record_.from = record_.to = covered_.front().first;
    for (const auto& [from, to] : covered_) {
      if (record_.to < from) record_.gaps.push_back({record_.to, from, 0, "unrecorded"});
      record_.to = std::max(record_.to, to);
    }
    std::sort(record_.gaps.begin(), record_.gaps.end(),
              [](const UsageGap& a, const UsageGap& b) { return a.from < b.from; });
    return std::move(record_);
  }

 private:
  struct Latest {
    std::size_t task = 0;
    Time start;         // The start time of the task, as the most recent master recorded it.
    Time unseen_since;  // The time from which no master saw the task.
    // The time at which the task's agent reregistered, after no master had seen the task.
    Time reregistered_at;
  };

  static std::string key_of(const std::string& framework, const std::string& task,
                            const std::string& agent) {
    return task + '/' + framework + '/' + agent;
  }

  template <class Item>
  void in_order(std::vector<Item>& items, const std::vector<UsageFile::End>& ends, Time to) {
    std::size_t next = 0;
    for (const UsageFile::End& end : ends) {
      while (next < end.position) add(std::move(items[next++]), to);
      end.task.empty() ? end_agent(end) : end_task(end);
    }
    while (next < items.size()) add(std::move(items[next++]), to);
    items = std::vector<Item>();
  }

  void add(UsageAgent agent, Time to) {
    registered_[agent.id].insert(agent.start);
    const auto [known, fresh] = agents_.try_emplace(agent.id, record_.agents.size());
    if (fresh) record_.agents.push_back({.start = agent.start});
    UsageAgent& kept = record_.agents[known->second];
    const bool has_left = removed_agents_.erase(agent.id) > 0;
    agent.removed_for =
        kept.removed_for + (has_left ? std::max(agent.start - kept.end, Duration{}) : Duration{});
    agent.start = kept.start;
    agent.end = to;
    kept = std::move(agent);
  }

  void end_agent(const UsageFile::End& end) {
    const auto known = agents_.find(end.agent);
    if (known == agents_.end()) return;
    record_.agents[known->second].end = end.at;
    removed_agents_.insert(end.agent);
  }

  // Returns true if `task` is another entry for the known task `latest`, because it has a start
  // time that is already known. The first recorded start time is compared too: if the masters'
  // clocks differ, a file of the first master can come after a file of its successor.
  [[nodiscard]] bool repeats(const UsageTask& task, const Latest& latest) const {
    return task.start == latest.start || task.start == record_.tasks[latest.task].start;
  }

  // Returns true if `task` is the same task as `latest`, and not a new task with the same id. A
  // framework can reuse the id of a task that has ended.
  [[nodiscard]] bool continues(const UsageTask& task, const Latest& latest) const {
    const UsageTask& known = record_.tasks[latest.task];
    return repeats(task, latest) ||
           (task.reported_by_agent && (known.end_is_unknown() || task.start < known.end));
  }

  void note_reregistration(Latest& latest) {
    const UsageTask& known = record_.tasks[latest.task];
    const std::set<Time>& times = registered_[known.agent];
    const auto back = times.lower_bound(known.end);
    if (back == times.end()) return;
    latest.unseen_since = known.end;
    latest.reregistered_at = *back;
  }

  void add(UsageTask task, Time to) {
    const auto [found, fresh] = tasks_.try_emplace(key_of(task.framework, task.id, task.agent));
    Latest& latest = found->second;
    const bool same = !fresh && continues(task, latest);
    if (same) {
      if (repeats(task, latest) && !record_.tasks[latest.task].end_is_unknown()) return;
      latest.start = task.start;
      if (task.reported_by_agent) note_reregistration(latest);
    } else {
      latest = {.task = record_.tasks.size(), .start = task.start};
      record_.tasks.push_back(std::move(task));
    }
    UsageTask& kept = record_.tasks[latest.task];
    kept.end = std::max(to, kept.start);
    kept.fate = UsageTask::Fate::Unknown;
    running_.insert(latest.task);
  }

  void end_task(const UsageFile::End& end) {
    const auto found = tasks_.find(key_of(end.framework, end.task, end.agent));
    if (found == tasks_.end()) return;
    const Latest& latest = found->second;
    UsageTask& task = record_.tasks[latest.task];
    if (!task.end_is_unknown()) return;
    const bool seen = running_.erase(latest.task) > 0;
    if (end.fate == UsageTask::Fate::Gone) {
      if (!seen) return;
      if (latest.reregistered_at <= end.at && end.at < latest.reregistered_at + kUsageRecoveryMax) {
        task.end = std::max(latest.unseen_since, task.start);
        return;
      }
    }
    task.end = std::max(end.at, seen ? task.start : task.end);
    task.fate = end.fate;
  }

  UsageRecord record_;
  std::map<std::string, std::size_t> agents_;
  std::set<std::string> removed_agents_;
  // The times at which each agent registered, keyed by the agent's id.
  std::map<std::string, std::set<Time>> registered_;
  std::map<std::string, Latest> tasks_;
  // The indices of the tasks that were running at the end of the most recently added file.
  std::set<std::size_t> running_;
  // The gaps, keyed by their start time. The key removes duplicates, because the files before and
  // after a gap both list it.
  std::map<Time, UsageGap> gaps_;
  std::vector<std::pair<Time, Time>> covered_;
};

}  // namespace

Result<UsageRecord> merge_usage_files(std::vector<UsageFile> files) {
  // Order the files by their start time. If there are several copies of a file, keep the longest
  // copy.
  std::map<Time, UsageFile*> ordered;
  for (UsageFile& file : files) {
    if (file.cluster != files.front().cluster) {
      return refuse(file.name + ": the file is from a different cluster than " +
                    files.front().name + "; expected files from one cluster");
    }
    UsageFile*& kept = ordered[file.complete_marks.front()];
    if (kept == nullptr || std::pair(kept->complete_marks.back(), kept->gaps.size()) <
                               std::pair(file.complete_marks.back(), file.gaps.size())) {
      kept = &file;
    }
  }
  if (ordered.empty()) return refuse("the record is empty; expected a file written by a master");
  UsageMerger merger;
  for (auto next = ordered.begin(); next != ordered.end();) {
    UsageFile& file = *(next++)->second;
    // Ignore the marks after the start of the next file. A leader that has hung can still write a
    // mark before it learns that it has a successor.
    const Time replaced = next == ordered.end() ? kTimeMax : next->first;
    merger.add(file, *--std::upper_bound(file.complete_marks.begin(), file.complete_marks.end(),
                                         replaced));
  }
  return merger.finish();
}

}  // namespace meseta
