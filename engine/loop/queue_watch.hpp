// QueueWatch observes the pushes and pops of an EventQueue, so that they can be recorded and
// repeated on another queue.
#pragma once

#include "engine/base/time.hpp"

namespace meseta {

class QueueWatch {
 public:
  QueueWatch() = default;
  QueueWatch(const QueueWatch&) = delete;
  QueueWatch& operator=(const QueueWatch&) = delete;
  virtual ~QueueWatch() = default;

  virtual void pushed(Time at) = 0;
  virtual void popped(Time at) = 0;
};

}  // namespace meseta
