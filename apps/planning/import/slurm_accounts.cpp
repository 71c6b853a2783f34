// This file imports the accounts, users and QOS of a SlurmSite, with their limits and their usage.
#include <algorithm>
#include <utility>

#include "engine/resources/quantity.hpp"
#include "model/traces/slurm_words.hpp"
#include "model/workload/fair_tree.hpp"
#include "planning/import/slurm_site.hpp"

namespace meseta::planning {

namespace {

constexpr std::int64_t kSlurmUsageMax = 1'000'000'000'000'000;

class SlurmAccounts {
 public:
  SlurmAccounts(const SlurmSite& site, SlurmPolicy& to)
      : site_(site), to_(to), enforced_(site.config.lists("AccountingStorageEnforce", "limits")) {}

  void read() {
    const SlurmListings& all = site_.listings;
    const std::vector<SlurmListing> associations = site_.own_rows(all.associations);
    if (associations.empty() && enforced_)
      site_.add_loss("the limits of accounts are unknown; add `sacctmgr show associations`", "",
                     Errs::Optimistic);
    if (!all.qos && (enforced_ || to_.weight_qos > 0))
      site_.add_loss("the priorities and limits of QOS are unknown; add `sacctmgr show qos`");
    if (!all.shares && to_.weight_fair_share > 0)
      site_.add_loss("the usage before the log is unknown; add `sshare -a`");
    for (const SlurmListing& row : site_.own_rows(all.qos)) add_qos(row);
    add_shares(site_.own_rows(all.shares));
    for (const SlurmListing& row : associations) add_association(row);
    rewind_usage();
    list_parents_first();
  }

 private:
  // An account and a user. The user is empty in the key of the account itself.
  using Key = std::pair<std::string, std::string>;

  [[nodiscard]] SlurmLimits limits_in(const SlurmListing& row, const char* jobs,
                                      const std::string& tres) const {
    constexpr std::array<std::string_view, 5> kTres{"", "cpu", "mem", "gres/gpu", "node"};
    if (!enforced_) return {};
    SlurmLimits limits{{row.number(jobs)}};
    for (const std::string& item : slurm_items(row.text(tres))) {
      const std::string name = item.substr(0, item.find('='));
      const std::string amount = item.substr(std::min(name.size() + 1, item.size()));
      const auto kind =
          static_cast<std::size_t>(std::find(kTres.begin() + 1, kTres.end(), name) - kTres.begin());
      if (kind == kTres.size() && !amount.empty()) {
        site_.add_loss("left out " + tres + " other than cpu, mem, node and gres/gpu", name,
                       Errs::Optimistic);
        continue;
      }
      const auto most = kind == SlurmLimits::Mem ? slurm_memory(amount) : slurm_count(amount);
      if (most) {
        limits.most[kind] = *most / (kind == SlurmLimits::Mem ? 1000 : 1);
      } else {
        row.fail(tres, "a list such as cpu=8,mem=16G");
      }
    }
    return limits;
  }

  // Records losses for the limits that the simulation does not model. Limits on a single job or on
  // submissions need no loss, because the logged jobs have already passed them.
  void note_other_limits(const SlurmListing& row, const std::string& name) const {
    for (const std::string column :
         {"GrpTRESMins", "GrpTRESRunMins", "GrpWall", "GrpJobsAccrue", "MaxJobsAccrue",
          "MaxJobsAccruePU", "MaxJobsAccruePA", "MaxTRESRunMinsPU", "MaxTRESRunMinsPA",
          "UsageThres", "LimitFactor"}) {
      if (enforced_ && !row.text(column).empty())
        site_.add_loss("left out the limit " + column, name, Errs::Optimistic);
    }
    for (const std::string column : {"GrpJobs", "GrpTRES"}) {
      if (enforced_ && !row.has(column))
        site_.add_loss("a sacctmgr table lacks " + column, "", Errs::Optimistic);
    }
  }

  void add_qos(const SlurmListing& row) {
    SlurmQos qos{.name = job_name_of(row.text("Name")),
                 .priority = row.count("Priority", 0),
                 .over_partition = row.lists("Flags", "OverPartQOS"),
                 .limits = limits_in(row, "GrpJobs", "GrpTRES"),
                 .per_user = limits_in(row, "MaxJobsPU", "MaxTRESPU"),
                 .per_account = limits_in(row, "MaxJobsPA", "MaxTRESPA")};
    if (qos.name.empty()) row.fail("Name", "a name");
    if (std::string factor = row.text("UsageFactor"); !factor.empty()) {
      std::ranges::replace(factor, ',', '.');
      const auto number = parse_quantity(factor);
      if (!number) row.fail("UsageFactor", "a number such as 1.5");
      qos.usage_factor_milli = number ? number->milli : 0;
    }
    note_other_limits(row, qos.name);
    for (const std::string flag : {"NoReserve", "Relative"}) {
      if (row.lists("Flags", flag))
        site_.add_loss("left out the flag " + flag + " of QOS", qos.name);
    }
    if (std::ranges::count(to_.qos, qos) == 0) to_.qos.push_back(std::move(qos));
  }

