// OfferTurns is the OfferCollector that holds offers only in its turns: see TurnTaker.
//
// Between turns it starts the jobs that fit into what it is offered, and declines the rest. After a
// turn in vain it waits at least Options::refuse for the next, unless the queue changes.
//
// Under a quota limit it asks for what its tasks need: see Terms::limits.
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

  std::vector<Demand> shapes_;        // The demands as `requests_` asks for them.
  std::optional<Requests> requests_;  // For all waiting jobs. No value without a limit.
  Time rests_until_{INT64_MIN};
};

}  // namespace meseta
