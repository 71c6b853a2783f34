#include "planning/import/imported_scenario.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

#include "engine/allocator/quota_check.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/reader/reader.hpp"
#include "model/results/measure.hpp"
#include "model/scenario/forms.hpp"
#include "planning/import/agent_conditions.hpp"
#include "planning/import/master_preemption.hpp"
#include "planning/import/offered_types.hpp"
#include "planning/import/snapshot_names.hpp"
#include "planning/import/snapshot_texts.hpp"
#include "planning/run/speed_hints.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

// Serves the task list from memory, for any path. The task list is the only file that an imported
// scenario refers to.
class UnwrittenTaskList final : public FileReader {
 public:
  explicit UnwrittenTaskList(const std::string& text) : text_(text) {}
  Result<std::string> read(const std::string& /*path*/) override { return text_; }

 private:
  const std::string& text_;
};

std::string agent_noun(const ClusterSnapshot& snapshot) {
  return snapshot.system == SourceSystem::Mesos ? "agent" : "node";
}

std::string snapshot_summary(const ClusterSnapshot& snapshot) {
  std::uint64_t running = 0;
  std::uint64_t waiting = 0;
  std::uint64_t jobs = 0;
  for (const auto& [key, framework] : snapshot.frameworks) {
    jobs += framework.tasks.size();
    for (const SnapshotTask& task : framework.tasks)
      (task.agent.empty() ? waiting : running) += task.count;
  }
  const auto agents = std::ranges::count(snapshot.agents, false, &SnapshotAgent::offered);
  const bool of_pods = snapshot.system == SourceSystem::Kubernetes;
  return counted(static_cast<std::uint64_t>(agents), agent_noun(snapshot)) + ", " +
         counted(snapshot.frameworks.size(), of_pods ? "namespace" : "framework") + ", " +
         (snapshot.replays ? counted(jobs, "recorded job")
                           : counted(running, of_pods ? "running pod" : "running task") + ", " +
                                 with_separators(waiting) + " waiting") +
         (snapshot.date.empty() ? "" : ". The data are from " + snapshot.date);
}

// Removes all guarantees if the quotas contradict each other. The limits stay, because limits alone
// cannot contradict each other.
void drop_contradicting_guarantees(ClusterSnapshot& snapshot) {
  std::vector<QuotaConfig> configs;
  for (const auto& [role, quota] : snapshot.quotas) {
    QuotaConfig& config = configs.emplace_back(QuotaConfig{.role = Text(role)});
    for (const auto& [name, milli] : quota.guarantees) {
      config.guarantees.push_back({ResourceName(name), Quantity{milli}});
    }
    for (const auto& [name, milli] : quota.limits) {
      config.limits.push_back({ResourceName(name), Quantity{milli}});
    }
  }
  if (meseta::check(Quotas(), configs, {})) return;
  snapshot.add_loss("left out all guarantees, as the quotas contradict each other", "",
                    {Errs::Optimistic});
  for (auto& [role, quota] : snapshot.quotas) quota.guarantees.clear();
  std::erase_if(snapshot.quotas, [](const auto& one) { return one.second.empty(); });
}

void drop_unused_attributes(ClusterSnapshot& snapshot) {
  snapshot.add_loss(
      "left out all attributes and labels that no rule names, as the scenario would be too large",
      "", {Errs::Either, 0, snapshot.agents.size()});
  std::set<std::string> asked = properties_in(snapshot.rules);
  // Also keep these labels, because plans use them even if no rule names them.
  asked.insert({std::string(placement::kKeptLabel), "kubernetes.io/hostname", "kubernetes.io/arch",
                "topology.kubernetes.io/zone"});
  for (SnapshotAgent& agent : snapshot.agents) {
    std::erase_if(agent.attributes, [&](const auto& one) { return !asked.contains(one.first); });
    std::erase_if(agent.terms.labels, [&](const auto& one) { return !asked.contains(one.name); });
  }
}

