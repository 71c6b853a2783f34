#include "cli/linux/cluster/single_task.hpp"

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <utility>

#include "api/container_status.hpp"
#include "api/error_texts.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/task_demand.hpp"
#include "cli/linux/cluster/task_output.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/text_form.hpp"
#include "services/report/agent_remarks.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

// The exit status of this program if the task failed without an exit status of its own.
constexpr int kFailed = 1;
// The exit status of this program if the task was preempted. It is EX_TEMPFAIL from sysexits.h.
constexpr int kTryAgain = 75;
constexpr int kSignaled = 128;
constexpr Duration kSignalPoll = milliseconds(20);
// If the task has not been launched after this time, the command prints what it is waiting for.
constexpr Duration kSilentWait = seconds(3);
constexpr Duration kExitStatusWait = seconds(15);
constexpr Duration kExecutorWait = seconds(30);
constexpr Duration kTeardownWait = seconds(10);

constexpr const char* kNoPreemptionText = "this task will not preempt other tasks: ";

// Returns the exit status that the message of the task's final status update describes. No other
// field of the update says how the task ended.
int exit_status(std::string_view message) {
  const api::CommandEnd end = api::command_end_in(message);
  if (end.exit_status) return static_cast<int>(*end.exit_status);
  for (int signal = 1; signal < NSIG; ++signal) {
    if (end.signal == strsignal(signal)) return kSignaled + signal;
  }
  return kFailed;
}

// Returns a function that opens a subscription to the leader. Only the first subscription waits for
// an election. Later attempts fail at once and are retried until the failover timeout expires.
RemoteFramework::Open leader_subscriber(const std::shared_ptr<MasterQuery>& masters) {
  return [masters](const HttpRequest& call, std::size_t lost) -> Result<MasterStream::Opened> {
    auto events = masters->open_stream(call, lost == 0);
    TRY(events);
    return MasterStream::Opened{*std::move(events), masters->client()};
  };
}

}  // namespace

SingleTask::SingleTask(MasterQuery masters, api::DescribedTask task, Options options)
    : masters_(std::make_shared<MasterQuery>(std::move(masters))),
      task_(std::move(task)),
      options_(std::move(options)),
      framework_(reactor_, leader_subscriber(masters_)) {}

Result<int> SingleTask::run(const std::function<int()>& take_signal) {
  reactor_.after_turns([this] { framework_.flush(); });
  reactor_.after(kSilentWait, [this] { report_waiting(); });
  framework_.start(*this, make_ref(options_.framework), "");
  while (!final_update_ && (launched_ || interrupt_signal_ == 0)) {
    TRY(check_progress());
    reactor_.run_for(kSignalPoll);
    if (const int signal = take_signal(); signal > 0) {
      interrupt_signal_ = signal;
      framework_.wake();
    }
  }
  return finish();
}

Result<void> SingleTask::check_progress() const {
  if (framework_.refused()) return refuse(framework_.problem());
  if (options_.one_agent && !launched_ && !too_small_offer_.empty()) {
    return refuse("the task needs " + to_string(task_.resources) + ", and this machine has " +
                  too_small_offer_);
  }
  if (framework_.subscribed() || framework_.problem().empty()) return {};
  if (disconnect_error_.empty())
    return refuse("cannot subscribe to the master: " + framework_.problem());
  const bool overdue =
      reactor_.clock().now() - disconnected_at_ >= options_.framework.failover_timeout;
  if (overdue || interrupt_signal_ != 0) return refuse(disconnect_error_);
  return {};
}

void SingleTask::report_waiting() const {
  if (launched_ || interrupt_signal_ != 0) return;
  std::string latest = too_small_offer_.empty() ? "" : "; the latest offer had " + too_small_offer_;
  if (has_demand_)
    latest = "; see `meseta why --framework " + without_controls(framework_.id()) + "`";
  // Ask the master for the reason. Only the master knows what prevents offers or makes them
  // smaller, such as a quota limit.
  if (framework_.subscribed()) {
    MasterQuery masters = masters_->copy();
    const auto why = masters.get("/why", "framework_id=" + percent_encoded(framework_.id()));
    if (why) latest += ". " + without_controls(text_in(*why, "sentence"));
  }
  complain("waiting for an offer with at least " + to_string(task_.resources) + latest);
}

