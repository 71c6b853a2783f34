// `meseta logs` prints the output of a task or a service, which it reads from the agents.
#include <algorithm>
#include <chrono>
#include <deque>
#include <functional>
#include <thread>

#include "api/codec/ids.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/known_task.hpp"
#include "cli/linux/cluster/master_query.hpp"
#include "cli/linux/cluster/task_output.hpp"
#include "cli/linux/services/log_time.hpp"
#include "cli/linux/services/named_service.hpp"
#include "cli/linux/services/namespace_client.hpp"
#include "cli/linux/services/service_logs.hpp"
#include "cli/linux/services/services.hpp"
#include "engine/base/try.hpp"
#include "text/screen.hpp"
#include "text/utc_time.hpp"

namespace meseta::cli {

namespace {

using LogClock = std::chrono::steady_clock;

const CommandLine kLogsLine{
    .command = "logs",
    .argument = "TASK",
    .summary = "Print the output of a task, or of a service.",
    .about =
        "The task's standard error is written to standard error. If several tasks have this id, "
        "the newest one is shown. If no task has this id, TASK can name a service or job from "
        "`meseta up`. The output of its instances, including their sidecars and steps, is then "
        "shown in chronological order. SERVICE.NAME selects only that sidecar or step. For a job, "
        "the latest run is shown, or its failed indexes if the run failed. TIME is a duration such "
        "as 10m (meaning 10 minutes ago), a Unix time in seconds, or a timestamp such as "
        "2030-01-31T22:00:00Z. A timestamp can be shortened to the day, hour or minute, and is in "
        "local time unless it includes a time zone.",
    .flags = {
        {.name = "follow",
         .help = "Print new output until the task or the job run ends. A service is followed until "
                 "Ctrl-C.",
         .letter = "f"},
        {.name = "stderr",
         .help = "Print only the task's standard error, and write it to standard output."},
        {.name = "tail",
         .value = "N",
         .help = "Begin with the last N lines of each stream of each task.",
         .range = "0 to 1000000",
         .standard = "all"},
        {.name = "since", .value = "TIME", .help = "Print only lines from this time on."},
        {.name = "until", .value = "TIME", .help = "Print only lines up to this time."},
        {.name = "timestamps", .help = "Begin each line with its time, in UTC.", .letter = "t"},
        {.name = "run",
         .value = "N",
         .help = "Print the output of this job run.",
         .standard = "the latest"},
        {.name = "index",
         .value = "N",
         .help = "Print only the output of the instance with this index, for a job or a service "
                 "with data."},
        namespace_flag(),
        framework_flag()}};

// How long to keep following a task that the master does not report. This allows time for a new
// leader to be elected and to learn of the task.
constexpr std::chrono::minutes kUnlistedTaskWait{1};
constexpr std::uint64_t kTailLinesMax = 1'000'000;

Result<LogOptions> log_options_in(const Flags& flags) {
  LogOptions options{
      .streams = {{TaskOutput::File::Stdout, stdout}, {TaskOutput::File::Stderr, stderr}},
      .follow = flags.has("follow"),
      .timestamps = flags.has("timestamps")};
  if (flags.has("stderr")) options.streams = {{TaskOutput::File::Stderr, stdout}};
  if (const auto text = flags.get("tail"); text && text != "all") {
    const auto lines = parse_number("--tail", *text, 0, kTailLinesMax);
    TRY(lines);
    options.tail = *lines;
  }
  const std::int64_t now = utc_now();
  for (const auto& [name, time] : {std::pair("since", &options.since), {"until", &options.until}}) {
    const auto text = flags.get(name);
    if (!text || (*time = parse_log_time(*text, now))) continue;
    return invalid_value(std::string("--") + name, *text,
                         "a duration such as 10m, or a time such as 2030-01-31T22:00:00Z");
  }
  if (options.since && options.until && *options.since > *options.until)
    return refuse("--since must not be later than --until");
  return options;
}

Result<LogSubject> log_subject_in(const Flags& flags) {
  LogSubject subject{.name = flags.argument()};
  for (const auto& [name, number] : {std::pair("run", &subject.run), {"index", &subject.index}}) {
    const auto text = flags.get(name);
    if (!text) continue;
    const auto read =
        parse_number(std::string("--") + name, *text, number == &subject.run ? 1 : 0, UINT32_MAX);
    TRY(read);
    *number = static_cast<std::uint32_t>(*read);
  }
  return subject;
}

// Returns true if the service may have had instances in the past: it is stopped or removed, or it
// is a job that has run. Returns false for a service that waits for its first instance, and for a
// mistyped name.
bool may_have_run(const NamedService& service) {
  if (!service.status) return service.space && service.suggestion.empty();
  return service.status->job ? !service.status->runs.empty() : service.status->wanted == 0;
}

// Prints the output of one task. While the output is followed, `refresh` is called regularly to
// refresh the task's state.
Result<void> print_task(TaskOutput output, const std::string& name, KnownTask task,
                        LogOptions options,
                        const std::function<Result<void>(KnownTask&)>& refresh) {
  if (!task.started) options.tail.reset();
  std::deque<TaskLines> lines;
  std::vector<TaskLines*> all;
  for (const LogStream& stream : options.streams) {
    if (options.needs_times()) {
      all.push_back(&lines.emplace_back(output, stream, options, ""));
    } else if (options.tail) {
      const auto skipped = output.skip_to_tail(stream.file, *options.tail);
      if (!stream.may_ignore(output.status())) TRY(skipped);
    }
  }
  for (bool is_reported = false;;) {
    const bool last = task.ended || !options.follow || options.is_past_until();
    for (TaskLines& one : lines) one.begin({});
    TaskLines::print_merged(all);
    if (std::fflush(stdout) != 0 || std::ferror(stdout) != 0)
      return refuse("cannot write the output");
    if (std::ranges::any_of(lines, &TaskLines::lacks_times)) {
      if (options.has_window()) return refuse(no_times_text(name, options));
      if (!std::exchange(is_reported, true)) complain(no_times_text(name, options));
    }
    Result<void> printed;
    for (std::size_t i = 0; i < options.streams.size() && printed; ++i) {
      const LogStream& stream = options.streams[i];
      printed = lines.empty() ? output.print(stream.file, stream.to) : lines[i].outcome();
      if (stream.may_ignore((lines.empty() ? output : lines[i].output()).status())) printed = {};
    }
    // Report an error only in the last round. An earlier error may just mean that the task has not
    // started yet.
    if (last) return printed;
    std::this_thread::sleep_for(std::chrono::milliseconds(200));
    TRY(refresh(task));
  }
}

Result<void> print_known_task(MasterQuery& master, const std::string& name, const KnownTask& task,
                              const LogOptions& options) {
  const auto agent =
      SandboxSearch(master, task.framework).agent(task.agent, task.executor, task.ended);
  TRY(agent);
  auto known = LogClock::now();
  return print_task({*agent, task.framework, task.executor, task.member}, name, task, options,
                    [&](KnownTask& present) -> Result<void> {
                      auto same = find_task(master, name, task.framework);
                      if (!same && LogClock::now() <= known + kUnlistedTaskWait) return {};
                      TRY(same);
                      present = *std::move(same);
                      known = LogClock::now();
                      return {};
                    });
}

// Prints the output of a task that the master does not know, by searching the agents for its
// sandbox. `unknown` is the master's error message for the task.
Result<void> print_forgotten_task(MasterQuery& master, const std::string& name,
                                  const NamedService& service, const LogOptions& options,
                                  const std::string& unknown) {
  const bool is_instance = services::launch_number_of(Text(name)) != 0;
  const std::string executor = is_instance ? services::instance_of(Text(name)).str() : name;
  std::string hostname;
  const services::Journal journal = service.status ? service.status->journal : services::Journal();
  for (const services::InstanceEnd& end : journal.ends) {
    if (end.task == executor) hostname = end.hostname;
  }
  SandboxSearch search(master, service.framework);
  const auto found = search.find(executor, hostname);
  if (!found)
    return refuse(hostname.empty() ? unknown + "; " + found.error().message
                                   : found.error().message);
  if (executor != name && std::ranges::count(found->members, name) == 0) return refuse(unknown);
  const auto agent = search.agent(found->agent, executor, false);
  TRY(agent);
  return print_task({*agent, service.framework, executor, found->members.empty() ? "" : name}, name,
                    {.ended = true, .started = true}, options, nullptr);
}

Result<void> print_logs(const Flags& flags) {
  const auto options = log_options_in(flags);
  TRY(options);
  auto subject = log_subject_in(flags);
  TRY(subject);
  auto master = MasterQuery::of(flags);
  TRY(master);
  const std::string& name = flags.argument();
  const bool is_instance = services::launch_number_of(Text(name)) != 0;
  const bool is_chosen = subject->run || subject->index;
  if (is_chosen && is_instance)
    return refuse("--run and --index: expected a job or a service, not one of its tasks");
  const auto framework = framework_of_task(*master, flags);
  TRY(framework);
  const auto task = find_task(*master, name, *framework);
  if (!is_chosen && !failed_as(task, ErrorKind::NotFound)) {
    TRY(task);
    const auto running =
        framework->empty() ? frameworks_running(*master, name) : std::vector<std::string>();
    if (running && running->size() > 1)
      complain("using the newest task, because " + several_tasks_text(*master, name, *running));
    return print_known_task(*master, name, *task, *options);
  }
  const auto service = find_service(*master, flags);
  TRY(service);
  subject->framework = service->framework;
  subject->status = is_instance ? std::nullopt : service->status;
  subject->may_have_run = !is_instance && may_have_run(*service);
  subject->fetch_status = [&] {
    return current_status(*master, flags, service->space.value_or(""));
  };
  const auto found = print_service_logs(*master, *subject, *options);
  TRY(found);
  if (*found) return {};
  if (const auto& status = subject->status; status && (status->name == name || is_chosen))
    return refuse(
        without_controls("the master does not know of any task of " + to_string(*status)));
  if (!service->suggestion.empty() && !is_instance)
    return refuse(without_controls("unknown service '" + name + "'" + service->suggestion));
  const bool has_framework = is_instance
                                 ? service->space || api::framework_id(service->framework).valid()
                                 : flags.has("framework");
  if (!has_framework) return std::unexpected(task.error());
  return print_forgotten_task(*master, name, *service, *options, task.error().message);
}

int logs(const Flags& flags) {
  const auto printed = print_logs(flags);
  return printed ? Met : bad_input(printed.error().message);
}

}  // namespace

Command logs_command() {
  static const CommandLine kLine = MasterQuery::with_connection_flags(kLogsLine);
  return {Purpose::RunTasks, &kLine, logs};
}

}  // namespace meseta::cli
