// StoreElection elects the master that has the first entry in ZooKeeper or etcd.
//
// A master leads at most once with each entry, as clients of Mesos take only a new node for a new
// leader. The lease limits how long a deposed leader answers. What keeps it from writing is the
// fence of the registry.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/daemon/election/election.hpp"
#include "backends/linux/daemon/election/election_keeper.hpp"
#include "backends/linux/daemon/election/leader_probe.hpp"
#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class StoreElection final : public Election {
 public:
  struct Options {
    std::string place;  // For messages.
    std::string info;
    ElectionKeeper::Objection objection;
    std::shared_ptr<const Tls> tls;  // For the other masters.
  };

  StoreElection(Reactor& reactor, EventLog& log, ElectionKeeper& keeper, Options options)
      : reactor_(reactor), log_(log), keeper_(keeper), options_(std::move(options)) {}

  [[nodiscard]] Result<void> run(std::string address, Callbacks callbacks) override;
  void resign() override;
  [[nodiscard]] bool holds() const override;
  [[nodiscard]] bool reaches_store() const override { return trouble_.empty(); }
  [[nodiscard]] std::string obstacle() const override;
  void report(const CandidateReport& own) override { keeper_.set_report(to_string(own)); }
  [[nodiscard]] std::vector<CandidateReport> others() const override { return others_; }

 private:
  enum class Role : std::uint8_t { Standby, Preparing, Leader };

  void watch_lease();
  void take_sight();
  void read_reports();
  void act();
  [[nodiscard]] bool is_first() const;
  void prepare();
  void prepared();
  void set_leader(const std::string& other);
  void set_trouble(const std::string& trouble);

  Reactor& reactor_;
  EventLog& log_;
  ElectionKeeper& keeper_;
  Options options_;
  LeaderProbe probe_{reactor_, options_.tls};
  std::string address_;
  Callbacks callbacks_;

  Role role_ = Role::Standby;
  std::string token_;       // Of its present entry,
  std::string used_token_;  // and of the latest with which it has had its turn.
  std::string first_;       // The address of the first entry.
  std::vector<CandidateReport> others_;
  std::vector<Coordinator::ElectionEntry> election_entries_;
  Time valid_until_;          // Of the entries.
  std::string leader_;        // Another master; empty: unknown.
  std::string trouble_;       // With the store.
  std::string latest_error_;  // Why this master could not lead.
};

}  // namespace meseta