// Suppresses offers at first. Whether to declare a demand or take all offers depends on the
// master's response to the subscription, which says whether preemption is enabled.
void SingleTask::started(Time, Calls& calls) {
  if (!options_.one_agent) calls.suppress();
}

void SingleTask::subscribed(FrameworkId, Time, Calls& calls) {
  if (options_.one_agent || interrupt_signal_ != 0) return;
  const auto& [preempts, highest] = framework_.preemption();
  if (task_.priority && !preempts) {
    warn_once("the priority has no effect: it needs a Meseta master with --preemption");
  } else if (task_.priority && highest && *task_.priority > *highest) {
    warn_once("the priority " + std::to_string(*task_.priority) + " is capped at " +
              std::to_string(*highest) + ", the maximum for the role '" +
              options_.framework.roles.front().str() + "'; see `meseta quota`");
  }
  if (!launched_) {
    request_offers(calls);
  } else if (preempts) {
    calls.suppress();
  }
}

void SingleTask::request_offers(Calls& calls) {
  if (!framework_.preemption().enabled) return request_all_offers(calls);
  auto demand = demand_of_task(task_, options_.framework.roles.front(), masters_->copy());
  if (!demand) {
    warn_once(kNoPreemptionText + demand.error().message);
    return request_all_offers(calls);
  }
  has_demand_ = true;
  calls.request(*std::move(demand));
  calls.revive();
}

void SingleTask::request_all_offers(Calls& calls) {
  if (std::exchange(has_demand_, false)) calls.request({.role = options_.framework.roles.front()});
  calls.revive();
}

void SingleTask::warn_once(const std::string& warning) {
  if (warned_.insert(warning).second) complain("warning: " + without_controls(warning));
}

void SingleTask::offered(std::span<const Offer> offers, Time, Calls& calls) {
  Decline unused;
  for (const Offer& offer : offers) {
    if (launched_ || interrupt_signal_ != 0 || !launch(offer, calls))
      unused.offers.push_back(offer.id);
  }
  if (unused.offers.empty()) return;
  // The task cannot use the offer that was made for its demand. Withdraw the demand, or the master
  // would preempt more tasks for nothing.
  if (has_demand_ && !launched_ && interrupt_signal_ == 0) {
    warn_once(kNoPreemptionText +
              ("it cannot use the resources that it was offered, " + too_small_offer_));
    request_all_offers(calls);
  }
  calls.decline(std::move(unused));
}

bool SingleTask::launch(const Offer& offer, Calls& calls) {
  const auto info =
      offer.shape.empty() ? task_.info_for(offer.resources) : task_.info_for_copy(offer.resources);
  if (!info || (!task_.agent.empty() && task_.agent != framework_.agent_id(offer.agent))) {
    too_small_offer_ = to_string(offer.resources);
    return false;
  }
  const TaskInfo task{.name = Text(task_.id), .agent = offer.agent, .payload = Text(*info)};
  calls.accept(launch_on({offer.id}, {make_ref(task)}, Duration{}));
  // Suppress offers, because each new subscription would otherwise request resources for the demand
  // again.
  if (framework_.preemption().enabled) calls.suppress();
  launched_ = true;
  return true;
}

void SingleTask::update(const StatusUpdate& status, Time now, Calls& calls) {
  if (final_update_) return;
  const bool preempts = framework_.preemption().enabled;
  // A master with preemption can rescind an offer to free resources, even while the ACCEPT call for
  // that offer is in transit. In that case, ask for resources again.
  if (preempts && status.reason == StatusReason::InvalidOffers &&
      status.source == StatusSource::Master && interrupt_signal_ == 0) {
    launched_ = false;
    return request_offers(calls);
  }
  // An update that answers a reconciliation does not contain the exit status. Wait for the agent's
  // own update, which does.
  if (api::is_latest_known_state(status.message.view()) &&
      (status.state == TaskState::Failed || status.state == TaskState::Killed ||
       (preempts && status.state == TaskState::Lost))) {
    return calls.wake(now + kExitStatusWait);
  }
  if (status.state == TaskState::Running && !follower_.joinable()) {
    if (const std::string warning = services::remarks_in(status).warning; !warning.empty())
      complain(without_controls(api::kWarningPrefix + warning));
    follower_ = std::thread(&SingleTask::follow, this, masters_->copy(), framework_.id(),
                            framework_.agent_id(status.agent));
  }
  if (!is_terminal(status.state)) return;
  final_update_ = status;
  reactor_.stop();
}

