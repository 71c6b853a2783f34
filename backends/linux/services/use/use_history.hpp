// A UseHistory holds the resource use of one service during the last day: points for charts, and
// peaks for advice.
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

  // Records that the service has had these containers for the `span` that ends at `now`. `total` is
  // the sum of their figures.
  void add(std::span<const ContainerUse* const> containers, const UseFigures& total, Time now,
           Duration span);

  [[nodiscard]] Time latest() const { return latest_; }
  // points() and peaks() return the data for the day before `now`. The times in the results use the
  // same clock as `now`.
  [[nodiscard]] std::vector<UsePoint> points(Time now) const;
  [[nodiscard]] std::vector<UsePeaks> peaks(Time now) const;

 private:
  static constexpr float kUnknown = -1;

  // A mean in which each value is weighted by its duration in seconds. Missing values are skipped.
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
    std::int32_t measured_ms = 0;
    float cpus = kUnknown;
    float throttled = kUnknown;
    float memory = kUnknown;
  };
  struct Kind {
    std::string companion;
    // The figures of the newest container of this kind, which supply the requests and limits.
    UseFigures newest = {};
    Time latest = {};
    // `cpus` and `throttled` accumulate until they cover kStep. Then they are added to the hour's
    // peaks and reset.
    Mean cpus = {};
    Mean throttled = {};
    std::vector<Hour> hours = {};
  };

  void add_point(const UseFigures& total, Time now, Duration span);
  static void add_peaks(std::span<const ContainerUse* const> containers, Time now, Duration span,
                        Kind& kind);

  std::vector<Point> points_;  // One point for each kStep, oldest first.
  Mean cpus_;  // This mean and the following four accumulate the values of the newest point.
  Mean throttled_;
  Mean memory_;
  Mean cpus_request_;
  Mean memory_request_;
  std::vector<Kind> kinds_;
  Time latest_;
};

// Returns the instance to which a task belongs: `web.17` for both `web.17` and `web.17.logs`. It
// does not use Text, so any thread may call it.
[[nodiscard]] std::string_view instance_in(std::string_view task);

}  // namespace meseta
