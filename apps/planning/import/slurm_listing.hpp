// A SlurmListing holds the named values of one Slurm record, such as a row of `sacctmgr` or
// `sshare`.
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

// Names are compared without regard to case, spaces and `_`. Reading an invalid value sets the
// snapshot's error.
class SlurmListing {
 public:
  // `place` says where the record comes from, and is the prefix of error messages.
  SlurmListing(std::string place, ClusterSnapshot& snapshot)
      : place_(std::move(place)), snapshot_(&snapshot) {}

  void set(std::string_view name, std::string_view value);
  // Copies all values from `other`, overwriting values with the same name.
  void add(const SlurmListing& other);
  [[nodiscard]] bool has(std::string_view name) const;
  // If the value is missing, text() returns an empty string, number() and span() return nullopt,
  // and count() returns `otherwise`.
  [[nodiscard]] std::string text(std::string_view name) const;
  [[nodiscard]] std::optional<std::int64_t> number(std::string_view name,
                                                   std::int64_t most = UINT32_MAX) const;
  [[nodiscard]] std::uint32_t count(std::string_view name, std::uint32_t otherwise) const;
  [[nodiscard]] std::optional<Duration> span(std::string_view name) const;
  // Returns a timestamp in seconds since 1970. A missing value is an error.
  [[nodiscard]] std::int64_t timestamp(std::string_view name) const;
  // Returns true if the comma-separated value `name` contains `item`.
  [[nodiscard]] bool lists(std::string_view name, std::string_view item) const;
  void fail(std::string_view name, const std::string& expected) const;

  // The indentation of the account column, which shows the account's depth in the tree.
  std::size_t indent = 0;

 private:
  std::string place_;
  ClusterSnapshot* snapshot_;
  std::map<std::string, std::string> values_;
};

// The tables from the input files that describe a Slurm site's scheduling policy.
struct SlurmListings {
  // The rows of one table, or nullopt if no source has the table.
  using Table = std::optional<std::vector<SlurmListing>>;

  Table associations;
  Table qos;
  Table shares;
  Table reservations;  // The reservations from `sacctmgr`, which include past reservations.
  std::vector<SlurmListing> present_reservations;
  std::map<std::string, SlurmListing> partitions;

  [[nodiscard]] bool any_table() const { return associations || qos || shares || reservations; }
  // Reads all tables from the current row of `rows` to the end. The current row must have column
  // headings.
  void read(meseta::Rows rows, ClusterSnapshot& snapshot);
};

[[nodiscard]] bool is_slurm_listing_heading(std::string_view row);

}  // namespace meseta::planning
