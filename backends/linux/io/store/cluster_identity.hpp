// ClusterIdentity is what a cluster's masters store outside the registry, in the file `cluster`.
//
//     c0ffee01 1766579000        the cluster's id and its latest epoch
//
// So a cluster that has lost its registry, or got an old backup of it, keeps its id and assigns no
// id of an agent or a framework twice.
#pragma once

#include <string>

#include "engine/base/id.hpp"
#include "engine/base/result.hpp"
#include "engine/base/time.hpp"

namespace meseta {

struct ClusterIdentity {
  ClusterId id;  // Unknown if there is no such file.
  Epoch epoch;
};

// `folder` is the work folder of the masters.
[[nodiscard]] ClusterIdentity read_identity(const std::string& folder);
[[nodiscard]] Result<void> write_identity(const std::string& folder,
                                          const ClusterIdentity& identity);

// The cluster of this folder before its master leads. It is made at random if the folder has none.
// `wanted` is what the operator has set, or unknown.
[[nodiscard]] Result<ClusterId> found_cluster(const std::string& folder, ClusterId wanted);

// A master that begins to lead.
struct Claimant {
  ClusterId wanted;
  ClusterIdentity known;  // From its work folder.
  Time now;
};

// The epoch is the next one, or the Unix time in seconds if that is larger. An error if the
// registry at `place` is not empty and has another id than the wanted one.
[[nodiscard]] Result<ClusterIdentity> next_identity(const ClusterIdentity& stored, bool empty,
                                                    const Claimant& claimant,
                                                    const std::string& place);

// Why no master may use a registry that has moved to that place.
[[nodiscard]] std::string moved_registry_text(const std::string& to);

}  // namespace meseta
