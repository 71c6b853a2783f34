#include "planning/import/cluster_snapshot.hpp"

#include <utility>

#include "engine/resources/text_cursor.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

std::int64_t* SeenAmounts::find(const std::string& name) {
  if (name == "cpus") return &cpus;
  if (name == "mem") return &mem;
  if (name == "disk") return &disk;
  return name == "gpus" ? &gpus : nullptr;
}

SeenAmounts& SeenAmounts::operator+=(const SeenAmounts& other) {
  cpus += other.cpus;
  mem += other.mem;
  disk += other.disk;
  gpus += other.gpus;
  return *this;
}

void ClusterSnapshot::lose(const std::string& text, const std::string& example) {
  SeenLoss& loss = losses[text];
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
      line +=
          (loss.count == 1 ? ", " : ", such as ") + without_controls(meseta::quoted(loss.example));
    }
    lines.push_back(std::move(line));
  }
  return lines;
}

std::string system_name(SeenSystem system) {
  if (system == SeenSystem::Kubernetes) return "Kubernetes";
  return system == SeenSystem::Slurm ? "Slurm" : "Mesos or Meseta";
}

}  // namespace meseta::cli
