// A SlurmListing is the named values of one thing, such as a row of `sacctmgr` or `sshare`.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/traces/table.hpp"
#include "planning/import/cluster_snapshot.hpp"

namespace meseta::planning {

// Case, blanks and `_` do not count in names. A bad value fails the snapshot.
class SlurmListing {
 public:
  // `place` begins errors.
  SlurmListing(std::string place, ClusterSnapshot& snapshot)
      : place_(std::move(place)), snapshot_(&snapshot) {}

  void set(std::string_view name, std::string_view value);
  // Sets all values that `other` has.
  void add(const SlurmListing& other);
  [[nodiscard]] bool has(std::string_view name) const;
  // Each is empty if the value is missing.
  [[nodiscard]] std::string text(std::string_view name) const;
  [[nodiscard]] std::optional<std::int64_t> number(std::string_view name,
                                                   std::int64_t most = UINT32_MAX) const;
  [[nodiscard]] std::uint32_t count(std::string_view name, std::uint32_t otherwise) const;
  [[nodiscard]] std::optional<Duration> span(std::string_view name) const;
  // Seconds since 1970. It must not be missing.
  [[nodiscard]] std::int64_t moment(std::string_view name) const;
  // Whether the list has this item.
  [[nodiscard]] bool lists(std::string_view name, std::string_view item) const;
  void fail(std::string_view name, const std::string& expected) const;

  std::size_t indent = 0;  // Of its account, which shows the tree.

 private:
  std::string place_;
  ClusterSnapshot* snapshot_;
  std::map<std::string, std::string> values_;
};

// What the sources say about the policy of a site.
struct SlurmListings {
  using Table = std::optional<std::vector<SlurmListing>>;  // No value: no source has it.

  Table associations;
  Table qos;
  Table shares;
  Table reservations;  // Of sacctmgr, which also has past ones.
  std::vector<SlurmListing> present_reservations;
  std::map<std::string, SlurmListing> partitions;

  [[nodiscard]] bool any_table() const { return associations || qos || shares || reservations; }
  // Reads tables from the present row, which has headings, to the end.
  void read(meseta::Rows rows, ClusterSnapshot& snapshot);
};

[[nodiscard]] bool is_slurm_listing_heading(std::string_view row);

}  // namespace meseta::planning
