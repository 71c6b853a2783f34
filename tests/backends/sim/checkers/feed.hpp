// Feed is a source of artificial events for one or several checkers.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "backends/sim/checkers/checker_list.hpp"

namespace meseta {

class Feed {
 public:
  template <class... Checkers>
  explicit Feed(Checkers&... checkers) {
    (checkers.report_to(violations_), ...);
    (checker_list_.add(checkers), ...);
  }

  using Wants = std::function<void(Outbox&)>;

  // The node handles an event, and its component makes these wants. For messages, `session` and
  // `from` are those of the sender.
  template <EventType T>
  void handled(NodeId node, T event, const Wants& wants = {}, SessionId session = {},
               NodeId from = {}) {
    out_.clear();
    if (wants) wants(out_);
    now_ = now_ + seconds(1);
    const Handled what{++number_, now_, node, {bodies_.make(std::move(event)), session, from}};
    checker_list_.show(what, out_.wants(), now_);
  }
  // The node sends a message.
  template <EventType T>
  void sent(NodeId node, T message, SessionId session = {}) {
    handled(node, Alarm{}, [&](Outbox& out) { out.send(session, std::move(message)); });
  }

  // Each event advances the time by a second.
  [[nodiscard]] Time now() const { return now_; }
  [[nodiscard]] std::vector<std::string> found() const { return violations_.texts(); }

 private:
  CheckerList checker_list_;
  Violations violations_{{}};
  Bodies bodies_;
  Outbox out_{bodies_};
  Time now_;
  std::uint64_t number_ = 0;
};

}  // namespace meseta
