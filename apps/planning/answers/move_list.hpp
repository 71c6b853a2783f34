// MoveList is moves with the names of their tasks and agents, for tables and for JSON.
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
    std::string from;  // Empty: it is new.
    std::string to;    // Empty: it finds no place.
    std::string why;
    std::uint32_t evicted_before = kNowhere;
    bool preempted = false;
    bool replaced = true;
    std::uint32_t stop = kNowhere;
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
      v("stop", self.stop);
      v("victims", self.victims);
      v("why_not_replaced", self.why_not_replaced);
    }
  };

  std::vector<Entry> all;
  std::vector<std::string> owners;  // The frameworks, and then the workloads.
  std::vector<std::string> shapes;
  std::vector<std::vector<ObstacleCount>> stops;
  std::uint64_t unplaced = 0;
  std::uint64_t victims = 0;
  std::vector<std::string> broken = {};  // Budgets with more victims than they allow.

  // The moves must be the latest changes of the cluster, and all their tasks must be in its state.
  [[nodiscard]] static MoveList of(const Arrangement& cluster, const Moves& moves,
                                   const std::vector<std::string>& workloads = {});

  // The tasks with a place, or those without.
  [[nodiscard]] Answer::Table table(const std::string& title, bool placed) const;
  void write(JsonWriter& json) const;
  // Adds the broken budgets to the first line.
  void note_budgets(Answer& answer) const;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("all", self.all);
    v("owners", self.owners);
    v("shapes", self.shapes);
    v("broken", self.broken);
    v("stops", self.stops);
    v("unplaced", self.unplaced);
    v("victims", self.victims);
  }
};

void write_name_list(JsonWriter& json, const std::vector<std::string>& names);

// Whether the real cluster can have less room than an answer says.
[[nodiscard]] bool can_lack_room(const std::vector<ImportLoss>& losses);

// What an answer can say about the choices of the real scheduler.
[[nodiscard]] std::string placement_certainty(bool placed, bool sure, bool lacks_room);

}  // namespace meseta::planning
