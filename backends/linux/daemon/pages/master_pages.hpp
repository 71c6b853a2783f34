// MasterPages are the pages of a master, as JSON.
//
//     /state              the master, its agents and its frameworks   ?part=
//     /slaves             agents                                      ?slave_id=&agent=
//     /frameworks         with their present and completed tasks      ?framework_id=&task_limit=
//     /tasks              the newest first  ?framework_id=&task_id=&limit=100&offset=0&order=asc
//                         &details=true, and those of task_filter.hpp
//     /roles              with their weights, quotas and frameworks
//     /state-summary      agents and frameworks, with the number of tasks in each state
//     /summary            sums and short lists     ?show=totals,slaves,frameworks,services
//     /metrics/snapshot   counters and gauges, with the names of Mesos
//     /metrics            the same for Prometheus
//     /timeline           totals over the last hour                   ?since=
//     /readyz             whether it is the leader or knows the leader
//     /leaderz            whether it is the leader
//     /redirect           redirects to the leading master
//
// Pages and fields have the names that Mesos tools expect. Objects that the reader may not see are
// left out.
//
// Pages are written in parts, as fast as the client reads them, while the engine keeps running; see
// page_writer.hpp. For the pages from /state to /summary, at most kPagesMax answers can be in
// progress at the same time. In a large cluster, readers with the same permissions share these
// answers; see shared_answers.hpp.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "backends/linux/daemon/metrics/master_counters.hpp"
#include "backends/linux/daemon/metrics/service_metrics.hpp"
#include "backends/linux/daemon/pages/daemon_info.hpp"
#include "backends/linux/daemon/pages/master_history.hpp"
#include "backends/linux/daemon/pages/page_writer.hpp"
#include "backends/linux/daemon/pages/shared_answers.hpp"
#include "backends/linux/io/net/http_message.hpp"

namespace meseta {

class ClusterTimeline;
class Reactor;

class MasterPages {
 public:
  static constexpr std::size_t kPagesMax = 64;
  static constexpr Duration kStallTimeout = seconds(1);
  // Answers are shared between readers if the cluster has at least this many agents and tasks in
  // total. In a smaller cluster a page is cheap, so each reader gets the very latest state.
  static constexpr std::size_t kShareThreshold = 1'000;

  // The caller must attach master_history() to the event loop as an observer of the master. Every
  // observed event is also passed on to `next`.
  MasterPages(const Master& master, const Clock& clock, DaemonInfo info, Observer& next)
      : MasterPages(master, clock, std::move(info), next, clock) {}
  // `clock` measures the time spent on writing pages. `loop_clock` is the event loop's clock, which
  // gives the times that the pages show.
  MasterPages(const Master& master, const Clock& clock, DaemonInfo info, Observer& next,
              const Clock& loop_clock)
      : master_(master),
        clock_(clock),
        loop_clock_(loop_clock),
        since_(loop_clock.now()),
        info_(std::move(info)),
        counters_(master, loop_clock, next),
        master_history_(master, counters_,
                        [this](const StatusUpdate& end) { counters_.task_ended(end); }) {}

  // Returns the response for the page at `path`, or nullopt if the master has no such page.
  [[nodiscard]] std::optional<HttpResponse> get(std::string_view path, const HttpRequest& request,
                                                const Subject& reader);

  [[nodiscard]] MasterHistory& master_history() { return master_history_; }
  // Starts sampling for /timeline. `source` provides the services that the timeline and the metrics
  // include.
  void start_timeline(Reactor& reactor, ServiceSource source);

 private:
  struct OpenPage {
    // The page's writer. Null if the page was aborted to free its slot for another page.
    std::shared_ptr<PageWriter> writer;
    Time read;  // The time at which the reader last asked for a part of the page.
  };

  // Returns true if one more page can be written. At the limit, it aborts a page whose reader has
  // stalled for at least kStallTimeout, and returns false if there is no such page.
  [[nodiscard]] bool make_room();
  [[nodiscard]] HttpResponse unshared_page(std::string_view path, const HttpRequest& request,
                                           const Subject& reader);
  [[nodiscard]] HttpResponse shared_page(std::string_view path, const HttpRequest& request,
                                         const Subject& reader);
  void add_steps(std::string_view path, const Page& page) const;
  void write_master(const Page& page) const;
  void write_flags(const Page& page) const;
  void write_leader(JsonWriter& json) const;
  void write_master_info(std::string_view key, JsonWriter& json) const;

  const Master& master_;
  const Clock& clock_;
  const Clock& loop_clock_;
  Time since_;
  DaemonInfo info_;
  MasterCounters counters_;
  MasterHistory master_history_;
  SharedAnswers shared_{clock_, {}};
  std::vector<std::weak_ptr<OpenPage>> writers_;
  ServiceSource source_;
  std::shared_ptr<ClusterTimeline> timeline_;
};

}  // namespace meseta
