// A policy response is the answer to a PolicyQuery, or the JSON of the older endpoint for it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "api/scheduler.hpp"
#include "engine/event/policy_calls.hpp"

namespace meseta::api {

// The encoding of a `Response`. Absent: only its content, as the older endpoint has it.
using ResponseForm = std::optional<Encoding>;

struct RoleDescription {
  std::int64_t weight_milli = kWeightMilliDefault;
  std::vector<std::string> frameworks;
  Quantities allocated;  // All three are without its child roles.
  Quantities offered;
  Quantities reserved;
  bool listed = false;  // It has a weight, a quota or a framework that the client may see.
};

struct DrainingMachine {
  struct Answer {
    std::string framework;
    std::optional<bool> accepted;  // Absent if the framework has not answered.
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
