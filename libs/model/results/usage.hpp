// Usage tracks the resources that running tasks use, both at present and integrated over time. It
// uses exact integer arithmetic.
//
// A task counts from its start to its end. The sum over time is
//
//     integral(t) = sum over ended  of amount * (end - start)
//                 + sum over running of amount * (t - start)
//
// so the work to record the start or end of a task does not depend on the number of other tasks. A
// task's start time can be slightly later than the time at which the start is reported.
//
// A framework's dominant share is its largest used/total ratio over all resources. The dominant
// resource changes only when a task starts or ends. So the used amounts are summed exactly and
// separately for each dominant resource, and are divided by the totals only when the share is read.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <vector>

#include "engine/base/id_lookup.hpp"
#include "engine/base/int128.hpp"
#include "engine/base/time.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

class Usage {
 public:
  using Wide [[deprecated("use Int128")]] = Int128;

  enum Name : std::size_t { Cpus, Mem, Gpus };
  static constexpr std::size_t kNames = 3;
  using Amounts = std::array<std::int64_t, kNames>;  // An amount of each resource, in thousandths.
  // The integral over time of each resource, in thousandths times nanoseconds.
  using Integrals = std::array<Int128, kNames>;

  // `total` holds the resources of the whole cluster. Dominant shares are fractions of these
  // amounts.
  explicit Usage(const Amounts& total) : total_(total) {}

  static Amounts amounts_of(const Resources& resources);
  static Amounts amounts_of(const Quantities& quantities);

  // Records that `tasks` tasks of the framework run from the time `start`, and that each of them
  // uses the resources `held`.
  void begin(FrameworkId framework, const Resources& held, Time start, Time now,
             std::uint32_t tasks = 1);
  void end(FrameworkId framework, const Resources& held, Time start, Time now,
           std::uint32_t tasks = 1);

  // Prefetches the framework's data into the CPU cache, ahead of a call to end().
  void prefetch(FrameworkId framework) const;

  [[nodiscard]] const Amounts& total() const { return total_; }
  [[nodiscard]] const Amounts& held() const { return all_.held; }
  // Returns the number of running tasks.
  [[nodiscard]] std::uint64_t running() const { return running_.now; }
  [[nodiscard]] std::uint64_t running_max() const { return running_.peak; }
  [[nodiscard]] Integrals integrals(Time now) const { return sums(all_, now); }

  // The next four functions return the figures of one framework. They return zero if the framework
  // has never run a task.
  [[nodiscard]] std::uint64_t running(FrameworkId framework) const;
  [[nodiscard]] std::uint64_t running_max(FrameworkId framework) const;
  [[nodiscard]] Amounts held(FrameworkId framework) const;
  [[nodiscard]] Integrals integrals(FrameworkId framework, Time now) const;
  // The scale of share_integral(), which integrates a framework's dominant share over time: a share
  // of 1 adds kShareUnits for each nanosecond. The rounding error is less than kNames units. A
  // share is at most 1, so the integral over ten years is less than 2^91.
  static constexpr std::int64_t kShareUnits = std::int64_t{1} << 32U;
  [[nodiscard]] Int128 share_integral(FrameworkId framework, Time now) const;

 private:
  struct Account {
    Amounts held{};
    Integrals ended{};
    Integrals started{};  // The sum of amount * start time over all running tasks.
  };
  struct Count {
    std::uint64_t now = 0;
    std::uint64_t peak = 0;  // The highest value that `now` has reached.

    void grow(std::uint32_t tasks) { peak = std::max(peak, now += tasks); }
  };
  struct Framework {
    Account account;
    Count running;
    Name dominant = Cpus;
    // For each resource, the integral of its use over the periods in which it was the dominant
    // resource, up to the time `since`.
    Integrals while_dominant{};
    Time since;
  };

  static void open(Account& account, const Amounts& amounts, Time start);
  static void close(Account& account, const Amounts& amounts, Time start, Time end);
  static Integrals sums(const Account& account, Time now);
  static void count_share(Framework& framework, Time now);
  [[nodiscard]] Name dominant(const Amounts& held) const;
  [[nodiscard]] const Framework* find(FrameworkId framework) const;

  Amounts total_;
  Account all_;
  Count running_;
  std::vector<Framework> frameworks_;
  IdLookup<FrameworkId, std::uint32_t> slots_;
};

}  // namespace meseta
