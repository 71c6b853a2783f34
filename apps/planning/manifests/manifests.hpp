// Manifests are the workloads that somebody wants to add to a cluster: objects of Kubernetes, or
// the services and jobs of a services file.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "engine/demand/role_demand.hpp"
#include "model/scenario/scenario.hpp"
#include "placement/rules.hpp"
#include "text/file.hpp"

namespace meseta::planning {

// Kubernetes cuts the name of a pod to this length before it adds five random characters.
inline constexpr std::size_t kGeneratedBaseMax = 58;

// Equal tasks.
struct WantedWorkload {
  std::string kind;  // `Deployment`, `Pod`, `service`, `job` and so on.
  std::string name;
  std::string role;         // In Kubernetes, the namespace.
  std::uint32_t count = 1;  // It can be 0. With `rules.every_agent` it has no meaning.
  DemandShape needs;        // With `cards`, `ports` and `priority`. The resources can be empty.
  placement::Rules rules;
  bool autoscaled = false;  // If more than `count` tasks run, that is their number.
  // How many tasks can be missing during an update: the larger of the two, rounded down.
  std::uint32_t unavailable_max = 0;
  std::uint32_t unavailable_percent = 100;
  std::string refusal = {};     // Why the API server makes none of its pods, as a clause. Or empty.
  std::uint32_t count_max = 0;  // The maximum of its autoscaler. 0: it has none.
  std::vector<placement::Label> selected = {};  // The labels that all its pods have, also old ones.
};

struct Manifests {
  std::vector<WantedWorkload> workloads;  // Services, then objects, as the files order them.
  std::vector<ImportLoss> losses;         // In addition to those of the scenario.
  std::vector<std::string> notes;         // Sentences, as in `Skipped: 2 ConfigMap, 1 Service.`
};

// A path is a file, a folder with such files, or `-` for the standard input. `cluster` has what the
// manifests refer to, such as priority classes. `space` is the namespace of objects without one.
[[nodiscard]] Result<Manifests> read_manifests(const std::vector<std::string>& paths,
                                               const Scenario& cluster, FileReader& files,
                                               const std::string& space = "default");

// `cpus:0.5;mem:1024` for `cpus:500m;mem:1Gi` and for `cpu=500m,memory=1Gi`. What parse_resources()
// reads stays as it is, and so does each entry that has no quantity.
[[nodiscard]] std::string with_plain_amounts(std::string_view resources);

}  // namespace meseta::planning
