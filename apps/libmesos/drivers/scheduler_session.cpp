#include "libmesos/drivers/scheduler_session.hpp"

#include <algorithm>
#include <random>
#include <utility>

#include "libmesos/drivers/master_access.hpp"
#include "libmesos/drivers/subscriber.hpp"

namespace meseta::libmesos {

namespace {

constexpr Duration kSubscribePauseMin = milliseconds(100);
constexpr Duration kSubscribePauseMax = seconds(2);
// After a subscription that lasted this long, the pause between attempts is reset to its minimum.
constexpr std::chrono::seconds kLastingSubscription(10);
constexpr std::chrono::seconds kTeardownWait(10);
constexpr Duration kLastSchedulerCallsWait = seconds(5);
constexpr std::chrono::seconds kStreamCloseWait(1);
constexpr std::size_t kWarningsPerMinuteMax = 20;

// Parses a FrameworkInfo. Invalid bytes give an empty FrameworkInfo, which the master then refuses
// because it has no name.
mesos::v1::FrameworkInfo framework_info_in(const std::string& bytes) {
  mesos::v1::FrameworkInfo info;
  if (!info.ParsePartialFromString(bytes)) info.Clear();
  return info;
}

}  // namespace

SchedulerSession::SchedulerSession(SchedulerDriver::Options options,
                                   const std::shared_ptr<SchedulerListener>& listener)
    : options_(std::move(options)),
      life_(std::make_shared<DriverLife>(listener)),
      listener_(*listener),
      settings_(framework_info_in(options_.framework), options_.suppressed_roles) {}

DriverStatus SchedulerSession::start() {
  return life_->start([self = shared_from_this()] { self->maintain_subscription(); });
}

DriverStatus SchedulerSession::stop(bool failover) {
  return life_->stop([&] { finish(failover); });
}

DriverStatus SchedulerSession::abort() {
  return life_->abort([this] { deactivate(); });
}

DriverStatus SchedulerSession::fail(std::string message) {
  const DriverStatus before = status();
  life_->fail(std::move(message), [self = shared_from_this()] { self->deactivate(); });
  return before;
}

void SchedulerSession::maintain_subscription() {
  auto access = master_access(options_.master, options_.credential);
  if (!access) return life_->fail(access.error().message);
  Subscriber subscriber(*std::move(access), *life_);
  // Randomize the pauses. All drivers lose the leader at the same moment, and they must not all
  // resubscribe at once.
  std::minstd_rand random(static_cast<unsigned>(Clock::now().time_since_epoch().count()));
  for (Duration pause = kSubscribePauseMin;; pause = std::min(pause * 2, pause_max())) {
    const auto begin = Clock::now();
    if (!subscribe_once(subscriber)) return;
    if (Clock::now() - begin > kLastingSubscription) pause = kSubscribePauseMin;
    if (!life_->sleep({std::uniform_int_distribution(pause.ns / 2, pause.ns)(random)})) return;
  }
}

// Returns the longest pause between two attempts to subscribe. The pause is shortened if necessary,
// so that ten attempts fit into the framework's failover timeout.
Duration SchedulerSession::pause_max() {
  const std::lock_guard lock(mutex_);
  const double tenth_ns = settings_.info().failover_timeout() * 1e8;
  const bool is_short = tenth_ns > 0 && tenth_ns < static_cast<double>(kSubscribePauseMax.ns);
  if (!is_short) return kSubscribePauseMax;
  return std::max(kSubscribePauseMin, nanoseconds(static_cast<std::int64_t>(tenth_ns)));
}

bool SchedulerSession::subscribe_once(Subscriber& subscriber) {
  std::unique_lock lock(mutex_);
  if (status() != DriverStatus::Running) return false;
  const auto stream = stream_ = std::make_shared<ApiStream>(ApiStream::Options());
  std::string subscribe = settings_.subscribe_call().SerializePartialAsString();
  lock.unlock();
  const ApiStream::End end =
      stream->run(std::move(subscribe),
                  {.open = [&](const HttpRequest& request) { return subscriber.open(request); },
                   .received = [&](const std::string& record) { receive(record, subscriber); },
                   .refused = std::bind_front(&SchedulerSession::on_refusal, this),
                   .substitutes = std::bind_front(&SchedulerSession::substitutes_for, this)});
  lock.lock();
  stream_ = nullptr;
  has_undelivered_calls_ = !end.undelivered.empty();
  stream_ended_.notify_all();
  const bool was_connected = std::exchange(connected_, false);
  if (subscriber.refusal()) fail(*subscriber.refusal());
  if (subscriber.refusal() || received_error_ || status() != DriverStatus::Running) return false;
  if (!was_connected) {
    warn("cannot subscribe, and will try again: " + end.why);
    return true;
  }
  warn("disconnected from the master at " + subscriber.address() + ": " + end.why);
  life_->post([&to = listener_] { to.disconnected(); });
  for (const std::string& bytes : end.undelivered) {
    if (Call call; call.ParsePartialFromString(bytes)) drop_call(call);
  }
  return true;
}

void SchedulerSession::finish(bool failover) {
  std::unique_lock lock(mutex_);
  const auto stream = stream_;
  const auto has_ended = [this] { return stream_ == nullptr; };
  if (failover && connected_) {
    lock.unlock();
    if (!stream->drained(kLastSchedulerCallsWait)) log_line("the last calls may have been lost");
    lock.lock();
  }
  if (!failover && settings_.info().has_id() && !received_error_) {
    Call teardown;
    teardown.set_type(Call::TEARDOWN);
    // The master closes the stream once it has processed the TEARDOWN call. A rate limit can delay
    // that.
    if (!send(teardown) || !stream_ended_.wait_for(lock, kTeardownWait, has_ended) ||
        has_undelivered_calls_) {
      log_line(
          "no master has confirmed the teardown; tasks may keep running until the failover timeout "
          "expires");
    }
  }
  if (stream) stream->close();
  if (connected_) stream_ended_.wait_for(lock, kStreamCloseWait, has_ended);
}

// Deactivates the framework by suppressing offers and declining the offers that it holds. The v1
// API has no call for deactivation, and closing the stream would start the failover timeout.
void SchedulerSession::deactivate() {
  const std::lock_guard lock(mutex_);
  if (!connected_) return;
  Call call;
  call.set_type(Call::SUPPRESS);
  if (!std::exchange(deactivated_, true)) send(call);
  if (offers_.empty()) return;
  call.set_type(Call::DECLINE);
  // Set no filter, so that a scheduler that takes over is offered these resources at once.
  call.mutable_decline()->mutable_filters()->set_refuse_seconds(0);
  for (const std::string& id : std::exchange(offers_, {})) {
    call.mutable_decline()->add_offer_ids()->set_value(id);
  }
  send(call);
}

void SchedulerSession::warn(const std::string& text) {
  if (warnings_.empty() || Clock::now() - warnings_begin_ > std::chrono::minutes(1)) {
    warnings_.clear();
    warnings_begin_ = Clock::now();
  }
  if (warnings_.size() < kWarningsPerMinuteMax && warnings_.insert(text).second) log_line(text);
}

}  // namespace meseta::libmesos
