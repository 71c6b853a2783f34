// A program for 0.2.0, in which the code of plans had the namespace meseta::cli::planning.
#include <string>
#include <type_traits>
#include <vector>

#include "cli/plan/wanted_task.hpp"

// This header alone has the namespace.
std::string role_of(const meseta::cli::planning::WantedTask& task) { return task.role; }

#include "cli/plan/plan_commands.hpp"
#include "cli/plan/state_source.hpp"
#include "model/workload/room.hpp"
#include "planning/questions/room.hpp"
#include "planning/questions/setting.hpp"

static_assert(!std::is_same_v<meseta::Room, meseta::cli::planning::Room>);

std::uint64_t tasks_in(const meseta::cli::planning::Room& room) { return room.tasks; }

std::int64_t cpus_in(const meseta::Resources& resources) {
  return meseta::Room::of(resources).cpus;
}

namespace with_both_namespaces {

using namespace meseta;
using namespace meseta::cli;

CommandLine line_of_count() {
  CommandLine line{.command = "plan count", .flags = planning::wanted_task_flags()};
  line.flags.push_back(planning::StateSource::flag());
  line.flags.push_back(planning::goal_flag());
  for (const Flag& flag : planning::Setting::flags()) line.flags.push_back(flag);
  return planning::with_question_flags(line, "1");
}

int count(const Flags& flags) {
  const Result<planning::Question> question = planning::read_question(line_of_count(), flags);
  if (!question) return bad_input(question.error().message);
  const RunPlan& plan = question->plan;
  auto source = planning::StateSource::read(*question, flags);
  if (!source || !planning::read_wanted_task(flags, plan.scenario)) return BadInput;
  const Result<planning::ClusterState> state = source->first();
  if (!state) return BadInput;
  const planning::StateFacts facts = planning::StateFacts::of(*state);
  planning::Answer answer{.question = "count", .sentence = std::to_string(facts.running)};
  const ExitStatus status = facts.waiting == 0 ? Met : Missed;
  answer.status = status;
  source->describe(answer);
  planning::add_preemption_notes(plan.scenario, answer);
  return planning::deliver(*question, answer, [&](JsonWriter& json) { source->write(json); });
}

Command fit() { return plan_fit_command(); }

}  // namespace with_both_namespaces

namespace with_the_inner_namespace {

using namespace meseta::cli::planning;

bool has_values(const Question& question, const meseta::cli::Flags& flags) {
  suggest_detail(question);
  return Setting::read(question, flags) && share_in(flags, "share", "95%") &&
         !listed_values(flags, "agents").empty();
}

}  // namespace with_the_inner_namespace
