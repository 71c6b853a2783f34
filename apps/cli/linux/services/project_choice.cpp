#include "cli/linux/services/project_choice.hpp"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <set>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/services/scheduler_choice.hpp"
#include "engine/base/try.hpp"
#include "services/data/data_catalog.hpp"
#include "services/data/project_match.hpp"
#include "text/page_values.hpp"

namespace meseta::cli {

namespace {

bool is_unchanged(const ChangePreview& preview, const services::Stack& stack) {
  return preview.before && preview.after &&
         std::ranges::all_of(stack.services, [&](const services::ServiceSpec& spec) {
           const auto keys = preview.keys.find(spec.name);
           return keys != preview.keys.end() && keys->second.empty() &&
                  preview.before->find(spec.name)->terms == preview.after->find(spec.name)->terms;
         });
}

// Returns true if any service in `stack` mounts a Compose volume that the deployed `service`
// stores.
bool names_data_of(const services::Stack& stack, const services::ServiceStatus& service) {
  const auto matches = [&](const std::string& source) {
    return std::ranges::count(service.folders, source, &services::FolderStatus::source) > 0;
  };
  return std::ranges::any_of(stack.services, [&](const services::ServiceSpec& spec) {
    return std::ranges::any_of(spec.task.container.data_folders, matches,
                               &services::Volume::host) ||
           std::ranges::any_of(spec.compose_volumes, matches, &services::ComposeVolume::source);
  });
}

// Returns the namespace in which the project is deployed or should be deployed. Release 0.3.0 chose
// a different namespace for some files, so that namespace is checked too. `runs_in` must return
// true if exactly this file is deployed in the namespace of the given link.
Result<std::string> namespace_of_project(const Flags& flags, const services::Stack& stack,
                                         const std::function<bool(SchedulerLink&)>& runs_in) {
  const std::string& earlier = stack.earlier_space;
  if (earlier.empty() || stack.project.names_namespace) return stack.space;
  const auto own = link_to_space(flags, stack.space);
  TRY(own);
  const auto present = (*own)->fetch_view(Detail::Brief, "");
  const auto is_ours = [&](const auto& one) { return one.project.name == stack.project.name; };
  if (present && std::ranges::any_of(present->services, is_ours)) return stack.space;
  const auto other = link_to_space(flags, earlier);
  TRY(other);
  const auto view = (*other)->fetch_view(Detail::Brief, "");
  TRY(view);
  if (std::ranges::any_of(view->services, is_ours)) return earlier;
  if (std::ranges::none_of(view->services, [](const auto& one) { return one.project.empty(); }))
    return stack.space;
  if (runs_in(**other)) return earlier;
  return refuse("COMPOSE_PROJECT_NAME makes this the project '" + stack.project.name +
                "', but an earlier release deployed it to the namespace " + earlier +
                ", whose services may belong to another project; add -n " + earlier +
                " if they belong to this project, or otherwise -n " + stack.space);
}

Result<bool> knows_projects(const Flags& flags, const std::string& space) {
  const auto link = link_to_space(flags, space);
  TRY(link);
  const auto page = (*link)->own_masters()->get("/version");
  TRY(page);
  const std::string version = text_in(*page, "meseta_version");
  return !version.empty() && !version.starts_with("0.1.") && !version.starts_with("0.2.") &&
         !version.starts_with("0.3.");
}

Result<void> convert_for_earlier_master(const Flags& flags, StackFile& file) {
  ServicesFile again = file.file;
  again.text = file.compose_text;
  ComposeChoice choice = compose_choice_in(flags);
  choice.with_project = false;
  choice.single_file = file.is_single_file;
  auto read = read_stack_file(std::move(again), choice);
  TRY(read);
  read->stack.project = file.stack.project;
  read->stack.earlier_space = file.stack.earlier_space;
  file = *std::move(read);
  file.notes.emplace_back(
      "warning: the master is older than 0.4.0, so it checks neither which project owns these "
      "services nor where their data is");
  return {};
}

}  // namespace

Result<std::unique_ptr<SchedulerLink>> link_to_space(const Flags& flags, const std::string& space) {
  auto client = chosen_namespace(flags, space);
  TRY(client);
  if (!*client) return refuse("a project needs a namespace");
  return namespace_link(**std::move(client));
}

ComposeChoice compose_choice_in(const Flags& flags) {
  return {namespace_in(flags).value_or(NamedNamespace()).name, namespace_of_login(flags)};
}

RequestedChange change_of_file(const StackFile& file) {
  return {.change = {.stack = file.stack},
          .facts = {.file = origin_of_stack(file.file.name)},
          .file = file.file,
          .sources = file.sources};
}

Result<void> fit_to_cluster(const Flags& flags, StackFile& file) {
  if (file.stack.project.empty()) {
    if (!flags.has("take-over")) return {};
    return refuse("--take-over needs a Compose file, or a services file with `project`");
  }
  const auto knows = knows_projects(flags, file.stack.space);
  TRY(knows);
  if (!*knows && file.compose_text.empty())
    return refuse(file.file.name +
                  ": `project` needs masters that run 0.4.0 or later; run `up` with the Compose "
                  "file instead");
  if (!*knows) TRY(convert_for_earlier_master(flags, file));
  std::vector<std::string>& overrides = file.file.overrides;
  const auto sets_namespace = [](const std::string& one) { return one.starts_with("namespace="); };
  if (!compose_choice_in(flags).named_space.empty() ||
      std::ranges::any_of(overrides, sets_namespace)) {
    file.stack.project.names_namespace = true;
    if (*knows) overrides.emplace_back("project.names_namespace=true");
  }
  if (*knows && flags.has("take-over")) overrides.emplace_back("project.take_over=true");
  const auto space = namespace_of_project(flags, file.stack, [&](SchedulerLink& link) {
    // Convert the file as for an earlier master before comparing. Services that were deployed
    // without a project lack the keys that only this release writes.
    StackFile older = file;
    std::erase(older.file.overrides, "project.take_over=true");
    if (*knows && !file.compose_text.empty() && !convert_for_earlier_master(flags, older))
      return false;
    const auto preview = link.preview(change_of_file(older));
    return preview && is_unchanged(*preview, older.stack);
  });
  TRY(space);
  if (*space != file.stack.space)
    file.notes.push_back("the project stays in the namespace " + *space + ", where it is deployed");
  file.stack.space = *space;
  return {};
}

std::vector<std::string> data_under_other_names(SchedulerLink& link, const services::Stack& stack,
                                                const ChangePreview& preview) {
  const services::Project& own = stack.project;
  std::vector<std::string> lines;
  if (own.empty() || own.names_namespace || !preview.before || !preview.before->services.empty())
    return lines;
  for (const ServicesView& view :
       all_namespaces(*link.own_masters(), Detail::Brief).value_or(std::vector<ServicesView>())) {
    const auto is_there = [&](const services::ServiceSpec& spec) {
      return view.find(spec.name) != nullptr;
    };
    const auto has_data = [&](const services::ServiceStatus& one) {
      return !one.volumes.empty() && one.project.from_folder &&
             (own.from_folder ? one.project.outline_hash == own.outline_hash
                              : names_data_of(stack, one));
    };
    if (view.space == stack.space || !std::ranges::all_of(stack.services, is_there) ||
        std::ranges::none_of(view.services, has_data))
      continue;
    lines.push_back("the namespace " + stack.space + " gets empty volumes, while " + view.space +
                    " has the same services with data; if they belong to this project, add -n " +
                    view.space);
  }
  return lines;
}

std::vector<std::string> remaining_problems(const StackFile& file,
                                            const std::optional<services::State>& after) {
  std::set<std::string> problems;
  for (const auto& [problem, cure] : file.curable_problems) {
    const services::Service* const service = after ? after->find(cure.service) : nullptr;
    const auto is_there = [&target = cure.target](const std::string& path) {
      return (std::filesystem::path(path) / "").lexically_normal() ==
             (std::filesystem::path(target) / "").lexically_normal();
    };
    const bool is_cured =
        service != nullptr &&
        (std::ranges::any_of(services::mounts_of(service->name, service->target.task), is_there,
                             &services::DataMount::target) ||
         std::ranges::any_of(service->target.task.volumes, is_there, &services::Volume::inner));
    if (!is_cured) problems.insert(problem);
  }
  return {problems.begin(), problems.end()};
}

Result<void> check_problems_resolved(const StackFile& file,
                                     const std::optional<services::State>& after) {
  return refuse_problems(file.file.name, remaining_problems(file, after));
}

Result<std::string> namespace_to_take_down(const Flags& flags, const services::Stack& stack) {
  if (stack.space != stack.project.name) return stack.space;
  return namespace_of_project(flags, stack, [](SchedulerLink&) { return false; });
}

Result<void> check_own_project(const services::Stack& stack, const ServicesView& view) {
  for (const services::ServiceSpec& spec : stack.services) {
    const services::ServiceStatus* const service = view.find(spec.name);
    if (service == nullptr || stack.project.empty() || service->project.empty() ||
        services::are_same_project(stack.project, service->project, view.space))
      continue;
    return refuse("'" + spec.name + "' in the namespace " + view.space +
                  " belongs to the project '" + services::shown_name(service->project, view.space) +
                  "', but this file defines the project '" +
                  services::shown_name(stack.project, view.space) +
                  "'; to stop it anyway, use `meseta down " + spec.name + "`");
  }
  return {};
}

}  // namespace meseta::cli
