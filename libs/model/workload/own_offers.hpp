// OwnOffers is the JobStarter that runs whole jobs inside offers that the framework never answers.
// See Terms::alone.
//
// The master would only offer the same resources to this framework again. So OwnOffers keeps the
// offered resources in an AgentBlocks. The queue takes resources from there when a job starts, and
// they are put back when the job ends.
//
// The framework still learns from the master when an agent is lost, because the master rescinds the
// agent's offer.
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
  [[nodiscard]] std::uint64_t inspect_capacity(const JobQueue::Job& job,
                                               std::vector<Seen>& seen) override;

  void on_queued() override { await_host(); }
  [[nodiscard]] bool catch_up(Calls& calls) override;
  void on_agent_failed(AgentId agent, Calls& calls) override;

  // Returns true if tasks have released resources since the last call.
  [[nodiscard]] bool take_released() { return std::exchange(released_, false); }

 private:
  void release(const Job& job, const JobPieces& ended, const JobPieces& rest, TaskState state,
               Calls& calls) override;
  void release_lost(const Job& job, const JobPieces::Piece& piece) override;

  void own(std::uint32_t agent, const Offer& offer, Calls& calls);
  void await_host();

  AgentBlocks blocks_;
  // For each agent class, the sorted numbers of the agents from which an offer is held.
  std::vector<std::vector<std::uint32_t>> agents_of_class_;
  bool released_ = false;
  bool awaits_host_ = false;
};

}  // namespace meseta
