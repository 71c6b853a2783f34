#include "backends/linux/io/store/cluster_identity.hpp"

#include <sys/random.h>

#include <algorithm>
#include <cstdint>
#include <fstream>
#include <utility>

#include "backends/linux/io/os/durable_file.hpp"
#include "engine/base/check.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

std::string path_in(const std::string& folder) { return folder + "/cluster"; }

ClusterId random_cluster() {
  ClusterId id;
  while (!id.valid()) CHECK(getrandom(&id.value, sizeof id.value, 0) == sizeof id.value);
  return id;
}

}  // namespace

Result<void> write_identity(const std::string& folder, const ClusterIdentity& identity) {
  const std::string text =
      to_string(identity.id) + " " + std::to_string(identity.epoch.value) + "\n";
  if (auto written = write_durably(path_in(folder), text); !written) {
    return refuse(path_in(folder) + ": " + written.error().message);
  }
  return {};
}

ClusterIdentity read_identity(const std::string& folder) {
  ClusterIdentity identity;
  std::ifstream file(path_in(folder));
  if (!(file >> std::hex >> identity.id.value >> std::dec >> identity.epoch.value)) return {};
  return identity;
}

Result<ClusterId> ensure_cluster_id(const std::string& folder, ClusterId wanted) {
  ClusterIdentity identity = read_identity(folder);
  if (wanted.valid()) return wanted;
  if (identity.id.valid()) return identity.id;
  identity.id = random_cluster();
  TRY(write_identity(folder, identity));
  return identity.id;
}

Result<ClusterIdentity> next_identity(const ClusterIdentity& stored, bool empty,
                                      const Claimant& claimant, const std::string& place) {
  const auto& [wanted, known, now] = claimant;
  if (wanted.valid() && stored.id.valid() && stored.id != wanted && !empty) {
    return refuse("--cluster-id: '" + to_string(wanted) + "': the registry in " + place +
                  " belongs to the cluster " + to_string(stored.id));
  }
  ClusterIdentity identity;
  for (const ClusterId id : {wanted, stored.id, known.id}) {
    if (!identity.id.valid()) identity.id = id;
  }
  if (!identity.id.valid()) identity.id = random_cluster();

  const std::int64_t time = now.ns / seconds(1).ns;
  const bool plausible = time > 0 && time < kEpochMax.value;
  const Epoch by_clock{plausible ? static_cast<std::uint32_t>(time) : 0};
  identity.epoch = std::max(by_clock, Epoch{std::max(stored.epoch, known.epoch).value + 1});
  return identity;
}

std::string moved_registry_text(const std::string& to) {
  return "the registry has moved to " + to + "; start the master with that " +
         (to.starts_with('/') ? "--work-dir" : "--store") +
         ", or move it back with `meseta registry copy`";
}

}  // namespace meseta
