// Store is the port through which nodes write records that survive a restart.
//
// All masters share one registry, and each of its records carries the epoch of the master that
// wrote it. Each agent and each framework has its own store. A node receives its stored records in
// the Elected or Boot event.
//
// Each implementation must obey these rules (tests/contracts/store_contract.hpp):
//   1. Each write is reported exactly once by its ticket, as Stored or StoreFailed, in the order of
//      writing. Several writes may share one sync.
//   2. Records that were reported as Stored survive any crash, in order. Other records can be lost,
//      but only from the end of the sequence.
//   3. A write to the registry whose epoch is older than the newest epoch fails with StoreFailed.
#pragma once

#include <cstdint>

#include "engine/base/id.hpp"
#include "engine/base/ref.hpp"
#include "engine/event/records.hpp"

namespace meseta {

class Store {
 public:
  Store() = default;
  Store(const Store&) = delete;
  Store& operator=(const Store&) = delete;
  virtual ~Store() = default;

  virtual void persist(NodeId from, std::uint64_t ticket, Ref<Record> record) = 0;

  // Makes the master `from` resign its leadership, so that a new leader is elected.
  virtual void step_down(NodeId from) = 0;
};

}  // namespace meseta
