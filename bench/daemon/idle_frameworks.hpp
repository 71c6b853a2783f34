// IdleFrameworks is a group of subscribed frameworks without tasks. One half has suppressed its
// offers, the other declines each offer for an hour.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>

#include "planning/calibrate/mock_framework.hpp"

namespace meseta::bench {

class IdleFrameworks {
 public:
  // Waits until all are subscribed.
  IdleFrameworks(std::uint16_t port, std::uint32_t number);

  void run_for(std::chrono::seconds span);

  [[nodiscard]] std::size_t declined() const { return declined_; }  // Offers.
  [[nodiscard]] std::size_t heartbeats() const;

 private:
  Bodies bodies_;
  planning::MasterConnections wires_;
  std::deque<planning::MockFramework> all_;
  std::size_t declined_ = 0;
};

}  // namespace meseta::bench
