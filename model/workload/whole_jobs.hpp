// JobRunner::Whole is what a runner knows of jobs whose tasks no agent sees, see Terms::whole.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <vector>

#include "model/workload/job_pieces.hpp"
#include "model/workload/job_runner.hpp"

namespace meseta {

struct JobRunner::Placed {
  std::uint32_t job = 0;
  JobPieces pieces;
  std::vector<Ref<TaskInfo>> tasks;  // Only one if they are joined.
};

struct JobRunner::Whole {
  struct Run {
    JobPieces pieces;  // Those that are still to end, in `state`.
    Time starts;
    Time ends = kTimeMax;
    TaskState state = TaskState::Finished;
    Time alarm = kTimeMax;  // When it releases the room of `next_tasks`.
    std::uint32_t next_tasks = UINT32_MAX;
    Duration step = {};  // Those of `step_tasks` more follow each time after this.
    std::uint32_t step_tasks = UINT32_MAX;
  };
  // Tasks whose computer has ended.
  struct Silent {
    std::uint32_t job = 0;
    JobPieces::Piece piece;
    bool started = true;
  };
  // Tasks that the master has preempted.
  struct Victims {
    std::uint32_t job = 0;
    End how;
    JobPieces pieces;         // Until they end.
    std::uint32_t ended = 0;  // Their number, from then until the framework would know it.
  };
  // An allotment has one part for each piece of its jobs.
  struct Asked {
    std::vector<Placed> jobs;
    std::set<std::uint32_t> failed;  // Agents whose computer has ended since.
  };

  std::map<std::uint32_t, Run> runs;                    // By job.
  std::set<std::uint32_t> down;                         // Agents, until they are met again.
  std::map<std::uint32_t, std::vector<Silent>> silent;  // By agent.
  std::map<AgentId, std::uint32_t> numbers;             // Of the agents that were met.
  std::vector<bool> met;                                // By agent.
  std::deque<Asked> asked;                              // Without an answer, in their order.
  std::multimap<Time, Victims> victims;                 // By the time of their next step.
};

}  // namespace meseta
