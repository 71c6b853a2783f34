// SimulatedTeam simulates the people who operate the services in a simulation.
//
// The team remembers which of its changes were acknowledged, so that the checkers can verify them.
// After a fault erases a disk or the registry, the team does the repairs that only a user may do.
// It applies the services file again. After kRepairDelay, it resumes the namespace with the stored
// state, stops unknown instances, forgets lost volumes, and reruns a job for which a service waits.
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
  static constexpr Duration kRepairDelay = minutes(3);

  // The acknowledged state of one service. No fault may undo this state, except the loss of the
  // registry.
  struct Receipt {
    std::uint32_t versions = 0;
    std::uint32_t instances = 0;
    std::uint32_t promoted = 0;

    static Receipt of(const services::Service& service);
    friend bool operator==(const Receipt&, const Receipt&) = default;
  };

  // Returns the scenario's team. Returns null if the scenario has no services, or if the services
  // framework has not started yet.
  [[nodiscard]] static SimulatedTeam* of(const ScenarioComponents& cast);

  // Requests a change to `state`, as a user would. If the change is refused, the call has no effect
  // on the receipts.
  void request_change(const services::Change& change, services::State& state);
  // Carries out a pending restore, takes periodic backups, and makes the repairs that are due.
  // Returns the time at which it must be called again.
  [[nodiscard]] Time run_maintenance(services::State& state, Time now);

  void note_erased(const std::string& hostname) { erased_.insert(hostname); }
  [[nodiscard]] bool has_namespace() const {
    return first_change_ && !first_change_->stack.space.empty();
  }
  // Makes the next scheduler process start from a backup that is at least `age` old. If `age` is
  // nullopt, the process starts with an empty state.
  void restore(std::optional<Duration> age);

  [[nodiscard]] const std::map<std::string, Receipt>& receipts() const { return receipts_; }
  // Returns true if the team has asked to delete the volume whose DataVolume::mark is `mark`.
  [[nodiscard]] bool has_deleted(const std::string& mark) const { return deleted_.contains(mark); }
  [[nodiscard]] bool has_lost(const std::string& mark) const { return lost_.contains(mark); }
  // Returns true if the instance is missing from the state because an older backup was restored,
  // and no user has stopped the instance yet. The scheduler must not kill such an instance.
  [[nodiscard]] bool protects(const Text& instance) const {
    return unknown_instances_.contains(instance);
  }

 private:
  struct Backup {
    Time at;
    std::string state;
  };

  void record_receipts(const services::State& state);
  void restore_backup(services::State& state, Time now);
  [[nodiscard]] std::map<std::string, services::Change> repairs(const services::State& state) const;

  std::optional<services::Change> first_change_;
  std::map<std::string, Receipt> receipts_;
  std::set<std::string> deleted_;
  std::set<std::string> lost_;
  std::set<std::string> erased_;
  std::set<Text> unknown_instances_;
  // For each needed repair, the time at which the team noticed the need or last tried the repair.
  std::map<std::string, Time> repair_noticed_at_;
  std::deque<Backup> backups_;
  bool restore_pending_ = false;
};

}  // namespace meseta
