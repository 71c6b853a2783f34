#include "cli/linux/cluster/service_logs.hpp"

#include <chrono>
#include <cstdlib>
#include <map>
#include <optional>
#include <thread>

#include "backends/linux/os/percent.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/known_task.hpp"
#include "engine/base/try.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

constexpr std::chrono::milliseconds kServiceLogsPause{500};
constexpr std::size_t kLogLineMax = 65'536;  // A longer line is printed in parts.

struct NamedTask {
  std::string id;
  std::string agent;
  bool ended = false;
  bool failed = false;
};

// A framework whose state folder was lost keeps its name until its failover timeout.
Result<std::string> find_scheduler(MasterQuery& master, const std::string& name) {
  const auto page = master.get("/state-summary");
  TRY(page);
  std::vector<std::string> connected;
  for (const Json framework : list_in(*page, "frameworks")) {
    if (text_in(framework, "name") != name || !is_set(framework, "connected")) continue;
    connected.push_back(text_in(framework, "id"));
  }
  return connected.size() == 1 ? connected.front() : find_framework(master, name);
}

// The newest first.
Result<std::vector<NamedTask>> tasks_named(MasterQuery& master, const std::string& framework,
                                           const std::string& name) {
  const auto page = master.get("/tasks", "limit=-1&framework_id=" + percent_encoded(framework));
  TRY(page);
  std::vector<NamedTask> tasks;
  for (const Json task : list_in(*page, "tasks")) {
    if (text_in(task, "name") != name) continue;
    const std::string state = text_in(task, "state");
    const std::vector<Json> statuses = list_in(task, "statuses");
    const bool unhealthy = !statuses.empty() && statuses.back()["healthy"].is_bool() &&
                           !is_set(statuses.back(), "healthy");
    tasks.push_back({.id = text_in(task, "id"),
                     .agent = text_in(task, "slave_id"),
                     .ended = names_terminal_state(state) || state == "TASK_UNREACHABLE",
                     .failed = state == "TASK_FAILED" || unhealthy});
  }
  return tasks;
}

// The output of one task.
class PrefixedOutput {
 public:
  Result<void> print(MasterQuery& master, const std::string& framework, const NamedTask& task,
                     TaskOutput::File file, bool last) {
    if (!output_) {
      const auto agent = master.agent(task.agent);
      TRY(agent);
      output_.emplace(*agent, framework, task.id);
    }
    char* bytes = nullptr;
    std::size_t size = 0;
    std::FILE* const memory = open_memstream(&bytes, &size);
    if (memory == nullptr) return refuse("out of memory");
    auto read = output_->print(file, memory);
    std::fclose(memory);
    unfinished_.append(bytes, size);
    std::free(bytes);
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
    return read;
  }

  bool done = false;

 private:
  std::optional<TaskOutput> output_;
  std::string unfinished_;  // A line without its end.
};

// Tasks that had ended at the start are left out, except the latest one if it may be of interest.
void skip_old(const std::vector<NamedTask>& tasks, std::map<std::string, PrefixedOutput>& outputs) {
  const bool none_runs =
      std::all_of(tasks.begin(), tasks.end(), [](const NamedTask& task) { return task.ended; });
  bool is_latest = true;
  for (const NamedTask& task : tasks) {
    if (!task.ended) continue;
    outputs[task.id].done = !(std::exchange(is_latest, false) && (none_runs || task.failed));
  }
}

}  // namespace

std::string newest_instance_query(MasterQuery& master, const std::string& framework,
                                  const std::string& service) {
  const auto id = find_scheduler(master, framework);
  if (!id) return {};
  const auto tasks = tasks_named(master, *id, service);
  if (!tasks || tasks->empty()) return {};
  return "framework_id=" + percent_encoded(*id) + "&task_id=" + percent_encoded(tasks->front().id);
}

Result<bool> print_service_logs(MasterQuery& master, const ServiceLogs& logs) {
  const auto framework = find_scheduler(master, logs.framework);
  TRY(framework);
  auto tasks = tasks_named(master, *framework, logs.service);
  TRY(tasks);
  if (tasks->empty()) return false;
  std::map<std::string, PrefixedOutput> outputs;
  skip_old(*tasks, outputs);
  for (;; std::this_thread::sleep_for(kServiceLogsPause)) {
    std::map<std::string, PrefixedOutput> listed;
    for (auto task = tasks->rbegin(); task != tasks->rend(); ++task) {
      PrefixedOutput& output = listed[task->id] = std::move(outputs[task->id]);
      if (output.done) continue;
      output.done = task->ended || !logs.follow;
      // A task has no output before it has started, and none if its launch has failed.
      const auto printed = output.print(master, *framework, *task, logs.file, output.done);
      if (!printed && output.done && !task->failed) {
        complain(without_controls(task->id + ": " + printed.error().message));
      }
    }
    if (std::fflush(stdout) != 0) return refuse("cannot write the output");
    if (!logs.follow) return true;
    outputs = std::move(listed);
    // While no master answers, the agents still do.
    if (auto again = tasks_named(master, *framework, logs.service); again && !again->empty()) {
      tasks = *std::move(again);
    }
  }
}

}  // namespace meseta::cli
