// VolumeWalks measures how much data the volumes of services on one agent hold, by walking their
// folders. It also measures volumes whose instance is not running.
//
// A walk costs as much as du(1). So only one volume is walked at a time, and all walks together
// take at most 1 % of the time.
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
  // `work` is the agent's folder. The reactor must not run after this object is destroyed.
  VolumeWalks(Reactor& reactor, std::string work) : reactor_(reactor), work_(std::move(work)) {}

  // Updates the list of volumes from `total`, the agent's resources, and starts a walk if one is
  // due.
  void update(const Resources& total);
  [[nodiscard]] std::vector<VolumeUse> known() const;
  // Returns true if the result of known() has changed since the last call of this function.
  [[nodiscard]] bool take_changed() { return std::exchange(changed_, false); }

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
  std::map<std::string, Volume> volumes_;  // The volumes, keyed by the path of their folder.
  bool walking_ = false;
  bool changed_ = false;
};

}  // namespace meseta
