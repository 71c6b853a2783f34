// StoreGuard is what a master remembers of ZooKeeper or etcd in its own work folder.
//
//     cluster    see cluster_identity.hpp
//     store      the URL, without its login, at which it has seen the registry of that cluster
//
// So masters keep the id of their cluster if the store loses its data. And a wrong URL neither puts
// a master into another cluster, nor makes a second leader of its own.
#pragma once

#include <string>

#include "backends/linux/io/coordination/coordinator.hpp"
#include "backends/linux/io/store/cluster_identity.hpp"

namespace meseta {

class StoreGuard {
 public:
  // `wanted` is the id that the operator has set, or unknown.
  StoreGuard(std::string folder, std::string url, ClusterId wanted);

  // An error if the master must not use a store with this head. Remembers the head otherwise.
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
