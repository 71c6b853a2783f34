#include "cli/linux/services/log_choice.hpp"

#include <algorithm>

#include "cli/flags/exit_status.hpp"
#include "engine/base/try.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

constexpr std::size_t kLaunchesListedMax = 1'000'000;

std::uint64_t launch_of(const std::string& task) { return services::launch_number_of(Text(task)); }

const services::JobRun* latest_run(const services::ServiceStatus& job) {
  return job.runs.empty() || job.runs.back().missed() ? nullptr : &job.runs.back();
}

bool has_indexes(const services::ServiceStatus& status) {
  return status.job || !status.volumes.empty() ||
         std::ranges::any_of(status.instances,
                             [](const auto& one) { return one.index.has_value(); });
}

}  // namespace

Result<void> LogChoice::check() const {
  if (!subject_.run && !subject_.index) return {};
  const std::string flag = subject_.run ? "--run: " : "--index: ";
  const std::string name = "'" + without_controls(subject_.name) + "'";
  if (!subject_.status) return refuse(flag + "no scheduler reports " + name + "; see `meseta ps`");
  const services::ServiceStatus& status = *subject_.status;
  if (subject_.run && !status.job)
    return refuse(flag + name + " is a service; only jobs have runs");
  if (!has_indexes(status))
    return refuse(flag + name + " has no indexes; only jobs and services with data have them");
  const services::JobRun* const latest = latest_run(status);
  const std::uint32_t runs = latest == nullptr ? 0 : latest->number;
  const std::uint32_t number = subject_.run.value_or(runs);
  if (number > runs) {
    return refuse(flag + name + " has no run " + std::to_string(number) +
                  (runs == 0 ? "" : "; its latest run is " + std::to_string(runs)));
  }
  std::uint32_t count = status.wanted;
  for (const auto& volume : status.volumes) count = std::max(count, volume.index + 1);
  for (const auto& one : status.instances) count = std::max(count, one.index.value_or(0) + 1);
  bool has_spans = false;
  for (const services::LaunchSpan& span : status.journal.spans) {
    if (span.run != number) continue;
    has_spans = true;
    count = std::max(count, span.index + span.count);
  }
  if (latest != nullptr && number == runs) count = std::max(count, latest->instances);
  if (subject_.index && *subject_.index >= count) {
    return refuse("--index: " + name + " has no index " + std::to_string(*subject_.index) +
                  "; it has " + std::to_string(count) + ", numbered from 0");
  }
  if (latest == nullptr || has_spans) return {};
  if (number == runs && latest->ended == kTimeMax && status.instances.empty()) return {};
  return refuse(
      flag + "no tasks of run " + std::to_string(number) + " of " + name +
      " are known; the run is too old, launched no tasks, or was run by an earlier release");
}

const services::JobRun* LogChoice::run() const {
  if (!is_job() || run_ == 0) return nullptr;
  const auto found = std::ranges::find(subject_.status->runs, run_, &services::JobRun::number);
  return found == subject_.status->runs.end() ? nullptr : &*found;
}

void LogChoice::choose_run() {
  const services::ServiceStatus& job = *subject_.status;
  const services::JobRun* const latest = latest_run(job);
  if (latest == nullptr) return;
  const bool another_comes = !job.settled && latest->version != job.version;
  if (subject_.run || !follow_ || !another_comes) run_ = subject_.run.value_or(latest->number);
}

bool LogChoice::is_complete() const {
  if (!is_job()) return false;
  if (is_gone_) return true;
  if (run_ == 0) return subject_.status->failed && subject_.status->settled;
  return run() == nullptr || run()->ended != kTimeMax;
}

std::string LogChoice::failure_of_run() const {
  if (run() == nullptr || run()->ended == kTimeMax || run()->failure.empty()) return "";
  return "run " + std::to_string(run_) + " has failed: " + run()->failure;
}

const services::InstanceEnd* LogChoice::end_of(const std::string& instance) const {
  if (!subject_.status) return nullptr;
  const auto& ends = subject_.status->journal.ends;
  const auto found = std::ranges::find(ends, instance, &services::InstanceEnd::task);
  return found == ends.end() ? nullptr : &*found;
}

std::set<std::string> LogChoice::current_instances() const {
  std::set<std::string> all;
  if (!subject_.status || is_gone_) return all;
  for (const services::InstanceStatus& one : subject_.status->instances) all.insert(one.task);
  return all;
}

