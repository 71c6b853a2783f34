// The ZooKeeper coordinator implements Coordinator on ZooKeeper. Its election entries have the same
// form as the nodes that Mesos masters create. It uses these nodes:
//
//     PATH/json.info_0000000042    MasterInfo as JSON
//     PATH/meseta/reports/TOKEN    The report that this master passed to renew()
//     PATH/meseta/head
//     PATH/meseta/parts/NAME
//     PATH/v0/info_0000000007      MasterInfo as protobuf, if the master serves the v0 protocol
//
// All nodes of one election entry are created in one transaction, so they can be matched by its
// transaction id. If the URL has a login, everyone can read MasterInfo, but only that login can
// read the other data.
//
// The layout is constrained by two old clients. pymesos reads the child of PATH whose name sorts
// first, so no other name may sort before `json.info_`, not even the `info_` that Mesos used before
// 0.24. When no master runs, pymesos reads the node `meseta`, and gives up if access is denied. So
// that node itself is readable by everyone.
// libmesos before 0.23 exits if the node with the lowest number is a `json.info_` node. So it needs
// the separate folder `v0`, which all other clients skip.
#pragma once

#include <functional>
#include <memory>

#include "backends/linux/io/coordination/coordinator.hpp"

namespace meseta {

[[nodiscard]] std::shared_ptr<Coordinator> zookeeper_coordinator(const StoreAccess& access,
                                                                 std::function<void()> changed);

}  // namespace meseta
