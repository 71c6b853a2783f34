#include "backends/linux/daemon/endpoints/operators/event_streams.hpp"

#include <algorithm>
#include <utility>

#include "api/status_executor.hpp"
#include "backends/linux/io/net/media_types.hpp"

namespace meseta {

namespace {

constexpr std::size_t kEventsPerStep = 64;

// Returns the encoded event for `change`, or an empty string if the client may not see the event.
std::string event_for(const MasterReader& reader, const MasterNews& change,
                      api::Encoding encoding) {
  const StatusUpdate& status = change.status;
  const FrameworkRecord owner{.id = status.framework, .info = change.framework};
  if (!change.agent && !reader.view().sees(owner)) return {};
  if (change.task && !reader.view().sees(owner, *change.task)) return {};
  switch (change.kind) {
    case MasterNews::Kind::TaskAdded: {
      std::string event;
      reader.show(
          owner, MasterReader::task(owner, *change.task, status.state),
          [&](const api::TaskDescription& task) { event = api::task_added(task, encoding); });
      return event;
    }
    case MasterNews::Kind::TaskUpdated:
      return api::task_updated(known_as(owner.id, owner.info),
                               reader.update(owner, api::with_executor(status, *change.task)),
                               encoding);
    case MasterNews::Kind::AgentAdded:
      return api::agent_added(reader.agent(status.agent, change.agent), encoding);
    case MasterNews::Kind::AgentRemoved:
      return api::agent_removed(status.agent, encoding);
    case MasterNews::Kind::FrameworkAdded:
      return api::framework_added(reader.framework(owner, change.connected), encoding);
    case MasterNews::Kind::FrameworkUpdated:
      return api::framework_updated(reader.framework(owner, change.connected), encoding);
    case MasterNews::Kind::FrameworkRemoved:
      break;
  }
  return api::framework_removed(reader.framework(owner, false), encoding);
}

}  // namespace

struct EventStreams::Subscriber {
  Subject client;
  api::Encoding encoding = api::Encoding::Json;
  Epoch epoch;             // The master's epoch at the time of this subscriber's snapshot.
  std::uint64_t acls = 0;  // The version of the ACLs at the time of the snapshot.
  // The sequence number of the next event to send. It is UINT64_MAX until the snapshot is taken.
  std::uint64_t next = UINT64_MAX;
  UnreadAnswer state;
  std::shared_ptr<HttpStream> stream;
  // Initially true, so that a heartbeat follows the snapshot. Some clients process a record only
  // when the next record arrives.
  bool heartbeat_due = true;
  // The time at which the current write to the client began. Unset if no write is in progress.
  std::optional<Time> busy_since;
};

EventStreams::EventStreams(Reactor& reactor, const Master& master, const MasterSources& sources,
                           StateQueryQueue& answers)
    : reactor_(reactor), master_(master), sources_(sources), answers_(answers) {
  reactor_.after_turns([this] {
    if (!all_.empty()) collect_events();
  });
  send_heartbeats();
}

void EventStreams::subscribe(StateQueryQueue::Request request, bool with_state) {
  collect_events();
  if (all_.size() >= sources_.info.subscribers_max) {
    return request.exchange->answer(try_again("Too many subscribers: at most " +
                                              std::to_string(sources_.info.subscribers_max)));
  }
  if (!sources_.info.admits_subscriber(all_.size() - open_.size())) {
    return request.exchange->answer(
        try_again("Too many subscribers for the remaining connections: raise the master's "
                  "--max-connections or its open file limit"));
  }
  const auto subscriber = std::make_shared<Subscriber>(
      Subscriber{.client = request.client, .encoding = request.encoding});
  all_.push_back(subscriber);
  request.begun = [this, subscriber] {
    collect_events();
    subscriber->epoch = master_.epoch();
    subscriber->acls = master_.authorizer().version();
    subscriber->next = events_end();
  };
  request.written = [this, subscriber, exchange = request.exchange](UnreadAnswer state) {
    subscriber->state = std::move(state);
    open(subscriber, *exchange);
  };
  if (with_state) return answers_.add(std::move(request));
  request.begun();
  request.written(std::make_shared<std::deque<std::string>>(
      api::begin_state(request.query, request.encoding, sources_.heartbeat_interval).finish(true)));
}

void EventStreams::open(const Shared& subscriber, HttpExchange& exchange) {
  subscriber->stream = exchange.stream(encoded_response({}, subscriber->encoding));
  subscriber->stream->on_closed(
      [this, weak = std::weak_ptr(subscriber)] { std::erase(open_, weak.lock()); });
  open_.push_back(subscriber);
  wake(subscriber);
}

void EventStreams::collect_events() {
  std::erase_if(all_, [](const auto& subscriber) { return subscriber.expired(); });
  sources_.master_history.keep_news(!all_.empty());
  for (MasterNews& one : sources_.master_history.take_news()) events_.push_back(std::move(one));
  std::uint64_t needed = events_end();
  for (const auto& subscriber : all_) needed = std::min(needed, subscriber.lock()->next);
  for (; events_begin_ < needed || events_.size() > kBehindMax; ++events_begin_)
    events_.pop_front();
  for (const Shared& subscriber : open_) wake(subscriber);
}

void EventStreams::send_heartbeats() {
  for (const Shared& subscriber : open_) {
    const Time now = reactor_.clock().now();
    if (now - subscriber->busy_since.value_or(now) > sources_.stalled_max)
      subscriber->stream->abort();
    if (sources_.info.paused()) continue;
    subscriber->heartbeat_due = true;
    wake(subscriber);
  }
  reactor_.after(sources_.heartbeat_interval, [this] { send_heartbeats(); });
}

// Returns true if the subscriber's stream can go on: the master still leads in the same epoch, the
// ACLs are unchanged, and the subscriber's next event is still stored. After a change of the ACLs,
// the client would get events about objects that are missing from its snapshot, and would miss
// other events.
bool EventStreams::can_continue(const Subscriber& subscriber) const {
  return master_.leading() && master_.epoch() == subscriber.epoch &&
         master_.authorizer().version() == subscriber.acls && subscriber.next >= events_begin_;
}

void EventStreams::wake(const Shared& subscriber) {
  if (!can_continue(*subscriber)) return subscriber->stream->close();
  const bool due = subscriber->heartbeat_due || subscriber->next < events_end();
  if (!due || subscriber->busy_since) return;
  subscriber->busy_since = reactor_.clock().now();
  reactor_.between_turns([this, subscriber] { write(subscriber); });
}

void EventStreams::write(const Shared& subscriber) {
  HttpStream& stream = *subscriber->stream;
  if (!can_continue(*subscriber)) return stream.close();
  if (subscriber->state->empty()) {
    write_events(*subscriber);
  } else {
    stream.write(std::move(subscriber->state->front()));
    subscriber->state->pop_front();
  }
  stream.when_sent([this, weak = std::weak_ptr(subscriber)] {
    const Shared alive = weak.lock();
    if (!alive) return;
    alive->busy_since.reset();
    wake(alive);
  });
}

void EventStreams::write_events(Subscriber& subscriber) {
  if (std::exchange(subscriber.heartbeat_due, false)) {
    subscriber.stream->write(api::operator_heartbeat(subscriber.encoding));
  }
  const MasterReader reader = sources_.read_as(subscriber.client);
  const std::uint64_t end = std::min(events_end(), subscriber.next + kEventsPerStep);
  for (std::size_t bytes = 0; subscriber.next < end && bytes < api::LongMessage::kPieceSize;) {
    std::string event =
        event_for(reader, events_[subscriber.next++ - events_begin_], subscriber.encoding);
    bytes += event.size();
    subscriber.stream->write(std::move(event));
  }
}

}  // namespace meseta
