// Manifests holds the workloads that a user wants to add to a cluster. They come from Kubernetes
// objects, or from the services and jobs of a services file.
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

// Kubernetes truncates a generated pod name to this length before it appends five random
// characters.
inline constexpr std::size_t kGeneratedBaseMax = 58;

// A group of identical tasks that the user wants to run.
struct WantedWorkload {
  std::string kind;  // The kind of workload, such as `Deployment`, `Pod`, `service` or `job`.
  std::string name;
  std::string role;  // The tasks' role. For Kubernetes, this is the namespace.
  // The number of tasks, which can be 0. It is ignored if `rules.every_agent` is set.
  std::uint32_t count = 1;
  // What each task needs, including `cards`, `ports` and `priority`. The resources can be empty.
  DemandShape needs;
  placement::Rules rules;
  // True if the number of tasks is set elsewhere, as by an autoscaler. If more than `count` tasks
  // already run, their number is used instead of `count`.
  bool autoscaled = false;
  // These two fields limit how many tasks may be missing during an update. The larger of the number
  // and the percentage (rounded down) applies.
  std::uint32_t unavailable_max = 0;
  std::uint32_t unavailable_percent = 100;
  // A clause that says why the API server creates none of the workload's pods, or empty if it
  // creates them.
  std::string refusal = {};
  // The maximum number of tasks that the workload's autoscaler allows, or 0 if there is no
  // autoscaler.
  std::uint32_t count_max = 0;
  // The labels that all of the workload's pods have, including the pods of older versions.
  std::vector<placement::Label> selected = {};
};

struct Manifests {
  // The workloads from services files, followed by those from Kubernetes objects, each in file
  // order.
  std::vector<WantedWorkload> workloads;
  // The losses from reading the manifests, which apply in addition to the scenario's losses.
  std::vector<ImportLoss> losses;
  // Sentences for the user, such as `Skipped: 2 ConfigMap, 1 Service.`
  std::vector<std::string> notes;
};

// Reads the workloads from `paths`. Each path is a manifest file, a folder with manifest files, or
// `-` for standard input. `cluster` provides the objects that the manifests refer to, such as
// priority classes. `space` is the namespace for objects that name none.
[[nodiscard]] Result<Manifests> read_manifests(const std::vector<std::string>& paths,
                                               const Scenario& cluster, FileReader& files,
                                               const std::string& space = "default");

// Converts resources in Kubernetes notation to Meseta's notation. For example, both
// `cpus:500m;mem:1Gi` and `cpu=500m,memory=1Gi` become `cpus:0.5;mem:1024`. A text that
// parse_resources() accepts is returned unchanged, and so is each entry without a valid quantity.
[[nodiscard]] std::string with_plain_amounts(std::string_view resources);

}  // namespace meseta::planning
