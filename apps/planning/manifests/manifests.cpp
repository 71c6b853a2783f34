#include "planning/manifests/manifests.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "engine/base/try.hpp"
#include "model/reader/services_file.hpp"
#include "planning/import/kubernetes_stream.hpp"
#include "planning/manifests/kubernetes_manifests.hpp"
#include "services/offers/instance_shape.hpp"
#include "services/offers/service_rules.hpp"

namespace meseta::planning {

namespace {

Result<void> read_wanted_services(const ServicesFile& file, Manifests& into) {
  const auto stack = parse_stack(file);
  TRY(stack);
  for (const services::ServiceSpec& spec : stack->services) {
    const std::string& name = spec.name;
    const services::TaskSpec& task = spec.task;
    const services::Terms& terms = spec.terms;
    WantedWorkload workload{
        .kind = terms.job ? "job" : "service",
        .name = name,
        .role = task.role,
        .count = terms.at_once == 0 ? terms.instances : std::min(terms.at_once, terms.instances),
        .needs = services::shape_of(name, task, task.ports),
        .rules = services::rules_of(name, task)};
    workload.needs.resources.add(
        Resource::of(KnownName::Disk, Quantity{std::int64_t{task.data.megabytes} * 1000}));
    workload.needs.cards =
        static_cast<std::uint32_t>((workload.needs.resources.gpus().milli + 999) / 1000);
    workload.rules.every_agent = terms.everywhere;
    workload.unavailable_max = terms.update.unavailable;
    if (terms.update.order == services::UpdateTerms::Order::StopFirst)
      workload.unavailable_max = std::max(terms.update.unavailable, terms.update.at_once);
    // An instance with data must stop before its replacement can use the data. So only a service
    // without data limits how many instances may be missing.
    if (task.data.megabytes == 0) workload.unavailable_percent = 0;
    into.workloads.push_back(std::move(workload));
  }
  return {};
}

// Returns `path` if it is a file, or else the sorted manifest files in that folder. As with
// kubectl, subfolders are skipped.
Result<std::vector<std::string>> manifest_files(const std::string& path, Manifests& into) {
  namespace fs = std::filesystem;
  std::error_code error;
  if (!fs::is_directory(path, error)) return std::vector{path};
  std::vector<std::string> found;
  bool has_folders = false;
  for (fs::directory_iterator entry(path, error); !error && entry != end(entry);
       entry.increment(error)) {
    const std::string name = entry->path().filename().string();
    if (name.starts_with('.')) continue;
    if (kubernetes::is_one_of(name, {"Chart.yaml", "kustomization.yaml", "kustomization.yml"})) {
      return refuse(path + ": the folder contains " + name + "; expected the output of " +
                    (name == "Chart.yaml" ? "`helm template`" : "`kubectl kustomize`"));
    }
    if (std::error_code ignored; entry->is_directory(ignored)) {
      has_folders = true;
    } else if (kubernetes::is_one_of(entry->path().extension().string(),
                                     {".yaml", ".yml", ".json"})) {
      found.push_back(entry->path().string());
    }
  }
  if (error)
    return refuse("cannot read " + path + ": " + error.message() + "; expected a readable folder");
  if (has_folders) into.notes.push_back("Skipped: the subfolders of " + path + ".");
  std::sort(found.begin(), found.end());
  return found;
}

bool has_only_comments(std::string_view text) {
  for (std::size_t at = 0; (at = text.find_first_not_of("- \t\r\n", at)) < text.size();
       at = text.find('\n', at)) {
    if (text[at] != '#') return false;
  }
  return true;
}

}  // namespace

Result<Manifests> read_manifests(const std::vector<std::string>& paths, const Scenario& cluster,
                                 FileReader& files, const std::string& space) {
  Manifests manifests;
  kubernetes::ManifestReader objects(cluster, space, manifests);
  for (const std::string& path : paths) {
    const auto names = manifest_files(path, manifests);
    TRY(names);
    for (const std::string& name : *names) {
      const auto text = files.read(name == "-" ? "/dev/stdin" : name);
      TRY(text);
      if (has_only_comments(*text)) continue;
      TRY(kubernetes::has_objects(*text)
              ? objects.read(*text, name)
              : read_wanted_services({.name = name, .text = *text, .trusted = true}, manifests));
    }
  }
  TRY(objects.finish());
  if (!manifests.workloads.empty()) return manifests;
  manifests.notes.insert(
      manifests.notes.begin(),
      join_texts(paths, ", ") +
          ": there is no workload; expected a Deployment, StatefulSet, DaemonSet, ReplicaSet, Job, "
          "CronJob or Pod, or a services file.");
  for (const ImportLoss& loss : manifests.losses)
    manifests.notes.push_back("Note: " + loss.what + ".");
  return refuse(join_texts(manifests.notes, " "));
}

}  // namespace meseta::planning
