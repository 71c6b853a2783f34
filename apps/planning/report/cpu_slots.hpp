// CpuSlots says which CPUs of one agent each task is drawn on. Agents only count CPUs, but Batsim's
// format and a Gantt chart need places.
//
//     CPU     0         1         2         3
//           [aaaaaaaaa][bbb cc   ][aaaaaaaaa][         ]     a has 2 CPUs, b 0.3 and c 0.2
//
// Tasks never overlap. A task gets whole CPUs in a row, and its fraction on one CPU, as far as
// these are free.
#pragma once

#include <boost/container/small_vector.hpp>
#include <cstdint>
#include <vector>

namespace meseta::planning {

// In thousandths of a CPU, without `end`.
struct CpuSpan {
  std::int64_t begin = 0;
  std::int64_t end = 0;

  friend bool operator==(const CpuSpan&, const CpuSpan&) = default;
};
using CpuSpans = boost::container::small_vector<CpuSpan, 1>;

inline constexpr std::int64_t kCpuMilli = 1000;

class CpuSlots {
 public:
  explicit CpuSlots(std::int64_t milli) : free_{{0, milli}} {}

  // In ascending order. Less than `milli` if less is free.
  [[nodiscard]] CpuSpans take(std::int64_t milli);
  void release(const CpuSpans& spans);

 private:
  // Takes from each free span the part that `choose` returns, until `wanted` is 0.
  template <class Choose>
  void cut(std::int64_t& wanted, CpuSpans& taken, Choose choose);

  std::vector<CpuSpan> free_;  // Ascending, with gaps between them.
};

}  // namespace meseta::planning
