// A ServicesView is what a command sees of one scheduler: that of a namespace, or of a folder.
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
    std::string agent;  // The id for an instance, the hostname for a volume.
  };

  std::string space;  // Empty for a folder.
  std::string framework_id;
  bool listed = true;      // The listings are current.
  bool ending = false;     // It has no services, but is not gone yet.
  bool abandoned = false;  // No scheduler runs in the folder.
  bool silent = false;     // No master has answered: there are only `problems`.
  std::vector<std::string> problems;
  std::vector<Unknown> unknown_instances;
  std::vector<Unknown> unknown_volumes;
  std::vector<services::ServiceStatus> services;  // Ordered by name.
  std::vector<ServiceUse> use = {};               // Likewise. Only `ps` asks for it.
  std::string use_problem = {};                   // Why that has failed.

  // Null if there is none of this name.
  [[nodiscard]] const services::ServiceStatus* find(const std::string& name) const;
  [[nodiscard]] bool has_unknown_instance(const std::string& name) const;
};

// Whether a view must have the instances, versions and runs.
enum class Detail : std::uint8_t { Brief, Full };

[[nodiscard]] ServicesView view_from(Json space);
void write_view(const ServicesView& view, JsonWriter& json);
// Those that the caller may see.
[[nodiscard]] ErrorOr<std::vector<ServicesView>> all_namespaces(const MasterQuery& master,
                                                                Detail detail);

}  // namespace meseta::cli
