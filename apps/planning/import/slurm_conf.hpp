// SlurmConf is what `slurm.conf` and the files that it includes say about settings, nodes and
// partitions. It gives their values in the form in which `scontrol` prints them.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "planning/import/slurm_listing.hpp"

namespace meseta::planning {

class SlurmConf {
 public:
  explicit SlurmConf(ClusterSnapshot& into) : into_(into) {}

  // Returns false, and changes nothing, if the text is not in the format of slurm.conf. A bad line
  // fails the snapshot.
  bool read(std::string_view text);

  // Returns true if a file has had a line with settings.
  [[nodiscard]] bool has_settings() const { return has_settings_; }
  // Returns the settings, with Slurm's defaults where the files have none.
  [[nodiscard]] SlurmListing settings() const;
  // Each line of nodes or of a partition has the values of the `DEFAULT` lines above it.
  [[nodiscard]] const std::vector<SlurmListing>& nodes() const { return nodes_; }
  [[nodiscard]] const std::vector<SlurmListing>& partitions() const { return partitions_; }
  // Returns the hosts of a list, with the nodes of a `NodeSet` in place of its name.
  [[nodiscard]] std::vector<std::string> hosts(const SlurmListing& line,
                                               std::string_view key) const;

 private:
  void read_line(std::string_view line, std::size_t number);

  ClusterSnapshot& into_;
  bool has_settings_ = false;
  SlurmListing settings_{"slurm.conf", into_};
  SlurmListing node_defaults_{"", into_};
  SlurmListing partition_defaults_{"", into_};
  std::vector<SlurmListing> nodes_;
  std::vector<SlurmListing> partitions_;
  std::map<std::string, SlurmListing> node_sets_;  // By name.
};

}  // namespace meseta::planning
