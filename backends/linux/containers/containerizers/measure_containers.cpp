#include "backends/linux/containers/containerizers/measure_containers.hpp"

#include <algorithm>
#include <atomic>
#include <fstream>
#include <utility>

#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/containerizers/process_usage.hpp"
#include "backends/linux/containers/isolators/network/network_meter.hpp"

namespace meseta {

namespace {

void read_restarts(const InitFolder& folder, ContainerUsage& usage) {
  std::ifstream file(folder.path() + init_protocol::kRestartsFile);
  std::uint32_t restarts = 0;
  std::uint32_t memory_kills = 0;
  if (!file) return;  // The file is missing if an earlier release has started the container.
  file >> std::noskipws >> restarts;
  file.ignore() >> memory_kills;
  usage.restarts = restarts;
  usage.memory_kills = memory_kills;
}

// Measurement measures a list of containers. Several threads call work() at the same time, and each
// repeatedly takes the next batch of containers.
class Measurement {
 public:
  static constexpr std::size_t kBatch = 16;
  // The maximum number of measuring threads. The other threads of the background queue stay free
  // for launches.
  static constexpr std::size_t kThreadsMax = 4;

  Measurement(std::shared_ptr<const Isolation> isolation,
              std::vector<std::optional<MeasuredContainer>> containers)
      : isolation_(std::move(isolation)),
        containers_(std::move(containers)),
        usages_(containers_.size()) {}

  void work() {
    for (std::size_t begin = 0; (begin = next_.fetch_add(kBatch)) < containers_.size();) {
      measure(begin, std::min(begin + kBatch, containers_.size()));
    }
  }

  // Returns the usages, after all threads have finished work(). Values that no cgroup provides are
  // computed from the container's processes.
  std::vector<std::optional<ContainerUsage>> finish() {
    for (std::size_t i = 0; i < usages_.size(); ++i) {
      if (usages_[i] && lacks_cgroups(*usages_[i])) {
        processes_->measure(containers_[i]->init, *usages_[i]);
      }
    }
    return std::move(usages_);
  }

 private:
  static bool lacks_cgroups(const ContainerUsage& usage) {
    return !usage.cpus_user_time_secs || !usage.mem_rss_bytes;
  }

  void measure(std::size_t begin, std::size_t end) {
    std::vector<std::string> paths;
    for (std::size_t i = begin; i < end; ++i) {
      paths.push_back(containers_[i] ? containers_[i]->network : "");
    }
    auto networks = measure_networks(paths);
    for (std::size_t i = begin; i < end; ++i) {
      if (!containers_[i]) continue;
      ContainerUsage& usage = usages_[i].emplace();
      usage.network = std::move(networks[i - begin]);
      ContainerPlan plan = containers_[i]->folder.plan();
      if (!containers_[i]->with_disks) {
        plan.volumes.clear();
        plan.disk_folder.clear();
      }
      if (usage.network) usage.network->shared = !plan.network.member.empty();
      isolation_->measure(plan, usage);
      if (plan.restarts) read_restarts(containers_[i]->folder, usage);
      if (lacks_cgroups(usage) && !reads_processes_.exchange(true)) {
        processes_ = ProcessUsage::read();
      }
    }
  }

  const std::shared_ptr<const Isolation> isolation_;
  const std::vector<std::optional<MeasuredContainer>> containers_;
  std::vector<std::optional<ContainerUsage>> usages_;
  std::atomic<std::size_t> next_ = 0;
  std::atomic<bool> reads_processes_ = false;
  std::optional<ProcessUsage> processes_;
};

}  // namespace

void measure_containers(Reactor& reactor, std::shared_ptr<const Isolation> isolation,
                        std::vector<std::optional<MeasuredContainer>> containers,
                        std::function<void(std::vector<std::optional<ContainerUsage>>)> done) {
  const std::size_t threads =
      std::min(containers.size() / Measurement::kBatch + 1, Measurement::kThreadsMax);
  const auto all = std::make_shared<Measurement>(std::move(isolation), std::move(containers));
  const auto working = std::make_shared<std::size_t>(threads);
  for (std::size_t i = 0; i < threads; ++i) {
    reactor.run_in_background(
        Reactor::BackgroundQueue::General, [all] { all->work(); },
        [all, working, done] {
          if (--*working == 0) done(all->finish());
        });
  }
}

}  // namespace meseta
