#include "cli/linux/doctor/volume_findings.hpp"

#include "backends/linux/services/common/status_json.hpp"
#include "backends/linux/services/use/oversized_volumes.hpp"
#include "cli/linux/cluster/use_cells.hpp"

namespace meseta::cli {

void add_volume_findings(MasterQuery& master, const ClusterReadings& cluster,
                         Diagnosis& diagnosis) {
  if (!cluster.why_no_leader.empty()) return;
  const auto page = master.get("/services", "instances=false");
  // A master of an earlier release has no namespaces, so there is nothing to check.
  if (!page) return;
  std::map<std::pair<std::string, std::string>, services::ServiceStatus> with_data;
  for (const Json space : list_in(*page, "namespaces")) {
    for (const Json service : list_in(space, "services")) {
      if (list_in(service, "volumes").empty()) continue;
      with_data[{text_in(space, "namespace"), text_in(service, "name")}] = status_from(service);
    }
  }
  if (with_data.empty()) return;
  const auto measured = ask_for_use(master, "instances=false");
  if (!measured) {
    diagnosis.unchecked.push_back("volume usage: " + measured.error().message);
    return;
  }
  for (const ServiceUse& use : *measured) {
    const auto service = with_data.find({use.space, use.name});
    if (service == with_data.end()) continue;
    for (std::string& what : oversized_volumes(service->second, use)) {
      diagnosis.findings.push_back({"volume_size", "service " + use.space + "/" + use.name,
                                    std::move(what),
                                    "It keeps working, but can fill that disk. Raise `size` in its "
                                    "file (under x-meseta in a "
                                    "Compose file), and deploy the file again."});
    }
  }
}

}  // namespace meseta::cli
