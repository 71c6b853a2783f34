#include "planning/import/cluster_snapshot.hpp"

#include <algorithm>
#include <utility>

#include "engine/event/encoder.hpp"
#include "engine/resources/text_cursor.hpp"
#include "text/screen.hpp"

namespace meseta::planning {

std::int64_t* SnapshotAmounts::find(const std::string& name) {
  if (name == "cpus") return &cpus;
  if (name == "mem") return &mem;
  if (name == "disk") return &disk;
  return name == "gpus" ? &gpus : nullptr;
}

std::int64_t& SnapshotAmounts::operator[](const std::string& name) {
  std::int64_t* const known = find(name);
  return known != nullptr ? *known : others[name];
}

SnapshotAmounts SnapshotAmounts::excess_over(const SnapshotAmounts& other) const {
  const auto more = [](std::int64_t a, std::int64_t b) { return a - std::min(a, b); };
  SnapshotAmounts excess{more(cpus, other.cpus), more(mem, other.mem), more(disk, other.disk),
                         more(gpus, other.gpus)};
  for (const auto& [name, milli] : others) {
    const auto found = other.others.find(name);
    const std::int64_t left = found == other.others.end() ? milli : milli - found->second;
    if (left > 0) excess.others[name] = left;
  }
  return excess;
}

SnapshotAmounts& SnapshotAmounts::operator+=(const SnapshotAmounts& other) {
  cpus += other.cpus;
  mem += other.mem;
  disk += other.disk;
  gpus += other.gpus;
  for (const auto& [name, milli] : other.others) others[name] += milli;
  return *this;
}

std::uint32_t ClusterSnapshot::add_rules(placement::Rules set) {
  std::string name = std::exchange(set.name, {});
  if (set == rules.front()) return 0;
  std::string key;
  // The highest encoding version includes all fields in the key.
  Encoder(key, UINT32_MAX).encode(set);
  const auto [found, fresh] =
      known_rules.try_emplace(std::move(key), static_cast<std::uint32_t>(rules.size()));
  if (fresh) rules.emplace_back(std::move(set)).name = std::move(name);
  return found->second;
}

void ClusterSnapshot::add_loss(const std::string& text, const std::string& example,
                               LossExtent extent, const LossScope& scope) {
  SnapshotLoss& loss = losses[text];
  if (loss.count++ == 0) loss.example = example;
  const LossExtent before = loss.extent.value_or(LossExtent{extent.errs});
  loss.extent = {before.errs == extent.errs ? extent.errs : Errs::Either,
                 before.tasks + extent.tasks, before.agents + extent.agents};
  loss.scope.rules.insert(scope.rules.begin(), scope.rules.end());
  loss.scope.roles.insert(scope.roles.begin(), scope.roles.end());
  loss.scope.of_evictions = scope.of_evictions;
}

void ClusterSnapshot::add_remark(const std::string& text, const std::string& example) {
  SnapshotLoss& loss = losses[text];
  if (loss.count++ == 0) loss.example = example;
}

void ClusterSnapshot::fail(std::string message) {
  if (!error) error = Refusal{std::move(message)};
}

std::vector<std::string> loss_lines(const ClusterSnapshot& snapshot, bool examples) {
  std::vector<std::string> lines;
  for (const auto& [text, loss] : snapshot.losses) {
    std::string line = text;
    if (!loss.example.empty()) line += ": " + std::to_string(loss.count);
    if (!loss.example.empty() && examples) {
      line += (loss.count == 1 ? ", " : ", such as ") + without_controls(quote_input(loss.example));
    }
    lines.push_back(std::move(line));
  }
  return lines;
}

std::string system_name(SourceSystem system) {
  if (system == SourceSystem::Kubernetes) return "Kubernetes";
  return system == SourceSystem::Slurm ? "Slurm" : "Mesos or Meseta";
}

}  // namespace meseta::planning
