// ManifestReader makes workloads of manifests. It does to the template of a pod what controllers
// and the API server would do before the scheduler sees the pod.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "planning/import/kubernetes_admission.hpp"
#include "planning/manifests/manifests.hpp"

namespace meseta::planning::kubernetes {

class ManifestReader {
 public:
  ManifestReader(const Scenario& cluster, std::string space, Manifests& into);

  [[nodiscard]] Result<void> read(const std::string& text, const std::string& source);
  // Call it once, after all files.
  [[nodiscard]] Result<void> finish();

 private:
  // A workload waits for the objects that it refers to.
  struct Waiting {
    std::string source;
    std::string kind;
    std::string space;
    std::string name;
    std::string json;
  };

  void add(Field object, std::string_view kind, const std::string& source);
  void add_workload(Field object, const Waiting& workload, Admission& admission);
  // At least the number of the cluster's pods that the workload replaces.
  [[nodiscard]] std::int64_t old_pods_max(const std::string& space, const std::string& name) const;
  // Returns the refusal, or an empty text.
  [[nodiscard]] std::string charge_quotas(const WantedWorkload& workload, PodShape& pod,
                                          Admission::Quotas& quotas) const;
  void lose(const std::string& what, Errs errs, std::uint64_t tasks);

  const Scenario& cluster_;
  std::string space_;
  Manifests& into_;
  Facts facts_;
  std::vector<Waiting> waiting_;
  std::map<std::string, std::size_t> positions_;  // By `kind/namespace/name`.
  std::map<std::string, std::uint64_t> skipped_;  // By kind.
  std::vector<std::string> without_requests_;
};

}  // namespace meseta::planning::kubernetes
