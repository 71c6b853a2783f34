// CpuSlots assigns specific CPU numbers to the tasks of one agent, for display only. Agents only
// count CPUs, but Batsim's file format and the Gantt chart need to know which CPUs a task uses.
//
//     CPU     0         1         2         3
//           [aaaaaaaaa][bbb cc   ][aaaaaaaaa][         ]     a has 2 CPUs, b 0.3 and c 0.2
//
// Tasks never overlap. Where the free CPUs allow it, a task gets its whole CPUs next to each other,
// and its fractional part on a single CPU.
#pragma once

#include <boost/container/small_vector.hpp>
#include <cstdint>
#include <vector>

namespace meseta::planning {

// The half-open range [begin, end) of an agent's CPUs, in thousandths of a CPU.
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

  // Takes `milli` thousandths of a CPU, and returns the ranges in ascending order. If less is free,
  // returns all that is free.
  [[nodiscard]] CpuSpans take(std::int64_t milli);
  void release(const CpuSpans& spans);

 private:
  // Goes through the free ranges and moves the part that `choose` selects from each into `taken`.
  // Reduces `wanted` by the amount taken, and stops when `wanted` is 0.
  template <class Choose>
  void cut(std::int64_t& wanted, CpuSpans& taken, Choose choose);

  // The free ranges in ascending order. Adjacent ranges are always merged.
  std::vector<CpuSpan> free_;
};

}  // namespace meseta::planning