  SlurmAssociation& association_of(const SlurmListing& row, const char* shares) {
    const std::string account = job_name_of(row.text("Account"));
    const std::string user = job_name_of(row.text("User"));
    if (account.empty()) row.fail("Account", "a name");
    if (!row.has("User")) row.fail("User", "this column");
    known_[{account, ""}].name = account;
    SlurmAssociation& association = known_[{account, user}];
    if (!user.empty()) {
      association.name = user;
      association.parent = account;
      association.user = true;
    }
    association.shares_of_parent = row.lists(shares, "parent");
    if (!association.shares_of_parent) association.shares = row.count(shares, association.shares);
    return association;
  }

  void add_shares(const std::vector<SlurmListing>& rows) {
    // The ancestors of the present row's account, keyed by their indentation.
    std::map<std::size_t, std::string> above;
    for (const SlurmListing& row : rows) {
      SlurmAssociation& one = association_of(row, "RawShares");
      if (one.user) {
        one.usage = std::min(one.usage + row.number("RawUsage", kSlurmUsageMax).value_or(0),
                             kSlurmUsageMax);
        continue;
      }
      above.erase(above.lower_bound(row.indent), above.end());
      if (!above.empty()) one.parent = above.rbegin()->second;
      above[row.indent] = one.name;
    }
  }

  void add_association(const SlurmListing& row) {
    SlurmAssociation& one = association_of(row, "Share");
    if (!row.text("Partition").empty())
      return site_.add_loss(
          "left out the separate shares and limits of associations with a partition", one.name);
    if (!one.user && row.has("ParentName")) one.parent = job_name_of(row.text("ParentName"));
    one.limits = limits_in(row, "GrpJobs", "GrpTRES");
    if (one.user && enforced_) one.jobs_max = row.number("MaxJobs");
    note_other_limits(row, one.name);
  }

  // Computes each association's usage at the start of the log. `sshare` shows the present usage, so
  // this subtracts what the logged jobs have added, and undoes the decay of the remainder.
  void rewind_usage() {
    const Duration half_life = to_.decay_half_life;
    const Duration listed = seconds(site_.listed_at - site_.period.first);
    const Duration counted = listed - (listed + to_.calc_period - to_.first_calc) % to_.calc_period;
    // Slurm decays new usage as if it had occurred at the start of its calculation period.
    const auto left_of = [&](Duration at) {
      return usage_left(std::max(counted - at + to_.calc_period / 2, Duration{}), half_life);
    };
    std::map<Key, double> logged;
    for (const auto& [job, row] : site_.jobs) {
      const JobAccounting& of = job.accounting;
      const Key key{of.account.str(), of.user.str()};
      if (to_.weight_fair_share > 0 && !known_.contains(key))
        site_.into.add_loss("users that are not listed in any source get one share", key.second,
                            {Errs::Either, 1});
      const auto qos = std::ranges::find(to_.qos, of.qos.str(), &SlurmQos::name);
      const Duration start = job.submit + job.recorded_wait.value_or(Duration{});
      const Duration runs = job.duration.value_or(Duration{});
      const double left =
          (left_of(start) + 4 * left_of(start + runs / 2) + left_of(start + runs)) / 6;
      logged[key] +=
          left * static_cast<double>(runs / seconds(1)) *
          static_cast<double>(of.billing ? *of.billing : row->cpus) *
          (qos == to_.qos.end() ? 1 : static_cast<double>(qos->usage_factor_milli) / 1000);
    }
    // After more than four half-lives, so little old usage remains that small errors outweigh it.
    const double left = usage_left(std::max(counted, Duration{}), half_life);
    const bool decayed = left < 1.0 / 16;
    if (decayed && to_.weight_fair_share > 0)
      site_.add_loss("all usage begins at 0, as the log is too old for sshare");
    for (auto& [key, one] : known_) {
      const double older = decayed ? 0 : (static_cast<double>(one.usage) - logged[key]) / left;
      one.usage = static_cast<std::int64_t>(std::clamp(older, 0.0, double{kSlurmUsageMax}));
    }
  }

  // Appends the associations to the policy. Each account comes after its parent, and is followed
  // directly by its users.
  void list_parents_first() {
    std::multimap<std::string, std::string> children;
    for (auto& [key, one] : known_) {
      if (one.user) continue;
      if (one.name == "root") {
        one.shares_of_parent = true;
        one.parent.clear();
      } else if (!known_.contains({one.parent, ""})) {
        site_.add_loss("accounts whose parent is unknown are placed at the top level", one.name);
        one.parent.clear();
      }
      children.emplace(one.parent, one.name);
    }
    std::vector<std::string> accounts{""};
    for (std::size_t i = 0; i < accounts.size(); ++i) {
      const std::string name = accounts[i];
      for (auto one = known_.lower_bound({name, ""});
           one != known_.end() && one->first.first == name; one = known_.erase(one)) {
        to_.associations.push_back(one->second);
      }
      for (auto child = children.lower_bound(name); child != children.end() && child->first == name;
           child = children.erase(child)) {
        accounts.push_back(child->second);
      }
    }
    if (!known_.empty())
      site_.into.fail("the parents of account '" + known_.begin()->first.first +
                      "' form a cycle; expected a tree");
  }

  const SlurmSite& site_;
  SlurmPolicy& to_;
  bool enforced_;
  std::map<Key, SlurmAssociation> known_;
};

}  // namespace

void add_slurm_accounts(const SlurmSite& site, SlurmPolicy& to) { SlurmAccounts(site, to).read(); }

}  // namespace meseta::planning
