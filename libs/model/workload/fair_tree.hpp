// FairTree tracks the usage of Slurm's accounts and users, and computes each user's fair-share
// factor from it.
//
// Siblings in the account tree are ordered by their fraction of the shares divided by their
// fraction of the usage. Users are ranked in the order in which a depth-first walk of this tree
// reaches them. Users that tie get the same rank.
//
// 1. The factors change only at the end of a calculation period.
// 2. The code uses only basic floating-point arithmetic, so all processors give the same result.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "model/workload/slurm_policy.hpp"

namespace meseta {

// Returns the fraction of past usage that remains after it has decayed for the time `after`.
// Returns 1 if `half_life` is 0, which means no decay.
[[nodiscard]] double usage_left(Duration after, Duration half_life);

class FairTree {
 public:
  // `policy` must outlive this object.
  explicit FairTree(const SlurmPolicy& policy);

  // Returns the member number of `user` in `account`. An unknown user or account is added to the
  // tree.
  [[nodiscard]] std::uint32_t member(const std::string& account, const std::string& user);
  // Returns the policy's associations for the member and for the accounts above it, starting with
  // the member's own. Levels that the policy does not list are skipped.
  [[nodiscard]] std::vector<const SlurmAssociation*> associations(std::uint32_t member) const;

  // Adds `milli` thousandths to the usage that the member accrues per second. The change takes
  // effect at the time `in_period` after the start of the current period.
  void change_rate(std::uint32_t member, std::int64_t milli, Duration in_period);
  void end_periods(std::int64_t periods);

  // Returns the fair-share factor of a user, which is above 0 and at most 1.
  [[nodiscard]] double factor(std::uint32_t member);

 private:
  struct Member {
    const SlurmAssociation* listed = nullptr;
    bool user = false;
    std::uint32_t parent = 0;
    std::vector<std::uint32_t> children;  // The members that compete for this account's shares.
    double shares = 1;
    double usage = 0;
    std::int64_t rate_milli = 0;
    // The usage to subtract at the end of the period. It corrects for charging the current rate for
    // the whole period, although the rate changed within the period.
    double overcharge = 0;
    double level = 0;
    std::uint32_t rank = 0;
  };

  std::uint32_t account(const std::string& name);
  std::uint32_t add(Member member);
  void set_levels();
  void set_ranks();

  const SlurmPolicy& policy_;
  // All accounts and users. Element 0 is the root, and each parent comes before its children.
  std::vector<Member> members_{1};
  std::map<std::string, std::uint32_t> accounts_;
  std::map<std::pair<std::uint32_t, std::string>, std::uint32_t> users_;
  bool ranked_ = false;
};

}  // namespace meseta
