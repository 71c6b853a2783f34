// Recorder is the observer that writes every handled event to a history.
#pragma once

#include "engine/event/history.hpp"
#include "engine/loop/dispatcher.hpp"

namespace meseta {

class Recorder final : public Observer {
 public:
  Recorder(Sink& sink, const HistoryHead& head) : writer_(sink, head) {}

  void handled(const Handled& what, std::span<const Want>) override {
    writer_.event(what.now, what.target, what.event);
  }

  // Writes the closing record, which has the number of events and the digest of the run.
  void end(const Dispatcher& dispatcher) {
    writer_.end({dispatcher.events(), dispatcher.digest()});
  }

 private:
  HistoryWriter writer_;
};

}  // namespace meseta
