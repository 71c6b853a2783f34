#include "cli/linux/services/dry_run.hpp"

#include <algorithm>
#include <array>
#include <sstream>

#include "backends/linux/services/common/ability_json.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "cli/linux/services/dry_run_report.hpp"
#include "cli/linux/services/progress_lines.hpp"
#include "engine/base/try.hpp"
#include "services/report/released_texts.hpp"
#include "text/utc_time.hpp"

namespace meseta::cli {

namespace {

std::string instances_text(const services::Terms& terms) {
  return terms.everywhere ? "all" : std::to_string(terms.instances);
}

// Returns the keys that the change modifies for the service `name`, some with their old and new
// values. The values of environment variables are never shown, because they can be secrets.
std::vector<std::string> previewed_differences(const ChangePreview& preview,
                                               const std::string& name) {
  if (!preview.keys.contains(name)) return {};
  std::vector<std::string> keys = preview.keys.at(name);
  const services::Service* const old = preview.before ? preview.before->find(name) : nullptr;
  const services::Service* const next = preview.after ? preview.after->find(name) : nullptr;
  if (old == nullptr || next == nullptr) return keys;
  const auto show = [&](const std::string& key, const std::string& from, const std::string& to) {
    if (from == to) return;
    std::erase(keys, key);
    keys.push_back(key + " (" + (from.empty() ? "none" : from) + " -> " +
                   (to.empty() ? "none" : to) + ")");
  };
  const services::Terms& from = old->terms;
  const services::Terms& to = next->terms;
  show("image", old->target.task.image, next->target.task.image);
  show("resources", old->target.task.resources, next->target.task.resources);
  show("instances", instances_text(from), instances_text(to));
  show("at_least", std::to_string(from.at_least), std::to_string(to.at_least));
  show("schedule", from.schedule, to.schedule);
  show("time_zone", from.time_zone, to.time_zone);
  show("depends_on", join_texts(from.depends_on, ","), join_texts(to.depends_on, ","));
  if (from.update != to.update) keys.emplace_back("update");
  if (from.networks != to.networks) keys.emplace_back("networks");
  if (from.may_finish != to.may_finish) keys.emplace_back("restart");
  if (from.only_started != to.only_started) keys.emplace_back("only_started");
  if (from.backoff != to.backoff) keys.emplace_back("backoff");
  if (from.backoff_max != to.backoff_max) keys.emplace_back("backoff_max");
  if (from.retries != to.retries) keys.emplace_back("retries");
  if (from.at_once != to.at_once) keys.emplace_back("at_once");
  return keys;
}

std::string previewed_lines(const ChangePreview& preview) {
  std::string text;
  std::istringstream lines(preview.lines);
  for (std::string line; std::getline(lines, line);) {
    const auto keys = previewed_differences(preview, line.substr(0, line.find(':')));
    // Replace the scheduler's list of changed keys, which lacks the values and omits keys that do
    // not create a new version.
    if (!keys.empty())
      line = services::without_changed_keys(line) + "; changes " + join_texts(keys, ", ");
    text += report_line(line);
  }
  return folded_lines(text);
}

constexpr const char* kDefaultSimulationTime = "30s";

std::vector<Flag> dry_run_flags() {
  return {{.name = "require",
           .value = "NAME,...",
           .help = "Conditions that a dry run must meet to exit with status 0: fit (always "
                   "required), no-preemption, survival, full-view. The status is 1 if a condition "
                   "is not met, and 4 if the result is unknown.",
           .standard = "fit"},
          {.name = "failure-domain",
           .value = "NAME",
           .help = "Kind of failure domain whose loss a dry run simulates: agent, domain, region, "
                   "zone or an attribute.",
           .standard = "domain if there are several domains, otherwise agent"},
          {.name = "simulation-timeout",
           .value = std::string(kDuration),
           .help = "Time limit for the simulation in a dry run.",
           .range = "0s to 1h",
           .standard = kDefaultSimulationTime}};
}

using RequiredAnswer = DryRunReport::Answer DryRunReport::*;

Result<std::vector<RequiredAnswer>> required_answers(const Flags& flags) {
  const std::map<std::string, RequiredAnswer> known{
      {"fit", &DryRunReport::fits},
      {"no-preemption", &DryRunReport::avoids_preemption},
      {"survival", &DryRunReport::survives},
      {"full-view", &DryRunReport::has_full_view}};
  std::vector<RequiredAnswer> all{&DryRunReport::fits};
  std::istringstream names(flags.get("require").value_or("fit") + ",");
  for (std::string name; std::getline(names, name, ',');) {
    if (!known.contains(name))
      return invalid_value("--require", name, "fit, no-preemption, survival or full-view");
    all.push_back(known.at(name));
  }
  return all;
}

Result<DryRunReport> simulate_change(const Flags& flags, SchedulerLink& link,
                                     const ChangePreview& preview, planning::DryRunChange change) {
  if (!preview.after) return refuse("the master runs a newer version than this program");
  auto master = flags.has("master") || preview.masters.empty()
                    ? MasterQuery::of(flags)
                    : MasterQuery::of(flags, preview.masters);
  TRY(master);
  const auto view = link.fetch_view(Detail::Brief, "");
  // A state folder that does not exist yet has no masters and no view, which is not an error.
  if (!preview.masters.empty()) TRY(view);
  change.state = *preview.after;
  change.owner = {.name = flags.get("framework").value_or(services::kFrameworkName),
                  .principal = master->principal(),
                  .in_cluster = view && !view->space.empty(),
                  .user = preview.user};
  if (change.owner.in_cluster) change.owner.name = view->space;
  if (view) change.framework_id = view->framework_id;
  const auto cluster = planning::read_cluster_image(
      [&](const std::string& what, const std::string& query) {
        return what.starts_with('/') ? master->get(what, query) : master->read(what);
      },
      change.framework_id, Time{utc_now()});
  TRY(cluster);
  if (const auto page = master->get("/abilities")) {
    change.abilities = cluster_abilities_from(*page);
    change.limits = quota_limits_from(*page);
  }
  const auto outcome = planning::try_change(*cluster, std::move(change));
  TRY(outcome);
  return report_of(*outcome, *cluster);
}

}  // namespace

CommandLine with_dry_run_flags(CommandLine line) {
  const std::vector<Flag> more = dry_run_flags();
  line.flags.insert(line.flags.end(), more.begin(), more.end());
  return line;
}

Result<void> check_dry_run_flags(const Flags& flags) {
  for (const Flag& flag : dry_run_flags()) {
    if (flags.has(flag.name) && !flags.has("dry-run"))
      return refuse("--" + flag.name + " needs --dry-run");
  }
  return {};
}

Result<int> dry_run(const Flags& flags, SchedulerLink& link, const RequestedChange& asked) {
  const auto required = required_answers(flags);
  TRY(required);
  const auto time_max =
      duration_in(flags, "simulation-timeout", kDefaultSimulationTime, {"0s", "1h"});
  TRY(time_max);
  auto preview = link.preview(asked);
  TRY(preview);
  // Copy the Compose project from the file into the preview. What a service needs from agents
  // depends on whether it comes from a Compose file, and the master's preview does not include
  // that.
  for (const services::ServiceSpec& spec : asked.change.stack.services) {
    if (services::Service* const service =
            preview->after ? preview->after->find(spec.name) : nullptr)
      service->project = asked.change.stack.project;
  }
  if (print_out(previewed_lines(*preview) + "\n", Met) != Met) return BadInput;
  planning::DryRunChange change{.domain_kind = flags.get("failure-domain").value_or(""),
                                .time_max = *time_max};
  for (const services::ServiceSpec& spec : asked.change.stack.services)
    change.named.insert(spec.name);
  auto report = simulate_change(flags, link, *preview, std::move(change));
  if (!report) report = DryRunReport{report_line("Not simulated: " + report.error().message)};
  const auto has_paths = [](const services::ServiceSpec& one) { return !one.task.volumes.empty(); };
  if (!asked.change.stack.project.empty() &&
      std::ranges::any_of(asked.change.stack.services, has_paths))
    report->text +=
        report_line("Not checked: which agents have the absolute paths that the file names.");
  auto worst = DryRunReport::Answer::Yes;
  for (const RequiredAnswer answer : *required) worst = std::max(worst, (*report).*answer);
  constexpr std::array kStatuses{Met, Uncovered, Missed};
  return print_out(report->text + "This was a dry run: nothing has changed.\n",
                   kStatuses.at(static_cast<std::size_t>(worst)));
}

}  // namespace meseta::cli
