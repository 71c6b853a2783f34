// A UseSnapshot is the present use of all services, by the latest report of each agent. It never
// changes, so any thread may read it.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "backends/linux/services/use/use_report.hpp"

namespace meseta {

namespace services {
struct VolumeStatus;
}

class UseSnapshot {
 public:
  struct Service {
    std::vector<const ContainerUse*> containers;
    std::optional<UseFigures> total;
  };
  using Services = std::map<std::pair<FrameworkId, std::string_view>, Service>;
  using Volumes = std::multimap<std::string_view, const VolumeUse*>;  // By id.

  explicit UseSnapshot(std::vector<std::shared_ptr<const UseReport>> reports = {});

  [[nodiscard]] const Services& services() const { return services_; }
  [[nodiscard]] const Volumes& volumes() const { return volumes_; }
  // Null if it is not measured.
  [[nodiscard]] const Service* find(FrameworkId framework, std::string_view service) const;
  [[nodiscard]] const VolumeUse* find(const services::VolumeStatus& volume) const;

 private:
  std::vector<std::shared_ptr<const UseReport>> reports_;  // The others point into them.
  Services services_;
  Volumes volumes_;
};

}  // namespace meseta
