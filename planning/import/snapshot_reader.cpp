#include "planning/import/snapshot_reader.hpp"

#include <utility>

#include "model/traces/table.hpp"
#include "planning/import/kubernetes_objects.hpp"
#include "planning/import/master_state.hpp"

namespace meseta::cli {

Result<void> SnapshotReader::add(const std::string& content, const std::string& source) {
  const std::string_view text = trimmed(content);
  if (text.empty()) return refuse(source + ": the file is empty; expected the state of a cluster");
  if (text.starts_with("apiVersion:")) {
    return refuse(source + ": the file is YAML; expected JSON, as `kubectl get -o json` writes it");
  }
  if (!text.starts_with('{') && !text.starts_with('[')) {
    return added(slurm_.read_text(content) ? SeenSystem::Slurm : SeenSystem::Unknown, source);
  }
  simdjson::dom::parser parser;
  Json document;
  if (const auto error = parser.parse(content).get(document); error != simdjson::SUCCESS) {
    return refuse(source + ": invalid JSON (" + simdjson::error_message(error) +
                  "); expected one whole document in each file");
  }
  return add(document, source);
}

Result<void> SnapshotReader::add(Json document, const std::string& source) {
  const bool has_state = read_master_state(document, snapshot_);
  if (read_master_roles(document, snapshot_) || has_state) return added(SeenSystem::Mesos, source);
  if (read_kubernetes_objects(document, snapshot_)) return added(SeenSystem::Kubernetes, source);
  return added(slurm_.read_json(document) ? SeenSystem::Slurm : SeenSystem::Unknown, source);
}

Result<void> SnapshotReader::added(SeenSystem system, const std::string& source) {
  if (snapshot_.error) return refuse(source + ": " + snapshot_.error->message);
  if (system == SeenSystem::Unknown) {
    return refuse(
        source +
        ": unknown content; expected /state or /roles of a master, the JSON of `kubectl "
        "get nodes,pods`, or the output of sinfo or squeue, as JSON or with its headings");
  }
  if (snapshot_.system != SeenSystem::Unknown && snapshot_.system != system) {
    return refuse(source + ": the file is from " + system_name(system) + ", an earlier one from " +
                  system_name(snapshot_.system) + "; expected files of one cluster");
  }
  snapshot_.system = system;
  return {};
}

ClusterSnapshot SnapshotReader::finish() {
  slurm_.finish();
  return std::move(snapshot_);
}

}  // namespace meseta::cli
