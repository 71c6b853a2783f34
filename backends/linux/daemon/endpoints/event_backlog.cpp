#include "backends/linux/daemon/endpoints/event_backlog.hpp"

#include <algorithm>

namespace meseta {

void EventBacklog::add(Body event, std::size_t most) {
  events_.push_back(std::move(event));
  write_down_to(most);
  write_later();
}

void EventBacklog::write_later() {
  // This many events take about 16 KB, which is the size of one TLS record.
  static constexpr std::size_t kEventsPerStep = 64;
  if (events_.empty() || std::exchange(scheduled_, true)) return;
  reactor_.between_turns([weak = weak_from_this()] {
    const auto self = weak.lock();
    if (!self) return;
    self->scheduled_ = false;
    self->write_down_to(std::max(self->events_.size(), kEventsPerStep) - kEventsPerStep);
    self->write_later();
  });
}

void EventBacklog::write_down_to(std::size_t left) {
  for (; events_.size() > left; events_.pop_front()) write_(events_.front());
}

}  // namespace meseta
