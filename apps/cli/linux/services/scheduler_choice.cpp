#include "cli/linux/services/scheduler_choice.hpp"

#include <algorithm>

#include "cli/flags/empty_variables.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/flags/login_source.hpp"
#include "cli/linux/options/master_flag.hpp"
#include "cli/linux/services/found_namespace.hpp"
#include "cli/linux/services/handover_mark.hpp"
#include "cli/linux/services/namespace_search.hpp"
#include "cli/linux/services/scheduler_client.hpp"
#include "engine/base/try.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

using ChosenLink = Result<std::unique_ptr<SchedulerLink>>;

bool is_typed(const Flags& flags, const std::string& name) {
  return flags.has(name) && flags.source(name).empty();
}

bool names_masters(const Flags& flags) {
  return is_typed(flags, "master") || (is_typed(flags, "config") && flags.has("master"));
}

bool names_folder(const Flags& flags) { return flags.has("state-dir") || flags.has("framework"); }

// Returns true if a login is in use and no state folder is named. Commands then work on the login's
// cluster and ignore the default state folder.
bool follows_login(const Flags& flags) {
  return !login_in(flags).empty() && !names_folder(flags) && !is_folder_given(flags);
}

std::string shown_masters(const Flags& flags) {
  return parse_master_flag(flags.get("master").value_or("")).value_or(MasterFlag()).shown;
}

Result<std::optional<HandoverMark>> mark_in(const Flags& flags) {
  const auto path = state_path_in(flags);
  return path ? read_handover_mark(*path) : std::nullopt;
}

// Returns a connection to the masters for a state folder that was handed over. The folder stays
// bound to the cluster in its mark, even if MESETA_MASTER names another cluster.
Result<MasterQuery> marked_masters(const Flags& flags, const HandoverMark& mark, bool has_file) {
  if (!flags.has("master")) return MasterQuery::of(flags, mark.masters);
  if (names_masters(flags) || share_a_master(mark.masters, shown_masters(flags)))
    return MasterQuery::of(flags);
  const std::string conflict =
      without_controls("the services of the state folder use the master " + mark.masters +
                       ", but " + flags.source("master") + " is " + shown_masters(flags) +
                       "; to use another cluster, name it with --master or --namespace");
  if (has_file) return refuse(conflict);
  complain("warning: " + conflict);
  return MasterQuery::of(flags, mark.masters);
}

Result<StateFolder> folder_at_masters(const Flags& flags) {
  auto folder = state_folder_in(flags);
  TRY(folder);
  const auto report = folder->report();
  TRY(report);
  if (share_a_master(report->framework.masters, shown_masters(flags))) return folder;
  return refuse("--master: the services of " + folder->path() + " use the master " +
                report->framework.masters + ", not " + shown_masters(flags));
}

ChosenLink chosen_folder(const Flags& flags, const SoughtScheduler& sought) {
  for (const Flag& flag : MasterQuery::with_connection_flags({}).flags) {
    if (names_masters(flags) || !is_typed(flags, flag.name)) continue;
    return refuse("--" + flag.name +
                  " does not apply to a state folder; add --namespace or --master");
  }
  auto folder = names_masters(flags) ? folder_at_masters(flags) : state_folder_in(flags);
  TRY(folder);
  if (sought.changes) warn_of_other_master(flags, *folder);
  return folder_link(std::move(folder));
}

ChosenLink in_place_of_unused_folder(const Flags& flags, const SoughtScheduler& sought) {
  auto found = find_namespace(flags, sought);
  if (found) return namespace_link(*std::move(found));
  if (!sought.may_be_empty || !state_folder_in(flags)) return std::unexpected(found.error());
  complain(without_controls(found.error().message));
  return chosen_folder(flags, sought);
}

// Returns the error message for a command that selects a cluster but names neither a namespace nor
// a service.
std::string missing_namespace_text(const Flags& flags) {
  std::vector<std::string> names;
  for (const ServicesView& view :
       views_of_cluster(flags, Detail::Brief).value_or(std::vector<ServicesView>())) {
    if (!view.space.empty()) names.push_back(view.space);
  }
  return (follows_login(flags) ? "this command needs" : "--master needs") +
         std::string(" --namespace here; ") +
         (names.empty() ? "`meseta ps --master` lists the namespaces" : namespace_advice(names));
}

