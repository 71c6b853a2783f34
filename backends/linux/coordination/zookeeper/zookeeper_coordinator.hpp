// The coordinator of ZooKeeper is a Coordinator whose seats are the nodes of masters of Mesos.
//
//     PATH/info_0000000041         MasterInfo as protobuf, for clients of Mesos before 0.23
//     PATH/json.info_0000000042    the same as JSON
//     PATH/meseta/reports/TOKEN    the report of that master
//     PATH/meseta/head
//     PATH/meseta/parts/NAME
//
// One transaction creates the three nodes of a seat, and its number tells that they belong
// together. With a login all can read the first two, and only the login can read the others.
#pragma once

#include <functional>
#include <memory>

#include "backends/linux/coordination/coordinator.hpp"

namespace meseta {

[[nodiscard]] std::shared_ptr<Coordinator> zookeeper_coordinator(const StoreAccess& access,
                                                                 std::function<void()> changed);

}  // namespace meseta
