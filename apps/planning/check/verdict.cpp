#include "planning/check/verdict.hpp"

#include <algorithm>

#include "backends/sim/check/recovery.hpp"
#include "backends/sim/faults/draw.hpp"
#include "engine/base/probe.hpp"
#include "model/components/volume_use.hpp"
#include "model/results/measure.hpp"
#include "model/scenario/fault_kinds.hpp"
#include "text/json_writer.hpp"

namespace meseta::planning {

namespace {

std::string list_line(const char* what, const std::vector<std::string>& names) {
  std::string text;
  for (const std::string& name : names) text += (text.empty() ? "" : ", ") + name;
  return text.empty() ? "" : std::string(what) + text + "\n";
}

std::uint64_t simulated_seconds(const Verdict& verdict) {
  return static_cast<std::uint64_t>(verdict.simulated.ns / seconds(1).ns);
}

std::string part_of(std::size_t missing, std::size_t total) {
  return std::to_string(total - missing) + " of " + std::to_string(total);
}

std::int64_t mean_seconds(const Campaign::Shortfalls& one, const Verdict& verdict) {
  return one.total / seconds(1) / static_cast<std::int64_t>(verdict.seeds);
}

std::string shortfall_lines(const Verdict& verdict) {
  std::string text;
  for (const auto& [service, one] : verdict.shortfalls) {
    text += "  " + service + ": ";
    text += one.longest == Duration{}
                ? "never\n"
                : std::to_string(mean_seconds(one, verdict)) + " s per seed, at most " +
                      std::to_string(one.longest / seconds(1)) + " s in a row (seed " +
                      std::to_string(one.seed) + ")\n";
  }
  return text.empty() ? "" : "time with fewer running instances than desired:\n" + text;
}

// Returns true if the scenario is able to reach the probe. Only such probes count for coverage.
bool can_reach(const Scenario& scenario, std::string_view probe) {
  using enum FaultSpec::Kind;
  if (probe.starts_with("volumes:")) return keeps_volumes(scenario);
  if (probe == "launcher: a card fails") return can_draw(scenario, FailCard);
  if (probe == "launcher: an image fails") return can_draw(scenario, FailImages);
  if (probe == "framework: takes all free room") return can_draw(scenario, TakeRoom);
  const auto updates = [](const FrameworkSpec& one) {
    return std::ranges::count(one.changes, services::Change::Kind::Restart,
                              &services::Change::kind) > 0;
  };
  if (probe.starts_with("updates:")) return std::ranges::any_of(scenario.frameworks, updates);
  return !probe.starts_with("services:") ||
         std::ranges::any_of(scenario.frameworks, &FrameworkSpec::runs_services);
}

Verdict::GoalUse use_of_goal(const Goal& goal, const Campaign& campaign) {
  const std::string never = why_not_judged(goal);
  if (!never.empty()) return {.expr = goal.expr, .why_not = never};
  const std::uint64_t excused = campaign.seeds_excused_from(goal.expr);
  return {.expr = goal.expr,
          .seeds_judged = campaign.seeds() - excused,
          .why_not = excused == 0 ? "" : kExcusedByRemoval};
}

std::string why_untested(const Campaign& campaign, const TrialRequest& request) {
  if (!campaign.idle_policies().empty()) {
    return "the framework '" + campaign.idle_policies().front() +
           "' had no task in any seed; give it work, and agents that fit its tasks";
  }
  if (request.kinds.empty() || !campaign.kinds().empty()) return "";
  return "no fault struck in any seed; run more --seeds or name other --faults. For a check "
         "without faults, use --faults none";
}

}  // namespace

Verdict verdict_on(const Campaign& campaign, const TrialRequest& request) {
  Verdict verdict{.scenario = request.scenario.name,
                  .seeds = campaign.seeds(),
                  .events = campaign.events(),
                  .simulated = campaign.simulated(),
                  .shortfalls = campaign.shortfalls()};
  for (const FaultSpec::Kind kind : request.kinds) {
    if (!can_draw(request.scenario, kind)) continue;
    ++verdict.kinds_total;
    if (!campaign.kinds().contains(kind)) verdict.kinds_missing.emplace_back(fault_kind(kind).name);
  }
  for (const Probe& probe : probes()) {
    if (!can_reach(request.scenario, probe.name)) continue;
    ++verdict.probes_total;
    if (!campaign.probes().contains(probe.name)) verdict.probes_missing.emplace_back(probe.name);
  }
  std::sort(verdict.probes_missing.begin(), verdict.probes_missing.end());
  for (const Goal& goal : parse_goals(request.scenario).value_or(std::vector<Goal>{})) {
    verdict.goals.push_back(use_of_goal(goal, campaign));
  }
  verdict.untested = why_untested(campaign, request);
  return verdict;
}

std::string goals_text(const Verdict& verdict) {
  std::string text;
  for (const Verdict::GoalUse& goal : verdict.goals) {
    text += "  " + goal.expr + ": ";
    if (goal.why_not.empty()) {
      text += "judged after the faults healed\n";
    } else if (goal.seeds_judged == 0) {
      text += "not judged, because " + goal.why_not + "\n";
    } else {
      text += "not judged in " + part_of(goal.seeds_judged, verdict.seeds) + " seeds, because " +
              goal.why_not + "\n";
    }
  }
  return text.empty() ? "" : "goals:\n" + text;
}

std::string failure_text(const Verdict::Failure& failure) {
  std::string text = "seed " + std::to_string(failure.seed) + ": " + failure.what + "\n";
  if (!failure.scenario.empty()) {
    text += "  shrunk to: " + failure.scenario + " (" + with_separators(failure.tried) +
            " scenarios tried)\n";
  }
  text += "  repeat with: " + failure.again + "\n";
  if (!failure.last_events.empty())
    text += "  last events before the failure:\n" + failure.last_events;
  return text;
}

std::string verdict_text(const Verdict& verdict) {
  std::string text =
      verdict.scenario + ": " + with_separators(verdict.seeds) +
      (verdict.seeds == 1 ? " seed, run twice, " : " seeds, each run twice, ") +
      with_separators(verdict.events) + " events in " +
      with_separators(simulated_seconds(verdict)) + " simulated seconds; " +
      part_of(verdict.kinds_missing.size(), verdict.kinds_total) + " kinds of faults occurred, " +
      part_of(verdict.probes_missing.size(), verdict.probes_total) + " probes were reached\n";
  text += list_line("faults that never occurred: ", verdict.kinds_missing);
  if (verdict.lists_probes)
    text += list_line("probes that were never reached: ", verdict.probes_missing);
  text += shortfall_lines(verdict) + goals_text(verdict);
  for (const Verdict::Failure& failure : verdict.failures) {
    text += "\n" + failure_text(failure);
  }
  if (!verdict.failures.empty()) return text;
  if (!verdict.untested.empty()) return text + "there is no verdict\n";
  const auto unjudged = static_cast<std::size_t>(
      std::ranges::count(verdict.goals, 0U, &Verdict::GoalUse::seeds_judged));
  if (unjudged == 0) return text + "no seed failed\n";
  return text + "no seed failed, but " + std::to_string(unjudged) +
         (unjudged == 1 ? " goal was" : " goals were") + " not judged\n";
}

void write_counts(JsonWriter& json, const Verdict& verdict) {
  json.key("seeds").number(verdict.seeds);
  json.key("events").number(verdict.events);
  json.key("simulated_seconds").number(simulated_seconds(verdict));
  json.key("kinds_fired").number(verdict.kinds_total - verdict.kinds_missing.size());
  json.key("kinds_total").number(verdict.kinds_total);
  json.key("probes_hit").number(verdict.probes_total - verdict.probes_missing.size());
  json.key("probes_total").number(verdict.probes_total);
}

void write_failure(JsonWriter& json, const Verdict::Failure& failure) {
  json.key("seed").number(failure.seed);
  json.key("what").text(failure.what);
  json.key("scenario").text(failure.scenario);
  json.key("again").text(failure.again);
  json.key("last_events").text(failure.last_events);
}

std::string verdict_json(const Verdict& verdict) {
  std::string text;
  JsonWriter json(text);
  json.open_object();
  write_counts(json, verdict);
  if (verdict.failures.empty() && !verdict.untested.empty())
    json.key("incomplete").text(verdict.untested);
  if (!verdict.shortfalls.empty()) {
    json.key("below_count").open_array();
    for (const auto& [service, one] : verdict.shortfalls) {
      json.open_object();
      json.key("service").text(service);
      json.key("mean_seconds").number(mean_seconds(one, verdict));
      json.key("longest_seconds").number(one.longest / seconds(1));
      json.key("longest_seed").number(one.seed);
      json.close();
    }
    json.close();
  }
  if (!verdict.goals.empty()) {
    json.key("goals").open_array();
    for (const Verdict::GoalUse& goal : verdict.goals) {
      json.open_object();
      json.key("expr").text(goal.expr);
      json.key("seeds_judged").number(goal.seeds_judged);
      json.key("why_not").text(goal.why_not);
      json.close();
    }
    json.close();
  }
  json.key("failures").open_array();
  for (const Verdict::Failure& failure : verdict.failures) {
    json.open_object();
    write_failure(json, failure);
    json.close();
  }
  json.close();
  json.close();
  return text + "\n";
}

}  // namespace meseta::planning
