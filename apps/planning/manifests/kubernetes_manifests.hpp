// ManifestReader converts Kubernetes manifests to workloads. It applies to each pod template what
// the controllers and the API server would do before the scheduler sees the pod.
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
  // Converts the workloads that have been read. Call it once, after all files.
  [[nodiscard]] Result<void> finish();

 private:
  // A workload whose conversion is deferred until finish(), because the objects that it refers to
  // may come later.
  struct Deferred {
    std::string source;
    std::string kind;
    std::string space;
    std::string name;
    std::string json;
  };

  void add(Field object, std::string_view kind, const std::string& source);
  void add_workload(Field object, const Deferred& workload, Admission& admission);
  // Returns an upper bound on the number of existing pods that this workload replaces.
  [[nodiscard]] std::int64_t old_pods_max(const std::string& space, const std::string& name) const;
  // Charges the workload's pods to `quotas`. Returns the reason why a quota refuses the workload,
  // or an empty string.
  [[nodiscard]] std::string charge_quotas(const WantedWorkload& workload, PodShape& pod,
                                          Admission::Quotas& quotas) const;
  void add_loss(const std::string& what, Errs errs, std::uint64_t tasks);

  const Scenario& cluster_;
  std::string space_;
  Manifests& into_;
  Facts facts_;
  std::vector<Deferred> deferred_;
  // The index of each workload in `deferred_`, keyed by `kind/namespace/name`.
  std::map<std::string, std::size_t> positions_;
  std::map<std::string, std::uint64_t> skipped_;  // The number of skipped objects of each kind.
  std::vector<std::string> without_requests_;
};

}  // namespace meseta::planning::kubernetes
