// DataPlanner makes a DataPlan from the places that the search has found. data_plan.hpp has the
// rules.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "services/data/data_plan.hpp"
#include "services/data/data_search.hpp"

namespace meseta::services {

class DataPlanner {
 public:
  DataPlanner(const State& state, DataCatalog catalog, std::vector<DataUse> uses, DataPlan& plan)
      : state_(state),
        catalog_(std::move(catalog)),
        uses_(std::move(uses)),
        plan_(plan),
        specs_(plan.stack.services),
        of_project_(!plan.stack.project.empty()) {
    for (std::size_t i = 0; i < specs_.size(); ++i) index_[specs_[i].name] = i;
  }

  [[nodiscard]] Result<void> run();

 private:
  static constexpr std::uint32_t kUsualMegabytes = 1024;

  // data_plan.cpp chooses a place for each use, and writes the mounts.

  void note(const std::string& service, const std::string& text);
  [[nodiscard]] const std::string& heir_of(const std::string& service) const;
  // Returns the deployed service whose volumes the service of this name has in the plan, or null.
  [[nodiscard]] const Service* holder_for(const std::string& name) const;
  [[nodiscard]] bool is_new(const std::string& name) const;
  bool keeps_present_mount(const DataUse& use);
  // Returns true if the file means all instances of the service to share a volume with another one.
  [[nodiscard]] bool shares_among_replicas(std::size_t index) const;
  [[nodiscard]] Result<void> check_replicas(std::size_t index) const;
  [[nodiscard]] bool is_same_folder(const DataUse& a, const DataUse& b) const;
  // Returns the service whose volume gets the new folder.
  [[nodiscard]] std::string owner_for(const DataUse& use) const;
  [[nodiscard]] Result<void> leave_unstored(DataUse& use, const Service& holder);
  [[nodiscard]] Result<void> check_not_nested(const DataUse& use) const;
  [[nodiscard]] Result<void> place_new_folder(DataUse& use);
  // Returns the machine on which the service must stay because of its host paths, or an empty text.
  [[nodiscard]] std::string host_of_paths(const std::string& name) const;
  [[nodiscard]] Result<void> check_same_machine(const std::string& name,
                                                const std::set<std::string>& owners) const;
  [[nodiscard]] bool is_used_by_owner(const DataPlace& place) const;
  [[nodiscard]] std::vector<const DataUse*> uses_in_present_order(std::size_t index) const;
  [[nodiscard]] Result<void> write_mounts(std::size_t index);
  void name_places();

  // data_successors.cpp finds the services that have new names.

  // Returns true if the new service writes where the deployed one does, and in the same way.
  [[nodiscard]] bool continues(std::size_t index, const Service& earlier) const;
  // Returns true if the replicas of the new service may have seen the same data so far, and would
  // each get a volume of their own as the successors of the deployed service.
  [[nodiscard]] bool would_split(std::size_t index, const Service& earlier) const;
  [[nodiscard]] std::optional<std::size_t> successor_of(const Service& earlier) const;
  [[nodiscard]] Result<void> find_successors();

  // data_sizes.cpp gives the volumes their sizes.

  // Returns the size that the file gives to the volumes of each service as `data.size`, or 0.
  [[nodiscard]] std::vector<std::uint32_t> named_sizes() const;
  // Returns the sum of the sizes that Compose volumes have in this service's volume, or 0.
  [[nodiscard]] std::uint64_t size_of_sources(const std::string& owner) const;
  void write_size(ServiceSpec& spec, std::uint32_t named);

  // data_subpaths.cpp leaves out the subpaths that would hide the data of a service.

  // Returns true if an earlier release, which knew no subpaths, has deployed this mount.
  [[nodiscard]] bool was_mounted_without_subpath(const DataUse& use) const;
  bool keeps_whole_volume(const DataUse& use, const std::string& subpath);
  void settle_subpaths(std::size_t index);

  // data_left_behind.cpp reports data that stay unused while a service gets an empty folder.

  // Returns true if a user could expect the new folder to have the data of the unused place.
  [[nodiscard]] bool may_have_meant(const DataUse& use, const Service& owner) const;
  void report_shifted(const DataUse& use);
  void report_left_behind();

  const State& state_;
  DataCatalog catalog_;
  std::vector<DataUse> uses_;
  DataPlan& plan_;
  std::vector<ServiceSpec>& specs_;
  bool of_project_;
  std::map<std::string, std::size_t> index_;  // The position of each service in specs_.
  std::vector<DataUse*> fresh_;               // The uses that get an empty folder.
};

}  // namespace meseta::services
