#include "planning/answers/move_list.hpp"

#include <algorithm>
#include <map>
#include <tuple>

#include "engine/resources/text_form.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

MoveList MoveList::of(const Arrangement& cluster, const Moves& moves,
                      const std::vector<std::string>& workloads) {
  const ClusterState& state = cluster.state();
  MoveList list{.owners = framework_names(state.scenario),
                .unplaced = moves.unplaced,
                .victims = moves.victims};
  list.owners.insert(list.owners.end(), workloads.begin(), workloads.end());
  const auto name = [&](std::uint32_t agent) {
    return agent == kNowhere ? "" : state.agents[agent].name;
  };
  std::vector<std::uint32_t> shapes(state.shapes.size(), kNowhere);
  std::map<std::tuple<std::uint32_t, std::uint32_t, std::string_view>, std::uint32_t> stops;
  std::vector<std::uint64_t> victims_of(cluster.budgets().size());
  list.all.reserve(moves.all.size());
  for (const Move& move : moves.all) {
    const ClusterState::Task& task = state.tasks[move.task];
    if (shapes[task.shape] == kNowhere) {
      shapes[task.shape] = static_cast<std::uint32_t>(list.shapes.size());
      list.shapes.push_back(to_string(state.shapes[task.shape].needs.resources));
    }
    list.all.push_back({task.name, task.framework, shapes[task.shape], name(move.from),
                        name(move.to), std::string(move.why), move.evicted_before, move.preempted,
                        move.from == kNowhere || cluster.rules_of(move.task).replaced});
    if (!list.all.back().replaced)
      list.all.back().why_not_replaced = cluster.rules_of(move.task).why_not_replaced;
    for (const std::uint32_t victim : move.victims) {
      list.all.back().victims.push_back(state.tasks[victim].name);
    }
    for (const std::uint32_t index : cluster.budgets_of(move.task)) {
      const PlanBudget& budget = cluster.budgets()[index];
      if (move.preempted && !budget.is_at_least && victims_of[index]++ == budget.away_max)
        list.exceeded_budgets.push_back(budget.name);
    }
    if (move.to != kNowhere || !cluster.has_rules()) continue;
    const auto [stop, added] =
        stops.try_emplace({task.shape, cluster.home_of(move.task), move.why},
                          static_cast<std::uint32_t>(list.unfit_reasons.size()));
    if (added) list.unfit_reasons.push_back(unfit_reasons_of(cluster, moves, move));
    list.all.back().reasons_index = stop->second;
  }
  return list;
}

Answer::Table MoveList::table(const std::string& title, bool placed) const {
  Answer::Table result{
      .title = title,
      .left = 5,
      .rows = {{"task", "framework", "resources", "from", placed ? "to" : "reason"}}};
  for (const Entry& move : all) {
    if (move.to.empty() == placed) continue;
    result.add([&]() -> std::vector<std::string> {
      std::string last = placed ? move.to : move.why;
      if (move.reasons_index != kNowhere) last = unfit_text(unfit_reasons[move.reasons_index]);
      if (placed && !move.replaced)
        last += move.why_not_replaced.empty() ? ", if it is started by hand"
                                              : ", but " + move.why_not_replaced;
      for (const std::string& victim : move.victims) {
        last += (&victim == move.victims.data() ? ", preempts " : ", ") + victim;
      }
      return {move.task + (move.preempted ? " (preempted)" : ""), owners[move.owner],
              shapes[move.shape], move.from.empty() ? "new" : move.from, last};
    });
  }
  return result;
}

void MoveList::write(JsonWriter& json) const {
  json.open_array();
  for (const Entry& move : all) {
    json.open_object(JsonWriter::Shape::Flat);
    json.key("task").text(move.task);
    json.key(move.from.empty() ? "workload" : "framework").text(owners[move.owner]);
    json.key("resources").text(shapes[move.shape]);
    json.key("from");
    move.from.empty() ? json.null() : json.text(move.from);
    json.key("to");
    move.to.empty() ? json.null() : json.text(move.to);
    if (move.to.empty()) json.key("reason").text(move.why);
    if (move.reasons_index != kNowhere)
      write_unfit_reasons(json.key("stopped_by"), unfit_reasons[move.reasons_index]);
    json.key("evicted_before");
    move.evicted_before == kNowhere ? json.null() : json.number(move.evicted_before);
    if (move.preempted) json.key("preempted").boolean(true);
    if (!move.replaced) json.key("replaced").boolean(false);
    if (!move.why_not_replaced.empty()) json.key("why_not_replaced").text(move.why_not_replaced);
    write_name_list(json.key("victims"), move.victims);
    json.close();
  }
  json.close();
}

void MoveList::note_budgets(Answer& answer) const {
  if (exceeded_budgets.empty()) return;
  answer.sentence +=
      " The preemption breaks the budget " + exceeded_budgets.front() +
      (exceeded_budgets.size() > 1 ? " and " + counted(exceeded_budgets.size() - 1, "other") : "") +
      ".";
}

void write_name_list(JsonWriter& json, const std::vector<std::string>& names) {
  json.open_array(JsonWriter::Shape::Flat);
  for (const std::string& name : names) json.text(name);
  json.close();
}

bool may_lack_capacity(const std::vector<ImportLoss>& losses) {
  return std::ranges::any_of(losses, [](const ImportLoss& loss) {
    return loss.error_direction != ImportLoss::ErrorDirection::Pessimistic;
  });
}

std::string placement_certainty(bool placed, bool sure, bool lacks_room) {
  if (!placed)
    return " This is the best placement found. A different placement may leave more or fewer tasks "
           "without a place.";
  if (sure && lacks_room)
    return " No known rule can leave a task without a place, but something that the import left "
           "out might.";
  return sure ? " Each task has a place whatever the scheduler chooses. It may choose different "
                "agents from those shown."
              : " A placement exists, but a scheduler that chooses other agents or another order "
                "may "
                "leave a task without a place.";
}

}  // namespace meseta::planning
