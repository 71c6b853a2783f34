// A ChangeGoal is what a stored change must bring about. It tells from each view whether the change
// is complete, has failed, or was overtaken by another one.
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
  std::string message;  // Can be empty if it is complete.

  [[nodiscard]] static ChangeEnd overtaken(const std::string& service, const std::string& how);
};

class ChangeGoal {
 public:
  ChangeGoal(const services::Change& change, const std::vector<services::ChangeEffect>& effects);

  // Nothing: it goes on.
  [[nodiscard]] std::optional<ChangeEnd> judge(const ServicesView& view);
  [[nodiscard]] std::vector<const services::ServiceStatus*> subjects_in(
      const ServicesView& view) const;
  // Some version is that of the first view, so another change may have made it.
  [[nodiscard]] bool assumes_versions() const { return assumes_versions_; }

 private:
  struct Aim {
    std::uint32_t version = 0;  // 0: not known yet.
    std::optional<std::uint32_t> instances;
    bool scheduled = false;
    bool follows = false;  // It runs after a job with a schedule.
  };

  [[nodiscard]] std::optional<ChangeEnd> judge_removal(const ServicesView& view) const;
  // What another change has done to it. Empty: nothing.
  [[nodiscard]] std::string deviation(const services::ServiceStatus* service, Aim& aim);
  [[nodiscard]] bool has_failed(const services::ServiceStatus& service) const;

  services::Change::Kind kind_;
  std::map<std::string, Aim> aims_;
  bool assumes_versions_ = false;
};

}  // namespace meseta::cli
