// Boot is one of the reports: events that come from the backend, not from another node.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/event/records.hpp"
#include "engine/event/task_reports.hpp"

namespace meseta {

// Reports that the process has started. This is the first event of every node, and `records` is the
// content of the node's store. `role` and `index` tell a replay which component of the scenario
// this node runs.
struct Boot {
  static constexpr const char* kName = "boot";
  enum class Role : std::uint8_t { Master, Agent, Scheduler };
  Role role = Role::Master;
  // The node's position among the nodes with the same role, in the order of the scenario.
  std::uint32_t index = 0;
  std::uint32_t incarnation = 0;  // The number of times that the node has restarted.
  std::vector<Record> records;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("role", self.role);
    v("index", self.index);
    v("incarnation", self.incarnation);
    v("records", self.records);
  }
};

// Reports that an alarm which this node has set is due.
struct Alarm {
  static constexpr const char* kName = "alarm";
  std::uint32_t kind = 0;
  std::uint64_t owner = 0;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("kind", self.kind);
    v("owner", self.owner);
  }
};

// Reports that a session which this node requested is open.
struct SessionOpened {
  static constexpr const char* kName = "session_opened";
  NodeId peer;
  SessionId session;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("peer", self.peer);
    v("session", self.session);
  }
};

// Reports that a session has ended, or that it could not be opened. In the second case `session` is
// invalid. No more messages of the session are delivered.
struct SessionClosed {
  static constexpr const char* kName = "session_closed";
  NodeId peer;
  SessionId session;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("peer", self.peer);
    v("session", self.session);
  }
};

// Reports that a watched peer has missed too many pings. The peer has not answered since the time
// `since`.
struct PeerSilent {
  static constexpr const char* kName = "peer_silent";
  NodeId peer;
  Time since;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("peer", self.peer);
    v("since", self.since);
  }
};

// Reports that a peer which was reported as silent has answered a ping again.
struct PeerBack {
  static constexpr const char* kName = "peer_back";
  NodeId peer;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("peer", self.peer);
  }
};

// Reports that the record with this ticket and all earlier records are stored durably.
struct Stored {
  static constexpr const char* kName = "stored";
  std::uint64_t ticket = 0;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("ticket", self.ticket);
  }
};

// Reports a failure of the store. The record with this ticket and all later records may not be
// stored durably.
struct StoreFailed {
  static constexpr const char* kName = "store_failed";
  std::uint64_t ticket = 0;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("ticket", self.ticket);
  }
};

}  // namespace meseta
