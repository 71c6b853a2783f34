// OwnOffers is the JobStarter that runs whole jobs in offers that it keeps: see Terms::alone.
//
// The master would only offer the same room to this framework again. So it keeps the room of its
// offers as AgentBlocks, from which the queue takes it, and returns it there when a job ends.
//
// It still learns from the master that an agent is lost: the offer of that agent is rescinded.
#pragma once

#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "model/workload/agent_blocks.hpp"
#include "model/workload/whole_jobs.hpp"

namespace meseta {

class JobRunner::OwnOffers final : public WholeJobs {
 public:
  OwnOffers(JobRunner& runner, const Terms::Delays& delays) : WholeJobs(runner, delays, Timing{}) {}

  void start(const Job& job, std::span<const JobQueue::Share> shares) override;
  void send_starts(Calls& /*calls*/) override {}

  [[nodiscard]] AgentBlocks* blocks() override { return &blocks_; }
  void hold(std::span<const Offer> offers, Calls& calls) override;
  void on_rescinded(std::uint32_t agent) override;
  [[nodiscard]] std::uint64_t look_at_room(const JobQueue::Job& job,
                                           std::vector<Seen>& seen) override;

  void on_queued() override { await_host(); }
  [[nodiscard]] bool catch_up(Calls& calls) override;
  void on_agent_failed(AgentId agent, Calls& calls) override;

  // Whether tasks have released room since the last call.
  [[nodiscard]] bool take_released() { return std::exchange(released_, false); }

 private:
  void release(const Job& job, const JobPieces& ended, const JobPieces& rest, TaskState state,
               Calls& calls) override;
  void release_lost(const Job& job, const JobPieces::Piece& piece) override;

  void own(std::uint32_t agent, const Offer& offer, Calls& calls);
  void await_host();

  AgentBlocks blocks_;
  std::vector<std::vector<std::uint32_t>> agents_of_class_;  // Sorted. Only those with an offer.
  bool released_ = false;
  bool awaits_host_ = false;
};

}  // namespace meseta
