// A ServicesView is the status that one scheduler reports to a command. The scheduler belongs to a
// namespace or to a state folder.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/services/use/service_use.hpp"
#include "cli/linux/cluster/master_query.hpp"
#include "engine/base/error.hpp"
#include "services/status.hpp"
#include "text/json_writer.hpp"

namespace meseta::cli {

struct ServicesView {
  struct Unknown {
    std::string id;
    // The agent's id for an unknown instance, or the agent's hostname for an unknown volume.
    std::string agent;
  };

  std::string space;  // The name of the namespace, or empty for a state folder.
  std::string framework_id;
  bool listings_current = true;  // True if the listings are up to date.
  bool ending = false;      // True if the scheduler has no services left but has not ended yet.
  bool abandoned = false;   // True if no scheduler is running in the state folder.
  bool unanswered = false;  // True if no master answered. Only `problems` is set in that case.
  std::vector<std::string> problems;
  std::vector<Unknown> unknown_instances;
  std::vector<Unknown> unknown_volumes;
  std::vector<services::ServiceStatus> services;  // The status of each service, sorted by name.
  // The measured resource usage of each service, sorted by name. Only `meseta ps` requests it.
  std::vector<ServiceUse> use = {};
  // The reason why `use` could not be fetched, or empty if there was no error.
  std::string use_problem = {};

  // Returns the status of the service called `name`, or null if there is no such service.
  [[nodiscard]] const services::ServiceStatus* find(const std::string& name) const;
  [[nodiscard]] bool has_unknown_instance(const std::string& name) const;
};

// Says how much a view contains. A Full view also has each service's instances, versions and runs.
enum class Detail : std::uint8_t { Brief, Full };

[[nodiscard]] ServicesView view_from(Json space);
void write_view(const ServicesView& view, JsonWriter& json);
// Returns a view of each namespace that the caller is allowed to see.
[[nodiscard]] ErrorOr<std::vector<ServicesView>> all_namespaces(const MasterQuery& master,
                                                                Detail detail);

}  // namespace meseta::cli
