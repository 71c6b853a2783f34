// ClusterIdentity is the id and the latest epoch of a cluster. Masters also store it outside the
// registry, in the file `cluster` of their work folder:
//
//     c0ffee01 1766579000        the cluster's id and its latest epoch
//
// Because of this file, a cluster that has lost its registry, or was restored from an old backup,
// keeps its id and never assigns an agent id or a framework id twice.
#pragma once

#include <string>

#include "engine/base/id.hpp"
#include "engine/base/result.hpp"
#include "engine/base/time.hpp"

namespace meseta {

struct ClusterIdentity {
  // The id of the cluster. It is invalid if the id is unknown, as when the file does not exist.
  ClusterId id;
  Epoch epoch;
};

// Reads the identity from `folder`, the masters' work folder. Returns an empty identity if the file
// is missing or malformed.
[[nodiscard]] ClusterIdentity read_identity(const std::string& folder);
[[nodiscard]] Result<void> write_identity(const std::string& folder,
                                          const ClusterIdentity& identity);

// Returns the cluster id for a master that does not lead yet. This is `wanted`, the id that the
// operator has set, if it is valid. Otherwise it is the id in `folder`, where a random id is stored
// first if the folder has none.
[[nodiscard]] Result<ClusterId> ensure_cluster_id(const std::string& folder, ClusterId wanted);

// A Claimant describes a master that is becoming the leader and claims the registry.
struct Claimant {
  ClusterId wanted;
  ClusterIdentity known;  // The identity that the master has read from its work folder.
  Time now;
};

// Returns the identity with which `claimant` leads. Its epoch is one more than the latest known
// epoch, or the Unix time in seconds if that is larger. Returns an error if the registry at `place`
// is not empty and its cluster id differs from the id that the operator has set.
[[nodiscard]] Result<ClusterIdentity> next_identity(const ClusterIdentity& stored, bool empty,
                                                    const Claimant& claimant,
                                                    const std::string& place);

// Returns the error message for a master that tries to use a registry that has moved to `to`.
[[nodiscard]] std::string moved_registry_text(const std::string& to);

}  // namespace meseta
