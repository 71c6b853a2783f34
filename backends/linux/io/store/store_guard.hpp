// StoreGuard checks that a master uses the right ZooKeeper or etcd store. It keeps two files in the
// master's work folder:
//
//     cluster    the cluster's id and latest epoch (see cluster_identity.hpp)
//     store      the URL, without its login, at which the master has seen that cluster's registry
//
// With these files, masters keep the id of their cluster if the store loses its data. A wrong URL
// also cannot put a master into another cluster, or make it a second leader of its own cluster.
#pragma once

#include <string>

#include "backends/linux/io/coordination/coordinator.hpp"
#include "backends/linux/io/store/cluster_identity.hpp"

namespace meseta {

class StoreGuard {
 public:
  // `wanted` is the cluster id that the operator has set, or an invalid id if none was set.
  StoreGuard(std::string folder, std::string url, ClusterId wanted);

  // Returns an error if the master must not use a store that has this `head`. Otherwise records the
  // store's URL and the cluster's identity in the work folder.
  [[nodiscard]] Result<void> admit(const Coordinator::Head& head);

 private:
  [[nodiscard]] Result<void> admit_empty();

  std::string folder_;
  std::string url_;
  ClusterId wanted_;
  ClusterIdentity known_;
  bool same_url_;
  bool had_head_ = false;
};

}  // namespace meseta
