// Usage is what running tasks use, at present and summed over time, in exact integers.
//
// A task counts from its start to its end. The sum over time is
//
//     integral(t) = sum over ended  of amount * (end - start)
//                 + sum over running of amount * (t - start)
//
// so the cost of starting or ending a task does not depend on the others. The start of a task can
// be a little later than the time at which it is reported.
//
// The dominant share of a framework is the largest used/total of all resources. Which resource that
// is changes only when a task starts or ends. So the used amounts are summed separately for each
// dominant resource, exactly, and divided by the totals only when the share is read.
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
  using Amounts = std::array<std::int64_t, kNames>;  // In thousandths.
  using Integrals = std::array<Int128, kNames>;      // In thousandths times nanoseconds.

  // `total` is what the cluster has. Dominant shares are fractions of it.
  explicit Usage(const Amounts& total) : total_(total) {}

  static Amounts amounts_of(const Resources& resources);
  static Amounts amounts_of(const Quantities& quantities);

  // Each of so many tasks holds `held`.
  void begin(FrameworkId framework, const Resources& held, Time start, Time now,
             std::uint32_t tasks = 1);
  void end(FrameworkId framework, const Resources& held, Time start, Time now,
           std::uint32_t tasks = 1);

  // Loads the memory for end().
  void prefetch(FrameworkId framework) const;

  [[nodiscard]] const Amounts& total() const { return total_; }
  [[nodiscard]] const Amounts& held() const { return all_.held; }
  // Number of tasks.
  [[nodiscard]] std::uint64_t running() const { return running_.now; }
  [[nodiscard]] std::uint64_t running_max() const { return running_.most; }
  [[nodiscard]] Integrals integrals(Time now) const { return sums(all_, now); }

  // For one framework. 0 if it never ran a task.
  [[nodiscard]] std::uint64_t running(FrameworkId framework) const;
  [[nodiscard]] std::uint64_t running_max(FrameworkId framework) const;
  [[nodiscard]] Amounts held(FrameworkId framework) const;
  [[nodiscard]] Integrals integrals(FrameworkId framework, Time now) const;
  // Integral of the dominant share over time, in kShareUnits per nanosecond. The error is less than
  // kNames units. A share is at most 1, so ten years are less than 2^91.
  static constexpr std::int64_t kShareUnits = std::int64_t{1} << 32U;
  [[nodiscard]] Int128 share_integral(FrameworkId framework, Time now) const;

 private:
  struct Account {
    Amounts held{};
    Integrals ended{};
    Integrals started{};  // Sum of amount * start over running tasks.
  };
  struct Count {
    std::uint64_t now = 0;
    std::uint64_t most = 0;  // At the same time.

    void grow(std::uint32_t tasks) { most = std::max(most, now += tasks); }
  };
  struct Framework {
    Account account;
    Count running;
    Name dominant = Cpus;
    Integrals while_dominant{};  // For each dominant resource, up to `since`.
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
