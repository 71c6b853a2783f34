#include "cli/linux/services/found_namespace.hpp"

#include <unistd.h>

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

// The user may have no cluster in mind, and must not wait long for a silent address.
constexpr const char* kFirstAnswerTimeout = "3s";

// A master that runs is then awaited as usual, also through an election.
Result<void> check_a_master_runs(Flags flags) {
  TRY(flags.add(MasterQuery::timeout_flag(), kFirstAnswerTimeout, ""));
  const auto master = MasterQuery::of(flags);
  TRY(master);
  MasterFinder& finder = *master->finder();
  const auto leader = finder.leader(finder.options().timeout);
  if (!leader) return leader.error().electing ? Result<void>() : refuse(leader.error().message);
  if (finder.has_choice()) return {};  // The finder probes all but a single address.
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

}  // namespace

bool default_folder_is_unused(const Flags& flags) {
  const auto path = state_path_in(flags);
  if (!path || is_folder_given(flags)) return false;
  const auto folder = StateFolder::open(*path);
  // A folder that cannot be read may have services, so its error must be shown.
  if (!folder) return access(path->c_str(), F_OK) != 0 && errno == ENOENT;
  const auto report = folder->report();
  if (!report || !report->services.empty() || folder->has_scheduler()) return false;
  const auto stored = folder->load();
  return stored && stored->framework.id.empty() && stored->state.services.empty();
}

Result<NamespaceClient> find_namespace(const Flags& flags, const SoughtScheduler& sought) {
  const std::string folder = state_path_in(flags).value_or("");
  auto master = MasterQuery::of(flags);
  if (!master) {
    return refuse("there are no services in " + folder +
                  ", and no master can be asked: " + master.error().message);
  }
  const auto space = pick_namespace({.folder = folder,
                                     .masters = master->finder()->shown(),
                                     .visible = visible_namespaces(flags, sought.changes),
                                     .services = sought.services,
                                     .removes = sought.removes});
  TRY(space);
  mention_found_namespace(*master, *space);
  return NamespaceClient(*std::move(master), *space);
}

void mention_found_namespace(const MasterQuery& master, const std::string& space) {
  complain(without_controls("using the namespace " + space + " at " + master.finder()->shown()));
}

}  // namespace meseta::cli