ChosenLink only_scheduler_of(const Flags& flags, const SoughtScheduler& sought) {
  const std::vector<std::string>& names = sought.services;
  if (names.empty()) return refuse(missing_namespace_text(flags));
  auto views = views_of_cluster(flags, Detail::Brief);
  TRY(views);
  std::erase_if(*views, [&](const ServicesView& view) {
    return std::none_of(names.begin(), names.end(), [&](const std::string& name) {
      return view.find(name) != nullptr || view.has_unknown_instance(name);
    });
  });
  const std::string quoted = "'" + join_texts(names, ",") + "'";
  if (views->empty()) {
    return refuse("unknown service " + quoted + "; see `meseta ps --master " +
                  shown_masters(flags) + "`");
  }
  if (views->size() > 1) {
    std::vector<std::string> choices;
    for (const ServicesView& view : *views) {
      choices.push_back(view.space.empty() ? "--state-dir " + state_path_in(flags).value_or("")
                                           : "--namespace " + view.space);
    }
    return refuse("several schedulers have " + quoted + "; add " + join_texts(choices, " or "));
  }
  if (views->front().space.empty()) return folder_link(state_folder_in(flags));
  auto master = MasterQuery::of(flags);
  TRY(master);
  if (sought.removes)
    return refuse(missing_name_text(master->finder()->display_text(), {views->front().space}));
  if (sought.changes) mention_found_namespace(*master, views->front().space);
  return namespace_link({*std::move(master), views->front().space});
}

}  // namespace

CommandLine with_scheduler_choice(CommandLine line) {
  line.flags.push_back(namespace_flag());
  return MasterQuery::with_connection_flags(with_state_folder(std::move(line)));
}

Result<std::string> default_namespace(const Flags& flags) {
  const auto named = namespace_in(flags);
  TRY(named);
  if (!named->name.empty()) return named->name;
  if (follows_login(flags)) {
    const std::string space = namespace_of_login(flags);
    return space.empty() ? "default" : space;
  }
  return mark_in(flags).value_or(std::nullopt).value_or(HandoverMark()).space;
}

std::string chosen_namespace(const Flags& flags) {
  const std::string named = namespace_in(flags).value_or(NamedNamespace()).name;
  return named.empty() ? namespace_of_login(flags) : named;
}

std::string namespace_of_login(const Flags& flags) {
  return follows_login(flags) ? login_text(login_in(flags), "namespace") : "";
}

Result<std::optional<NamespaceClient>> chosen_namespace(const Flags& flags,
                                                        const std::string& of_file) {
  const auto named = namespace_in(flags);
  TRY(named);
  if (!named->name.empty() && !of_file.empty() && named->name != of_file) {
    return refuse("the file has `namespace: " + of_file + "`, but " + named->source + " is " +
                  named->name + "; remove one, or add --set namespace=" + named->name);
  }
  std::string space = of_file.empty() ? named->name : of_file;
  if (space.empty()) space = namespace_of_login(flags);
  const auto read = follows_login(flags) ? std::nullopt : mark_in(flags);
  if (space.empty() || names_folder(flags)) TRY(read);
  const std::optional<HandoverMark> mark = read.value_or(std::nullopt);
  if (mark && (space.empty() || space == mark->space)) {
    auto master = named->name.empty()
                      ? marked_masters(flags, *mark, !of_file.empty())
                      : MasterQuery::of(flags, flags.get("master").value_or(mark->masters));
    TRY(master);
    return NamespaceClient(*std::move(master), mark->space);
  }
  if (space.empty()) return std::nullopt;
  for (const std::string name : {"state-dir", "framework", "detach", "standby", "leader-timeout"}) {
    if (!flags.has(name)) continue;
    return refuse("--" + name + " is for a scheduler with a state folder, but " +
                  (named->name.empty() ? "the file" : named->source) + " names the namespace " +
                  space + ", which the masters run; remove either the flag or the namespace");
  }
  auto master = MasterQuery::of(flags);
  TRY(master);
  return NamespaceClient(*std::move(master), space);
}

bool means_whole_cluster(const Flags& flags) {
  const auto named = namespace_in(flags);
  if (named && named->name.empty() && follows_login(flags))
    return namespace_of_login(flags).empty();
  return named && named->name.empty() && names_masters(flags) && !names_folder(flags);
}

ChosenLink chosen_scheduler(const Flags& flags, const SoughtScheduler& sought) {
  if (sought.file_namespace.empty() && means_whole_cluster(flags))
    return only_scheduler_of(flags, sought);
  auto client = chosen_namespace(flags, sought.file_namespace);
  TRY(client);
  std::optional<NamespaceClient>& space = *client;
  if (!space && default_folder_is_unused(flags)) return in_place_of_unused_folder(flags, sought);
  if (!space && (sought.lists_all || !sought.services.empty())) {
    if (auto other = find_other_namespace(flags, sought)) return namespace_link(*std::move(other));
  }
  if (!space) return chosen_folder(flags, sought);
  if (sought.changes) TRY(check_empty_master(flags));
  return namespace_link(*std::move(space));
}

Result<std::vector<ServicesView>> views_of_cluster(const Flags& flags, Detail detail) {
  const auto master = MasterQuery::of(flags);
  TRY(master);
  auto views = all_namespaces(*master, detail);
  // Skip a folder that was handed over, because its last report is out of date.
  if (mark_in(flags).value_or(std::nullopt)) return views;
  auto own = folder_link(folder_at_masters(flags))->fetch_view(detail, "");
  if (!own || own->services.empty()) return views;
  if (failed_as(views, ErrorKind::Unsupported)) views.emplace();
  if (views) views->push_back(*std::move(own));
  return views;
}

}  // namespace meseta::cli
