#include "planning/questions/question.hpp"

#include <utility>

#include "planning/trials/trial.hpp"
#include "text/flag_value.hpp"

namespace meseta::planning {

Result<void> add_goals(RunPlan& plan, const std::vector<std::string>& goals) {
  for (const std::string& text : goals) {
    auto goal = parse_goal(text, goal_subjects(plan.scenario));
    if (!goal) return refuse(quoted_value("--goal", text) + ": " + goal.error().message);
    if (depends_on_computer(goal->path)) {
      return refuse(quoted_value("--goal", text) +
                    ": this figure depends on the machine that runs the simulation; expected a "
                    "simulated figure");
    }
    const std::string why = why_unmeasured(*goal, plan.scenario);
    if (!why.empty()) return refuse(quoted_value("--goal", text) + ": " + why);
    plan.goals.push_back(*std::move(goal));
  }
  return {};
}

}  // namespace meseta::planning
