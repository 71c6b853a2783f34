#include "cli/linux/cluster/drain_progress.hpp"

#include <utility>

#include "cli/flags/exit_status.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

int report_stuck_drain(const std::string& wait_reason) {
  complain(without_controls("the drain is blocked by at_least: " + wait_reason +
                            ". It continues as soon as it can; --force completes it now, and "
                            "`meseta reactivate` undoes it"));
  return Missed;
}

bool DrainProgress::waits_for(const KnownAgent& agent) {
  std::int64_t unnamed = integer_in(agent.entry, "/service_tasks/count").value_or(0);
  if (unnamed == 0) return false;
  std::string names;
  for (const Json task : list_in(agent.entry, "/service_tasks/first")) {
    names += (names.empty() ? "" : ", ") + text_in(task, "namespace") + "/" + text_in(task, "id");
    --unnamed;
  }
  if (unnamed > 0) {
    names += (names.empty() ? "" : " and ") + std::to_string(unnamed) + " not shown";
  }
  if (std::exchange(printed_[agent.id], names) != names) {
    complain(without_controls("waiting for instances to leave " + agent.hostname + ": " + names));
  }
  return true;
}

}  // namespace meseta::cli
