#include "cli/linux/services/service_logs.hpp"

#include <chrono>
#include <cstdlib>
#include <map>
#include <optional>
#include <set>
#include <thread>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/services/service_tasks.hpp"
#include "engine/base/try.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

constexpr std::chrono::milliseconds kServiceLogsPause{500};
constexpr std::size_t kLogLineMax = 65'536;  // A longer line is printed in parts.
// A master can report the end of a task before the task has written all: after a teardown, it has
// not even got its signal.
constexpr int kQuietRoundsMax = 10;
constexpr int kUnlistedRoundsMax = 120;

// The output of one task.
class PrefixedOutput {
 public:
  // Prints what is new.
  void advance(MasterQuery& master, const ServiceLogs& logs, bool is_first) {
    if (done || (task.unreachable && !is_first)) return;
    const auto fetched = fetch(master, logs, is_first);
    const bool is_quiet = ++quiet_rounds_ > kQuietRoundsMax;
    done = !logs.follow || (task.ended && is_quiet);
    print(done || task.ended || is_quiet);
    denial = !fetched && output_ && output_->denied() ? fetched.error().message : "";
    // A task has no output before it has started, and none if its launch has failed.
    if (!fetched && done && !task.failed && denial.empty())
      complain(without_controls(task.id + ": " + fetched.error().message));
  }

  void update(const ServiceTask& news) {
    if (news.ended != task.ended) quiet_rounds_ = 0;
    task = news;
    unlisted_rounds_ = 0;
  }

  // For each round in which the master does not list it.
  bool is_forgotten() { return ++unlisted_rounds_ > kUnlistedRoundsMax; }

  ServiceTask task;
  bool done = false;
  std::string denial;  // Of the agent, at the latest read.

 private:
  Result<void> fetch(MasterQuery& master, const ServiceLogs& logs, bool is_first) {
    if (!output_) {
      const auto agent = master.agent(task.agent);
      TRY(agent);
      const bool is_member = !task.executor.empty();
      output_.emplace(*agent, logs.framework, is_member ? task.executor : task.id,
                      is_member ? task.id : "");
    }
    if (is_first && logs.tail) TRY(output_->skip_to_tail(logs.file, *logs.tail));
    char* bytes = nullptr;
    std::size_t size = 0;
    std::FILE* const memory = open_memstream(&bytes, &size);
    if (memory == nullptr) return refuse("out of memory");
    auto read = output_->print(logs.file, memory);
    std::fclose(memory);
    unfinished_.append(bytes, size);
    std::free(bytes);
    if (size > 0) quiet_rounds_ = 0;
    return read;
  }

  // `last`: also a line without its end.
  void print(bool last) {
    if (!unfinished_.empty() && !unfinished_.ends_with('\n') &&
        (last || unfinished_.size() > kLogLineMax)) {
      unfinished_ += '\n';
    }
    const std::string prefix = without_controls(task.id) + " | ";
    std::size_t at = 0;
    for (std::size_t end = 0; (end = unfinished_.find('\n', at)) != std::string::npos;
         at = end + 1) {
      std::fputs(prefix.c_str(), stdout);
      std::fwrite(unfinished_.data() + at, 1, end + 1 - at, stdout);
    }
    unfinished_.erase(0, at);
  }

  std::optional<TaskOutput> output_;
  std::string unfinished_;  // A line without its end.
  int quiet_rounds_ = 0;
  int unlisted_rounds_ = 0;
};

using PrefixedOutputs = std::map<std::string, PrefixedOutput>;

// Instances that had ended at the start are left out, except the latest one if it may be of
// interest.
void skip_old(const std::vector<ServiceTask>& tasks, PrefixedOutputs& outputs) {
  std::set<std::string> shown;
  std::set<std::string> failed;
  for (const ServiceTask& task : tasks) {
    if (!task.ended && !task.unreachable) shown.insert(task.instance);
    if (task.failed) failed.insert(task.instance);
  }
  for (const ServiceTask& task : tasks) {
    if (shown.contains(task.instance)) continue;
    if (shown.empty() || failed.contains(task.instance)) shown.insert(task.instance);
    break;
  }
  for (const ServiceTask& task : tasks) outputs[task.id].done = !shown.contains(task.instance);
}

}  // namespace

Result<bool> print_service_logs(MasterQuery& master, const ServiceLogs& logs) {
  auto tasks = service_tasks(master, logs.framework, logs.service);
  TRY(tasks);
  if (tasks->empty() && !(logs.exists && logs.follow)) return false;
  PrefixedOutputs outputs;
  skip_old(*tasks, outputs);
  for (bool is_first = true;; is_first = false) {
    PrefixedOutputs kept;
    for (auto task = tasks->rbegin(); task != tasks->rend(); ++task) {
      if (kept.contains(task->id)) continue;
      PrefixedOutput& output = kept[task->id] = std::move(outputs[task->id]);
      outputs.erase(task->id);
      output.update(*task);
      output.advance(master, logs, is_first);
    }
    // The master has forgotten these, or is new and has not heard of them yet.
    for (auto& [id, output] : outputs) {
      output.advance(master, logs, false);
      if (!output.done && !output.is_forgotten()) kept[id] = std::move(output);
    }
    if (std::fflush(stdout) != 0) return refuse("cannot write the output");
    for (const auto& [id, output] : kept) {
      if (is_first && !output.denial.empty())
        return refuse(without_controls(id + ": " + output.denial));
    }
    if (!logs.follow) return true;
    outputs = std::move(kept);
    std::this_thread::sleep_for(kServiceLogsPause);
    // While no master answers, the agents still do.
    if (auto again = service_tasks(master, logs.framework, logs.service);
        again && !again->empty()) {
      tasks = *std::move(again);
    } else if (!again && master.status() == 401) {
      return refuse(again.error().message);
    }
  }
}

}  // namespace meseta::cli
