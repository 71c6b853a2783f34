// A JobRecord is how far the present run of a job has come, and how its past runs have ended.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "engine/base/time.hpp"
#include "services/visit_all.hpp"

namespace meseta::services {

// Times of a schedule that had no run are a JobRun too: `instances` of them, from `began` to
// `ended`.
struct JobRun {
  std::uint32_t number = 0;  // Counted from 1. 0: the run was missed.
  std::uint32_t version = 0;
  Time began;  // By the wall clock.
  Time ended = kTimeMax;
  std::uint32_t instances = 0;
  std::uint32_t finished = 0;
  std::string failure;  // Empty if it has not failed.

  [[nodiscard]] bool missed() const { return number == 0; }

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.number, self.version, self.began, self.ended, self.instances, self.finished,
              self.failure);
  }
};

struct JobRecord {
  static constexpr std::uint32_t kFinished = UINT32_MAX;
  static constexpr std::uint32_t kFailed = UINT32_MAX - 1;  // It has used up its retries.

  std::vector<JobRun> runs;  // The latest ones, the oldest first, the missed ones before all.
  std::vector<std::uint32_t> failures;  // Of each index in the latest run, or one of the above.
  bool follows = false;                 // See dependency_graph.hpp.
  bool unrun = false;                   // It is Done only because its first time has not come.
  std::map<std::string, std::uint32_t>
      lost;  // Tasks that are gone for no known reason: their indexes.

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.runs, self.failures, self.follows, self.unrun);
  }
};

}  // namespace meseta::services