Result<void> set_prices(ClusterSnapshot& snapshot, const PriceTable& prices) {
  // The price table uses the class names of an import without prices and without --anonymous, so
  // compute those names here.
  ClusterSnapshot named{.agents = snapshot.agents};
  rename_snapshot(named, false);
  const std::vector<std::string> classes = class_names_of(named.agents);
  std::set<std::string> currencies = {snapshot.currency};
  bool any = false;
  for (std::size_t i = 0; i < classes.size(); ++i) {
    SnapshotAgent& agent = snapshot.agents[i];
    const auto price = prices.find({agent.name, classes[i], agent.instance_type}, is_spot(agent));
    TRY(price);
    if (!*price) {
      snapshot.add_remark(agent_noun(snapshot) + "s have no price",
                          agent.instance_type.empty() ? classes[i] : agent.instance_type);
      continue;
    }
    any = true;
    if (prices.has_spot_prices() && (*price)->spot != is_spot(agent))
      snapshot.add_remark(
          "nodes have the price of another capacity type, as their own is not listed", agent.name);
    agent.price = (*price)->monthly;
    currencies.insert((*price)->currency);
  }
  if (!any) {
    return refuse(
        "--prices: no row matches any agent; expected rows that name instance types, nodes, or "
        "classes such as " +
        quote_input(classes.front()));
  }
  currencies.erase("");
  // Several currencies, such as USD and CAD, use the sign `$`, so the sign does not conflict with a
  // code that ends in D.
  if (std::ranges::any_of(currencies, [](const auto& code) { return code.ends_with('D'); }))
    currencies.erase("$");
  if (currencies.size() > 1) {
    return refuse("--prices: the currencies are " + *currencies.begin() + " and " +
                  *currencies.rbegin() + "; expected a single currency");
  }
  if (!currencies.empty()) snapshot.currency = *currencies.begin();
  add_offered_types(snapshot, prices);
  return {};
}

ScenarioText commented_scenario(const ClusterSnapshot& snapshot, const ImportOptions& options) {
  const std::string stem = std::filesystem::path(options.scenario_path).stem().string();
  ScenarioHead head{.name = is_name(stem) ? stem : "cluster",
                    .task_file = std::filesystem::path(options.task_path).filename().string(),
                    .comments = {"A " + system_name(snapshot.system) +
                                     " cluster: " + snapshot_summary(snapshot) + ".",
                                 "Written by `meseta scenario from`."}};
  // Omit the examples, because they are copied from the source and can contain any bytes.
  for (const auto& [text, loss] : snapshot.losses) {
    if (loss.extent) continue;
    head.comments.push_back("- " + text +
                            (loss.example.empty() ? "" : ": " + std::to_string(loss.count)));
  }
  return snapshot_scenario(snapshot, head);
}

}  // namespace

Result<ImportedScenario> import_snapshot(ClusterSnapshot snapshot, const ImportOptions& options) {
  if (snapshot.error) return std::unexpected(*snapshot.error);
  if (options.most_allocated && snapshot.system != SourceSystem::Kubernetes) {
    return refuse("--most-allocated: this is a " + system_name(snapshot.system) +
                  " cluster; expected a Kubernetes cluster");
  }
  snapshot.most_allocated = options.most_allocated;
  TRY(simplify_snapshot(snapshot, options.simplify));
  snapshot.currency = options.currency;
  if (options.prices) TRY(set_prices(snapshot, *options.prices));
  rename_snapshot(snapshot, options.anonymous);
  drop_contradicting_guarantees(snapshot);
  resolve_preemption(snapshot);
  ScenarioText text = commented_scenario(snapshot, options);
  if (!text.within_limits) {
    drop_unused_attributes(snapshot);
    text = commented_scenario(snapshot, options);
  }
  ImportedScenario imported{.yaml = std::move(text.yaml),
                            .task_list = snapshot_task_list(snapshot),
                            .summary = snapshot_summary(snapshot),
                            .warnings = loss_lines(snapshot, !options.anonymous)};
  // Free the snapshot first, because parsing the scenario needs as much memory again.
  snapshot = {};
  UnwrittenTaskList files(imported.task_list);
  std::vector<std::string> warnings;
  const auto scenario = parse_scenario(imported.yaml, options.scenario_path, {}, files, &warnings);
  if (!scenario) {
    return refuse("the cluster does not fit into a scenario: " + scenario.error().message);
  }
  imported.warnings.insert(imported.warnings.end(), warnings.begin(), warnings.end());
  if (!imported.task_list.empty()) imported.hints = speed_hints(*scenario);
  return imported;
}

}  // namespace meseta::planning
