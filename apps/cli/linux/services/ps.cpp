// `meseta ps`, `meseta history` and `meseta data list` show all services and jobs, or one of them.
#include <algorithm>

#include "backends/linux/io/os/percent.hpp"
#include "backends/linux/io/store/held_framework.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/services/other_scheduler.hpp"
#include "cli/linux/services/scheduler_choice.hpp"
#include "cli/linux/services/service_tables.hpp"
#include "cli/linux/services/services.hpp"
#include "cli/linux/services/use_tables.hpp"
#include "cli/linux/services/warning_lines.hpp"
#include "engine/base/try.hpp"
#include "services/instance.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

enum class ServiceTable : std::uint8_t { Services, History, Data };

// Adds the measured resource usage to `views`. A failure to get the usage is an error only with
// --advise, because the other output is useful without it.
Result<std::vector<ServicesView>> with_use(std::vector<ServicesView> views, const Flags& flags,
                                           const Result<MasterQuery>& masters, Detail detail) {
  const bool advises = flags.has("advise");
  const auto added = masters.and_then([&](const MasterQuery& found) {
    return add_use_to(views, found, flags.argument(), advises ? Detail::Brief : detail);
  });
  for (ServicesView& view : views) {
    note_oversized_volumes(view);
    if (added || view.services.empty()) continue;
    if (advises) return std::unexpected(added.error());
    view.use_problem = added.error().message;
  }
  return views;
}

bool has_volumes(const ServicesView& view) {
  return std::ranges::any_of(view.services, [](const auto& one) { return !one.volumes.empty(); });
}

Result<std::vector<ServicesView>> views_to_show(const Flags& flags, ServiceTable table,
                                                bool of_cluster) {
  const std::string& name = flags.argument();
  const bool is_ps = table == ServiceTable::Services;
  const Detail detail = flags.has("json") || !name.empty() || (is_ps && flags.has("advise"))
                            ? Detail::Full
                            : Detail::Brief;
  const auto needs_use = [&](const std::vector<ServicesView>& views) {
    return is_ps && (detail == Detail::Full || std::ranges::any_of(views, has_volumes));
  };
  if (of_cluster) {
    auto views = views_of_cluster(flags, detail);
    if (!views || !needs_use(*views)) return views;
    return with_use(*std::move(views), flags, MasterQuery::of(flags), detail);
  }
  SoughtScheduler sought{.may_be_empty = name.empty(),
                         .lists_all = name.empty() && !flags.has("json")};
  if (!name.empty()) sought.services.push_back(name);
  const auto link = chosen_scheduler(flags, sought);
  TRY(link);
  auto view = (*link)->fetch_view(detail, name);
  TRY(view);
  std::vector<ServicesView> views;
  views.push_back(*std::move(view));
  if (!needs_use(views)) return views;
  return with_use(std::move(views), flags, (*link)->masters(flags), detail);
}

std::string views_json(const std::vector<ServicesView>& views, bool of_cluster) {
  std::string text;
  JsonWriter json(text);
  if (of_cluster) {
    json.open_object();
    json.key("namespaces").open_array();
    for (const ServicesView& view : views) write_view(view, json);
    json.close();
    json.close();
  } else {
    write_view(views.front(), json);
  }
  return shown_json(text + "\n");
}

// Prints a note if a scheduler with a state folder runs services in the cluster, so that an empty
// list does not suggest that nothing runs.
void mention_other_scheduler(const Flags& flags) {
  const auto master = MasterQuery::of(flags);
  const std::string other = master ? other_scheduler(*master, services::kFrameworkName) : "";
  if (!other.empty()) complain(other);
}

// Returns a warning if `framework`, a disconnected framework from the /frameworks page, has
// instances that were launched from a state folder. Otherwise returns an empty string.
std::string unwatched_instances_text(Json framework) {
  const auto has_timeout = [&](Duration timeout) {
    return static_cast<std::int64_t>(number_in(framework, "failover_timeout")) ==
           timeout / seconds(1);
  };
  const bool held = has_timeout(kHeldFailoverTimeout);
  if (!held && !has_timeout(services::kFailoverTimeout)) return "";
  if (!is_set(framework, "checkpoint") || !text_in(framework, "webui_url").empty()) return "";
  const std::vector<Json> tasks = list_in(framework, "tasks");
  if (tasks.empty() || services::launch_number_of(Text(text_in(tasks.front(), "id"))) == 0)
    return "";
  return "the framework '" + text_in(framework, "name") + "' has instances such as " +
         text_in(tasks.front(), "id") + ", but no scheduler; " +
         (held ? "they keep running, because the registry was lost or restored"
               : "they are killed after 7 days without one") +
         ". Run `meseta up` in its state folder. If that folder is lost or was handed over, stop "
         "the instances with `meseta teardown " +
         text_in(framework, "id") + "`, and run `meseta up` with their files";
}

