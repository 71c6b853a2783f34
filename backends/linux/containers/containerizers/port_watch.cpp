#include "backends/linux/containers/containerizers/port_watch.hpp"

#include <utility>

namespace meseta {

void PortWatch::add(int init, const InitFolder& folder, Report report) {
  if (!isolator_) return;
  watched_.insert_or_assign(init, Watched{.folder = folder, .report = std::move(report)});
  if (!scheduled_) schedule();
}

void PortWatch::schedule() {
  scheduled_ = !watched_.empty();
  if (scheduled_) reactor_.after(isolator_->options().interval, [this] { search(); });
}

// If a search fails, for example for lack of file descriptors, the error is ignored. The next
// search finds the same violations.
void PortWatch::search() {
  ListeningPorts::Containers containers;
  for (const auto& [init, watched] : watched_) containers.emplace(init, watched.folder);
  const auto found = std::make_shared<Result<ListeningPorts::Violations>>();
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General,
      [isolator = isolator_, containers = std::move(containers), found] {
        *found = isolator->find_violations(containers);
      },
      [this, found] {
        if (*found) report(**found);
        schedule();
      });
}

void PortWatch::report(const ListeningPorts::Violations& violations) {
  for (const auto& [init, violation] : violations) {
    const auto watched = watched_.find(init);
    if (watched == watched_.end() || watched->second.reported == violation.message) continue;
    watched->second.reported = violation.message;
    watched->second.report(violation, isolator_->options().enforced);
  }
}

}  // namespace meseta
