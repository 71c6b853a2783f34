// ClusterTimeline provides the page /timeline, which shows the cluster's totals over the last hour,
// for the times at which this master was the leader. Taking a sample is cheap, because it reads
// counters and does not iterate over tasks or agents.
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
  static constexpr Duration kRetention = hours(1);

  // All reference arguments must outlive this object.
  ClusterTimeline(const Master& master, const RemovedTasks& removed, const ServiceSource& source)
      : master_(master), removed_(removed), source_(source) {}

  // Takes a sample now, and then once every kInterval for as long as this object exists.
  void start_sampling(Reactor& reactor);
  // Returns the page, with an additional last sample that is taken at `now`. The master must be the
  // leader.
  [[nodiscard]] HttpResponse page(const HttpRequest& request, const Subject& reader,
                                  Time now) const;

 private:
  struct Sample {
    Time at;
    std::int64_t cpus = 0;  // The allocated CPUs, in thousandths of the cluster's total.
    std::int64_t mem = 0;   // The allocated memory, in thousandths of the cluster's total.
    std::uint64_t running = 0;
    std::uint64_t waiting = 0;
    // The number of instances that wait for an agent, for each namespace that has any.
    std::vector<std::pair<ServiceSource::Space, std::uint64_t>> unplaced;
  };

  [[nodiscard]] Sample sample(Time now) const;

  const Master& master_;
  const RemovedTasks& removed_;
  const ServiceSource& source_;
  std::deque<Sample> samples_;
};

}  // namespace meseta
