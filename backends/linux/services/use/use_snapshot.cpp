#include "backends/linux/services/use/use_snapshot.hpp"

#include "services/status.hpp"

namespace meseta {

UseSnapshot::UseSnapshot(std::vector<std::shared_ptr<const UseReport>> reports)
    : reports_(std::move(reports)) {
  for (const auto& report : reports_) {
    for (const ContainerUse& one : report->containers) {
      const std::string_view task = one.task;
      Service& service = services_[{one.framework, task.substr(0, task.find('.'))}];
      service.containers.push_back(&one);
      add_use(one.figures, service.total);
    }
    for (const VolumeUse& one : report->volumes) volumes_.emplace(one.id, &one);
  }
}

const UseSnapshot::Service* UseSnapshot::find(FrameworkId framework,
                                              std::string_view service) const {
  const auto found = services_.find({framework, service});
  return found == services_.end() ? nullptr : &found->second;
}

const VolumeUse* UseSnapshot::find(const services::VolumeStatus& volume) const {
  for (auto [next, end] = volumes_.equal_range(volume.id); next != end; ++next) {
    if (next->second->hostname == volume.hostname) return next->second;
  }
  return nullptr;
}

}  // namespace meseta
