#include "backends/linux/daemon/process/refilling_agent.hpp"

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <memory>

#include "api/early_check.hpp"
#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/launcher/check_output.hpp"
#include "backends/linux/containers/launcher/program_signal.hpp"
#include "backends/linux/containers/launcher/sandbox_files.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "backends/linux/io/os/signal_name.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta {

namespace {

constexpr Duration kEarlyCheckDelay = seconds(2);
constexpr Duration kEarlyCheckRepeat = seconds(15);
constexpr Duration kSignalPause = seconds(1);
constexpr Duration kSignalPauseMax = seconds(5);

// Writes the files of the refill into the sandbox, and signals the program. Returns the ids of the
// processes that were signaled.
Result<std::vector<int>> refill_container(const HostLauncher::StartedContainer& container,
                                          const api::Refill& refill) {
  // This file holds `TICKET` while a refill runs, and `TICKET done` when the refill has finished.
  const std::string note = container.folder + "/refill";
  const std::string latest = read_file(note).value_or("");
  const std::string ticket = std::to_string(refill.ticket);
  std::vector<int> receivers;
  if (latest == ticket + " done") return receivers;
  if (std::strtoull(latest.c_str(), nullptr, 10) > refill.ticket)
    return refuse("the task has already received a newer refill");
  std::map<int, std::string> signals;
  for (const api::Refill::File& file : refill.files) {
    const auto signal = signal_named(file.signal);
    if (!signal)
      return refuse("signal " + quote_input(file.signal) + ": expected a name such as HUP");
    signals.emplace(*signal, file.signal);
  }
  std::ofstream(note) << ticket;
  const std::string shared = InitFolder(container.folder).plan().shared_sandbox;
  for (const api::Refill::File& file : refill.files)
    TRY(write_sandbox_file(shared.empty() ? container.sandbox : shared, file.name, file.text));
  for (const auto& [signal, name] : signals) {
    const auto sent = signal_program(container, signal);
    if (!sent) return refuse("signal " + name + ": " + sent.error().message);
    receivers.insert(receivers.end(), sent->begin(), sent->end());
  }
  std::ofstream(note, std::ios::app) << " done";
  return receivers;
}

}  // namespace

void RefillingAgent::handle(const Event& event, Time now, Outbox& out) {
  Agent::handle(event, now, out);
  if (event.body.is<AgentRegistered>()) master_session_ = event.session;
  if (event.body.is<TaskChecked>()) report_early_check(event.as<TaskChecked>(), now, out);
  if (event.body.is<TaskEnded>())
    early_checks_.erase({event.as<TaskEnded>().framework, event.as<TaskEnded>().task});
  if (!event.body.is<MessageToExecutor>() || !registered()) return;
  const auto& message = event.as<MessageToExecutor>();
  if (auto refill = api::read_refill(message.data.view())) {
    serve({message.framework, message.executor}, {event.session, *std::move(refill)});
  }
}

// Reports to the scheduler why a new instance fails its health checks. Failures in the first
// moments are not reported, because most programs need time to start. The report is repeated,
// because a message can be lost.
void RefillingAgent::report_early_check(const TaskChecked& check, Time now, Outbox& out) {
  const TaskId task{check.framework, check.task};
  if (check.purpose != CheckPurpose::Health) return;
  auto known = early_checks_.find(task);
  if (known != early_checks_.end() && !known->second) return;
  const Ref<TaskInfo> info = find_task(task);
  if (!info || !info->supervision) return;
  if (known == early_checks_.end())
    known = early_checks_.emplace(task, EarlyChecks{now, now, ""}).first;
  if (CheckResult{info->supervision->health.kind, check.value}.healthy() ||
      !is_service_instance(*info))
    return known->second.reset();
  EarlyChecks& checks = *known->second;
  const auto facts = launcher_.find_container(node_, task, "");
  const bool is_slow = info->supervision->health.interval >= kEarlyCheckDelay;
  if (!facts || facts->health_failure.empty() || !registered() ||
      (!is_slow && now < checks.first + kEarlyCheckDelay))
    return;
  const Duration pause =
      facts->health_failure == checks.failure ? kEarlyCheckRepeat : kEarlyCheckDelay;
  if (!checks.failure.empty() && now < checks.reported_at + pause) return;
  checks.reported_at = now;
  checks.failure = facts->health_failure;
  out.send(master_session_, MessageToFramework{task.framework, id(), task.name,
                                               Text(api::write_early_check(checks.failure))});
}

// Starts a refill, or queues it if the task already has one in progress. A refill for a task of a
// custom executor is ignored, because the launcher does not know such tasks.
void RefillingAgent::serve(const TaskId& task, Request request) {
  const auto container = launcher_.find_started(node_, task);
  if (!container) return;
  if (const auto [known, is_new] = busy_.try_emplace(task); !is_new) {
    std::optional<Request>& next = known->second;
    if (!next || next->refill.ticket <= request.refill.ticket) next = std::move(request);
    return;
  }
  const auto asked = std::make_shared<const Request>(std::move(request));
  const auto result = std::make_shared<Result<std::vector<int>>>(std::vector<int>());
  services_.reactor.run_in_background(
      Reactor::BackgroundQueue::General,
      [started = *container, asked, result] { *result = refill_container(started, asked->refill); },
      [this, task, asked, result] { finish(task, *asked, *result); });
}

void RefillingAgent::finish(const TaskId& task, const Request& request,
                            const Result<std::vector<int>>& result) {
  if (result) {
    MessageToFramework answer{task.framework, id(), task.name,
                              Text(api::write_refill({.ticket = request.refill.ticket}))};
    services_.router.send(node_, request.session,
                          services_.reactor.loop().dispatcher().bodies().make(std::move(answer)));
    services_.reactor.schedule_turn();
  } else if (const std::string failure = task.name.str() + result.error().message;
             std::exchange(failure_, failure) != failure) {
    services_.log.write(LogLevel::Warning, "refill_failed",
                        {{"task", task.name.str()}, {"why", result.error().message}});
  }
  result && !result->empty() ? await_receivers(task, *result, kSignalPauseMax) : serve_next(task);
}

void RefillingAgent::await_receivers(const TaskId& task, const std::vector<int>& receivers,
                                     Duration left) {
  services_.reactor.after(kSignalPause, [this, task, receivers, left] {
    const bool waits =
        left > kSignalPause && std::any_of(receivers.begin(), receivers.end(), is_busy);
    waits ? await_receivers(task, receivers, left - kSignalPause) : serve_next(task);
  });
}

void RefillingAgent::serve_next(const TaskId& task) {
  if (auto next = std::move(busy_.extract(task).mapped())) serve(task, *std::move(next));
}

}  // namespace meseta