Result<void> LogChoice::search_agents(const std::string& instance, std::string hostname) {
  const services::InstanceEnd* const end = end_of(instance);
  if (end != nullptr) hostname = end->hostname;
  auto& tasks = known_[instance];
  auto found = search_.find(instance, hostname);
  TRY(found);
  const bool is_group = !found->members.empty();
  if (!is_group) found->members = {instance};
  const std::string service = services::service_of(Text(instance));
  for (const std::string& id : found->members) {
    if (subject_.name != service && subject_.name != service + id.substr(instance.size())) continue;
    tasks[id] = {.id = id,
                 .instance = instance,
                 .executor = is_group ? instance : "",
                 .agent = found->agent,
                 .ended = true,
                 .failed = end != nullptr && end->failed};
  }
  return {};
}

std::vector<LogChoice::Launch> LogChoice::launches() const {
  std::vector<Launch> all;
  for (const services::LaunchSpan& span : subject_.status->journal.spans) {
    for (std::uint32_t i = 0; span.run == run_ && i < span.count && all.size() < kLaunchesListedMax;
         ++i) {
      if (subject_.index.value_or(span.index + i) != span.index + i) continue;
      all.push_back(
          {services::task_name(subject_.status->name, span.launch + i).str(), span.index + i});
    }
  }
  return all;
}

void LogChoice::hide_of_run(const std::vector<Launch>& all,
                            const std::vector<ServiceTask>& listed) {
  std::set<std::string> failed;
  for (const ServiceTask& task : listed) {
    if (task.failed && task.ended) failed.insert(task.instance);
  }
  for (const services::InstanceEnd& end : subject_.status->journal.ends) {
    if (end.failed) failed.insert(end.task);
  }
  std::set<std::string> causes;  // The last attempt of each index, if that attempt failed.
  std::set<std::uint32_t> indexes;
  const std::vector<Launch> newest_first(all.rbegin(), all.rend());
  for (const Launch& one : newest_first) {
    if (indexes.insert(one.index).second && failed.contains(one.task)) causes.insert(one.task);
  }
  const bool has_failed = run() == nullptr || !run()->failure.empty();
  const bool only_causes = has_failed && !subject_.index && !causes.empty();
  const std::set<std::string> running = current_instances();
  std::size_t ended = 0;
  for (const Launch& one : newest_first) {
    const bool is_hidden = only_causes ? !causes.contains(one.task) || ++ended > kEndedMax
                                       : !running.contains(one.task) && ++ended > kEndedMax;
    if (is_hidden) hidden_.insert(one.task);
  }
  if (ended <= kEndedMax) return;
  complain("showing the last " + std::to_string(kEndedMax) + " of " + std::to_string(ended) +
           " instances that have ended; select others with --index");
}

std::vector<ServiceTask> LogChoice::tasks_of_run(const std::vector<ServiceTask>& listed) {
  std::vector<Launch> all = launches();
  if (is_first_) hide_of_run(all, listed);
  std::set<std::string> wanted;
  for (const Launch& one : all) wanted.insert(one.task);
  const std::set<std::string> running = current_instances();
  if (run() != nullptr && run()->ended == kTimeMax && !subject_.index) {
    // Add running instances that the journal does not list, which an earlier release launched.
    for (const std::string& instance : running) {
      if (wanted.insert(instance).second) all.push_back({instance});
    }
  }
  for (const ServiceTask& task : listed) {
    if (wanted.contains(task.instance)) known_[task.instance][task.id] = task;
  }
  std::vector<ServiceTask> tasks;
  for (const Launch& one : all) {
    if (hidden_.contains(one.task)) continue;
    const bool has_ended = !running.contains(one.task);
    if (has_ended && !known_.contains(one.task)) {
      if (const auto found = search_agents(one.task); !found)
        problems_.push_back(found.error().message);
    }
    if (!known_.contains(one.task)) continue;
    for (auto& [id, task] : known_[one.task]) {
      task.ended = task.ended || has_ended;
      tasks.push_back(task);
    }
  }
  return tasks;
}

bool LogChoice::has_index(const std::string& instance) const {
  if (!subject_.index) return true;
  if (const auto* const end = end_of(instance)) return end->index == subject_.index;
  return known_.contains(instance) ||
         std::ranges::any_of(subject_.status->instances, [&](const auto& one) {
           return one.task == instance && one.index == subject_.index;
         });
}

