#include "planning/import/slurm_cluster.hpp"

#include <algorithm>
#include <cctype>
#include <numeric>
#include <utility>

#include "engine/base/int128.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta::planning {

namespace {

constexpr std::uint64_t kSlurmTasksMax = 10'000'000;
constexpr const char* kSlurmOthersLoss =
    "left out licenses, parts of GPUs, and the types and sizes of other generic resources";

std::string slurm_lower(std::string text) {
  for (char& c : text) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return text;
}

// Returns the reason why a node in this state takes no jobs, or an empty string if it takes jobs. A
// node that is powered down to save energy still takes jobs.
std::string why_slurm_node_is_closed(const std::string& state) {
  const std::string words = slurm_lower(state);
  const auto has = [&](const char* word) { return words.find(word) != std::string::npos; };
  if (has("drain") || has("drng")) return "are drained";
  if (words.starts_with("down") || has("+down") || has("fail") || has("inval") || has("*") ||
      has("respond")) {
    return "are down";
  }
  if (has("maint") || has("$")) return "are in maintenance";
  return has("futr") || has("future") ? kPlannedAgents : "";
}

// Splits `sum` (in thousandths) into shares of whole units, in proportion to `weights`.
std::vector<std::int64_t> split_by_weight(std::int64_t sum,
                                          const std::vector<std::int64_t>& weights) {
  std::int64_t all = std::accumulate(weights.begin(), weights.end(), std::int64_t{0});
  std::vector<std::int64_t> shares;
  for (const std::int64_t weight : weights) {
    shares.push_back(
        all == 0 ? 0 : static_cast<std::int64_t>(Int128{sum / 1000} * weight / all) * 1000);
    sum -= shares.back();
    all -= weight;
  }
  return shares;
}

// Splits `sum` (in thousandths) into shares of whole units that are as equal as the free capacities
// in `capacity` allow. Whatever does not fit goes to the share with the most free capacity.
std::vector<std::int64_t> split_by_capacity(std::int64_t sum,
                                            const std::vector<std::int64_t>& capacity) {
  std::vector<std::size_t> order(capacity.size());
  std::iota(order.begin(), order.end(), 0);
  std::stable_sort(order.begin(), order.end(),
                   [&](auto a, auto b) { return capacity[a] < capacity[b]; });
  std::vector<std::int64_t> shares(capacity.size());
  auto left = static_cast<std::int64_t>(capacity.size());
  for (const std::size_t at : order) {
    shares[at] =
        left == 1 ? sum : std::clamp(capacity[at], std::int64_t{0}, sum / left) / 1000 * 1000;
    sum -= shares[at];
    --left;
  }
  return shares;
}

}  // namespace

void SlurmCluster::add(const SlurmNodes& nodes) {
  if (nodes.names.empty()) return;
  const auto devices = slurm_resources(nodes.gres);
  if (!devices) {
    return into_.fail(quote_input(nodes.names.front()) + ": gres is " + quote_input(nodes.gres) +
                      "; expected a value such as gpu:a100:4");
  }
  const std::string state = slurm_lower(nodes.state);
  const bool full = state.starts_with("alloc");
  SnapshotAmounts used = slurm_resources(nodes.used_gres).value_or(SlurmResources()).amounts;
  used.cpus = nodes.used_cpus.value_or(full ? nodes.cpus : 0) * 1000;
  used.mem = nodes.used_mem_milli.value_or(0);
  for (const std::string& name : nodes.names) {
    if (nodes_.size() > kSlurmListMax) {
      return into_.fail("there are too many nodes; expected at most 1000000");
    }
    const auto [known, fresh] = nodes_.try_emplace(name, into_.agents.size());
    if (fresh) {
      SnapshotAgent imported{
          .id = name, .name = name, .closed_reason = why_slurm_node_is_closed(nodes.state)};
      imported.total = {.cpus = nodes.cpus * 1000,
                        .mem = nodes.mem_milli,
                        .gpus = devices->amounts.gpus,
                        .others = devices->amounts.others};
      imported.instance_type = nodes.instance_type;
      if (!devices->other.empty())
        into_.add_loss(kSlurmOthersLoss, devices->other, {Errs::Either, 0, 1});
      if (state.empty())
        into_.add_loss("nodes without a state are assumed to accept jobs", name,
                       {Errs::Optimistic, 0, 1});
      if (nodes.threads > 1) {
        into_.add_loss("Slurm can round the CPUs of new jobs up to whole cores", name,
                       {Errs::Optimistic, 0, 1});
      }
      if (!devices->gpu_models.empty()) imported.gpu_model = devices->gpu_models.front();
      if (devices->gpu_models.size() > 1) {
        into_.add_loss("kept only the first GPU model of nodes with several", name,
                       {Errs::Either, 0, 1});
      }
      into_.agents.push_back(std::move(imported));
    }
    SnapshotAgent& agent = into_.agents[known->second];
    agent.used += used.excess_over(agent.used);
    for (const std::string& feature : nodes.features) agent.attributes[feature] = "true";
    for (const std::string& partition : nodes.partitions) partitions_[partition].nodes.insert(name);
    if (state.find("reserved") != std::string::npos || state.starts_with("resv"))
      reserved_.insert(name);
    if (!full && !state.starts_with("idle") && !state.starts_with("res") &&
        agent.closed_reason.empty())
      maybe_busy_.insert(name);
    if (nodes.used_cpus && nodes.used_mem_milli &&
        (agent.total.gpus == 0 || !nodes.used_gres.empty()))
      with_known_use_.insert(name);
  }
}

