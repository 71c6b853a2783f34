// The coordinator of etcd is a Coordinator whose election entries are keys with a lease.
//
//     PATH/masters/TOKEN           MasterInfo as JSON. The key that was created first leads.
//     PATH/meseta/reports/TOKEN    the report of that master
//     PATH/meseta/head
//     PATH/meseta/parts/NAME
#pragma once

#include <functional>
#include <memory>

#include "backends/linux/io/coordination/coordinator.hpp"

namespace meseta {

[[nodiscard]] std::shared_ptr<Coordinator> etcd_coordinator(const StoreAccess& access,
                                                            std::function<void()> changed);

}  // namespace meseta
