#include "cli/linux/services/found_namespace.hpp"

#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "backends/linux/io/coordination/master_finder.hpp"
#include "cli/flags/empty_variables.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/services/namespace_search.hpp"
#include "cli/linux/services/scheduler_client.hpp"
#include "engine/base/try.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

// The timeout for checking whether any master runs. It is short because the user may not intend to
// use a cluster at all.
constexpr const char* kFirstAnswerTimeout = "3s";
// The timeout for the hint about namespaces when a state folder is listed. It is very short because
// the listing needs no master, and is most useful when no master answers.
constexpr const char* kListHintTimeout = "500ms";

// Fails quickly if no master is running. A master that is in an election counts as running, and
// later requests wait for it with the usual timeout.
Result<void> check_a_master_runs(Flags flags) {
  TRY(flags.add(MasterQuery::timeout_flag(), kFirstAnswerTimeout, ""));
  const auto master = MasterQuery::of(flags);
  TRY(master);
  MasterFinder& finder = *master->finder();
  const auto leader = finder.leader(finder.options().timeout);
  if (!leader) return leader.error().electing ? Result<void>() : refuse(leader.error().message);
  // With several addresses or a store, the finder has already contacted the leader. It returns a
  // single address without checking it.
  if (finder.has_other_masters()) return {};
  TRY(finder.client(*leader).ask({.method = "GET", .path = "/health"}));
  return {};
}

Result<std::vector<VisibleNamespace>> visible_namespaces(const Flags& flags, bool changes) {
  if (changes) TRY(check_empty_master(flags));
  TRY(check_a_master_runs(flags));
  const auto master = MasterQuery::of(flags);
  TRY(master);
  const auto views = all_namespaces(*master, Detail::Brief);
  TRY(views);
  std::vector<VisibleNamespace> visible;
  for (const ServicesView& view : *views) {
    visible.push_back({.name = view.space});
    for (const auto& service : view.services) visible.back().services.push_back(service.name);
  }
  return visible;
}

NamespaceSearch search_at(const MasterQuery& master, const Flags& flags,
                          const SoughtScheduler& sought) {
  return {.folder = state_path_in(flags).value_or(""),
          .masters = master.finder()->display_text(),
          .visible = visible_namespaces(flags, sought.changes),
          .services = sought.services,
          .removes = sought.removes};
}

bool folder_lacks(const StateFolder& folder, const std::vector<std::string>& names) {
  if (names.empty()) return true;
  const auto stored = folder.load();
  return stored && std::none_of(stored->state.services.begin(), stored->state.services.end(),
                                [&](const services::Service& service) {
                                  return std::count(names.begin(), names.end(), service.name) > 0;
                                });
}

}  // namespace

bool default_folder_is_unused(const Flags& flags) {
  const auto path = state_path_in(flags);
  if (is_folder_given(flags)) return false;
  if (!path) return true;
  const auto folder = StateFolder::open(*path);
  // Only a folder that does not exist counts as unused. A folder that cannot be read may have
  // services, so its error must reach the user.
  if (!folder) return access(path->c_str(), F_OK) != 0 && errno == ENOENT;
  const auto report = folder->report();
  if (!report || !report->services.empty() || folder->has_scheduler()) return false;
  const auto stored = folder->load();
  return stored && stored->framework.id.empty() && stored->state.services.empty();
}

Result<NamespaceClient> find_namespace(const Flags& flags, const SoughtScheduler& sought) {
  auto master = MasterQuery::of(flags);
  if (!master) {
    const auto folder = state_path_in(flags);
    TRY(folder);
    return refuse("there are no services in " + *folder +
                  ", and no master can be queried: " + master.error().message);
  }
  const auto space = pick_namespace(search_at(*master, flags, sought));
  TRY(space);
  mention_found_namespace(*master, *space);
  return NamespaceClient(*std::move(master), *space);
}

std::optional<NamespaceClient> find_other_namespace(const Flags& flags,
                                                    const SoughtScheduler& sought) {
  const auto folder = state_folder_in(flags);
  if (is_folder_given(flags) || !folder || !folder_lacks(*folder, sought.services))
    return std::nullopt;
  auto master = MasterQuery::of(flags);
  const auto report = folder->report();
  // Search only the folder's own cluster. MESETA_MASTER must not redirect a command that is meant
  // for the folder to another cluster.
  if (!master || !report ||
      !share_a_master(report->framework.masters, master->finder()->display_text()))
    return std::nullopt;
  Flags asking = flags;
  if (sought.services.empty() && !asking.add(MasterQuery::timeout_flag(), kListHintTimeout, ""))
    return std::nullopt;
  const OtherNamespaces others = other_namespaces(search_at(*master, asking, sought));
  if (!others.hint.empty()) complain(without_controls(others.hint));
  if (others.chosen.empty()) return std::nullopt;
  mention_found_namespace(*master, others.chosen);
  return NamespaceClient(*std::move(master), others.chosen);
}

void mention_found_namespace(const MasterQuery& master, const std::string& space) {
  complain(
      without_controls("using the namespace " + space + " at " + master.finder()->display_text()));
}

}  // namespace meseta::cli
