// The etcd coordinator implements Coordinator on etcd. Its election entries are keys with a lease.
// It uses these keys:
//
//     PATH/masters/TOKEN           MasterInfo as JSON. The master with the oldest key leads.
//     PATH/meseta/reports/TOKEN    The report that this master passed to renew().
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
