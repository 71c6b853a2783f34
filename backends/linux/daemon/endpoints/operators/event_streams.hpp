// EventStreams are the streams of operators that have called SUBSCRIBE.
//
//     news of the master   ... 17 18 19 20 21 22      one list for all subscribers
//                              ^slow          ^fast   each is at its own place
//
// A subscriber gets the state, then all news since the instant of that state. They are written
// between the engine's events, and only when the client has read the previous ones. So a slow
// client costs no memory of its own. It is disconnected if it falls too far behind or stops
// reading.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <vector>

#include "backends/linux/daemon/endpoints/operators/state_answers.hpp"

namespace meseta {

class EventStreams {
 public:
  static constexpr std::size_t kBehindMax = 250'000;  // Events.

  // All must outlive it. It must outlive the run of the reactor.
  EventStreams(Reactor& reactor, const Master& master, const MasterSources& sources,
               StateAnswers& answers);

  // Without the state SUBSCRIBED has an empty one, and does not wait for other clients.
  void subscribe(StateAnswers::Request request, bool with_state);
  [[nodiscard]] std::size_t subscribers() const { return open_.size(); }

 private:
  struct Subscriber;
  using Shared = std::shared_ptr<Subscriber>;

  void open(const Shared& subscriber, HttpExchange& exchange);
  void collect_news();
  void send_heartbeats();
  void wake(const Shared& subscriber);
  void write(const Shared& subscriber);
  void write_news(Subscriber& subscriber);
  [[nodiscard]] bool can_continue(const Subscriber& subscriber) const;
  [[nodiscard]] std::uint64_t news_end() const { return news_begin_ + news_.size(); }

  Reactor& reactor_;
  const Master& master_;
  const MasterSources& sources_;
  StateAnswers& answers_;
  std::vector<std::weak_ptr<Subscriber>> all_;  // With those that wait for their state.
  std::vector<Shared> open_;                    // Those with a stream.
  std::deque<MasterNews> news_;
  std::uint64_t news_begin_ = 0;  // The number of the first.
};

}  // namespace meseta
