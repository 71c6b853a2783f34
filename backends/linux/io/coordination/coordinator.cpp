#include "backends/linux/io/coordination/coordinator.hpp"

#include <utility>

#include "backends/linux/io/coordination/etcd/etcd_coordinator.hpp"
#include "backends/linux/io/coordination/zookeeper/zookeeper_coordinator.hpp"

namespace meseta {

Result<std::shared_ptr<Coordinator>> Coordinator::create(
    const StoreAccess& access, [[maybe_unused]] std::function<void()> changed) {
  if (access.url.kind == StoreUrl::Kind::Etcd) {
#ifdef MESETA_WITH_ETCD
    return etcd_coordinator(access, std::move(changed));
#else
    return refuse("this program was built without etcd; configure it with -DMESETA_ETCD=ON");
#endif
  }
  if (access.tls) return refuse("the ZooKeeper client does not support TLS");
#ifdef MESETA_WITH_ZOOKEEPER
  return zookeeper_coordinator(access, std::move(changed));
#else
  return refuse(
      "this program was built without ZooKeeper; install libzookeeper-mt-dev, and configure it "
      "with -DMESETA_ZOOKEEPER=ON");
#endif
}

#ifndef MESETA_WITH_ZOOKEEPER
Result<void> remove_zookeeper_path(const StoreUrl& /*url*/) {
  return refuse("this program was built without ZooKeeper");
}
#endif

}  // namespace meseta
