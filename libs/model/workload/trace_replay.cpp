#include "model/workload/trace_replay.hpp"

#include <algorithm>
#include <charconv>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/resources/text_form.hpp"
#include "model/workload/job_chains.hpp"

namespace meseta {

namespace {

// The character that separates a task's name from its attempt number.
constexpr char kAttemptSeparator = '~';

Demand demand_of(const TraceJob& job) {
  Demand demand{.cards = job.cards, .card_milli = job.card_milli, .priority = job.priority};
  if (job.cpus_milli > 0) demand.resources.add(Resource::of(KnownName::Cpus, {job.cpus_milli}));
  if (job.mem_mib > 0)
    demand.resources.add(Resource::of(KnownName::Mem, Quantity::whole(job.mem_mib)));
  if (job.disk_mib > 0)
    demand.resources.add(Resource::of(KnownName::Disk, Quantity::whole(job.disk_mib)));
  if (!job.resources.empty())
    demand.resources += parse_resources(job.resources).value_or(Resources());
  demand.rules = Text(job.rules);
  // The master refuses a task without resources, but a task with placement rules must still run,
  // because it affects where other tasks may go. Give it 0.001 MB of memory.
  if (demand.resources.empty() && job.cards == 0 && !job.rules.empty())
    demand.resources.add(Resource::of(KnownName::Mem, Quantity{1}));
  for (const std::string& model : job.models) demand.models.emplace_back(model);
  std::sort(demand.models.begin(), demand.models.end());
  return demand;
}

}  // namespace

TraceReplay::TraceReplay(std::span<const TraceJob> jobs, std::vector<std::uint32_t> which,
                         std::shared_ptr<const void> owner)
    : jobs_(jobs), job_indices_(std::move(which)), owner_(std::move(owner)) {
  const auto key = [](const TraceJob& of) {
    return std::tie(of.cpus_milli, of.mem_mib, of.disk_mib, of.cards, of.card_milli, of.models,
                    of.priority, of.rules, of.resources);
  };
  std::map<decltype(key(jobs[0])), std::uint32_t> known;
  for (std::uint32_t i = 0; i < job_indices_.size(); ++i) {
    CHECK(i == 0 || job(i - 1).submit <= job(i).submit);
    const auto [place, fresh] =
        known.try_emplace(key(job(i)), static_cast<std::uint32_t>(demands_.size()));
    if (fresh) demands_.push_back(meseta::demand_of(job(i)));
    demand_of_.push_back(place->second);
  }
}

void TraceReplay::begin(Time start) {
  start_ = start;
  tasks_.reserve(tasks_expected());
}

// The estimate is capped to save memory, because a run can end long before its trace does.
std::uint32_t TraceReplay::tasks_expected() const {
  constexpr std::uint64_t kExpectedMax = 1U << 22U;
  std::uint64_t tasks = 0;
  for (const std::uint32_t index : job_indices_) tasks += tasks_of(jobs_[index]);
  return static_cast<std::uint32_t>(std::min(tasks, kExpectedMax));
}

// With JobChains, the replay is not exhausted while deadlines remain, because withdrawing a job at
// its deadline can release a dependent job.
bool TraceReplay::exhausted() const {
  return chained() ? chains_->exhausted(book_->framework()) && deadlines_.empty()
                   : submitted_ == job_indices_.size();
}

Time TraceReplay::deadline_of(std::uint32_t number) const {
  const TraceJob& of = job(number);
  if (!of.deadline || !chained()) return time_of(of.deadline);
  return time_of(*of.deadline - of.submit +
                 chains_->submitted(book_->framework(), positions_[number]));
}

Time TraceReplay::next_submit() const {
  if (chained()) return time_of(chains_->next_submit(book_->framework()));
  return exhausted() ? kTimeMax : start_ + job(submitted_).submit;
}

Time TraceReplay::next_deadline() const {
  return deadlines_.empty() ? kTimeMax : deadlines_.front().at;
}

Time TraceReplay::next() const { return std::min(next_submit(), next_deadline()); }

void TraceReplay::advance(Time now, Submissions& to) {
  now_ = now;
  if (chained()) chains_->poll(book_->framework(), now - start_);
  while (next() <= now) {
    if (next_submit() <= next_deadline()) {
      submit_job(to);
      continue;
    }
    const std::uint32_t task = deadlines_.front().task;
    tasks_[task].waits = false;
    if (book_ != nullptr) book_->task_withdrawn(tasks_[task].job, now);
    to.withdraw(task);
    end_permanently(task, now);
    drop_done();
  }
}

void TraceReplay::submit_job(Submissions& to) {
  if (chained()) positions_.push_back(chains_->take(book_->framework()));
  const TraceJob& of = job(submitted_);
  if (book_ != nullptr) book_->add(of.duration, &of);
  // True if find() can locate the job's other tasks from its first task, so that they need no entry
  // in `tasks_by_name_`.
  bool follows = false;
  for (std::uint32_t i = 0; i < tasks_of(of); ++i) {
    const auto task = static_cast<std::uint32_t>(tasks_.size());
    Text name(tasks_of(of) == 1 ? of.name : of.name + '.' + std::to_string(i));
    // If a task name is already in use, `#` and the task number are appended to the later one.
    const bool taken = follows ? tasks_by_name_.contains(name) : find(name).has_value();
    if (taken) name = Text(name.str() + '#' + std::to_string(task));
    if (taken || !follows) tasks_by_name_.insert(name, task);
    if (i == 0) follows = !taken;
    tasks_.push_back({.job = submitted_, .name = std::move(name), .index = i});
    submit(task, to);
  }
  ++submitted_;
}

void TraceReplay::submit(std::uint32_t task, Submissions& to) {
  Task& of = tasks_[task];
  of.waits = true;
  if (book_ != nullptr) book_->task_waits(of.job, now_);
  if (const Time deadline = deadline_of(of.job); deadline != kTimeMax) {
    deadlines_.push_back({deadline, task});
    std::push_heap(deadlines_.begin(), deadlines_.end());
  }
  to.submit(task, demand_of_[position_of(of.job)]);
}

void TraceReplay::launched(std::uint32_t task) {
  if (book_ != nullptr) book_->task_launched(tasks_[task].job, now_);
  tasks_[task].waits = false;
  drop_done();
}

void TraceReplay::drop_done() {
  while (!deadlines_.empty() && !tasks_[deadlines_.front().task].waits) {
    std::pop_heap(deadlines_.begin(), deadlines_.end());
    deadlines_.pop_back();
  }
}

void TraceReplay::ended(std::uint32_t task, TaskState state, Time now, Submissions& to) {
  if (!is_lost(state)) return end_permanently(task, now);
  now_ = now;
  now < deadline_of(tasks_[task].job) ? submit(task, to) : end_permanently(task, now);
}

void TraceReplay::end_permanently(std::uint32_t task, Time now) {
  if (!chained()) return;
  const std::uint32_t number = tasks_[task].job;
  chains_->task_ended(book_->framework(), positions_[number], now - start_,
                      joined_ ? job(number).tasks : 1);
}

// A preempted task is always submitted again. If its deadline has passed, advance() withdraws it
// immediately, so that its job counts as withdrawn instead of completed.
void TraceReplay::preempted(std::uint32_t task, Time now, Submissions& to) {
  now_ = now;
  submit(task, to);
  advance(now, to);
}

TaskScript TraceReplay::script(std::uint32_t task, std::uint32_t) const {
  const TraceJob& of = job(tasks_[task].job);
  if (durations_)
    return {.runs = durations_(job_indices_[position_of(tasks_[task].job)], tasks_[task].index)};
  if (!of.duration) return {.outcome = TaskScript::Outcome::Hang};
  const bool failed = of.outcome == TraceOutcome::Failed;
  return {.runs = *of.duration,
          .outcome = failed ? TaskScript::Outcome::Fail : TaskScript::Outcome::Finish};
}

Text TraceReplay::name(std::uint32_t task, std::uint32_t attempt) const {
  const Text& first = tasks_[task].name;
  if (attempt == 0) return first;
  return Text(first.str() + kAttemptSeparator + std::to_string(attempt));
}

std::string_view TraceReplay::agent(std::uint32_t task) const {
  const TraceJob& of = job(tasks_[task].job);
  if (unpinned_ != nullptr && unpinned_->contains({of.name, of.agent})) return {};
  return of.agent;
}

// Returns the number of the task with this name. The previous result and the task after it are
// checked first, because the tasks of a job mostly start and end in order.
std::optional<std::uint32_t> TraceReplay::find(const Text& name) const {
  const auto has_it = [&](std::uint64_t task) {
    if (task >= tasks_.size() || tasks_[task].name != name) return false;
    found_ = static_cast<std::uint32_t>(task);
    return true;
  };
  if (has_it(found_) || has_it(found_ + std::uint64_t{1})) return found_;
  const std::string_view bytes = name.view();
  const std::size_t dot = bytes.rfind('.');
  std::uint32_t index = 0;
  if (dot != std::string_view::npos) {
    std::from_chars(bytes.data() + dot + 1, bytes.data() + bytes.size(), index);
  }
  if (index > 0) {
    const auto* const first =
        tasks_by_name_.find(Text(std::string(bytes.substr(0, dot + 1)) + '0'));
    if (first != nullptr && has_it(std::uint64_t{*first} + index)) return found_;
  }
  const auto* const task = tasks_by_name_.find(name);
  if (task == nullptr) return std::nullopt;
  return found_ = *task;
}

std::optional<Load::Name> TraceReplay::parse(const Text& name) const {
  if (const auto task = find(name)) return Name{*task, 0};
  const std::string_view bytes = name.view();
  const std::size_t mark = bytes.rfind(kAttemptSeparator);
  if (mark == std::string_view::npos) return std::nullopt;
  const auto task = find(Text(bytes.substr(0, mark)));
  if (!task) return std::nullopt;
  Name read{*task, 0};
  const char* const end = bytes.data() + bytes.size();
  const auto attempt = std::from_chars(bytes.data() + mark + 1, end, read.attempt);
  if (attempt.ec != std::errc{} || attempt.ptr != end || read.attempt == 0) return std::nullopt;
  return read;
}

}  // namespace meseta
