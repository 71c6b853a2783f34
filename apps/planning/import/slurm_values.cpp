#include "planning/import/slurm_values.hpp"

#include <algorithm>
#include <cctype>
#include <utility>

#include "engine/resources/quantity.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/traces/table.hpp"

namespace meseta::planning {

namespace {

// One Slurm generic resource (GRES), such as `gpu`, `gpu:2`, `gpu:a100` or `gpu:a100:2`.
struct SlurmDevice {
  std::string name;
  std::string model;
  std::int64_t count = 1;
};

SlurmDevice slurm_device(std::string text) {
  if (text.starts_with("gres/") || text.starts_with("gres:")) text.erase(0, 5);
  std::replace(text.begin(), text.end(), '=', ':');
  SlurmDevice device;
  const std::size_t last = text.rfind(':');
  if (const auto count = slurm_count(text.substr(last + 1)); count && last != std::string::npos) {
    device.count = *count;
    text.erase(last);
  }
  const std::size_t first = text.find(':');
  device.name = text.substr(0, first);
  if (first != std::string::npos) device.model = text.substr(first + 1);
  if (device.model == "(null)") device.model.clear();
  return device;
}

void add_generic(const SlurmDevice& device, bool in_sums, SlurmResources& to) {
  // Only plain counts can be imported. Licenses belong to no node, and `mps` and `shard` are parts
  // of GPUs. A size such as `4G` is not a count, and is found at the end of `model`.
  const char last = device.model.size() < 2 ? ' ' : device.model.back();
  const bool is_count = device.name.find('/') == std::string::npos && device.name != "mps" &&
                        device.name != "shard" && SnapshotAmounts().find(device.name) == nullptr &&
                        device.model.find("no_consume") == std::string::npos &&
                        std::string_view("KMGTP").find(last) == std::string_view::npos;
  if (!is_count || !device.model.empty()) to.other = device.name;
  if (!is_count || device.count == 0) return;
  std::int64_t& milli = to.amounts.others[device.name];
  milli = in_sums ? std::max(milli, device.count * 1000)
                  : std::min(milli + device.count * 1000, kSnapshotMilliMax);
}

}  // namespace

void SlurmResources::complete_gpus(const SlurmResources& each, std::int64_t times) {
  const std::int64_t factor = std::clamp<std::int64_t>(times, 1, kSlurmListMax);
  if (amounts.gpus == 0) amounts.gpus = std::min(each.amounts.gpus * factor, kSnapshotMilliMax);
  for (const auto& [name, milli] : each.amounts.others)
    amounts.others.try_emplace(name, std::min(milli * factor, kSnapshotMilliMax));
  if (gpu_models.empty()) gpu_models = each.gpu_models;
  if (other.empty()) other = each.other;
}

std::optional<SlurmResources> slurm_resources(std::string_view text) {
  SlurmResources found;
  // The total without a model, which takes precedence: `gres/gpu=4` already includes
  // `gres/gpu:a100=4`.
  std::optional<std::int64_t> all_gpus;
  for (std::string item : slurm_items(text)) {
    const std::size_t note = item.ends_with(')') ? item.rfind('(') : std::string::npos;
    if (note != std::string::npos && item.compare(note, 5, "(CNT:") == 0) {
      item.erase(note, 4).pop_back();  // Rewrite `gpu(CNT:2)` as `gpu:2`.
    } else if (note != std::string::npos) {
      item.erase(note);
    }
    const std::size_t equals = item.find('=');
    const std::string key = item.substr(0, equals);
    const std::string value = item.substr(equals + 1);
    if (key == "cpu" || key == "node" || key == "mem") {
      const auto amount = key == "mem" ? slurm_memory(value) : slurm_count(value);
      if (!amount) return std::nullopt;
      if (key == "cpu") found.amounts.cpus = *amount * 1000;
      if (key == "mem") found.amounts.mem = *amount;
      if (key == "node") found.nodes = *amount;
      continue;
    }
    const SlurmDevice device = slurm_device(item);
    if (device.name != "gpu") {
      if (key != "billing" && key != "energy")
        add_generic(device, equals != std::string::npos, found);
    } else if (equals != std::string::npos && device.model.empty()) {
      all_gpus = device.count * 1000;
    } else {
      found.amounts.gpus = std::min(found.amounts.gpus + device.count * 1000, kSnapshotMilliMax);
      if (!device.model.empty()) found.gpu_models.push_back(device.model);
    }
  }
  found.amounts.gpus = all_gpus.value_or(found.amounts.gpus);
  return found;
}

}  // namespace meseta::planning
