#include "planning/import/slurm_site.hpp"

#include <algorithm>
#include <set>

#include "model/traces/slurm_words.hpp"
#include "model/traces/table.hpp"

namespace meseta::planning {

namespace {

void read_slurm_priority(const SlurmSite& site, SlurmPolicy& to) {
  const SlurmListing& config = site.config;
  if (config.text("PriorityType") != "priority/multifactor") return;
  to.weight_age = config.count("PriorityWeightAge", 0);
  to.weight_fair_share = config.count("PriorityWeightFairShare", 0);
  to.weight_job_size = config.count("PriorityWeightJobSize", 0);
  to.weight_partition = config.count("PriorityWeightPartition", 0);
  to.weight_qos = config.count("PriorityWeightQOS", 0);
  to.favor_small = config.lists("PriorityFavorSmall", "yes");
  to.max_age = std::max(config.span("PriorityMaxAge").value_or(to.max_age), seconds(1));
  to.decay_half_life = config.span("PriorityDecayHalfLife").value_or(to.decay_half_life);
  to.calc_period = std::max(config.span("PriorityCalcPeriod").value_or(to.calc_period), minutes(1));
  if (config.has("BOOT_TIME")) {
    const Duration booted = seconds(config.timestamp("BOOT_TIME") - site.period.first);
    to.first_calc = (booted % to.calc_period + to.calc_period) % to.calc_period;
  }
  // The MAX_TRES flags affect only billing, and the log already has each job's billing. So they
  // cause no loss.
  for (const std::string& flag : slurm_items(config.text("PriorityFlags"))) {
    if (flag != "FAIR_TREE" && flag != "CALCULATE_RUNNING" && !flag.starts_with("MAX_TRES"))
      site.add_loss("left out PriorityFlags=" + job_name_of(flag));
  }
}

void read_slurm_scheduler(const SlurmSite& site, SlurmPolicy& to) {
  SlurmListing given("SchedulerParameters", site.into);
  std::set<std::string> unused;
  for (const std::string& item : slurm_items(site.config.text("SchedulerParameters"))) {
    const std::string name = item.substr(0, item.find('='));
    given.set(name, item.substr(std::min(name.size() + 1, item.size())));
    unused.insert(name);
  }
  const auto read_time = [&](const char* name, Duration unit, std::int64_t least, Duration& field) {
    if (given.text(name) == "-1") return;
    unused.erase(name);
    if (const auto units = given.number(name, 1'000'000)) field = unit * std::max(*units, least);
  };
  read_time("sched_interval", seconds(1), 1, to.sched_interval);
  read_time("batch_sched_delay", seconds(1), 0, to.batch_sched_delay);
  read_time("bf_interval", seconds(1), 1, to.bf_interval);
  read_time("bf_resolution", seconds(1), 1, to.bf_resolution);
  read_time("bf_window", minutes(1), 1, to.bf_window);
  for (const auto& [name, field] : {std::pair{"default_queue_depth", &to.default_queue_depth},
                                    {"bf_max_job_test", &to.bf_max_job_test},
                                    {"bf_max_job_user", &to.bf_max_job_user},
                                    {"bf_max_job_part", &to.bf_max_job_part}}) {
    unused.erase(name);
    *field = given.count(name, *field);
  }
  site.into.backfills =
      unused.erase("bf_interval") == 0 && site.config.text("SchedulerType") != "sched/builtin";
  // This flag has no effect, because a simulated backfill pass is never interrupted.
  unused.erase("bf_continue");
  for (const std::string& name : unused)
    site.add_loss("left out SchedulerParameters=" + job_name_of(name));
}

void note_other_slurm_settings(const SlurmSite& site) {
  for (const std::string name :
       {"PriorityWeightAssoc", "PriorityWeightTRES", "PriorityUsageResetPeriod",
        "PrioritySiteFactorPlugin", "PreemptMode", "TopologyPlugin", "SuspendProgram",
        "CompleteWait", "OverTimeLimit"}) {
    const std::string text = site.config.text(name);
    const std::string value = text.substr(text.rfind('/') + 1);
    const auto is = [&](const char* word) { return same_word(value, word); };
    if (std::ranges::none_of(
            std::array{"", "0", "0 sec", "0 min", "none", "off", "default", "flat"}, is))
      site.add_loss("left out " + name);
  }
  if (site.config.lists("SelectTypeParameters", "CR_LLN")) site.add_loss("left out CR_LLN");
  site.add_loss(
      "today's policy applies to the whole log, without job nice values or job array limits");
}

void read_slurm_partitions(const SlurmSite& site, SlurmPolicy& to) {
  for (const auto& [name, row] : site.listings.partitions) {
    std::string qos = job_name_of(row.text("QoS"));
    if (!qos.empty() && std::ranges::count(to.qos, qos, &SlurmQos::name) == 0) {
      site.add_loss("left out the QOS of partitions that no source lists", name, Errs::Optimistic);
      qos.clear();
    }
    to.partitions.push_back(
        {job_name_of(name), row.count("PriorityTier", 1), row.count("PriorityJobFactor", 1), qos});
    for (const std::string key : {"LLN", "ExclusiveUser", "MaxCPUsPerNode", "MaxCPUsPerSocket"}) {
      if (row.has(key) && !row.lists(key, "NO") && !row.lists(key, "UNLIMITED"))
        site.add_loss("left out " + key + " of partitions", name);
    }
  }
}

void read_slurm_reservations(const SlurmSite& site, SlurmPolicy& to) {
  const bool past = site.listings.reservations.has_value();
  if (!past)
    site.add_loss("past reservations are unknown; add `sacctmgr show reservations`", "",
                  Errs::Optimistic);
  const auto time_in_run = [&](std::int64_t moment) {
    return seconds(std::clamp<std::int64_t>(moment - site.period.first, 0, kTraceSecondsMax));
  };
  for (const SlurmListing& row :
       past ? site.own_rows(site.listings.reservations) : site.listings.present_reservations) {
    const char* const column = past ? "NodeName" : "Nodes";
    const auto nodes = slurm_hosts(row.text(column));
    if (!nodes || !row.has(column))
      return row.fail(column, "hosts, as with format=Cluster,Name,Start,End,NodeName,Flags");
    const SlurmPolicy::Reservation reservation{
        .name = job_name_of(row.text(past ? "Name" : "ReservationName")),
        .from = time_in_run(row.timestamp(past ? "TimeStart" : "StartTime")),
        .to = time_in_run(row.timestamp(past ? "TimeEnd" : "EndTime")),
        .nodes = *nodes};
    if (reservation.to <= reservation.from || nodes->empty()) continue;
    to.reservations.push_back(reservation);
    site.add_loss("reservations take whole nodes, and are known from the start", reservation.name);
    for (const std::string flag : {"FLEX", "ANY_NODES", "MAGNETIC", "TIME_FLOAT", "IGNORE_JOBS"}) {
      if (row.lists("Flags", flag))
        site.add_loss("left out the flag " + flag + " of reservations", reservation.name);
    }
  }
}

}  // namespace

std::vector<SlurmListing> SlurmSite::own_rows(const SlurmListings::Table& table) const {
  std::vector<SlurmListing> rows = table.value_or(std::vector<SlurmListing>());
  const std::string cluster = config.text("ClusterName");
  std::erase_if(rows, [&](const SlurmListing& row) {
    return !cluster.empty() && !row.text("Cluster").empty() && !row.lists("Cluster", cluster);
  });
  return rows;
}

void add_slurm_policy(const SlurmSite& site) {
  SlurmPolicy& policy = site.into.slurm.emplace();
  read_slurm_priority(site, policy);
  read_slurm_scheduler(site, policy);
  note_other_slurm_settings(site);
  add_slurm_accounts(site, policy);
  read_slurm_partitions(site, policy);
  read_slurm_reservations(site, policy);
}

}  // namespace meseta::planning
