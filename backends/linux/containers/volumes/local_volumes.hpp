// LocalVolumes is the VolumeStore for the agents in one process. It does its disk work in the
// background. It surveys the disks (volume_survey.hpp) at the start, after each change, and
// periodically.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "backends/linux/containers/volumes/volume_survey.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "engine/agent/agent.hpp"
#include "engine/ports/volume_store.hpp"

namespace meseta {

class LocalVolumes final : public VolumeStore {
 public:
  struct Listener {
    // Called when a volume has newly become missing or unknown.
    std::function<void(const SurveyedVolume&)> on_problem;
    // Called when the data of a volume could not be created or removed.
    std::function<void(const std::string& why)> on_failure;
  };

  // `reactor` must outlive this object, and must not run after this object has been destroyed.
  LocalVolumes(Reactor& reactor, Duration survey_interval, Listener listener)
      : reactor_(reactor), interval_(survey_interval), listener_(std::move(listener)) {}
  ~LocalVolumes() override { *stopped_ = true; }

  // Adds an agent that will start with the checkpointed `records`, and recovers the data of the
  // volumes in those records.
  void add_agent(NodeId node, const Agent& agent, const std::string& work,
                 const std::vector<Record>& records);
  void change(NodeId agent, const ApplyOperation& request) override;

  // Returns a survey that is ready to run for one agent. `agent` is the agent's index in the order
  // of the calls of add_agent().
  [[nodiscard]] VolumeSurvey survey_of(std::size_t agent) const;
  // Returns the number of volumes that were in `state` at the latest survey.
  [[nodiscard]] std::uint64_t count(SurveyedVolume::State state) const;
  [[nodiscard]] Reactor& reactor() const { return reactor_; }

 private:
  struct Member {
    NodeId node;
    const Agent* agent;
    std::string work;

    [[nodiscard]] std::set<std::string> folders() const;
    [[nodiscard]] VolumeSurvey survey(std::set<std::string> claimed) const;
  };

  [[nodiscard]] std::set<std::string> claimed(NodeId except = {}) const;
  void answer(NodeId agent, const Uuid& request, const Result<void>& result);
  void survey_at_intervals();
  void survey_soon();
  void survey();

  Reactor& reactor_;
  Duration interval_;
  Listener listener_;
  std::vector<Member> members_;
  std::vector<SurveyedVolume> surveyed_;
  bool surveying_ = false;
  // True if a change began or ended during the current survey, which must then be repeated.
  bool outdated_ = false;
  std::shared_ptr<std::atomic<bool>> stopped_ = std::make_shared<std::atomic<bool>>(false);
};

}  // namespace meseta
