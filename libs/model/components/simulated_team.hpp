// SimulatedTeam is the users of the services in a simulation.
//
// They remember what was acknowledged to them, for the checkers. After a fault that erases a disk
// or the registry they do what only a user may do: they bring the file up again, and after
// kPatience they resume it with what was stored, stop unknown instances, forget volumes that are
// gone, and repeat a job for which a service waits.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "services/change.hpp"
#include "services/state.hpp"

namespace meseta {

class ScenarioComponents;

class SimulatedTeam {
 public:
  static constexpr Duration kPatience = minutes(3);

  // What no fault but the loss of the registry may undo.
  struct Receipt {
    std::uint32_t versions = 0;
    std::uint32_t instances = 0;
    std::uint32_t promoted = 0;

    static Receipt of(const services::Service& service);
    friend bool operator==(const Receipt&, const Receipt&) = default;
  };

  // Null if the scenario has no services, or their framework has not run yet.
  [[nodiscard]] static SimulatedTeam* of(const ScenarioComponents& cast);

  // The change can be refused, as for any user.
  void ask(const services::Change& change, services::State& state);
  // Returns when it must be called again.
  [[nodiscard]] Time attend(services::State& state, Time now);

  void note_erased(const std::string& hostname) { erased_.insert(hostname); }
  [[nodiscard]] bool has_namespace() const { return first_ && !first_->stack.space.empty(); }
  // The next process of the scheduler gets a state of this age. Nothing: an empty one.
  void restore(std::optional<Duration> age);

  [[nodiscard]] const std::map<std::string, Receipt>& receipts() const { return receipts_; }
  // By the mark of a volume.
  [[nodiscard]] bool has_deleted(const std::string& mark) const { return deleted_.contains(mark); }
  [[nodiscard]] bool has_lost(const std::string& mark) const { return lost_.contains(mark); }
  // The state does not know the instance because it was restored, and no user has stopped it.
  [[nodiscard]] bool protects(const Text& instance) const { return unknown_.contains(instance); }

 private:
  struct Backup {
    Time at;
    std::string state;
  };

  void take_receipts(const services::State& state);
  void return_to_backup(services::State& state, Time now);
  [[nodiscard]] std::map<std::string, services::Change> repairs(const services::State& state) const;

  std::optional<services::Change> first_;
  std::map<std::string, Receipt> receipts_;
  std::set<std::string> deleted_;
  std::set<std::string> lost_;
  std::set<std::string> erased_;
  std::set<Text> unknown_;
  std::map<std::string, Time> noticed_;  // Since when each repair has been needed.
  std::deque<Backup> backups_;
  bool restores_ = false;
};

}  // namespace meseta
