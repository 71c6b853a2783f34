// DataPlanner builds a DataPlan from the existing data that search_data() has found. data_plan.hpp
// describes the rules.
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
        has_project_(!plan.stack.project.empty()) {
    for (std::size_t i = 0; i < specs_.size(); ++i) index_[specs_[i].name] = i;
  }

  [[nodiscard]] Result<void> run();

 private:
  static constexpr std::uint32_t kDefaultMegabytes = 1024;

  // The following functions are defined in data_plan.cpp. They choose a volume and a folder for
  // each mount, and write the mounts into the tasks.

  void note(const std::string& service, const std::string& text);
  [[nodiscard]] const std::string& new_name_of(const std::string& service) const;
  // Returns the deployed service whose volumes the service `name` will have under the plan, or
  // null. After a rename, this is the service with the old name.
  [[nodiscard]] const Service* holder_for(const std::string& name) const;
  [[nodiscard]] bool is_new(const std::string& name) const;
  bool keeps_present_mount(const DataUse& use);
  // Returns true if the file intends the service at `index` to have several instances that all
  // share the volume of another service.
  [[nodiscard]] bool shares_among_replicas(std::size_t index) const;
  [[nodiscard]] Result<void> check_replicas(std::size_t index) const;
  [[nodiscard]] bool is_same_folder(const DataUse& a, const DataUse& b) const;
  // Returns the name of the service in whose volume the new folder for `use` is created.
  [[nodiscard]] std::string owner_for(const DataUse& use) const;
  [[nodiscard]] Result<void> leave_unstored(DataUse& use, const Service& holder);
  [[nodiscard]] Result<void> check_not_nested(const DataUse& use) const;
  [[nodiscard]] Result<void> place_new_folder(DataUse& use);
  // Returns the machine on which the service must stay because of its host paths, or an empty
  // string if there is none.
  [[nodiscard]] std::string host_of_paths(const std::string& name) const;
  [[nodiscard]] Result<void> check_same_machine(const std::string& name,
                                                const std::set<std::string>& owners) const;
  [[nodiscard]] bool is_used_by_owner(const DataPlace& place) const;
  [[nodiscard]] std::vector<const DataUse*> uses_in_present_order(std::size_t index) const;
  [[nodiscard]] Result<void> write_mounts(std::size_t index);
  void record_data_names();

  // The following functions are defined in data_successors.cpp. They detect renamed services.

  // Returns true if the new service at `index` mounts the same data as the deployed service
  // `earlier` and in the same way, so that it may be `earlier` under a new name.
  [[nodiscard]] bool may_be_rename_of(std::size_t index, const Service& earlier) const;
  // Returns true if treating the new service at `index` as a rename of `earlier` would give each of
  // its instances a separate volume, although they may have shared the same data so far.
  [[nodiscard]] bool would_split(std::size_t index, const Service& earlier) const;
  [[nodiscard]] std::optional<std::size_t> successor_of(const Service& earlier) const;
  [[nodiscard]] Result<void> find_successors();

  // The following functions are defined in data_sizes.cpp. They set the sizes of the volumes.

  // Returns, for each service of the file, the volume size that the file sets with `data.size`, or
  // 0 if it sets none.
  [[nodiscard]] std::vector<std::uint32_t> named_sizes() const;
  // Returns the total size of the Compose volumes that are stored in the volume of `owner`, or 0 if
  // none of them has a size. If only some have a size, kDefaultMegabytes is added for the others.
  [[nodiscard]] std::uint64_t size_of_sources(const std::string& owner) const;
  void write_size(ServiceSpec& spec, std::uint32_t named);

  // The following functions are defined in data_subpaths.cpp. They remove the subpaths that would
  // hide a service's existing data.

  // Returns true if this mount was deployed by an earlier release, which did not support subpaths.
  [[nodiscard]] bool was_mounted_without_subpath(const DataUse& use) const;
  bool keeps_whole_volume(const DataUse& use, const std::string& subpath);
  void resolve_subpaths(std::size_t index);

  // The following functions are defined in data_left_behind.cpp. They warn when a service gets an
  // empty folder while existing data stay unused.

  // Returns true if a user could expect the new, empty folder of `use` to contain unused data of
  // the service `owner`.
  [[nodiscard]] bool may_have_meant(const DataUse& use, const Service& owner) const;
  void report_shifted(const DataUse& use);
  void report_unused_data();

  const State& state_;
  DataCatalog catalog_;
  std::vector<DataUse> uses_;
  DataPlan& plan_;
  std::vector<ServiceSpec>& specs_;
  bool has_project_;
  std::map<std::string, std::size_t> index_;  // The position of each service in specs_.
  // The mounts in uses_ that have no existing data, and so get an empty folder.
  std::vector<DataUse*> fresh_;
};

}  // namespace meseta::services