void LogChoice::hide_of_service(const std::vector<ServiceTask>& listed) {
  std::set<std::string> shown;
  std::set<std::string> failed;
  for (const ServiceTask& task : listed) {
    if (!task.ended && !task.unreachable) shown.insert(task.instance);
    if (task.failed) failed.insert(task.instance);
  }
  const bool none_runs = shown.empty();
  const auto is_other = [&](const ServiceTask& task) { return !shown.contains(task.instance); };
  const auto latest = std::ranges::find_if(listed, is_other);
  const services::InstanceEnd* end = nullptr;
  for (std::size_t i = 0; subject_.status && i < subject_.status->journal.ends.size(); ++i) {
    const services::InstanceEnd& one = subject_.status->journal.ends[i];
    if (has_index(one.task)) end = &one;
  }
  const bool is_forgotten =
      end != nullptr && std::ranges::count(listed, end->task, &ServiceTask::instance) == 0 &&
      (latest == listed.end() || launch_of(latest->instance) < launch_of(end->task));
  // If the service has failed, show the last instance in the journal. A failed update stops its
  // other new instances, so the newest task need not be the cause.
  const bool is_cause = end != nullptr && subject_.status->failed;
  if (is_cause) shown.insert(end->task);
  if (is_forgotten) {
    // Search for the forgotten instance only if it is still relevant. The failure of a version that
    // has since been replaced is not.
    const services::ServiceStatus& status = *subject_.status;
    const bool matters =
        is_cause || none_runs || status.instances.size() < status.wanted ||
        std::ranges::count(status.journal.counts, end->first, &services::RestartCount::first) > 0;
    const auto found = matters ? search_agents(end->task) : Result<void>();
    if (!found && none_runs) problems_.push_back(found.error().message);
  } else if (latest != listed.end()) {
    if (none_runs || failed.contains(latest->instance)) shown.insert(latest->instance);
  } else if (none_runs && subject_.may_have_run && !subject_.index) {
    // The journal does not record instances that the scheduler stopped on purpose, so ask the
    // agents for the latest sandbox.
    const auto last = search_.latest_instance(subject_.name.substr(0, subject_.name.find('.')));
    if (last && !current_instances().contains(last->first))
      static_cast<void>(search_agents(last->first, last->second));
  }
  const std::size_t shown_max = shown.size() + (has_window_ ? kEndedMax : 0);
  for (const ServiceTask& task : listed) {
    if (shown.size() < shown_max && task.ended) shown.insert(task.instance);
    if (is_other(task)) hidden_.insert(task.instance);
  }
}

std::vector<ServiceTask> LogChoice::tasks_of_service(std::vector<ServiceTask> listed) {
  std::erase_if(listed, [&](const ServiceTask& task) { return !has_index(task.instance); });
  if (is_first_) hide_of_service(listed);
  std::vector<ServiceTask> tasks;
  for (auto& [instance, by_id] : known_) {
    for (const auto& [id, task] : std::exchange(by_id, {})) tasks.push_back(task);
  }
  std::reverse(listed.begin(), listed.end());
  for (const ServiceTask& task : listed) {
    if (hidden_.contains(task.instance)) continue;
    tasks.push_back(task);
    // Remember the instance, so that has_index() still accepts it after it has disappeared from the
    // service's status.
    if (subject_.index) known_.try_emplace(task.instance);
  }
  return tasks;
}

Result<std::vector<ServiceTask>> LogChoice::tasks() {
  // Fetch the status before the tasks. If the status says that a run has ended, the task list is
  // then sure to be complete.
  auto now = !is_first_ && (is_job() || subject_.index) ? subject_.fetch_status() : subject_.status;
  auto listed = service_tasks(master_, subject_.framework, subject_.name);
  TRY(listed);
  TRY(now);
  is_gone_ = !*now;
  if (*now) subject_.status = *std::move(now);
  if (is_job() && run_ == 0) choose_run();
  const bool by_run = is_job() && (!subject_.status->journal.spans.empty() || subject_.index);
  auto chosen = by_run ? tasks_of_run(*listed) : tasks_of_service(*std::move(listed));
  is_first_ = false;
  return chosen;
}

}  // namespace meseta::cli
