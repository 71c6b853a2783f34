// builders.hpp makes the plain structs of a scenario from the protobuf messages.
//
// It checks what the schema cannot express: references, sums and fields that exclude each other. A
// builder that finds an error still returns a struct. Ask Findings for errors before you use it.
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

// Most tasks of all frameworks together, and of one trace.
inline constexpr std::uint64_t kTasksMax = 100'000'000;

// The context of all builders.
struct Building {
  const Places& places;
  Findings& findings;

  // Reports an error at a field, or at the message if the field was not given.
  void refuse(const google::protobuf::Message& at, std::string_view field,
              const std::string& message) const {
    findings.refuse(places.of(at, field), message);
  }
};

// A trace whose files have been read.
struct LoadedTrace {
  TraceSpec spec;
  std::vector<TraceNode> nodes;
  bool endless = false;            // Some of its jobs never end.
  const scenario::Trace* source;   // For error messages.
  bool parallel = false;           // In its format, the tasks of a job start together.
  std::vector<TraceLabel> labels;  // By which frameworks select jobs.
  std::int64_t processors = -1;    // Of the recorded cluster. -1: unknown.
  const scenario::Framework* stages_of = nullptr;  // If it is made of stages, and has no files.
};

[[nodiscard]] Distribution build_distribution(const scenario::Distribution& from,
                                              const Building& building);
[[nodiscard]] NetworkSpec build_network(const scenario::Network& from, const Building& building);
[[nodiscard]] CostSpec build_costs(const scenario::Costs& from, FileReader& files,
                                   const Building& building);
[[nodiscard]] PolicySpec build_policy(const scenario::Policy& from, const Building& building);
// `allocator` and then `compare_with`. The paths of scripts become absolute.
[[nodiscard]] std::vector<std::string> build_allocators(const scenario::Policy& from,
                                                        FileReader& files,
                                                        const Building& building);

[[nodiscard]] std::vector<LoadedTrace> load_traces(const scenario::Scenario& from,
                                                   FileReader& files, const Building& building);

// The classes of the file, and a class for each shape of nodes in the traces.
[[nodiscard]] std::vector<AgentClass> build_cluster(const scenario::Scenario& from,
                                                    const std::vector<LoadedTrace>& traces,
                                                    const Building& building);
[[nodiscard]] std::vector<FreePlaces> build_free_places(const scenario::Scenario& from,
                                                        const Building& building);
// `within` must have its cluster, frameworks and policy.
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
// The stages of a framework are a trace of its own, with a job for each stage.
[[nodiscard]] LoadedTrace load_stages(const scenario::Framework& from, const Building& building);
[[nodiscard]] TraceLoad build_stages_load(const scenario::Framework& from,
                                          const std::vector<LoadedTrace>& traces,
                                          const Building& building);
// `made` must have its cluster and frameworks.
void warn_of_traces(const std::vector<LoadedTrace>& traces, const Scenario& made,
                    const Building& building);
// Sets the capabilities, and the offers that the framework wants.
void build_terms(const scenario::Framework& from, const Building& building, FrameworkSpec& made);
[[nodiscard]] TraceLoad build_trace_load(const scenario::TracePart& from,
                                         const std::vector<LoadedTrace>& traces,
                                         const Building& building);

}  // namespace meseta
