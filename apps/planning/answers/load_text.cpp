#include "planning/answers/load_text.hpp"

#include <algorithm>

#include "text/readable.hpp"

namespace meseta::planning {

namespace {

constexpr std::size_t kNamedLoadPartsMax = 5;

}  // namespace

std::string grown_load_text(const Growth& growth, const std::vector<LoadPart>& parts,
                            const Scenario& scenario) {
  std::vector<std::string> sized;
  std::vector<std::string> unknown;
  for (const LoadPart& part : parts) {
    const std::string before = " (today " + with_separators(part.before) + ")";
    if (part.unit.empty()) {
      unknown.push_back(part.name);
    } else {
      sized.push_back(counted(part.after, part.unit) + " of " + part.name +
                      (growth.per_million > 0 ? before : ""));
    }
  }
  std::string text =
      growth.load_text() + (sized.empty() ? "" : ": ") + listed_in_words(sized, kNamedLoadPartsMax);
  for (const FrameworkSpec& framework : scenario.frameworks) {
    if (framework.changes.size() > 1)
      text += ". The services also go through their `changes`, which by default are updates";
  }
  if (growth.per_million == 0) return text + ".";
  if (!scenario.policy.quotas.empty() || !scenario.policy.teams.empty())
    text += ". Quotas do not grow";
  if (unknown.empty()) return text + ".";
  return text + ". The work of " + listed_in_words(unknown, kNamedLoadPartsMax) +
         " does not grow, as a custom policy decides it.";
}

std::string undone_work(const Scenario& scenario, const Summary& summary) {
  std::vector<std::string> undone;
  const auto add = [&](std::uint64_t count, const char* noun, const std::string& rest) {
    if (count > 0) undone.push_back(counted(count, noun) + " of " + rest);
  };
  const auto reason_for = [&](const std::string& framework) {
    const auto wait = std::ranges::find(summary.waits, framework, &WaitReport::framework);
    // The reason `not-offered` is omitted. It only says that the framework got no offer, and the
    // framework cannot see why.
    const bool known =
        wait != summary.waits.end() && wait->pending && wait->reason != "not-offered";
    return known ? " (" + wait->reason + ")" : "";
  };
  std::size_t next = 0;
  for (const FrameworkSpec& framework : scenario.frameworks) {
    for (std::uint32_t i = 0; i < framework.count; ++i, ++next) {
      const FrameworkSummary& part = summary.frameworks_detail[next];
      // It is normal for tasks that do not belong to a service to wait in a queue. They are
      // reported only if none of the framework's tasks has ever run.
      if (framework.service || part.tasks.pending == part.tasks.submitted) {
        add(part.tasks.pending, framework.service ? "instance" : "task",
            part.name + " had no place at the end" + reason_for(part.name));
      }
      if (framework.batch && part.tasks.submitted < framework.batch->tasks / 10 * 9) {
        add(framework.batch->tasks - part.tasks.submitted, "task",
            part.name + " did not arrive within the duration");
      }
    }
  }
  for (const ServiceSummary& service : summary.services) {
    add(service.wanted - std::min(service.wanted, service.running), "instance",
        service.name + " did not run at the end");
  }
  return listed_in_words(undone, kNamedLoadPartsMax);
}

}  // namespace meseta::planning
