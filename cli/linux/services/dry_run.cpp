#include "cli/linux/services/dry_run.hpp"

#include <sstream>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "cli/linux/services/progress_lines.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

namespace {

std::string instances_word(const services::Terms& terms) {
  return terms.everywhere ? "all" : std::to_string(terms.instances);
}

// Values of variables are never shown: they can be secrets.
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
  show("instances", instances_word(from), instances_word(to));
  show("schedule", from.schedule, to.schedule);
  show("time_zone", from.time_zone, to.time_zone);
  show("depends_on", separated(from.depends_on, ","), separated(to.depends_on, ","));
  if (from.update != to.update) keys.emplace_back("update");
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
    text += report_line(keys.empty() ? line : line + "; changes " + separated(keys, ", "));
  }
  return folded_lines(text);
}

}  // namespace

Result<int> dry_run(SchedulerLink& link, const AskedChange& asked) {
  const auto preview = link.preview(asked);
  TRY(preview);
  return print_out(previewed_lines(*preview) + "This was a dry run: nothing has changed.\n", Met);
}

}  // namespace meseta::cli
