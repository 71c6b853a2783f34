#include "cli/linux/scenarios/scenario_from.hpp"

#include <filesystem>
#include <string>
#include <utility>

#include "backends/linux/services/common/ability_json.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "engine/base/try.hpp"
#include "model/scenario/forms.hpp"
#include "planning/import/imported_scenario.hpp"
#include "planning/import/master_pages.hpp"
#include "planning/import/snapshot_reader.hpp"
#include "text/file.hpp"
#include "text/output_file.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

constexpr const char* kImportedFile = "cluster.yaml";

std::vector<std::string> source_files(const Flags& flags) {
  std::vector<std::string> files = flags.command();
  if (!flags.argument().empty()) files.insert(files.begin(), flags.argument());
  return files;
}

Result<void> check_import_target(const std::string& path, const Flags& flags) {
  TRY(check_file("--out", path));
  std::error_code ignored;
  if (!std::filesystem::exists(std::filesystem::symlink_status(path, ignored))) return {};
  std::vector<std::string> sources = source_files(flags);
  if (const auto prices = flags.get("prices")) sources.push_back(*prices);
  for (const std::string& source : sources) {
    if (!std::filesystem::equivalent(source, path, ignored)) continue;
    return refuse("--out: '" + path + "' is one of the input files; choose another name");
  }
  if (flags.has("force")) return {};
  return refuse("--out: '" + path +
                "' already exists; choose another name, or add --force to replace it");
}

Result<planning::ImportOptions> import_options(const Flags& flags) {
  const std::filesystem::path path = flags.get("out").value_or(kImportedFile);
  if (path.extension() != ".yaml" && path.extension() != ".yml") {
    return invalid_value("--out", path.string(), "a file whose name ends with .yaml");
  }
  planning::ImportOptions options{
      .scenario_path = path.string(),
      .task_path = (path.parent_path() / path.stem()).string() + "-tasks.csv",
      .anonymous = flags.has("anonymous"),
      .simplify = {.all_agents = flags.has("all-agents")},
      .most_allocated = flags.has("most-allocated")};
  if (const auto attributes = flags.get("domain-from")) {
    auto names = listed_names(*attributes);
    if (!names || names->empty() || names->size() > kDomainPartsMax) {
      return invalid_value("--domain-from", *attributes, "1 to 8 attributes, such as hall,rack");
    }
    options.simplify.domain_from = *std::move(names);
  }
  options.currency = flags.get("currency").value_or("");
  if (flags.has("currency") && (options.currency.empty() || !is_line(options.currency, 16))) {
    return invalid_value("--currency", options.currency, "1 to 16 bytes, such as EUR");
  }
  if (const auto file = flags.get("prices")) {
    const auto text = DiskFiles().read(*file);
    TRY(text);
    auto table = planning::PriceTable::read(*text, *file);
    TRY(table);
    options.prices = *std::move(table);
  }
  TRY(check_import_target(options.scenario_path, flags));
  TRY(check_import_target(options.task_path, flags));
  return options;
}

// Adds the master's services and the agents' abilities to `reader`. Mesos and earlier releases
// refuse these requests, which is not an error. The import then reports that the placement rules
// were left out.
Result<void> read_services_of_master(MasterQuery& master, planning::SnapshotReader& reader) {
  std::optional<std::vector<planning::AbilityGroup>> groups;
  const auto abilities = master.get("/abilities");
  if (master.status() == 0) TRY(abilities);
  if (abilities) {
    groups.emplace();
    for (const Json group : list_in(*abilities, "groups"))
      groups->push_back({abilities_from(group), texts_in(group, "agents")});
  }
  const auto services = master.get("/services", "instances=false&placement=true");
  if (master.status() == 0) TRY(services);
  if (services) reader.add_services(*services, std::move(groups));
  return {};
}

Result<void> read_import_sources(const Flags& flags, planning::SnapshotReader& reader) {
  const std::vector<std::string> files = source_files(flags);
  if (files.empty()) {
    auto master = MasterQuery::of(flags);
    TRY(master);
    TRY(read_services_of_master(*master, reader));
    TRY(planning::for_each_state_part(
        [&](const std::string& path, const std::string& query) { return master->get(path, query); },
        [&](Json part) { return reader.add(part, "/state"); }));
    const auto roles = master->get("/roles");
    TRY(roles);
    TRY(reader.add(*roles, "/roles"));
  } else if (flags.has("master") && flags.source("master").empty()) {
    return refuse("expected either --master or input files, not both");
  }
  for (const std::string& path : files) TRY(reader.add_path(path));
  return {};
}

