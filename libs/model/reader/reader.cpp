#include "model/reader/reader.hpp"

#include <array>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/reader/build_rules.hpp"
#include "model/reader/build_services.hpp"
#include "model/reader/build_slurm.hpp"
#include "model/reader/builders.hpp"
#include "model/reader/every_agent.hpp"
#include "model/reader/full_detail.hpp"
#include "model/reader/older_import.hpp"
#include "model/reader/priority_warnings.hpp"
#include "model/reader/resource_warnings.hpp"
#include "model/reader/rule_warnings.hpp"
#include "model/reader/scenario_tree.hpp"
#include "model/scenario/other_work.hpp"
#include "model/scenario/pinned_jobs.hpp"

namespace meseta {

namespace {

std::vector<GoalSpec> build_goals(const scenario::Scenario& from, const Building& building) {
  std::vector<GoalSpec> goals;
  for (int i = 0; i < from.goals_size(); ++i) {
    const TextPlace place = building.places.of_item(from, "goals", i);
    goals.push_back({.expr = from.goals(i),
                     .line = place.overridden() ? 0 : place.line,
                     .column = place.overridden() ? 0 : place.column});
  }
  return goals;
}

void build_origin(const scenario::Scenario& from, Scenario& built) {
  constexpr std::array kSystems{"", "kubernetes", "slurm", "mesos"};
  built.imported_from = kSystems.at(static_cast<std::size_t>(from.imported_from()));
  built.imported_at = from.imported_at();
  built.most_allocated = from.most_allocated();
  for (const scenario::Loss& loss : from.losses()) {
    built.losses.push_back(
        {loss.what(),
         loss.tasks(),
         loss.agents(),
         static_cast<ImportLoss::ErrorDirection>(loss.errs() - scenario::Loss::EITHER),
         {loss.rules().begin(), loss.rules().end()},
         {loss.roles().begin(), loss.roles().end()},
         loss.of_evictions()});
  }
}

void build_detail(const scenario::Scenario& from, const Building& building, Scenario& built) {
  if (from.detail() != scenario::Scenario::PLACEMENT) return;
  built.detail = Scenario::Detail::Placement;
  if (const auto part = needs_full_detail(built)) {
    building.refuse(from, "detail", "detail is 'placement', but " + *part + "; expected full");
  }
}

Scenario build(const scenario::Scenario& from, FileReader& files, const Building& building) {
  Scenario built;
  built.name = from.name();
  built.seed = from.seed();
  built.currency = from.currency();
  build_origin(from, built);
  if (from.has_duration()) built.duration = nanoseconds(from.duration());
  built.network = build_network(from.network(), building);
  built.costs = build_costs(from.costs(), files, building);
  built.policy = build_policy(from.policy(), building);
  if (building.findings.any()) return built;

  std::vector<LoadedTrace> traces = load_traces(from, files, building);
  if (building.findings.any()) return built;
  built.cluster = build_cluster(from, traces, building);
  built.free_places = build_free_places(from, building);
  built.frameworks = build_frameworks(from, traces, building);
  if (auto framework = build_services(from, building, built)) {
    built.frameworks.push_back(*std::move(framework));
  }
  warn_of_resources(from, built, building);
  warn_of_traces(traces, built, building);
  built.faults = build_faults(from, built, building);
  built.external = build_external(from.external(), built, building);
  built.goals = build_goals(from, building);
  for (LoadedTrace& trace : traces) built.traces.push_back(std::move(trace.spec));
  build_rules(from, building, built);
  if (building.findings.any()) return built;
  build_slurm(from, building, built);
  build_detail(from, building, built);
  add_other_work(built);
  follow_agents(built);
  check_use_of_rules(from, built, building);
  warn_of_priorities(from, built, building);
  for (const std::string& warning : pinned_jobs(built).warnings) building.findings.warn(warning);
  return built;
}

// Adds an empty map for each missing section `network`, `costs` and `policy`, so that the fields in
// these sections get their defaults.
void add_missing_parts(YamlNode& root) {
  for (const char* const key : {"network", "costs", "policy"}) {
    if (root.find(key) != nullptr) continue;
    YamlNode empty;
    empty.kind = YamlNode::Kind::Map;
    empty.place = root.place;
    root.entries.push_back({.key = key, .place = root.place, .value = std::move(empty)});
  }
}

Result<ScenarioFile> parse_file(std::string_view yaml, std::string_view file_name,
                                const std::vector<std::string>& overrides, FileReader& files) {
  const Sources sources{.file = std::string(file_name), .overrides = overrides};
  auto root = scenario_tree(yaml, sources);
  TRY(root);
  if (root->kind == YamlNode::Kind::Map) add_missing_parts(*root);

  Findings findings(sources);
  Places places;
  scenario::Scenario message;
  read_message(*root, message, places, findings);
  if (findings.any()) return std::unexpected(*findings.error());
  const Building building{places, findings};
  const std::vector<std::string> allocators = build_allocators(message.policy(), files, building);
  ScenarioFile file{.scenario = build(message, files, building),
                    .compare_with = {allocators.begin() + 1, allocators.end()},
                    .detail_given = places.given(message, "detail")};
  if (findings.any()) return std::unexpected(*findings.error());
  file.scenario.policy.allocator = allocators.front();
  note_older_import(yaml, file.scenario);
  file.warnings = findings.warnings();
  return file;
}

class RecordingFileReader final : public FileReader {
 public:
  Result<std::string> read(const std::string& path) override {
    paths_.push_back(path);
    return disk_.read(path);
  }
  [[nodiscard]] const std::vector<std::string>& paths() const { return paths_; }

 private:
  DiskFiles disk_;
  std::vector<std::string> paths_;
};

Result<Scenario> scenario_in(Result<ScenarioFile> file, std::vector<std::string>* warnings) {
  TRY(file);
  if (warnings != nullptr) *warnings = std::move(file->warnings);
  return std::move(file->scenario);
}

}  // namespace

Result<Scenario> parse_scenario(std::string_view yaml, std::string_view file_name,
                                const std::vector<std::string>& overrides, FileReader& files,
                                std::vector<std::string>* warnings) {
  return scenario_in(parse_file(yaml, file_name, overrides, files), warnings);
}

Result<ScenarioFile> read_scenario_file(const std::string& path,
                                        const std::vector<std::string>& overrides) {
  RecordingFileReader files;
  const auto text = files.read(path);
  TRY(text);
  auto file = parse_file(*text, path, overrides, files);
  if (file) file->inputs = files.paths();
  return file;
}

Result<Scenario> read_scenario(const std::string& path, const std::vector<std::string>& overrides,
                               std::vector<std::string>* warnings) {
  return scenario_in(read_scenario_file(path, overrides), warnings);
}

}  // namespace meseta