void SlurmCluster::add(SlurmJob job) {
  const std::string state = slurm_lower(job.state);
  const auto is = [&](std::initializer_list<const char*> words) {
    return std::find(words.begin(), words.end(), state) != words.end();
  };
  const bool runs = is({"running", "r", "configuring", "cf", "completing", "cg", "stopped", "st"});
  const bool has_ended = is({"completing", "cg"}) && job.hosts.empty();
  if (is({"suspended", "s"}))
    return into_.add_loss("left out suspended jobs", job.id, {Errs::Optimistic, 1});
  if (has_ended || (!runs && !is({"pending", "pd", "requeued", "rq"}))) {
    return into_.add_remark("left out jobs that are neither running nor pending", job.id);
  }
  job.sharing = slurm_lower(job.sharing);
  if (job.sharing == "user" && !job.user.empty()) exclusive_users_.insert(job.user);
  Placed placed{.job = std::move(job)};
  const SlurmJob& kept = placed.job;
  if (runs) {
    placed.hosts = slurm_hosts(kept.hosts).value_or(std::vector<std::string>());
    if (placed.hosts.empty()) {
      return into_.fail("job " + quote_input(kept.id) + " runs on " + quote_input(kept.hosts) +
                        "; expected a list of hosts such as n[01-04,07]");
    }
  } else if (!kept.array.empty()) {
    placed.copies = slurm_array_size(kept.array).value_or(0);
    if (placed.copies == 0) {
      return into_.fail(
          "job " + quote_input(kept.id) + " has the array " + quote_input(kept.array) +
          "; expected a complete list such as 1-9,20, or the output of squeue --array");
    }
  }
  if (!kept.sum.other.empty())
    into_.add_loss(kSlurmOthersLoss, kept.sum.other, {Errs::Optimistic, placed.tasks()});
  tasks_ += placed.tasks();
  if (tasks_ > kSlurmTasksMax) {
    return into_.fail("the jobs have too many tasks; expected at most 10000000");
  }
  jobs_.push_back(std::move(placed));
}

SnapshotFramework& SlurmCluster::framework_of(const SlurmJob& job) {
  const std::vector<std::string> accounts = slurm_items(job.account);
  const std::vector<std::string> partitions = slurm_items(job.partitions);
  const std::string place = join_texts(partitions, ".");
  const std::string owner = accounts.empty() ? "" : accounts.front();
  const auto [found, fresh] = into_.frameworks.try_emplace(owner + ' ' + place);
  SnapshotFramework& framework = found->second;
  if (!fresh) return framework;
  framework.name = owner + (owner.empty() || place.empty() ? "" : ".") + place;
  framework.role = owner.empty() ? "*" : owner;
  framework.rules = into_.add_rules(partition_rules(job));
  return framework;
}

void SlurmCluster::add_waiting(const Placed& placed) {
  const SlurmJob& job = placed.job;
  const auto nodes = static_cast<std::int64_t>(placed.nodes());
  into_.add_loss("left out the priorities, holds, dependencies and limits of waiting jobs", job.id,
                 {Errs::Either, placed.tasks()});
  if (nodes > 1)
    into_.add_loss("waiting jobs with several nodes start node by node", job.id,
                   {Errs::Either, placed.tasks()});
  const auto each = [&](std::int64_t sum) { return (sum / 1000 + nodes - 1) / nodes * 1000; };
  const SnapshotAmounts& sum = job.sum.amounts;
  SnapshotAmounts needs{.cpus = each(sum.cpus), .mem = each(sum.mem), .gpus = each(sum.gpus)};
  for (const auto& [name, milli] : sum.others) needs.others[name] = each(milli);
  framework_of(job).tasks.push_back(
      {.name = job.id,
       .needs = needs,
       .gpu_model = job.sum.gpu_models.empty() ? "" : job.sum.gpu_models.front(),
       .count = static_cast<std::uint32_t>(placed.tasks()),
       .seconds_left = job.seconds_left,
       .rules = rules_of(placed)});
}

