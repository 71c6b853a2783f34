// SlurmConf reads the settings, nodes and partitions from `slurm.conf` and the files that it
// includes. It returns the values in the form in which `scontrol` prints them.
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

  // Reads one file. Returns false, and changes nothing, if the text is not in the format of
  // slurm.conf. An invalid line sets the snapshot's error.
  bool read(std::string_view text);

  // Returns true if any file that was read has a line with settings.
  [[nodiscard]] bool has_settings() const { return has_settings_; }
  // Returns the settings, with Slurm's defaults where the files have none.
  [[nodiscard]] SlurmListing settings() const;
  // These two functions return the node lines and the partition lines. Each line includes the
  // values from the `DEFAULT` lines above it.
  [[nodiscard]] const std::vector<SlurmListing>& nodes() const { return nodes_; }
  [[nodiscard]] const std::vector<SlurmListing>& partitions() const { return partitions_; }
  // Expands the host list under `key` in `line`. The name of a `NodeSet` is replaced with the set's
  // nodes.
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
  std::map<std::string, SlurmListing> node_sets_;  // The `NodeSet` lines, keyed by name.
};

}  // namespace meseta::planning