// Writes the scenario and its task list. Neither file appears under its final name until the
// content of both has been written.
Result<void> write_imported(const planning::ImportedScenario& imported,
                            const planning::ImportOptions& options) {
  const auto scenario = OutputFile::create(options.scenario_path);
  TRY(scenario);
  (*scenario)->write(imported.yaml);
  if (!imported.task_list.empty() && !(*scenario)->failed()) {
    TRY(write_file(options.task_path, imported.task_list));
  }
  return (*scenario)->commit();
}

Result<std::string> import_cluster(const Flags& flags) {
  const auto options = import_options(flags);
  TRY(options);
  planning::SnapshotReader reader;
  TRY(read_import_sources(flags, reader));
  const auto imported = planning::import_snapshot(reader.finish(), *options);
  TRY(imported);
  TRY(write_imported(*imported, *options));
  for (const std::string& warning : imported->warnings) complain("warning: " + warning);
  for (const std::string& hint : imported->hints) complain(hint);
  const std::string list = imported->task_list.empty() ? "" : " and " + options->task_path;
  return without_controls("Wrote " + options->scenario_path + list + ": " + imported->summary) +
         ".\n";
}

int scenario_from(const Flags& flags) {
  const auto report = import_cluster(flags);
  return report ? print_out(*report, Met) : bad_input(without_controls(report.error().message));
}

int scenario_without_verb(const Flags& /*flags*/) {
  return bad_input("missing subcommand; expected `meseta scenario from`");
}

}  // namespace

std::vector<Command> scenario_commands() {
  static const CommandLine kGroup{.command = "scenario",
                                  .summary = "Create a scenario from a real cluster."};
  static const CommandLine kFrom = MasterQuery::with_connection_flags(
      {.command = "scenario from",
       .argument = "FILE...",
       .argument_optional = true,
       .summary = "Write a scenario with the agents, tasks, weights and quotas of a cluster.",
       .about =
           "Without files, the command queries a Meseta or Mesos master. A file can contain /state "
           "or /roles from such a master, the output of `kubectl get nodes,pods -A -o json`, or "
           "the output of Slurm's `sinfo --json` or `squeue --json`. The command also reads sinfo "
           "and squeue tables, slurm.conf, and the output of `scontrol show node`, `partition`, "
           "`reservation` and `config`. With the output of `sacct`, or a master's --usage-dir, the "
           "scenario replays the recorded jobs. `sacctmgr -P` and `sshare -P` add Slurm's limits "
           "and shares. FILE can also be a folder of Kubernetes objects, such as a dump from "
           "`kubectl cluster-info dump -A --output-directory`, or an unpacked troubleshoot.sh "
           "support bundle. `-` is the standard input. Warnings say what was left out.",
       .flags = {
           {.name = "out",
            .value = "FILE",
            .help =
                "Scenario file to write. For NAME.yaml, the tasks are written to NAME-tasks.csv.",
            .standard = kImportedFile},
           {.name = "force", .help = "Overwrite the output files if they exist."},
           {.name = "anonymous",
            .help = "Replace the names of agents, frameworks, roles, tasks and domains, as well as "
                    "attributes, labels and taints, with numbers. GPU models and some standard "
                    "names are kept."},
           {.name = "all-agents",
            .help = "Let drained, cordoned and deactivated agents take new tasks."},
           {.name = "most-allocated",
            .help = "Plan for a kube-scheduler with the scoring strategy MostAllocated, which "
                    "fills nodes. Only for Kubernetes."},
           {.name = "prices",
            .value = "FILE",
            .help = "CSV table with a column of instance types, classes or nodes, and a price "
                    "column such as `price per hour` or `price per month`."},
           {.name = "currency",
            .value = "TEXT",
            .help = "Unit of the prices, such as EUR. At most 16 bytes.",
            .standard = "the currency in the price table"},
           {.name = "domain-from",
            .value = "NAME,...",
            .help = "Attributes or labels whose values form an agent's domain, from the largest "
                    "unit to the smallest. At most 8.",
            .standard = "the region and zone of the agent"}}});
  return {{Purpose::Simulate, &kGroup, scenario_without_verb},
          {Purpose::Simulate, &kFrom, scenario_from}};
}

}  // namespace meseta::cli
