#include "cli/linux/services/service_logs.hpp"

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <map>
#include <optional>
#include <thread>

#include "cli/flags/exit_status.hpp"
#include "engine/base/try.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

constexpr std::chrono::milliseconds kServiceLogsPause{500};
// The number of polls without new output after which an ended task is considered complete. The
// master can report a task as ended before the task has written everything. After a teardown, for
// example, the task may not even have received its signal yet.
constexpr int kQuietPollsMax = 10;
constexpr int kUnlistedPollsMax = 120;
constexpr std::size_t kAllPartsBytes = 16U << 20U;

struct FollowedTask {
  ServiceTask task;
  // One reader for each output stream. It is empty until the task's agent is known.
  std::vector<TaskLines> lines;
  std::string failure;  // The reason why the latest read failed, or empty if it succeeded.
  bool done = false;
  bool lacks_times = false;
  int quiet_polls = 0;
  // The number of polls since the master last listed this task. The master may have forgotten the
  // task, or be a new leader that has not learned of it yet.
  int unlisted_polls = 0;
};

class ServiceLogs {
 public:
  ServiceLogs(SandboxSearch& search, std::string framework, const LogOptions& options)
      : search_(search), framework_(std::move(framework)), options_(options) {}

  void update_tasks(const std::vector<ServiceTask>& tasks) {
    for (const ServiceTask& task : tasks) {
      const auto [place, is_new] = keys_by_id_.try_emplace(task.id, added_);
      if (is_new) ++added_;
      FollowedTask& one = tasks_[place->second];
      if (task.ended != one.task.ended) one.quiet_polls = 0;
      one.task = task;
      one.unlisted_polls = 0;
    }
  }

  [[nodiscard]] bool have_all_ended() const {
    return std::ranges::all_of(tasks_, [](const auto& one) {
      const FollowedTask& followed = one.second;
      return followed.task.ended || followed.task.unreachable ||
             followed.unlisted_polls > kQuietPollsMax;
    });
  }

  // Reads and prints the new output of all followed tasks.
  Result<void> poll(bool is_last) {
    std::vector<FollowedTask*> active;
    for (auto& [place, one] : tasks_) {
      if (one.done || (one.task.unreachable && !is_first_)) continue;
      ++one.quiet_polls;
      open(one);
      active.push_back(&one);
    }
    // If the first round held lines back, run a second round now instead of waiting for the next
    // poll.
    if (print_round(active, is_last)) print_round(active, is_last);
    if (std::fflush(stdout) != 0 || std::ferror(stdout) != 0)
      return refuse("cannot write the output");
    for (FollowedTask* const one : active) TRY(judge(*one, is_last));
    for (auto one = tasks_.begin(); one != tasks_.end();) {
      const bool is_forgotten = ++one->second.unlisted_polls > kUnlistedPollsMax;
      if (is_forgotten) keys_by_id_.erase(one->second.task.id);
      one = is_forgotten ? tasks_.erase(one) : std::next(one);
    }
    is_first_ = false;
    options_.tail.reset();
    return {};
  }

  void add_problem(std::string text) { problems_.push_back(std::move(text)); }

  // Prints the collected problems. If `is_last` is true and no agent has ever answered, the last
  // problem is returned as an error instead.
  Result<void> print_problems(bool is_last) {
    std::string error;
    if (is_last && !is_answered_ && !problems_.empty()) {
      error = std::move(problems_.back());
      problems_.pop_back();
    }
    for (const std::string& problem : std::exchange(problems_, {})) complain(problem);
    if (is_last && error.empty() && left_out_ > 0)
      error = "the output of " + std::to_string(left_out_) + (left_out_ == 1 ? " task" : " tasks") +
              " is left out, because it has no timestamps";
    return error.empty() ? Result<void>() : refuse(error);
  }

 private:
  void open(FollowedTask& one) {
    if (!one.lines.empty()) return;
    const ServiceTask& task = one.task;
    const bool is_member = !task.executor.empty();
    const std::string& executor = is_member ? task.executor : task.id;
    const auto agent = search_.agent(task.agent, executor, task.ended);
    one.failure = agent ? "" : agent.error().message;
    if (!agent) return;
    const TaskOutput output(*agent, framework_, executor, is_member ? task.id : "");
    for (const LogStream& stream : options_.streams)
      one.lines.emplace_back(output, stream, options_, without_controls(task.id) + " | ");
  }