// Prints a warning for each disconnected framework that still has instances, and returns true if
// there was any. Such a framework appears instead of a namespace if the registry has no record of a
// handover.
bool mention_unwatched_instances(MasterQuery master, const std::vector<ServicesView>& shown) {
  const auto all = master.summary("frameworks", "/state-summary");
  if (!all) return false;
  std::vector<std::string> ids;
  for (const Json one : list_in(*all, "frameworks")) {
    const std::string id = text_in(one, "id");
    const auto is_it = [&](const ServicesView& view) { return view.framework_id == id; };
    if (!is_set(one, "connected") && std::none_of(shown.begin(), shown.end(), is_it))
      ids.push_back(id);
  }
  bool found = false;
  for (const std::string& id : ids) {
    const auto page = master.get("/frameworks", "task_limit=1&framework_id=" + percent_encoded(id));
    if (!page) break;
    for (const Json framework : list_in(*page, "frameworks")) {
      const std::string text = unwatched_instances_text(framework);
      if (text.empty()) continue;
      complain(without_controls(text));
      found = true;
    }
  }
  return found;
}

Result<std::string> ps_text(const Flags& flags, ServiceTable table) {
  const bool of_all = flags.argument().empty();
  const bool of_cluster = of_all && means_whole_cluster(flags);
  const auto views = views_to_show(flags, table, of_cluster);
  TRY(views);
  const bool advises = table == ServiceTable::Services && flags.has("advise");
  if (flags.has("json")) return advises ? advice_json(*views) : views_json(*views, of_cluster);
  if (of_cluster) {
    const auto master = MasterQuery::of(flags);
    TRY(master);
    if (!mention_unwatched_instances(master->copy(), *views) && views->empty())
      mention_other_scheduler(flags);
  } else if (!views->front().space.empty() && views->front().framework_id.empty()) {
    if (auto client = chosen_namespace(flags, "").value_or(std::nullopt))
      mention_unwatched_instances(client->master().copy(), {});
  }
  for (const ServicesView& view : *views) {
    const std::string prefix = of_cluster && !view.space.empty() ? view.space + ": " : "";
    for (const std::string& problem : view.problems) complain(without_controls(prefix + problem));
    if (!of_all || advises || table != ServiceTable::Services) continue;
    std::vector<const services::ServiceStatus*> all;
    all.reserve(view.services.size());
    for (const services::ServiceStatus& one : view.services) all.push_back(&one);
    for (const std::string& line : WarningLines().next(all))
      complain(without_controls(prefix + line));
  }
  if (advises) return advice_text(*views, of_cluster);
  if (table == ServiceTable::Data) return data_table(*views, of_cluster);
  if (of_all) return services_table(*views, of_cluster);
  const services::ServiceStatus* const service = views->front().find(flags.argument());
  if (service == nullptr)
    return refuse("the master's response does not include '" + flags.argument() + "'");
  if (table == ServiceTable::History) return history_table(*service);
  return instances_table(*service) + use_table(views->front(), *service) + detail_tables(*service);
}

template <ServiceTable Table>
Command table_command(CommandLine line) {
  line.flags.push_back(
      {.name = "json",
       .help = "Print JSON, with instances, volumes, and the latest versions and runs."});
  static const CommandLine kLine = with_scheduler_choice(std::move(line));
  return {Purpose::Services, &kLine, [](const Flags& flags) {
            const auto text = ps_text(flags, Table);
            return text ? print_out(*text, Met) : bad_input(without_controls(text.error().message));
          }};
}

}  // namespace

Command ps_command() {
  return table_command<ServiceTable::Services>(
      {.command = "ps",
       .argument = "SERVICE",
       .argument_optional = true,
       .summary = "List the services and jobs, or show one of them in detail.",
       .about = "Without a namespace or a login, the command lists the services in the state "
                "folder. If the default folder has no services and only one namespace is visible "
                "to you, it uses that namespace. A SERVICE that is not in the default folder is "
                "looked up in the namespaces. With --master or a login, it lists all namespaces "
                "visible to you, unless you or your login specify one.",
       .flags = {{.name = "advise",
                  .help = "List the CPU and memory requests that are far above, or too close to, "
                          "the usage in the last day."}}});
}

Command history_command() {
  return table_command<ServiceTable::History>(
      {.command = "history",
       .argument = "SERVICE",
       .summary = "List the latest versions of a service.",
       .about = "A star marks the current version. `meseta rollback SERVICE --to N` returns to "
                "another version."});
}

Command data_command() {
  return table_command<ServiceTable::Data>(
      {.command = "data",
       .argument = "SERVICE",
       .argument_optional = true,
       .summary = "List the data volumes of services.",
       .about = "To list the volumes of one service: meseta data list SERVICE"});
}

}  // namespace meseta::cli
