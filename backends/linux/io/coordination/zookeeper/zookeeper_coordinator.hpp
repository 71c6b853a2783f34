// The coordinator of ZooKeeper is a Coordinator whose election entries are the nodes of masters of
// Mesos.
//
//     PATH/json.info_0000000042    MasterInfo as JSON
//     PATH/meseta/reports/TOKEN    the report of that master
//     PATH/meseta/head
//     PATH/meseta/parts/NAME
//     PATH/v0/info_0000000007      MasterInfo as protobuf, if the master has the v0 protocol
//
// One transaction creates the nodes of an election entry, and its number tells that they belong
// together. With a login all can read MasterInfo, and only the login can read the rest.
//
// pymesos reads the child of PATH whose name sorts first. So no other name may sort before these,
// not even the `info_` of Mesos before 0.24. Without masters it reads `meseta`, and gives up if it
// may not. So all can read that folder itself. libmesos before 0.23 exits if the lowest number is
// that of a `json.info_`, so it needs the folder `v0`, which all other clients skip.
#pragma once

#include <functional>
#include <memory>

#include "backends/linux/io/coordination/coordinator.hpp"

namespace meseta {

[[nodiscard]] std::shared_ptr<Coordinator> zookeeper_coordinator(const StoreAccess& access,
                                                                 std::function<void()> changed);

}  // namespace meseta
