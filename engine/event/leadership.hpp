// Elected is the event that makes a master the leader. Other events about leaders are here, too.
#pragma once

#include <vector>

#include "engine/event/records.hpp"

namespace meseta {

// Tells a master that it has become the leader. `records` is the content of the registry.
struct Elected {
  static constexpr const char* kName = "elected";
  Epoch epoch;
  std::vector<Record> records;
  ClusterId cluster;  // The cluster's id. It is not set in simulations.
  // If true, new agent and framework ids must not include the cluster's id, because the registry
  // uses an older encoding that cannot store it.
  bool plain_ids = false;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("epoch", self.epoch);
    v("records", self.records);
    visit_since(8, v, "cluster", self.cluster);
    visit_since(8, v, "plain_ids", self.plain_ids);
  }
};

struct Deposed {
  static constexpr const char* kName = "deposed";
  template <class Self, class V>
  static void visit_fields(Self&, V&&) {}
};

// Reports which master is the leader. `address` is invalid while there is no leader.
struct LeaderIs {
  static constexpr const char* kName = "leader_is";
  NodeId address;
  Epoch epoch;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("address", self.address);
    v("epoch", self.epoch);
  }
};

// Reports that the wall clock has jumped by `by`. This affects only displayed timestamps and time
// windows that are given in absolute time.
struct WallStepped {
  static constexpr const char* kName = "wall_stepped";
  Duration by;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("by", self.by);
  }
};

}  // namespace meseta
