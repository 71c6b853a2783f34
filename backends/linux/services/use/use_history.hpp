// A UseHistory is the last day of one service: points for its charts, and peaks for advice.
//
// It takes at most 7 kB for the points, and 0.7 kB for the peaks of each kind of container.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "backends/linux/services/use/service_use.hpp"

namespace meseta {

class UseHistory {
 public:
  static constexpr Duration kStep = minutes(5);
  static constexpr Duration kLength = days(1);
  static constexpr std::size_t kCompanionsMax = 32;

  // The service has had these containers for `span` until `now`. `total` is their sum.
  void add(std::span<const ContainerUse* const> containers, const UseFigures& total, Time now,
           Duration span);

  [[nodiscard]] Time latest() const { return latest_; }
  // Their times are by the clock of `now`.
  [[nodiscard]] std::vector<UsePoint> points(Time now) const;
  [[nodiscard]] std::vector<UsePeaks> peaks(Time now) const;

 private:
  static constexpr float kUnknown = -1;

  // Of values that can be missing, each weighted by its seconds.
  struct Mean {
    double sum = 0;
    double weight = 0;

    void add(const UseFigures::Number& value, Duration span);
    [[nodiscard]] float value() const;
  };
  struct Point {
    std::int32_t step = 0;
    float cpus = kUnknown;
    float throttled = kUnknown;
    float memory = kUnknown;
    float cpus_request = 0;
    float memory_request = 0;
  };
  struct Hour {
    std::int32_t hour = 0;
    std::int32_t known_ms = 0;
    float cpus = kUnknown;
    float throttled = kUnknown;
    float memory = kUnknown;
  };
  struct Kind {
    std::string companion;
    UseFigures terms = {};  // Of its newest container.
    Time latest = {};
    Mean cpus = {};  // These two, until they have kStep.
    Mean throttled = {};
    std::vector<Hour> hours = {};
  };

  void add_point(const UseFigures& total, Time now, Duration span);
  static void add_peaks(std::span<const ContainerUse* const> containers, Time now, Duration span,
                        Kind& kind);

  std::vector<Point> points_;  // The oldest first.
  Mean cpus_;                  // These are for the last point.
  Mean throttled_;
  Mean memory_;
  Mean cpus_request_;
  Mean memory_request_;
  std::vector<Kind> kinds_;
  Time latest_;
};

// `web.17` for that task and for `web.17.logs`. Unlike with a Text, any thread may do it.
[[nodiscard]] std::string_view instance_in(std::string_view task);

}  // namespace meseta