std::vector<Reconcile::Claim> SingleTask::claims() const {
  if (!launched_) return {};
  return {{.task = Text(task_.id)}};
}

void SingleTask::disconnected(Time now, Calls&) {
  disconnected_at_ = now;
  disconnect_error_ =
      "lost the connection to the master: " + without_controls(framework_.problem());
  const bool reconnects =
      !final_update_ && !ended_ && options_.framework.failover_timeout > Duration{};
  if (reconnects) complain(disconnect_error_ + "; reconnecting");
}

// Runs when a signal has interrupted this program, or when the wait for the update with the exit
// status has timed out.
void SingleTask::woken(Time, Calls& calls) {
  if (!launched_ || final_update_) return;
  if (interrupt_signal_ != 0) calls.kill(Text(task_.id), {});
  calls.reconcile(claims());
}

int SingleTask::finish() {
  // Stop reading the output now only for a plain command. A custom executor outlives its task, and
  // may write output after it has sent the final status update.
  if (!task_.has_executor) finish_output();
  // If a signal arrived early, the subscription may still be in progress. Wait up to a second for
  // it, because otherwise the teardown could not be sent and the master would keep the framework.
  const Time overdue = reactor_.clock().now() + seconds(1);
  while (!framework_.subscribed() && framework_.problem().empty() &&
         reactor_.clock().now() < overdue)
    reactor_.run_for(milliseconds(1));
  tear_down();
  finish_output();
  if (!final_update_) {
    complain("interrupted before the task was launched");
    return kSignaled + interrupt_signal_;
  }
  if (final_update_->state == TaskState::Finished) return 0;
  complain(without_controls(std::string(to_string(final_update_->state)) + ": " +
                            final_update_->message.str()));
  if (interrupt_signal_ != 0) return kSignaled + interrupt_signal_;
  const bool preempted =
      final_update_->reason == StatusReason::ContainerPreempted && framework_.preemption().enabled;
  if (preempted) return kTryAgain;
  // Report a failure even if the exit status is 0, because a custom executor can exit with 0 after
  // its task has failed. Only for a killed task is the status 0 passed on.
  const int status = exit_status(final_update_->message.view());
  return status == 0 && final_update_->state != TaskState::Killed ? kFailed : status;
}

// Removes the framework from the master, and resubscribes if the connection breaks in the meantime.
// Without the teardown, the master would keep the framework, and a task that is merely unreachable,
// for the whole failover timeout.
void SingleTask::tear_down() {
  const Duration patience = interrupt_signal_ != 0
                                ? Duration{}
                                : std::min(kTeardownWait, options_.framework.failover_timeout);
  const Time overdue = reactor_.clock().now() + patience;
  framework_.tear_down();
  while (!framework_.torn_down() && !framework_.ended_after_teardown() && !framework_.refused()) {
    if (reactor_.clock().now() < overdue) {
      framework_.tear_down();
    } else if (!framework_.tearing_down()) {
      return;
    }
    reactor_.run_for(milliseconds(1));
  }
}

void SingleTask::finish_output() {
  ended_ = true;
  if (follower_.joinable()) follower_.join();
}

// Reads the task's output from the task's agent and prints it until the task ends.
void SingleTask::follow(MasterQuery masters, const std::string& framework,
                        const std::string& agent) {
  const auto client = masters.agent(agent);
  if (!client) return complain("cannot read the output of the task: " + client.error().message);
  TaskOutput output(*client, framework, task_.executor);
  output.follow(ended_);
  if (task_.has_executor && final_update_)
    output.follow_executor(masters.agent_path(), kExecutorWait);
}

}  // namespace meseta::cli
