// A ChangeGoal is the state that services must reach after a change, such as `meseta up`, has been
// stored. Given the current status of the services, it decides whether the change is complete, has
// failed, or was superseded by another change.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cli/linux/services/services_view.hpp"
#include "services/change.hpp"

namespace meseta::cli {

struct ChangeEnd {
  bool complete = false;
  std::string message;  // The message for the user. It can be empty if the change is complete.

  [[nodiscard]] static ChangeEnd superseded(const std::string& service, const std::string& how);
};

class ChangeGoal {
 public:
  ChangeGoal(const services::Change& change, const std::vector<services::ChangeEffect>& effects);

  // Returns how the change has ended according to `view`, or nullopt if it is still in progress.
  [[nodiscard]] std::optional<ChangeEnd> evaluate(const ServicesView& view);
  [[nodiscard]] std::vector<const services::ServiceStatus*> subjects_in(
      const ServicesView& view) const;
  // Returns true if the target version of some service was not known and was taken from the first
  // view. That version could then come from a different change.
  [[nodiscard]] bool assumes_versions() const { return assumes_versions_; }

 private:
  struct Target {
    // The version that the service must reach, or 0 if it is not known yet.
    std::uint32_t version = 0;
    std::optional<std::uint32_t> instances;
    bool scheduled = false;
    bool follows_scheduled = false;  // True if this job runs after a job that has a schedule.
  };

  [[nodiscard]] std::optional<ChangeEnd> evaluate_removal(const ServicesView& view) const;
  // Describes how another change has moved `service` away from `aim`, such as `was scaled to 3`.
  // Returns an empty string if it has not.
  [[nodiscard]] std::string deviation(const services::ServiceStatus* service, Target& aim);
  [[nodiscard]] bool has_failed(const services::ServiceStatus& service) const;

  services::Change::Kind kind_;
  std::map<std::string, Target> targets_;
  bool assumes_versions_ = false;
};

}  // namespace meseta::cli
