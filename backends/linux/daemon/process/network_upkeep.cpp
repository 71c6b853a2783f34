#include "backends/linux/daemon/process/network_upkeep.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "backends/linux/containers/common/host_resolver.hpp"
#include "backends/linux/containers/common/network_folder.hpp"
#include "backends/linux/containers/containerizers/container_network.hpp"

namespace meseta {

void NetworkUpkeep::start(std::vector<std::string> works, bool has_cni) {
  work_folders_ = std::move(works);
  has_cni_ = has_cni;
  if (!work_folders_.empty()) check();
}

void NetworkUpkeep::check() {
  const auto stuck = std::make_shared<std::map<std::string, Retry>>();
  const auto resolver = std::make_shared<HostResolver>();
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General,
      [stuck, resolver, works = work_folders_, has_cni = has_cni_] {
        if (has_cni) *resolver = HostResolver::read();
        for (const std::string& work : works) {
          for (const std::string& folder : stuck_networks(work)) stuck->try_emplace(folder);
        }
      },
      [this, stuck, resolver] {
        const std::string servers = resolver->removed + " " + resolver->servers;
        if (std::exchange(name_servers_, servers) != servers && !resolver->removed.empty()) {
          log_.write(LogLevel::Warning, "name_servers_removed",
                     {{"removed", resolver->removed},
                      {"used", resolver->servers.empty() ? "none" : resolver->servers}});
        }
        std::erase_if(failed_removals_,
                      [&](const auto& one) { return !stuck->contains(one.first); });
        failed_removals_.merge(*stuck);
        remove_next();
      });
}

void NetworkUpkeep::remove_next() {
  const auto next =
      std::min_element(failed_removals_.begin(), failed_removals_.end(),
                       [](const auto& a, const auto& b) { return a.second.due < b.second.due; });
  if (next == failed_removals_.end() || next->second.due > reactor_.clock().now()) {
    return reactor_.after(kInterval, [this] { check(); });
  }
  const auto removed = std::make_shared<Result<void>>();
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General,
      [removed, folder = next->first] {
        *removed = disconnect_network({.network = {.folder = folder}});
      },
      [this, removed, next] {
        const std::string container = NetworkFolder(next->first).container();
        if (*removed) {
          log_.write(LogLevel::Info, "network_removed", {{"container", container}});
        } else {
          log_.write(LogLevel::Warning, "network_not_removed",
                     {{"container", container}, {"why", removed->error().message}});
        }
        Retry& retry = next->second;
        retry.wait = std::min(retry.wait + retry.wait, kRetryMax);
        retry.due = reactor_.clock().now() + retry.wait;
        check();
      });
}

}  // namespace meseta
