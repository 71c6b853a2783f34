// VolumeWalks are how one agent knows the fill of the volumes of services, also of those whose
// instance does not run.
//
// A walk costs as much as du(1). So one volume is walked at a time, and all together for a
// hundredth of the time at most.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/io/reactor/reactor.hpp"
#include "backends/linux/services/use/use_report.hpp"

namespace meseta {

class VolumeWalks {
 public:
  // The reactor must not run when this is gone. `work` is the agent's folder.
  VolumeWalks(Reactor& reactor, std::string work) : reactor_(reactor), work_(std::move(work)) {}

  // Begins a walk if one is due. `total`: the resources of the agent.
  void follow(const Resources& total);
  [[nodiscard]] std::vector<VolumeUse> known() const;
  // Whether known() has changed since the last call.
  [[nodiscard]] bool take_news() { return std::exchange(news_, false); }

 private:
  struct Volume {
    std::string id;
    Time found;
    Time due;
    UseFigures::Number used = {};
  };

  void walk(const std::string& folder);

  Reactor& reactor_;
  std::string work_;
  std::map<std::string, Volume> volumes_;  // By folder.
  bool walking_ = false;
  bool news_ = false;
};

}  // namespace meseta
