// A UseSnapshot holds the current resource use of all services, according to the latest report of
// each agent. It is immutable, so any thread may read it.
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
  // The measured volumes, keyed by volume id.
  using Volumes = std::multimap<std::string_view, const VolumeUse*>;

  explicit UseSnapshot(std::vector<std::shared_ptr<const UseReport>> reports = {});

  [[nodiscard]] const Services& services() const { return services_; }
  [[nodiscard]] const Volumes& volumes() const { return volumes_; }
  // The find() functions return the use of a service or a volume, or null if it has not been
  // measured.
  [[nodiscard]] const Service* find(FrameworkId framework, std::string_view service) const;
  [[nodiscard]] const VolumeUse* find(const services::VolumeStatus& volume) const;

 private:
  // The reports are kept alive because `services_` and `volumes_` point into them.
  std::vector<std::shared_ptr<const UseReport>> reports_;
  Services services_;
  Volumes volumes_;
};

}  // namespace meseta
