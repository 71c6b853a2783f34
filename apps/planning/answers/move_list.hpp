// MoveList is a list of task moves with the names of the tasks and agents, ready to be written as a
// table or as JSON.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "planning/answers/answer.hpp"
#include "planning/moves/moves.hpp"

namespace meseta::planning {

struct MoveList {
  struct Entry {
    std::string task;
    std::uint32_t owner = 0;
    std::uint32_t shape = 0;
    std::string from;  // The name of the agent that the task leaves, or empty for a new task.
    // The name of the agent that receives the task, or empty if the task cannot be placed.
    std::string to;
    std::string why;
    std::uint32_t evicted_before = kNowhere;
    bool preempted = false;
    bool replaced = true;
    std::uint32_t reasons_index = kNowhere;
    std::vector<std::string> victims = {};
    std::string why_not_replaced = {};

    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("task", self.task);
      v("owner", self.owner);
      v("shape", self.shape);
      v("from", self.from);
      v("to", self.to);
      v("why", self.why);
      v("evicted_before", self.evicted_before);
      v("preempted", self.preempted);
      v("replaced", self.replaced);
      v("stop", self.reasons_index);
      v("victims", self.victims);
      v("why_not_replaced", self.why_not_replaced);
    }
  };

  std::vector<Entry> all;
  // The names of the frameworks, followed by the names of the new workloads. Entry::owner is an
  // index into this list.
  std::vector<std::string> owners;
  std::vector<std::string> shapes;
  std::vector<std::vector<UnfitCount>> unfit_reasons;
  std::uint64_t unplaced = 0;
  std::uint64_t victims = 0;
  // The names of the disruption budgets that the preemptions exceed.
  std::vector<std::string> exceeded_budgets = {};

  // Builds the list from `moves`, which must be the most recent changes made to `cluster`. Every
  // moved task must exist in `cluster.state()`.
  [[nodiscard]] static MoveList of(const Arrangement& cluster, const Moves& moves,
                                   const std::vector<std::string>& workloads = {});

  // Returns a table of the tasks that were placed if `placed` is true, and otherwise a table of the
  // tasks that could not be placed.
  [[nodiscard]] Answer::Table table(const std::string& title, bool placed) const;
  void write(JsonWriter& json) const;
  // If the preemptions exceed a disruption budget, appends a sentence about that to the first line
  // of the answer.
  void note_budgets(Answer& answer) const;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("all", self.all);
    v("owners", self.owners);
    v("shapes", self.shapes);
    v("broken", self.exceeded_budgets);
    v("stops", self.unfit_reasons);
    v("unplaced", self.unplaced);
    v("victims", self.victims);
  }
};

void write_name_list(JsonWriter& json, const std::vector<std::string>& names);

// Returns true if one of the import losses can mean that the real cluster has less capacity than
// the answer assumes.
[[nodiscard]] bool may_lack_capacity(const std::vector<ImportLoss>& losses);

// Returns sentences that say how far the answer depends on the choices of the real scheduler.
// `placed` means that all tasks were placed, and `sure` that this is proven for any scheduler.
// `lacks_room` is the result of may_lack_capacity().
[[nodiscard]] std::string placement_certainty(bool placed, bool sure, bool lacks_room);

}  // namespace meseta::planning
