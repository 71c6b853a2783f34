#include "model/reader/older_import.hpp"

#include <utility>

namespace meseta {

void note_older_import(std::string_view yaml, Scenario& scenario) {
  if (!scenario.imported_from.empty()) return;
  if (yaml.find("# Written by `meseta scenario from`.") == std::string_view::npos) return;
  ImportLoss loss{.what =
                      "this file was imported by an earlier version of Meseta, which left out "
                      "placement rules; import it again"};
  for (const AgentClass& agents : scenario.cluster) loss.agents += agents.count;
  for (const TraceSpec& trace : scenario.traces) {
    for (const TraceJob& job : trace.jobs) loss.tasks += job.tasks;
  }
  scenario.losses.push_back(std::move(loss));
}

}  // namespace meseta
