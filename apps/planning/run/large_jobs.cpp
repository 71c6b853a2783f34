#include "planning/run/large_jobs.hpp"

#include <string>
#include <utility>
#include <vector>

#include "engine/resources/text_cursor.hpp"
#include "model/components/workloads.hpp"
#include "model/workload/node_capacity.hpp"

namespace meseta::planning {

namespace {

class EmptyCluster {
 public:
  explicit EmptyCluster(const std::vector<AgentClass>& classes) : classes_(classes) {}

  bool can_fit(const TraceJob& job, std::uint32_t tasks) {
    Need need{job.cpus_milli, job.mem_mib * 1000, job.disk_mib * 1000, job.cards, job.card_milli};
    for (const std::string& model : job.models) need.models.emplace_back(model);
    std::uint64_t copies = 0;
    for (std::size_t i = 0; i < classes_.size() && copies < tasks; ++i) {
      if (i == capacities_.size())
        capacities_.push_back(total_capacity(agent_info(classes_[i]).resources));
      if (!need.accepts(Text(classes_[i].gpu_model))) continue;
      copies += std::uint64_t{capacities_[i].copies(need, tasks)} * classes_[i].count;
    }
    return copies >= tasks;
  }

 private:
  static NodeCapacity total_capacity(const Resources& resources) {
    return NodeCapacity::of(resources.to_unreserved());
  }

  const std::vector<AgentClass>& classes_;
  // The capacity of one agent of each class. Entries are added when a class is first examined.
  std::vector<NodeCapacity> capacities_;
};

}  // namespace

void mark_large_jobs(const Scenario& scenario, Census& census, Summary& summary) {
  EmptyCluster cluster(scenario.cluster);
  std::vector<const TraceJob*> large;
  std::uint32_t next = 0;
  for (const FrameworkSpec& spec : scenario.frameworks) {
    const std::uint32_t framework = std::exchange(next, next + spec.count);
    if (!spec.trace || spec.count == 0) continue;
    const bool apart = spec.trace->start == TraceLoad::Start::Apart;
    JobBook& book = census.jobs(framework);
    for (std::uint32_t i = 0; i < book.jobs().size(); ++i) {
      const JobBook::Job& job = book.jobs()[i];
      if (job.waiting == 0 || cluster.can_fit(*job.recorded, apart ? 1 : job.recorded->tasks))
        continue;
      book.set_too_large(i);
      large.push_back(job.recorded);
    }
  }
  if (large.empty()) return;
  summary.warnings.push_back(
      "jobs that do not fit into the empty cluster: " + std::to_string(large.size()) +
      ", such as " + quote_input(large[0]->name) +
      "; job_waiting and job_slowdown leave them out, and goals for these figures fail");
}

}  // namespace meseta::planning
