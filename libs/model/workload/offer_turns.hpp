// OfferTurns is the OfferCollector that holds offers only during the framework's turns. See
// TurnTaker.
//
// Between turns, it starts the jobs that fit into the offers that arrive, and declines the rest. If
// jobs still wait after a turn, it waits at least Options::refuse before the next turn, unless the
// queue changes.
//
// Under a quota limit, it sends a demand for what its tasks need. See Terms::limits.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "model/workload/requests.hpp"
#include "model/workload/turn_taker.hpp"

namespace meseta {

class JobRunner::OfferTurns final : public TurnTaker {
 public:
  OfferTurns(JobRunner& runner, bool limited);

  [[nodiscard]] Time act(Calls& calls) override;
  void on_session() override;
  void on_queued(const JobQueue::Job& job) override;
  void on_dequeued(const JobQueue::Job& job) override;

 private:
  bool decide(bool turn_ends, Calls& calls) override;
  void on_turn(bool revive, Calls& calls) override;
  Time on_pause(Pause pause, Calls& calls) override;

  void request(Calls& calls);

  // The runner's demands, with the priorities that `requests_` sends to the master.
  std::vector<Demand> shapes_;
  // The demand for the tasks of all waiting jobs. It is set only if there is a quota limit.
  std::optional<Requests> requests_;
  Time paused_until_{INT64_MIN};
};

}  // namespace meseta
