#include "planning/import/snapshot_reader.hpp"

#include <utility>

#include "engine/base/try.hpp"
#include "model/traces/table.hpp"
#include "model/traces/usage_record.hpp"
#include "planning/import/kubernetes_stream.hpp"
#include "planning/import/master_snapshot.hpp"

namespace meseta::planning {

Result<void> SnapshotReader::add(const std::string& content, const std::string& source) {
  const std::string_view text = trimmed(content);
  if (text.empty()) return refuse(source + ": the file is empty; expected the state of a cluster");
  const auto past = history_.add(content, source);
  TRY(past);
  if (*past != SourceSystem::Unknown) return check_added(*past, source);
  if (kubernetes::has_objects(text)) return add_kubernetes(TextStream(content), source);
  if (!text.starts_with('{') && !text.starts_with('[')) {
    return check_added(slurm_.read_text(content) ? SourceSystem::Slurm : SourceSystem::Unknown,
                       source);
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
  if (add_master_page(document, services_, snapshot_))
    return check_added(SourceSystem::Mesos, source);
  return check_added(slurm_.read_json(document) ? SourceSystem::Slurm : SourceSystem::Unknown,
                     source);
}

void SnapshotReader::add_services(Json page, std::optional<std::vector<AbilityGroup>> groups) {
  services_.read(page, std::move(groups), snapshot_);
}

Result<void> SnapshotReader::add_file(const std::string& path) {
  auto text = TextStream::open(path == "-" ? "/dev/stdin" : path);
  TRY(text);
  if (kubernetes::has_objects(text->view())) return add_kubernetes(*std::move(text), path);
  const auto content = std::move(*text).rest();
  if (!content) return refuse(path + ": " + content.error().message);
  return add(*content, path);
}

Result<void> SnapshotReader::add_path(const std::string& path) {
  auto files = with_usage_files({path});
  if (!files) files = kubernetes::files_with_objects(path);
  TRY(files);
  if (files->empty()) {
    return refuse("'" + path +
                  "' is a folder without usage-*.jsonl files or Kubernetes objects; expected a "
                  "file, the --usage-dir of a master, or a dump");
  }
  for (const std::string& file : *files) TRY(add_file(file));
  return {};
}

Result<void> SnapshotReader::add_kubernetes(TextStream text, const std::string& source) {
  TRY(check_added(SourceSystem::Kubernetes, source));
  return kubernetes_.read(text, source);
}

Result<void> SnapshotReader::check_added(SourceSystem system, const std::string& source) {
  if (snapshot_.error) return refuse(source + ": " + snapshot_.error->message);
  if (system == SourceSystem::Unknown) {
    return refuse(source +
                  ": unknown content; expected a master's /state or /roles, the output of `kubectl "
                  "get nodes,pods` (JSON or YAML), the output of sinfo, squeue or sacct (JSON, or "
                  "text with headings), or slurm.conf");
  }
  if (snapshot_.system != SourceSystem::Unknown && snapshot_.system != system) {
    return refuse(source + ": the file is from " + system_name(system) +
                  ", but an earlier file is from " + system_name(snapshot_.system) +
                  "; expected files from one cluster");
  }
  snapshot_.system = system;
  return {};
}

ClusterSnapshot SnapshotReader::finish() {
  history_.empty() ? slurm_.finish() : history_.finish(slurm_, snapshot_);
  if (snapshot_.system == SourceSystem::Kubernetes) kubernetes_.finish();
  services_.finish(snapshot_);
  return std::move(snapshot_);
}

}  // namespace meseta::planning
