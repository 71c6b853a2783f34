// The builders in this file convert the protobuf messages of a scenario into its plain structs.
//
// They check what the schema cannot express: references, sums, and fields that exclude each other.
// A builder that finds an error still returns a struct, so check Findings for errors before you use
// the result.
#pragma once

#include <string>
#include <vector>

#include "api/meseta/scenario.pb.h"
#include "model/reader/message_reader.hpp"
#include "model/scenario/scenario.hpp"
#include "model/traces/recording.hpp"
#include "text/file.hpp"
#include "text/place.hpp"

namespace meseta {

// The maximum number of tasks in all frameworks together, and also in any one trace.
inline constexpr std::uint64_t kTasksMax = 100'000'000;

// The context that every builder gets: where each field is in the file, and where errors and
// warnings are collected.
struct Building {
  const Places& places;
  Findings& findings;

  // Reports an error at the position of `field` in the scenario file, or at the position of the
  // message `at` if the file does not set the field.
  void refuse(const google::protobuf::Message& at, std::string_view field,
              const std::string& message) const {
    findings.refuse(places.of(at, field), message);
  }
};

// A trace whose files have been read.
struct LoadedTrace {
  TraceSpec spec;
  std::vector<TraceNode> nodes;
  bool endless = false;           // True if some jobs of the trace never end.
  const scenario::Trace* source;  // The trace's entry in the scenario file, for error messages.
  // True if the trace's format has parallel jobs, whose tasks start together.
  bool parallel = false;
  // The labels, such as the user or the queue, by which frameworks select jobs.
  std::vector<TraceLabel> labels;
  // The number of processors of the recorded cluster, or -1 if it is unknown.
  std::int64_t processors = -1;
  // If this trace was made from the `stages` of a framework instead of from files, this points to
  // that framework. Otherwise it is null.
  const scenario::Framework* stages_of = nullptr;
};

[[nodiscard]] Distribution build_distribution(const scenario::Distribution& from,
                                              const Building& building);
[[nodiscard]] NetworkSpec build_network(const scenario::Network& from, const Building& building);
[[nodiscard]] CostSpec build_costs(const scenario::Costs& from, FileReader& files,
                                   const Building& building);
[[nodiscard]] PolicySpec build_policy(const scenario::Policy& from, const Building& building);
// Returns the value of `allocator`, followed by the values of `compare_with`. The paths of Lua
// scripts are made absolute.
[[nodiscard]] std::vector<std::string> build_allocators(const scenario::Policy& from,
                                                        FileReader& files,
                                                        const Building& building);

[[nodiscard]] std::vector<LoadedTrace> load_traces(const scenario::Scenario& from,
                                                   FileReader& files, const Building& building);

// Returns the agent classes of the scenario file, followed by one class for each combination of
// resources that the nodes of a trace have.
[[nodiscard]] std::vector<AgentClass> build_cluster(const scenario::Scenario& from,
                                                    const std::vector<LoadedTrace>& traces,
                                                    const Building& building);
[[nodiscard]] std::vector<FreePlaces> build_free_places(const scenario::Scenario& from,
                                                        const Building& building);
// Builds the scenario's faults. The cluster, frameworks and policy of `within` must already be set.
[[nodiscard]] std::vector<FaultSpec> build_faults(const scenario::Scenario& from,
                                                  const Scenario& within, const Building& building);
[[nodiscard]] FaultSpec build_fault(const scenario::Fault& from, const Scenario& within,
                                    const Building& building);
[[nodiscard]] ExternalSpec build_external(const scenario::External& from, const Scenario& within,
                                          const Building& building);
[[nodiscard]] ExternalFault build_external_fault(const scenario::ExternalFault& from,
                                                 const Scenario& within, const Building& building);

[[nodiscard]] std::vector<FrameworkSpec> build_frameworks(const scenario::Scenario& from,
                                                          const std::vector<LoadedTrace>& traces,
                                                          const Building& building);
[[nodiscard]] TaskShape build_task(const scenario::Task& from, const Building& building);
// Converts the `stages` of a framework into a separate trace that has one job for each stage.
[[nodiscard]] LoadedTrace load_stages(const scenario::Framework& from, const Building& building);
[[nodiscard]] TraceLoad build_stages_load(const scenario::Framework& from,
                                          const std::vector<LoadedTrace>& traces,
                                          const Building& building);
// Warns about traces that do not match the rest of the scenario. The cluster and frameworks of
// `built` must already be set.
void warn_of_traces(const std::vector<LoadedTrace>& traces, const Scenario& built,
                    const Building& building);
// Sets the capabilities of the framework, and its constraints on the offers that it receives.
void build_terms(const scenario::Framework& from, const Building& building, FrameworkSpec& spec);
[[nodiscard]] TraceLoad build_trace_load(const scenario::TracePart& from,
                                         const std::vector<LoadedTrace>& traces,
                                         const Building& building);

}  // namespace meseta
