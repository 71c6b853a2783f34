#include "libmesos/drivers/executor_session.hpp"

#include <chrono>
#include <csignal>
#include <cstdlib>
#include <exception>
#include <thread>
#include <utility>
#include <vector>

#include "api/error_texts.hpp"
#include "engine/base/try.hpp"

namespace meseta::libmesos {

namespace {

constexpr Duration kAgentDrainTimeout = seconds(5);
constexpr Duration kAgentRetry = milliseconds(250);
// How long the agent may be silent before the subscription counts as lost. The agent sends a
// heartbeat every 30 minutes.
constexpr Duration kAgentSilenceMax = hours(2);

std::chrono::nanoseconds wait_of(Duration span) { return std::chrono::nanoseconds(span.ns); }

void kill_group_after(Duration grace) {
  std::thread([grace] {
    std::this_thread::sleep_for(wait_of(grace));
    kill(0, SIGKILL);
    // Exit explicitly, because PID 1 of a container does not receive a SIGKILL that it sends to
    // itself.
    std::_Exit(EXIT_FAILURE);
  }).detach();
}

// Opens the agent's event stream, and turns exceptions into errors. Asio throws if the process has
// run out of file descriptors, and that must not terminate the JVM.
Result<std::unique_ptr<RecordStream>> open_events(const HttpClient& agent,
                                                  const HttpRequest& request) try {
  return agent.open(request);
} catch (const std::exception& exception) {
  return refuse(exception.what());
}

// Returns the calls to resend if the call in `bytes` may not have arrived. An update is resent,
// because the agent detects duplicates by their uuid. A message is not resent, because the agent
// would deliver it twice.
std::vector<std::string> calls_to_resend(const std::string& bytes) {
  mesos::v1::executor::Call call;
  if (call.ParsePartialFromString(bytes) && call.has_update()) return {bytes};
  return {};
}

}  // namespace

ExecutorSession::ExecutorSession(std::shared_ptr<ExecutorListener> listener)
    : listener_(std::move(listener)),
      life_(std::make_shared<DriverLife>(listener_)),
      environment_(ExecutorEnvironment::read()),
      backlog_(environment_.value_or(ExecutorEnvironment())) {}

void ExecutorSession::run() {
  if (!environment_) {
    fail(environment_.error().message);
  } else if (const auto agent = HttpClient::create(environment_->endpoint, environment_->caller,
                                                   {.record = kAgentSilenceMax})) {
    maintain_subscription(*agent);
  } else {
    fail("MESOS_AGENT_ENDPOINT: " + agent.error().message);
  }
  const std::lock_guard lock(mutex_);
  has_ended_ = true;
  changed_.notify_all();
}

void ExecutorSession::maintain_subscription(const HttpClient& agent) {
  using std::chrono::steady_clock;
  auto lost_at = steady_clock::now();
  std::string logged;
  while (true) {
    const Attempt attempt = subscribe(agent);
    std::unique_lock lock(mutex_);
    if (has_ended_ || shutting_down_) return;
    const std::string why =
        "Not subscribed to the agent at " + environment_->endpoint + ": " + attempt.why;
    const bool late = steady_clock::now() - lost_at >= wait_of(environment_->recovery_timeout);
    if (attempt.subscribed) {
      lost_at = steady_clock::now();
      if (environment_->recovery_timeout > Duration{})
        life_->post([listener = listener_] { listener->disconnected(); });
    } else if (attempt.refused || late) {
      if (!registered_) return fail(why);
      log_line(why + "; shutting down");
      return shut_down();
    }
    if (std::exchange(logged, why) != why) log_line(why);
    changed_.wait_for(lock, wait_of(kAgentRetry), [&] { return has_ended_; });
  }
}

ExecutorSession::Attempt ExecutorSession::subscribe(const HttpClient& agent) {
  Attempt attempt;
  const auto open = [&](const HttpRequest& request) -> Result<ApiStream::Opened> {
    auto events = open_events(agent, request);
    TRY(events);
    const HttpResponse& head = (*events)->head();
    if (head.status == 200) return ApiStream::Opened{*std::move(events), agent};
    attempt.refused = head.status < 500;
    if (api::classify_error(head.body) == ErrorKind::NeedsTls)
      return refuse("it uses TLS; set LIBPROCESS_SSL_ENABLED in the executor's environment");
    return refuse("status " + std::to_string(head.status) + ": " +
                  head.body.substr(0, head.body.find('\n')));
  };
  const auto received = [this](const std::string& record) {
    mesos::v1::executor::Event event;
    if (!event.ParsePartialFromString(record)) return fail("The agent sent an invalid event");
    const std::lock_guard lock(mutex_);
    handle(event);
  };
  // Fail the driver if the agent rejects a call as invalid, because the next subscription would
  // only send the same call again.
  const auto refused = [this](const std::string&, const HttpResponse& answer) {
    if (answer.status == 400) fail("The agent refused a call: " + answer.body);
    return answer.status == 400;
  };
  const auto stream = std::make_shared<ApiStream>(ApiStream::Options{.path = "/api/v1/executor"});
  std::unique_lock lock(mutex_);
  if (has_ended_) return attempt;
  stream_ = stream;
  std::string call = backlog_.subscribe_call();
  lock.unlock();
  attempt.why = stream->run(std::move(call), {open, received, refused, calls_to_resend}).why;
  lock.lock();
  stream_.reset();
  attempt.subscribed = std::exchange(connected_, false);
  changed_.notify_all();
  return attempt;
}

void ExecutorSession::handle(const mesos::v1::executor::Event& event) {
  using Event = mesos::v1::executor::Event;
  switch (event.type()) {
    case Event::SUBSCRIBED:
      return on_subscribed(event.subscribed());
    case Event::LAUNCH:
      backlog_.add_task(event.launch().task());
      return call_back(&ExecutorListener::launch_task,
                       event.launch().task().SerializePartialAsString());
    case Event::LAUNCH_GROUP:
      return refuse_group(event.launch_group().task_group());
    case Event::KILL:
      return call_back(&ExecutorListener::kill_task,
                       event.kill().task_id().SerializePartialAsString());
    case Event::ACKNOWLEDGED:
      backlog_.acknowledge(event.acknowledged().uuid());
      return changed_.notify_all();
    case Event::MESSAGE:
      return call_back(&ExecutorListener::framework_message, event.message().data());
    case Event::SHUTDOWN:
      return shut_down();
    case Event::ERROR:
      return fail(event.error().message());
    case Event::HEARTBEAT:
    case Event::UNKNOWN:
      return;
  }
}

void ExecutorSession::on_subscribed(const mesos::v1::executor::Event::Subscribed& event) {
  connected_ = true;
  flush();
  changed_.notify_all();
  const std::string agent = event.agent_info().SerializePartialAsString();
  if (std::exchange(registered_, true)) return call_back(&ExecutorListener::reregistered, agent);
  life_->post([listener = listener_, event, agent] {
    listener->registered(event.executor_info().SerializePartialAsString(),
                         event.framework_info().SerializePartialAsString(), agent);
  });
}

void ExecutorSession::refuse_group(const mesos::v1::TaskGroupInfo& group) {
  for (const mesos::v1::TaskInfo& task : group.tasks()) {
    mesos::v1::TaskStatus status;
    *status.mutable_task_id() = task.task_id();
    status.set_state(mesos::v1::TASK_FAILED);
    status.set_reason(mesos::v1::TaskStatus::REASON_TASK_GROUP_INVALID);
    status.set_message("The executor uses the v0 driver, which does not support task groups");
    if (const auto added = backlog_.add_update(std::move(status)); !added)
      return fail(added.error().message);
  }
  flush();
}

void ExecutorSession::shut_down() {
  if (std::exchange(shutting_down_, true)) return;
  changed_.notify_all();
  if (life_->status() != DriverStatus::Running) return;
  if (!environment_->local) kill_group_after(environment_->shutdown_grace);
  life_->post([listener = listener_] { listener->shutdown(); });
}

void ExecutorSession::call_back(void (ExecutorListener::*callback)(const std::string&),
                                std::string bytes) {
  if (shutting_down_) return;
  const std::size_t size = bytes.size();
  life_->post(
      [listener = listener_, callback, bytes = std::move(bytes)] { (*listener.*callback)(bytes); },
      size);
}

void ExecutorSession::flush() {
  if (!connected_) return;
  for (std::string& call : backlog_.take_unsent()) stream_->send(std::move(call));
}

void ExecutorSession::wait_for_room() {
  std::unique_lock lock(mutex_);
  const auto stream = stream_;
  lock.unlock();
  if (stream) stream->wait_for_room();
}

void ExecutorSession::update(const std::string& task_status) {
  mesos::v1::TaskStatus status;
  if (!status.ParsePartialFromString(task_status) || !status.IsInitialized())
    return fail("A status update is not a valid TaskStatus");
  const bool last = ends_task(status);
  wait_for_room();
  std::unique_lock lock(mutex_);
  const auto uuid = backlog_.add_update(std::move(status));
  if (!uuid) return fail(uuid.error().message);
  flush();
  if (!last) return;
  changed_.wait_for(lock, wait_of(kAgentDrainTimeout),
                    [&] { return !connected_ || !backlog_.has(*uuid); });
}

void ExecutorSession::message(const std::string& data) {
  wait_for_room();
  const std::lock_guard lock(mutex_);
  if (const auto added = backlog_.add_message(data); !added) return fail(added.error().message);
  flush();
}

void ExecutorSession::await_agent() {
  std::unique_lock lock(mutex_);
  changed_.wait(lock, [&] {
    return connected_ || !registered_ || shutting_down_ || has_ended_ || backlog_.empty();
  });
}

void ExecutorSession::finish() {
  std::unique_lock lock(mutex_);
  const bool in_time = changed_.wait_for(lock, wait_of(kAgentDrainTimeout),
                                         [&] { return has_ended_ || backlog_.empty(); });
  if (!backlog_.empty())
    log_line("The driver is stopping before the agent has accepted everything that was sent");
  has_ended_ = true;
  changed_.notify_all();
  const auto stream = stream_;
  const bool drains = in_time && connected_;
  lock.unlock();
  // Messages are not acknowledged, so also wait until the stream has delivered all its calls.
  if (drains) static_cast<void>(stream->drained(kAgentDrainTimeout));
  if (stream) stream->close();
}

void ExecutorSession::fail(const std::string& why) {
  life_->fail(why, [weak = weak_from_this()] {
    if (const auto self = weak.lock()) self->finish();
  });
}

}  // namespace meseta::libmesos
