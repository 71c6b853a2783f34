#include "cli/linux/services/named_service.hpp"

#include <algorithm>

#include "cli/linux/cluster/known_task.hpp"
#include "cli/linux/services/found_namespace.hpp"
#include "cli/linux/services/namespace_search.hpp"
#include "cli/linux/services/scheduler_choice.hpp"
#include "cli/linux/services/scheduler_client.hpp"
#include "cli/linux/services/service_tasks.hpp"
#include "engine/base/closest.hpp"
#include "engine/base/try.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

// Returns the id of the framework called `name`, and prefers a connected framework. A framework
// whose state folder was lost keeps the same name until its failover timeout expires.
Result<std::string> find_scheduler(MasterQuery& master, const std::string& name) {
  const auto page = master.summary("frameworks", "/state-summary");
  TRY(page);
  std::vector<std::string> connected;
  for (const Json framework : frameworks_named(*page, name)) {
    if (is_set(framework, "connected")) connected.push_back(text_in(framework, "id"));
  }
  return connected.size() == 1 ? connected.front() : find_framework(master, name);
}

// Returns the service name in the command's argument, such as `web` for the instance `web.17` or
// the sidecar `web.logs`.
std::string service_in_argument(const Flags& flags) {
  return flags.argument().substr(0, flags.argument().find('.'));
}

// Returns the namespace in which to look for a task, or an empty string if there is none.
// --framework takes precedence over MESETA_NAMESPACE, because `logs`, `exec` and `why` work on the
// tasks of any framework.
Result<std::string> namespace_of_task(const Flags& flags) {
  if (!flags.has("framework")) {
    return namespace_in(flags).transform(
        [&](const auto& one) { return one.name.empty() ? namespace_of_login(flags) : one.name; });
  }
  if (flags.has("namespace")) return refuse("expected --namespace or --framework, not both");
  return "";
}

std::string similar_service_text(const std::vector<ServicesView>& views, const std::string& name) {
  std::vector<std::string> known;
  for (const ServicesView& view : views) {
    for (const services::ServiceStatus& service : view.services) known.push_back(service.name);
  }
  const std::string similar(closest(name, known));
  return similar.empty() || similar == name ? "" : "; did you mean '" + similar + "'?";
}

NamedService named_in(const ServicesView& view, const std::string& name) {
  NamedService named{.framework = view.framework_id.empty() ? view.space : view.framework_id,
                     .problems = view.problems,
                     .space = view.space};
  if (const auto* const status = view.find(name)) named.status = *status;
  if (!named.status) named.suggestion = similar_service_text({view}, name);
  return named;
}

Result<NamedService> named_in(const MasterQuery& master, const std::string& space,
                              const std::string& name) {
  NamespaceClient client(master.copy(), space);
  auto page = client.get(name);
  // If the service has been removed, fetch the namespace instead, because the service's tasks can
  // still be found in its framework.
  if (client.unknown()) page = client.get("", "instances=false");
  TRY(page);
  return named_in(view_from(*page), name);
}

}  // namespace

Result<std::string> framework_of_task(MasterQuery& master, const Flags& flags) {
  const auto space = namespace_of_task(flags);
  TRY(space);
  if (space->empty()) return flags.get("framework").value_or("");
  const auto named = named_in(master, *space, service_in_argument(flags));
  const bool is_instance = services::launch_number_of(Text(flags.argument())) != 0;
  if (!flags.has("namespace") && !is_instance && !(named && named->status)) return "";
  TRY(named);
  return named->framework;
}

std::string several_tasks_text(const MasterQuery& master, const std::string& name,
                               const std::vector<std::string>& frameworks) {
  std::vector<std::string> spaces;
  for (const ServicesView& view :
       all_namespaces(master, Detail::Brief).value_or(std::vector<ServicesView>())) {
    if (std::ranges::count(frameworks, view.framework_id) > 0) spaces.push_back(view.space);
  }
  if (spaces.size() == frameworks.size())
    return without_controls("several namespaces have '" + name + "'; " + namespace_advice(spaces));
  return "several frameworks run a task '" + name + "'; name one with --framework";
}

Result<NamedService> find_service(MasterQuery& master, const Flags& flags) {
  const std::string name = service_in_argument(flags);
  const auto space = namespace_of_task(flags);
  TRY(space);
  if (!space->empty()) return named_in(master, *space, name);
  const auto framework =
      find_scheduler(master, flags.get("framework").value_or(services::kFrameworkName));
  TRY(framework);
  const auto own = folder_link(state_folder_in(flags))->fetch_view(Detail::Full, name);
  if (own && own->framework_id == *framework) return named_in(*own, name);
  const auto tasks = service_tasks(master, *framework, name);
  TRY(tasks);
  const std::string handed_over =
      flags.has("framework") ? "" : default_namespace(flags).value_or("");
  auto views = all_namespaces(master, Detail::Brief).value_or(std::vector<ServicesView>());
  std::vector<std::string> spaces;
  for (const ServicesView& view : views) {
    if (view.find(name) == nullptr) continue;
    if (view.framework_id == *framework || view.space == handed_over)
      return named_in(master, view.space, name);
    spaces.push_back(view.space);
  }
  if (flags.has("framework") || !tasks->empty()) return NamedService{*framework};
  if (spaces.empty()) {
    NamedService unknown{.framework = *framework};
    if (auto folder = folder_link(state_folder_in(flags))->fetch_view(Detail::Brief, "")) {
      if (folder->framework_id == *framework) unknown.space = "";
      views.push_back(*std::move(folder));
    }
    unknown.suggestion = similar_service_text(views, name);
    return unknown;
  }
  if (spaces.size() > 1)
    return refuse("several namespaces have '" + name + "'; " + namespace_advice(spaces));
  mention_found_namespace(master, spaces.front());
  return named_in(master, spaces.front(), name);
}

Result<std::optional<services::ServiceStatus>> current_status(const MasterQuery& master,
                                                              const Flags& flags,
                                                              const std::string& space) {
  const std::string name = service_in_argument(flags);
  if (space.empty()) {
    const auto view = folder_link(state_folder_in(flags))->fetch_view(Detail::Full, "");
    TRY(view);
    return named_in(*view, name).status;
  }
  NamespaceClient client(master.copy(), space);
  const auto page = client.get(name);
  if (client.unknown()) return std::nullopt;
  TRY(page);
  return named_in(view_from(*page), name).status;
}

}  // namespace meseta::cli