  static bool print_round(const std::vector<FollowedTask*>& active, bool is_last) {
    const std::size_t part =
        std::clamp<std::size_t>(kAllPartsBytes / (2 * active.size() + 1), 4'096, 65'536);
    std::vector<TaskLines*> all;
    for (FollowedTask* const one : active) {
      const bool is_quiet = one->quiet_polls > kQuietPollsMax;
      for (TaskLines& lines : one->lines) {
        lines.begin({.part_bytes = part,
                     .takes_unfinished = is_last || one->task.ended || is_quiet,
                     .is_last = is_last});
        if (lines.has_grown()) one->quiet_polls = 0;
        all.push_back(&lines);
      }
    }
    return TaskLines::print_merged(all);
  }

  Result<void> judge(FollowedTask& one, bool is_last) {
    unsigned status = 0;
    for (const TaskLines& lines : one.lines) {
      if (lines.stream().may_ignore(lines.output().status())) continue;
      const Result<void>& outcome = lines.outcome();
      one.failure = outcome ? "" : outcome.error().message;
      status = lines.output().status();
      if (lines.lacks_times() && !std::exchange(one.lacks_times, true) && options_.needs_times()) {
        problems_.push_back(no_times_text(one.task.id, options_));
        if (options_.has_window()) ++left_out_;
      }
      if (!outcome) break;
    }
    const std::string failure = without_controls(one.task.id + ": " + one.failure);
    if (is_first_ && (status == 401 || status == 403)) return refuse(failure);
    is_answered_ = is_answered_ || status == 200 || status == 404;
    one.done = is_last || (one.task.ended && one.quiet_polls > kQuietPollsMax);
    if (!one.done) return {};
    // Do not report a missing file for a failed task, because a task whose launch failed has no
    // output.
    if (!one.failure.empty() && !(one.task.failed && status == 404)) problems_.push_back(failure);
    one.lines.clear();
    return {};
  }

  SandboxSearch& search_;
  std::string framework_;
  LogOptions options_;
  // The followed tasks, keyed by a counter so that the oldest task comes first.
  std::map<std::uint64_t, FollowedTask> tasks_;
  std::map<std::string, std::uint64_t> keys_by_id_;
  std::uint64_t added_ = 0;
  std::vector<std::string> problems_;
  std::size_t left_out_ = 0;
  bool is_first_ = true;
  bool is_answered_ = false;
};

}  // namespace

Result<bool> print_service_logs(MasterQuery& master, const LogSubject& subject,
                                const LogOptions& options) {
  SandboxSearch search(master, subject.framework);
  LogChoice choice(master, search, subject, options);
  TRY(choice.check());
  auto tasks = choice.tasks();
  TRY(tasks);
  ServiceLogs logs(search, subject.framework, options);
  const bool exists = subject.status && subject.status->name == subject.name;
  for (bool is_first = true;; is_first = false) {
    logs.update_tasks(*tasks);
    const std::vector<std::string> problems = choice.take_problems();
    const bool awaits = options.follow && exists && !choice.is_complete();
    if (is_first && tasks->empty() && problems.empty() && !awaits) return false;
    for (const std::string& problem : problems) logs.add_problem(problem);
    const bool is_last = !options.follow || options.is_past_until() ||
                         (choice.is_complete() && logs.have_all_ended());
    TRY(logs.poll(is_last));
    TRY(logs.print_problems(is_last));
    if (const std::string failure = choice.failure_of_run();
        is_last && options.follow && !failure.empty())
      complain(without_controls(failure));
    if (is_last) return true;
    std::this_thread::sleep_for(kServiceLogsPause);
    search.forget_agents();
    // If no master answers, keep following the known tasks, because their agents can still be read.
    if (auto again = choice.tasks(); again && !again->empty()) {
      tasks = *std::move(again);
    } else if (!again && master.status() == 401) {
      return refuse(again.error().message);
    }
  }
}

}  // namespace meseta::cli
