// EventStreams serves the event streams of operators that have called SUBSCRIBE.
//
//     events of the master   ... 17 18 19 20 21 22      one list for all subscribers
//                                ^slow          ^fast   each subscriber has its own position
//
// A subscriber first gets a snapshot of the state, and then all events (MasterNews) since that
// snapshot. Events are written between the turns of the engine's event loop, and only after the
// previous ones have been sent. A slow client therefore needs no buffer of its own. A client is
// disconnected if it falls too far behind or stops reading.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <vector>

#include "backends/linux/daemon/endpoints/operators/state_query_queue.hpp"

namespace meseta {

class EventStreams {
 public:
  // The maximum number of events by which a subscriber may fall behind before it is disconnected.
  static constexpr std::size_t kBehindMax = 250'000;

  // All arguments must outlive this object, and this object must exist as long as the reactor runs.
  EventStreams(Reactor& reactor, const Master& master, const MasterSources& sources,
               StateQueryQueue& answers);

  // Handles a SUBSCRIBE call. If `with_state` is false, the SUBSCRIBED event has an empty state,
  // and is sent without queueing behind other clients that wait for a snapshot.
  void subscribe(StateQueryQueue::Request request, bool with_state);
  [[nodiscard]] std::size_t subscribers() const { return open_.size(); }

 private:
  struct Subscriber;
  using Shared = std::shared_ptr<Subscriber>;

  void open(const Shared& subscriber, HttpExchange& exchange);
  void collect_events();
  void send_heartbeats();
  void wake(const Shared& subscriber);
  void write(const Shared& subscriber);
  void write_events(Subscriber& subscriber);
  [[nodiscard]] bool can_continue(const Subscriber& subscriber) const;
  [[nodiscard]] std::uint64_t events_end() const { return events_begin_ + events_.size(); }

  Reactor& reactor_;
  const Master& master_;
  const MasterSources& sources_;
  StateQueryQueue& answers_;
  // All subscribers, including those that are still waiting for their snapshot.
  std::vector<std::weak_ptr<Subscriber>> all_;
  std::vector<Shared> open_;  // The subscribers whose stream is open.
  std::deque<MasterNews> events_;
  std::uint64_t events_begin_ = 0;  // The sequence number of the first event in `events_`.
};

}  // namespace meseta
