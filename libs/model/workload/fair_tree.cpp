#include "model/workload/fair_tree.hpp"

#include <algorithm>
#include <limits>

namespace meseta {

namespace {

double usage_in(Duration time, std::int64_t rate_milli) {
  return static_cast<double>(time.ns) * static_cast<double>(rate_milli) / 1e12;
}

}  // namespace

double usage_left(Duration after, Duration half_life) {
  constexpr double kLn2 = 0.6931471805599453;
  if (half_life == Duration{}) return 1;
  const std::int64_t halvings = after / half_life;
  if (halvings >= 64) return 0;
  const double exponent =
      -kLn2 * static_cast<double>((after % half_life).ns) / static_cast<double>(half_life.ns);
  double series = 1;
  for (int term = 16; term > 0; --term) series = 1 + series * exponent / term;
  return series / static_cast<double>(std::uint64_t{1} << halvings);
}

FairTree::FairTree(const SlurmPolicy& policy) : policy_(policy) {
  for (const SlurmAssociation& one : policy.associations) {
    const std::uint32_t parent = account(one.parent);
    const std::uint32_t added = add({.listed = &one,
                                     .user = one.user,
                                     .parent = parent,
                                     .shares = one.shares_of_parent ? 0.0 : one.shares,
                                     .usage = static_cast<double>(one.usage)});
    (one.user ? users_[{parent, one.name}] : accounts_[one.name]) = added;
  }
}

// If an account uses its parent's shares (`shares_of_parent`), its children compete directly with
// the account's siblings.
std::uint32_t FairTree::add(Member member) {
  const auto passes_on = [](const Member& one) {
    return !one.user && one.listed != nullptr && one.listed->shares_of_parent;
  };
  const auto number = static_cast<std::uint32_t>(members_.size());
  std::uint32_t above = member.parent;
  while (passes_on(members_[above])) above = members_[above].parent;
  if (!passes_on(member)) members_[above].children.push_back(number);
  members_.push_back(std::move(member));
  ranked_ = false;
  return number;
}

std::uint32_t FairTree::account(const std::string& name) {
  if (name.empty()) return 0;
  const auto [found, fresh] = accounts_.try_emplace(name);
  if (fresh) found->second = add({});
  return found->second;
}

std::uint32_t FairTree::member(const std::string& account, const std::string& user) {
  const std::uint32_t parent = this->account(account);
  const auto [found, fresh] = users_.try_emplace({parent, user});
  if (fresh) found->second = add({.user = true, .parent = parent});
  return found->second;
}

std::vector<const SlurmAssociation*> FairTree::associations(std::uint32_t member) const {
  std::vector<const SlurmAssociation*> found;
  for (; member != 0; member = members_[member].parent) {
    if (members_[member].listed != nullptr) found.push_back(members_[member].listed);
  }
  return found;
}

void FairTree::change_rate(std::uint32_t member, std::int64_t milli, Duration in_period) {
  members_[member].rate_milli += milli;
  members_[member].overcharge += usage_in(in_period, milli);
}

void FairTree::end_periods(std::int64_t periods) {
  const double after_one = usage_left(policy_.calc_period, policy_.decay_half_life);
  const double after_all = usage_left(policy_.calc_period * periods, policy_.decay_half_life);
  const double counted =
      after_one < 1 ? after_one * (1 - after_all) / (1 - after_one) : static_cast<double>(periods);
  const double of_milli = usage_in(policy_.calc_period, 1) * counted;
  for (Member& one : members_) {
    one.usage = std::max(0.0, (one.usage - std::exchange(one.overcharge, 0)) * after_all +
                                  static_cast<double>(one.rate_milli) * of_milli);
  }
  ranked_ = false;
}

double FairTree::factor(std::uint32_t member) {
  if (!std::exchange(ranked_, true)) {
    set_levels();
    set_ranks();
  }
  return members_[member].rank / static_cast<double>(users_.size());
}

void FairTree::set_levels() {
  constexpr double kHighest = std::numeric_limits<double>::infinity();
  for (auto above = members_.rbegin(); above != members_.rend(); ++above) {
    if (above->user) continue;
    double shares = 0;
    above->usage = 0;
    for (const std::uint32_t child : above->children) {
      shares += members_[child].shares;
      above->usage += members_[child].usage;
    }
    for (const std::uint32_t child : above->children) {
      Member& one = members_[child];
      if (one.shares == 0) {
        one.level = one.listed->shares_of_parent ? kHighest : 0;
      } else {
        one.level = one.usage > 0 ? one.shares / shares * (above->usage / one.usage) : kHighest;
      }
    }
  }
}

// Ranks the users in a depth-first walk. Siblings with equal levels are visited together, and the
// users among them tie with the best user below any of those siblings.
void FairTree::set_ranks() {
  const auto lower = [this](std::uint32_t a, std::uint32_t b) {
    return members_[a].level < members_[b].level;
  };
  auto unranked = static_cast<std::uint32_t>(users_.size());
  std::uint32_t rank = unranked;
  // For each depth, the siblings that remain to be visited, with the best one last.
  std::vector<std::vector<std::uint32_t>> path{{0}};
  while (!path.empty()) {
    std::vector<std::uint32_t>& siblings = path.back();
    std::vector<std::uint32_t> below;
    for (const std::uint32_t best = siblings.back();
         !siblings.empty() && !lower(siblings.back(), best); siblings.pop_back()) {
      Member& one = members_[siblings.back()];
      one.rank = rank;
      if (one.user) --unranked;
      below.insert(below.end(), one.children.begin(), one.children.end());
    }
    if (siblings.empty()) path.pop_back();
    if (below.empty()) {
      rank = unranked;
    } else {
      std::sort(below.begin(), below.end(), lower);
      path.push_back(std::move(below));
    }
  }
}

}  // namespace meseta
