#include "cli/linux/cluster/single_task.hpp"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdio>
#include <cstring>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/task_output.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/text_form.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

constexpr int kFailed = 1;  // The exit status for a task that has none.
constexpr int kSignaled = 128;
constexpr std::chrono::milliseconds kReconnectPause{500};

constexpr std::string_view kExited = "Command exited with status ";
constexpr std::string_view kTerminated = "Command terminated with signal ";
constexpr std::string_view kLatestState = "Reconciliation: Latest task state";

// Only the message of the update says how the task ended.
int exit_status(std::string_view message) {
  if (message.starts_with(kExited)) {
    int status = kFailed;
    std::from_chars(message.data() + kExited.size(), message.data() + message.size(), status);
    return status;
  }
  if (message.starts_with(kTerminated)) {
    message.remove_prefix(kTerminated.size());
    for (int signal = 1; signal < NSIG; ++signal) {
      if (message == strsignal(signal)) return kSignaled + signal;
    }
  }
  return kFailed;
}

}  // namespace

SingleTask::SingleTask(MasterQuery masters, api::DescribedTask task, Options options)
    : masters_(std::move(masters)), task_(std::move(task)), options_(std::move(options)) {}

Result<int> SingleTask::run() {
  Result<Stream> stream = subscribe([this] { return interrupted_ == 0; });
  if (!stream) return refuse("cannot subscribe to the master: " + stream.error().message);
  for (;;) {
    const auto record = (*stream)->next();
    if (!record) {
      stream = reconnect(record.error().message);
      TRY(stream);
      continue;
    }
    const auto event = api::read_client_event(*record);
    TRY(event);
    if (!event->error.empty()) return refuse(event->error);
    if (!event->framework.empty()) subscribed(event->framework);
    TRY(answer_offers(event->offers));
    if (event->type == "UPDATE" && handle_update(event->status)) return finish(event->status);
    // A master that was just elected may not know the task yet, and does not answer then.
    if (event->type == "HEARTBEAT" && state_unknown_) ask_for_task();
  }
}

Result<SingleTask::Stream> SingleTask::subscribe(const MasterQuery::Patient& patient) {
  auto stream = masters_.listen(
      {.method = "POST",
       .path = "/api/v1/scheduler",
       .headers = {{"Content-Type", "application/json"}, {"Accept", "application/json"}},
       .body = api::subscribe_call(options_.framework)},
      patient);
  if (!stream) return stream;
  const std::lock_guard lock(mutex_);  // interrupt() makes calls, too.
  client_ = masters_.client();
  for (const auto& [name, value] : (*stream)->head().headers) {
    if (name == "Mesos-Stream-Id") stream_id_ = value;
  }
  return stream;
}

Result<SingleTask::Stream> SingleTask::reconnect(const std::string& why) {
  const std::string lost = "lost the connection to the master: " + why;
  const auto end = std::chrono::steady_clock::now() +
                   std::chrono::duration<double>(options_.framework.failover_timeout);
  if (options_.framework.failover_timeout > 0) {
    std::fprintf(stderr, "meseta: %s; reconnecting\n", lost.c_str());
  }
  while (interrupted_ == 0 && std::chrono::steady_clock::now() < end) {
    std::this_thread::sleep_for(kReconnectPause);
    if (auto stream = subscribe([] { return false; })) {
      state_unknown_ = true;
      return stream;
    }
  }
  return refuse(lost);
}

void SingleTask::interrupt(int signal) {
  const std::lock_guard lock(mutex_);
  interrupted_ = signal;
  if (!framework_.empty()) call(api::kill_call(framework_, task_.id));
}

void SingleTask::report_waiting() {
  const std::lock_guard lock(mutex_);
  if (launched_ || interrupted_ != 0) return;
  const std::string offered = offered_.empty() ? "" : "; the latest had " + offered_;
  std::fprintf(stderr, "meseta: waiting for an offer with at least %s%s\n",
               to_string(task_.resources).c_str(), offered.c_str());
}

void SingleTask::subscribed(const std::string& framework) {
  {
    const std::lock_guard lock(mutex_);
    framework_ = framework;
    options_.framework.id = framework;
    if (interrupted_ != 0) call(api::kill_call(framework_, task_.id));
  }
  if (state_unknown_) ask_for_task();
}

void SingleTask::call(std::string body) const {
  static_cast<void>(client_.ask(
      {.method = "POST",
       .path = "/api/v1/scheduler",
       .headers = {{"Content-Type", "application/json"}, {"Mesos-Stream-Id", stream_id_}},
       .body = std::move(body)}));
}

Result<void> SingleTask::answer_offers(std::vector<api::ClientOffer> offers) {
  const std::lock_guard lock(mutex_);
  const bool wanted = !launched_ && interrupted_ == 0;
  for (auto offer = offers.begin(); offer != offers.end() && wanted; ++offer) {
    if (task_.share_of(*offer)) {
      launched_ = true;
      call(api::launch_call(framework_, *offer, task_));
      offers.erase(offer);
      break;
    }
    offered_ = to_string(offer->resources);
    if (options_.one_agent) {
      return refuse("the task needs " + to_string(task_.resources) + ", and this machine has " +
                    offered_);
    }
  }
  if (!offers.empty()) call(api::decline_call(framework_, offers));
  return {};
}

// True: the task has ended.
bool SingleTask::handle_update(const api::ClientStatus& status) {
  // An answer to a reconciliation lacks the exit status. Wait for the agent's update, which has it.
  state_unknown_ = status.message == kLatestState &&
                   (status.state == "TASK_FAILED" || status.state == "TASK_KILLED");
  if (state_unknown_) return false;
  if (!status.uuid.empty()) call(api::acknowledge_call(framework_, status));
  if (status.state == "TASK_RUNNING" && !follower_.joinable()) {
    follower_ = std::thread(&SingleTask::follow, this, masters_.copy(), status.agent);
  }
  return status.terminal();
}

void SingleTask::ask_for_task() {
  if (launched_) call(api::reconcile_call(framework_, task_.id));
}

Result<int> SingleTask::finish(const api::ClientStatus& status) {
  finish_output();
  call(api::teardown_call(framework_));
  if (status.state == "TASK_FINISHED") return 0;
  if (launched_) {
    complain(without_controls(status.state + ": " + status.message));
  } else {
    std::fputs("meseta: interrupted before the task was launched\n", stderr);
  }
  return interrupted_ != 0 ? kSignaled + interrupted_ : exit_status(status.message);
}

void SingleTask::finish_output() {
  ended_ = true;
  if (follower_.joinable()) follower_.join();
}

// Prints the output, which comes from the agent of the task.
void SingleTask::follow(MasterQuery masters, const std::string& agent) {
  const auto client = masters.agent(agent);
  if (client) {
    TaskOutput(*client, framework_, task_.executor).follow(ended_);
  } else {
    std::fprintf(stderr, "meseta: cannot read the output of the task: %s\n",
                 client.error().message.c_str());
  }
}

}  // namespace meseta::cli
