// FairTree is the usage of Slurm's accounts and users, and the fair-share factor that follows.
//
// Siblings are ordered by their part of the shares, divided by their part of the usage. Users are
// ranked as a walk through this tree meets them, and equal ones get the same rank.
//
// 1. Factors change only at the end of a period.
// 2. It only adds, multiplies and divides, so all processors give the same result.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "model/workload/slurm_policy.hpp"

namespace meseta {

// What is left of usage after this time. With a half-life of 0, all.
[[nodiscard]] double usage_left(Duration after, Duration half_life);

class FairTree {
 public:
  // The policy must outlive this.
  explicit FairTree(const SlurmPolicy& policy);

  // The number of the user in this account. Unknown ones are added.
  [[nodiscard]] std::uint32_t member(const std::string& account, const std::string& user);
  // Those of the member and of the accounts above it that the policy lists, the lowest first.
  [[nodiscard]] std::vector<const SlurmAssociation*> associations(std::uint32_t member) const;

  // From this time of the present period on, each second adds so much more to the usage.
  void change_rate(std::uint32_t member, std::int64_t milli, Duration in_period);
  void end_periods(std::int64_t periods);

  // Above 0, and at most 1.
  [[nodiscard]] double factor(std::uint32_t member);

 private:
  struct Member {
    const SlurmAssociation* listed = nullptr;
    bool user = false;
    std::uint32_t parent = 0;
    std::vector<std::uint32_t> children;  // Those who divide its share.
    double shares = 1;
    double usage = 0;
    std::int64_t rate_milli = 0;
    double overcharge = 0;  // If the present rate counted for the whole period.
    double level = 0;
    std::uint32_t rank = 0;
  };

  std::uint32_t account(const std::string& name);
  std::uint32_t add(Member member);
  void set_levels();
  void set_ranks();

  const SlurmPolicy& policy_;
  std::vector<Member> members_{1};  // The first is the top. Parents come before their children.
  std::map<std::string, std::uint32_t> accounts_;
  std::map<std::pair<std::uint32_t, std::string>, std::uint32_t> users_;
  bool ranked_ = false;
};

}  // namespace meseta
