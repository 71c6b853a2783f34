// LocalVolumes is the VolumeStore of the agents in a process. It works on the disks in the
// background, and surveys them at the start, after each change and at intervals.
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
    std::function<void(const SurveyedVolume&)> troubled;  // It has become missing or unknown.
    std::function<void(const std::string& why)> failed;   // Data were not made or removed.
  };

  // The reactor must outlive this, and not run when this is gone.
  LocalVolumes(Reactor& reactor, Duration survey_interval, Listener listener)
      : reactor_(reactor), interval_(survey_interval), listener_(std::move(listener)) {}
  ~LocalVolumes() override { *stopped_ = true; }

  // Adds an agent that will boot with these records, and recovers the data of their volumes.
  void join(NodeId node, const Agent& agent, const std::string& work,
            const std::vector<Record>& records);
  void change(NodeId agent, const ApplyOperation& request) override;

  // `agent` counts in the order of join().
  [[nodiscard]] VolumeSurvey survey_of(std::size_t agent) const;
  // By the latest survey.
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
  bool outdated_ = false;  // A change has begun or ended during the present survey.
  std::shared_ptr<std::atomic<bool>> stopped_ = std::make_shared<std::atomic<bool>>(false);
};

}  // namespace meseta
