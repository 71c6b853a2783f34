#include "planning/import/history_reader.hpp"

#include <utility>

#include "engine/base/try.hpp"

namespace meseta::planning {

Result<SourceSystem> HistoryReader::add(std::string_view content, const std::string& source) {
  if (is_usage_file(content)) {
    TRY(read_usage_files(content, source, usage_));
    return SourceSystem::Mesos;
  }
  if (!is_sacct(content)) return SourceSystem::Unknown;
  TRY(sacct_.add(content, source));
  return SourceSystem::Slurm;
}

void HistoryReader::finish(SlurmCluster& slurm, ClusterSnapshot& into) {
  if (into.has_task_list)
    into.add_remark("left out the present tasks, as the recorded ones are replayed");
  into.frameworks.clear();
  into.has_task_list = into.replays = true;
  if (usage_.empty()) return slurm.replay(sacct_);
  const auto record = merge_usage_files(std::move(usage_));
  record ? add_usage_record(*record, into) : into.fail(record.error().message);
}

}  // namespace meseta::planning
