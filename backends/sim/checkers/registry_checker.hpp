// RegistryChecker is the check that no durable record of the registry is lost when masters fail.
//
// It logs what each leader writes to the registry, and compares it with what the next leader gets:
//
//     written      1 2 3 4 5 6        reported as durable: 1 2 3 4
//     next leader  1 2 3 4 5          6 was lost on its way, and is never reported as durable
//
//   1. No two masters have the same epoch;
//   2. a new leader gets all durable records, in their order, and none that no master wrote;
//   3. a record that it does not get is not reported as durable afterwards;
//   4. a new id has the epoch of the leader that assigns it, and no other agent or framework ever
//      has it;
//   5. a compacted registry has the facts of the records that it replaces.
//
// After a restored backup the next leader gets the records of the backup. The ids that were
// assigned since stay assigned.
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
  using Write = std::pair<NodeId, std::uint64_t>;  // The master and its ticket.
  struct Written {
    Digest digest;
    Write write;
    bool durable = false;
  };

  void elected(const Elected& elected, NodeId master, Time now);
  // The next leader did not get this record.
  void miss(const Written& written, bool is_restored, NodeId master, Time now);
  void stored(std::uint64_t ticket, NodeId master, Time now);
  void written(const Record& record, Write write, Time now);
  // `owner`: the agent's hostname or the framework's name.
  template <class Id>
  void admitted(Id id, const Text& owner, std::map<Id, Text>& known, NodeId master, Time now);

  std::map<NodeId, Epoch> masters_;  // All that have been elected.
  Epoch newest_;
  std::vector<Written> log_;
  std::set<Write> lost_;
  std::map<Epoch, std::vector<Record>> uncompacted_;
  std::optional<std::size_t> restored_;  // The records of a backup that no leader has got yet.
  std::map<AgentId, Text> agents_;       // All that were ever admitted, with their owners.
  std::map<FrameworkId, Text> frameworks_;
};

}  // namespace meseta
