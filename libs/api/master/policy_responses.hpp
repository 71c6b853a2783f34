// This file writes the responses to a PolicyQuery, either for the operator API or as the JSON of
// the equivalent older endpoint.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "api/scheduler.hpp"
#include "engine/event/policy_calls.hpp"

namespace meseta::api {

// The form of a response. With an Encoding, a complete `Response` message is written. With
// std::nullopt, only its content is written, as the JSON of the older endpoint.
using ResponseForm = std::optional<Encoding>;

struct RoleDescription {
  std::int64_t weight_milli = kWeightMilliDefault;
  std::vector<std::string> frameworks;
  // `allocated`, `offered` and `reserved` do not include the resources of child roles.
  Quantities allocated;
  Quantities offered;
  Quantities reserved;
  // True if the role is shown even when it has no allocated resources, for example because it has a
  // weight, a quota, or a framework that the client may see.
  bool always_listed = false;
};

struct DrainingMachine {
  struct Answer {
    std::string framework;
    // True if the framework accepted the inverse offer, false if it declined, and empty if it has
    // not answered.
    std::optional<bool> accepted;
    Time at;
  };
  Machine machine;
  std::vector<Answer> answers;
};

struct MasterDescription {
  const MasterAddress& address;
  Time started;
  Time elected;
};

[[nodiscard]] std::string roles_response(const std::map<Text, RoleDescription>& roles,
                                         ResponseForm form);
[[nodiscard]] std::string weights_response(const std::map<Text, std::int64_t>& weights_milli,
                                           ResponseForm form);
[[nodiscard]] std::string quota_response(const std::vector<QuotaConfig>& quotas, ResponseForm form);
[[nodiscard]] std::string master_response(const MasterDescription& master, ResponseForm form);
[[nodiscard]] std::string schedule_response(const std::vector<MaintenanceWindow>& windows,
                                            ResponseForm form);
[[nodiscard]] std::string maintenance_status_response(const std::vector<DrainingMachine>& draining,
                                                      const std::vector<Machine>& down,
                                                      ResponseForm form);

}  // namespace meseta::api