void SlurmCluster::add_running(const Placed& placed, std::map<std::string, NodeRemainder>& rooms) {
  const SlurmJob& job = placed.job;
  std::vector<SnapshotAmounts> needs(placed.hosts.size());
  bool guessed = false;
  const auto split = [&](const std::string& name, std::int64_t sum,
                         std::int64_t SlurmJob::Part::*part) {
    if (sum == 0) return;
    std::vector<std::int64_t> weights;
    std::vector<std::int64_t> free;
    std::vector<std::int64_t> unexplained;
    for (std::size_t i = 0; i < needs.size(); ++i) {
      weights.push_back(part != nullptr && job.parts.size() == needs.size() ? job.parts[i].*part
                                                                            : 0);
      free.push_back(rooms[placed.hosts[i]].free[name]);
      unexplained.push_back(rooms[placed.hosts[i]].unexplained[name]);
    }
    const bool known = std::ranges::max(weights) > 0;
    const bool all_report = std::ranges::all_of(placed.hosts, [&](const std::string& host) {
      return nodes_.contains(host) && into_.agents[nodes_.at(host)].used[name] > 0;
    });
    const std::int64_t reported =
        all_report ? std::accumulate(unexplained.begin(), unexplained.end(), std::int64_t{0}) : 0;
    guessed = guessed || (!known && needs.size() > 1 && reported != sum);
    const auto shares = known ? split_by_weight(sum, weights)
                              : split_by_capacity(sum, reported >= sum ? unexplained : free);
    for (std::size_t i = 0; i < needs.size(); ++i) needs[i][name] = shares[i];
  };
  split("cpus", job.sum.amounts.cpus, &SlurmJob::Part::cores);
  split("mem", job.sum.amounts.mem, &SlurmJob::Part::mem);
  split("gpus", job.sum.amounts.gpus, &SlurmJob::Part::gpus);
  for (const auto& [name, milli] : job.sum.amounts.others) split(name, milli, nullptr);
  if (guessed)
    into_.add_loss("guessed how the resources of jobs are split across their nodes", job.id,
                   {Errs::Either, needs.size()});
  SnapshotFramework& framework = framework_of(job);
  const std::uint32_t rules = rules_of(placed);
  for (std::size_t i = 0; i < needs.size(); ++i) {
    const std::string& host = placed.hosts[i];
    const auto node = nodes_.find(host);
    const bool listed = node != nodes_.end();
    NodeRemainder& remainder = rooms[host];
    // If Slurm is configured not to count memory, each job lists all memory of its node. So cap the
    // job's memory at what the node has left.
    if (needs[i].mem > remainder.free.mem && listed) {
      needs[i].mem = remainder.free.mem;
      into_.add_loss("reduced the memory of jobs to what their nodes have left", job.id,
                     {Errs::Either, 1});
    }
    if (std::erase_if(needs[i].others, [&](const auto& one) {
          return one.second > remainder.free[one.first];
        }) > 0) {
      into_.add_loss("left out generic resources of jobs that their nodes do not list", job.id,
                     {Errs::Optimistic, 1});
    }
    remainder = {remainder.free.excess_over(needs[i]), remainder.unexplained.excess_over(needs[i])};
    framework.tasks.push_back(
        {.name = needs.size() == 1 ? job.id : job.id + "." + std::to_string(i),
         .agent = host,
         .needs = needs[i],
         .gpu_model = job.names_model && listed ? into_.agents[node->second].gpu_model : "",
         .seconds_left = job.seconds_left,
         .rules = rules});
  }
}

void SlurmCluster::finish() {
  apply_conf();
  if (nodes_.empty()) return;
  apply_partitions();
  apply_reservations();
  check_settings();
  for (const std::string& name : maybe_busy_) {
    if (with_known_use_.contains(name)) continue;
    into_.add_loss(
        "only listed jobs count on nodes that do not report their use; add `scontrol -d show node`",
        name, {Errs::Optimistic, 0, 1});
  }
  std::map<std::string, NodeRemainder> rooms;
  for (const auto& [name, index] : nodes_)
    rooms[name] = {into_.agents[index].total, into_.agents[index].used};
  // Add the jobs whose resources per node are known first, so that the other jobs are split
  // according to what the nodes have left.
  std::stable_partition(jobs_.begin(), jobs_.end(), [](const Placed& placed) {
    return placed.hosts.size() == 1 || !placed.job.parts.empty();
  });
  for (const Placed& placed : jobs_) {
    if (!placed.hosts.empty()) add_running(placed, rooms);
  }
  for (const Placed& placed : jobs_) {
    if (placed.hosts.empty()) add_waiting(placed);
  }
}

}  // namespace meseta::planning
