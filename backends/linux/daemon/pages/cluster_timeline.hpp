// ClusterTimeline is the page /timeline: the totals of the cluster over the last hour in which this
// master has led. A sample reads counters, and walks over no tasks and no agents.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <utility>
#include <vector>

#include "backends/linux/daemon/metrics/service_metrics.hpp"
#include "backends/linux/daemon/pages/removed_tasks.hpp"
#include "backends/linux/io/net/http_message.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "engine/master/master.hpp"

namespace meseta {

class ClusterTimeline : public std::enable_shared_from_this<ClusterTimeline> {
 public:
  static constexpr Duration kInterval = seconds(10);
  static constexpr Duration kKept = hours(1);

  // All references must outlive it.
  ClusterTimeline(const Master& master, const RemovedTasks& removed, const ServiceSource& source)
      : master_(master), removed_(removed), source_(source) {}

  // Takes a sample in each interval, for as long as it exists.
  void keep(Reactor& reactor);
  // The master must lead. The last sample is that of `now`.
  [[nodiscard]] HttpResponse page(const HttpRequest& request, const Subject& reader,
                                  Time now) const;

 private:
  struct Sample {
    Time at;
    std::int64_t cpus = 0;  // Thousandths of the total, as is
    std::int64_t mem = 0;   // this.
    std::uint64_t running = 0;
    std::uint64_t waiting = 0;
    std::vector<std::pair<ServiceSource::Space, std::uint64_t>> unplaced;  // Where there are any.
  };

  [[nodiscard]] Sample sample(Time now) const;

  const Master& master_;
  const RemovedTasks& removed_;
  const ServiceSource& source_;
  std::deque<Sample> samples_;
};

}  // namespace meseta
