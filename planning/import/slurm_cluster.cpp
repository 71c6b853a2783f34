#include "planning/import/slurm_cluster.hpp"

#include <algorithm>
#include <cctype>
#include <numeric>
#include <utility>

#include "engine/base/int128.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta::cli {

namespace {

constexpr std::uint64_t kSlurmTasksMax = 10'000'000;

std::string slurm_lower(std::string text) {
  for (char& c : text) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return text;
}

// Nodes that are powered down to save energy still take jobs.
std::string why_slurm_node_is_closed(const std::string& state) {
  const std::string words = slurm_lower(state);
  const auto has = [&](const char* word) { return words.find(word) != std::string::npos; };
  if (has("drain") || has("drng")) return "are drained";
  if (words.starts_with("down") || has("+down") || has("fail") || has("inval") || has("*") ||
      has("respond")) {
    return "are down";
  }
  if (has("maint") || has("$")) return "are in maintenance";
  return has("futr") || has("future") ? "do not exist yet" : "";
}

std::string partition_attribute(const std::string& partition) { return "partition-" + partition; }

// Whole units in proportion to the weights, which add up to `sum`.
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

// Whole units, as equal as the room allows. What fits nowhere is in the share with the most room.
std::vector<std::int64_t> split_by_room(std::int64_t sum, const std::vector<std::int64_t>& room) {
  std::vector<std::size_t> order(room.size());
  std::iota(order.begin(), order.end(), 0);
  std::stable_sort(order.begin(), order.end(), [&](auto a, auto b) { return room[a] < room[b]; });
  std::vector<std::int64_t> shares(room.size());
  auto left = static_cast<std::int64_t>(room.size());
  for (const std::size_t at : order) {
    shares[at] = left == 1 ? sum : std::clamp(room[at], std::int64_t{0}, sum / left) / 1000 * 1000;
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
    return into_.fail(meseta::quoted(nodes.names.front()) + ": gres is " +
                      meseta::quoted(nodes.gres) + "; expected a text such as gpu:a100:4");
  }
  if (!devices->other.empty())
    into_.lose("left out generic resources other than GPUs", devices->other);
  for (const std::string& name : nodes.names) {
    if (nodes_.size() > kSlurmListMax) {
      return into_.fail("there are too many nodes; expected at most 1000000");
    }
    const auto [known, fresh] = nodes_.try_emplace(name, into_.agents.size());
    if (fresh) {
      SeenAgent made{.id = name, .name = name, .closed = why_slurm_node_is_closed(nodes.state)};
      made.total = {
          .cpus = nodes.cpus * 1000, .mem = nodes.mem_milli, .gpus = devices->amounts.gpus};
      if (!devices->gpu_models.empty()) made.gpu_model = devices->gpu_models.front();
      if (devices->gpu_models.size() > 1) {
        into_.lose("kept only the first GPU model of nodes with several", name);
      }
      into_.agents.push_back(std::move(made));
    }
    std::map<std::string, std::string>& attributes = into_.agents[known->second].attributes;
    for (const std::string& feature : nodes.features) attributes[feature] = "true";
    for (const std::string& partition : nodes.partitions) {
      attributes[partition_attribute(partition)] = "true";
      ++partitions_[partition];
    }
  }
}

void SlurmCluster::add(SlurmJob job) {
  const std::string state = slurm_lower(job.state);
  const auto is = [&](std::initializer_list<const char*> words) {
    return std::find(words.begin(), words.end(), state) != words.end();
  };
  const bool runs = is({"running", "r", "configuring", "cf", "completing", "cg", "stopped", "st"});
  const bool has_ended = is({"completing", "cg"}) && job.hosts.empty();
  if (has_ended || (!runs && !is({"pending", "pd", "requeued", "rq"}))) {
    return into_.lose("left out jobs that neither run nor wait", job.id);
  }
  Placed placed{.job = std::move(job)};
  const SlurmJob& kept = placed.job;
  if (runs) {
    placed.hosts = slurm_hosts(kept.hosts).value_or(std::vector<std::string>());
    if (placed.hosts.empty()) {
      return into_.fail("job " + meseta::quoted(kept.id) + " runs on " +
                        meseta::quoted(kept.hosts) +
                        "; expected a list of hosts such as n[01-04,07]");
    }
  } else if (!kept.array.empty()) {
    placed.copies = slurm_array_size(kept.array).value_or(0);
    if (placed.copies == 0) {
      return into_.fail("job " + meseta::quoted(kept.id) + " has the array " +
                        meseta::quoted(kept.array) +
                        "; expected a whole list such as 1-9,20, or the output of squeue --array");
    }
  }
  if (!kept.sum.other.empty())
    into_.lose("left out generic resources other than GPUs", kept.sum.other);
  tasks_ +=
      runs ? placed.hosts.size()
           : placed.copies * static_cast<std::uint64_t>(std::max<std::int64_t>(kept.sum.nodes, 1));
  if (tasks_ > kSlurmTasksMax) {
    return into_.fail("the jobs have too many tasks; expected at most 10000000");
  }
  jobs_.push_back(std::move(placed));
}

SeenFramework& SlurmCluster::framework_of(const SlurmJob& job) {
  const std::vector<std::string> accounts = slurm_items(job.account);
  const std::vector<std::string> partitions = slurm_items(job.partitions);
  const std::string place = separated(partitions, ".");
  const std::string owner = accounts.empty() ? "" : accounts.front();
  const auto [found, fresh] = into_.frameworks.try_emplace(owner + ' ' + place);
  SeenFramework& framework = found->second;
  if (!fresh) return framework;
  framework.name = owner + (owner.empty() || place.empty() ? "" : ".") + place;
  framework.role = owner.empty() ? "*" : owner;
  for (const std::string& partition : partitions) {
    if (partitions_.contains(partition))
      framework.attributes.push_back(partition_attribute(partition));
  }
  return framework;
}

void SlurmCluster::add_waiting(const Placed& placed) {
  const SlurmJob& job = placed.job;
  const std::int64_t nodes = std::max<std::int64_t>(job.sum.nodes, 1);
  if (nodes > 1) into_.lose("waiting jobs of several nodes start node by node", job.id);
  const auto each = [&](std::int64_t sum) { return (sum / 1000 + nodes - 1) / nodes * 1000; };
  const SeenAmounts& sum = job.sum.amounts;
  framework_of(job).tasks.push_back(
      {.name = job.id,
       .needs = {.cpus = each(sum.cpus), .mem = each(sum.mem), .gpus = each(sum.gpus)},
       .gpu_model = job.sum.gpu_models.empty() ? "" : job.sum.gpu_models.front(),
       .count = placed.copies * static_cast<std::uint32_t>(nodes),
       .seconds_left = job.seconds_left});
}

void SlurmCluster::add_running(const Placed& placed, std::map<std::string, SeenAmounts>& free) {
  const SlurmJob& job = placed.job;
  const auto split = [&](std::int64_t SeenAmounts::*amount, std::int64_t SlurmJob::Part::*part) {
    std::vector<std::int64_t> weights;
    std::vector<std::int64_t> room;
    for (std::size_t i = 0; i < placed.hosts.size(); ++i) {
      weights.push_back(job.parts.size() == placed.hosts.size() ? job.parts[i].*part : 0);
      room.push_back(free[placed.hosts[i]].*amount);
    }
    const bool known = *std::max_element(weights.begin(), weights.end()) > 0;
    const std::int64_t sum = job.sum.amounts.*amount;
    return known ? split_by_weight(sum, weights) : split_by_room(sum, room);
  };
  const auto cpus = split(&SeenAmounts::cpus, &SlurmJob::Part::cores);
  const auto mem = split(&SeenAmounts::mem, &SlurmJob::Part::mem);
  const auto gpus = split(&SeenAmounts::gpus, &SlurmJob::Part::gpus);
  SeenFramework& framework = framework_of(job);
  for (std::size_t i = 0; i < placed.hosts.size(); ++i) {
    const std::string& host = placed.hosts[i];
    SeenAmounts& room = free[host];
    SeenAmounts needs{.cpus = cpus[i], .mem = mem[i], .gpus = gpus[i]};
    // Slurm can be configured not to count memory. Each job then lists all memory of its node.
    if (needs.mem > room.mem && nodes_.contains(host)) {
      needs.mem = room.mem;
      into_.lose("reduced the memory of jobs to what their nodes have left", job.id);
    }
    room += {.cpus = -needs.cpus, .mem = -needs.mem, .gpus = -needs.gpus};
    framework.tasks.push_back(
        {.name = placed.hosts.size() == 1 ? job.id : job.id + "." + std::to_string(i),
         .agent = host,
         .needs = needs,
         .seconds_left = job.seconds_left});
  }
}

void SlurmCluster::finish() {
  std::map<std::string, SeenAmounts> free;
  for (const auto& [name, index] : nodes_) free[name] = into_.agents[index].total;
  // Jobs whose parts are known come first, so that the others are split by what is left.
  std::stable_partition(jobs_.begin(), jobs_.end(), [](const Placed& placed) {
    return placed.hosts.size() == 1 || !placed.job.parts.empty();
  });
  for (const Placed& placed : jobs_) {
    if (!placed.hosts.empty()) add_running(placed, free);
  }
  for (const Placed& placed : jobs_) {
    if (placed.hosts.empty()) add_waiting(placed);
  }
}

}  // namespace meseta::cli
