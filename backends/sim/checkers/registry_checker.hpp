// RegistryChecker checks that no durable record of the registry is lost when masters fail.
//
// The checker logs what each leader writes to the registry, and compares that log with the records
// that the next leader receives:
//
//     written      1 2 3 4 5 6        reported as durable: 1 2 3 4
//     next leader  1 2 3 4 5          6 was lost on its way, and is never reported as durable
//
//   1. No two masters have the same epoch.
//   2. A new leader receives all durable records in order, and no record that was never written.
//   3. A record that the new leader did not receive is never reported as durable afterwards.
//   4. A new id contains the epoch of the leader that assigns it, and is never given to another
//      agent or framework.
//   5. A compacted registry has the same facts as the records that it replaces.
//
// After a backup is restored, the next leader receives only the records of that backup. Ids that
// were assigned after the backup was taken must still not be assigned again.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "backends/sim/checkers/checker.hpp"
#include "engine/event/leadership.hpp"

namespace meseta {

class RegistryChecker final : public Checker {
 public:
  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;
  void restored(std::size_t records, Time) override { restored_ = records; }
  void compacted(Epoch epoch, const std::vector<Record>& written) override {
    uncompacted_[epoch] = written;
  }

 private:
  // Identifies a write by the master that made it and by its ticket.
  using Write = std::pair<NodeId, std::uint64_t>;
  struct Written {
    Digest digest;
    Write write;
    bool durable = false;
  };

  void on_elected(const Elected& elected, NodeId master, Time now);
  // Handles a written record that the next leader did not receive. This is a violation if the
  // record was durable and no backup was restored.
  void on_missing(const Written& written, bool is_restored, NodeId master, Time now);
  void on_stored(std::uint64_t ticket, NodeId master, Time now);
  void on_written(const Record& record, Write write, Time now);
  // Checks the id of an agent or framework that a master has admitted. `owner` is the agent's
  // hostname or the framework's name.
  template <class Id>
  void check_admitted(Id id, const Text& owner, std::map<Id, Text>& known, NodeId master, Time now);

  // All masters that have been elected, each with its latest epoch.
  std::map<NodeId, Epoch> masters_;
  Epoch newest_;
  std::vector<Written> log_;
  std::set<Write> lost_;
  std::map<Epoch, std::vector<Record>> uncompacted_;
  // The number of records in a restored backup, until the next leader has loaded them.
  std::optional<std::size_t> restored_;
  std::map<AgentId, Text> agents_;  // All agents that were ever admitted, with their hostnames.
  std::map<FrameworkId, Text> frameworks_;
};

}  // namespace meseta
