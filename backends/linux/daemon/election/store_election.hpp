// StoreElection elects the master that has the first entry in ZooKeeper or etcd.
//
// A master leads at most once with each entry, because Mesos clients recognize a new leader only by
// a new ZooKeeper node. The lease limits how long a deposed leader keeps answering. It is not what
// stops a deposed leader from writing: the fence in the registry does that.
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
    std::string place;  // The name of the store in log lines and error messages.
    std::string info;
    ElectionKeeper::HeadCheck head_check;
    std::shared_ptr<const Tls> tls;  // The TLS settings for connections to the other masters.
  };

  StoreElection(Reactor& reactor, EventLog& log, ElectionKeeper& keeper, Options options)
      : reactor_(reactor), log_(log), keeper_(keeper), options_(std::move(options)) {}

  [[nodiscard]] Result<void> run(std::string address, Callbacks callbacks) override;
  void resign() override;
  [[nodiscard]] bool has_valid_lease() const override;
  [[nodiscard]] bool reaches_store() const override { return problem_.empty(); }
  [[nodiscard]] std::string wait_reason() const override;
  void report(const CandidateReport& own) override { keeper_.set_report(to_string(own)); }
  [[nodiscard]] std::vector<CandidateReport> others() const override { return others_; }

 private:
  enum class Role : std::uint8_t { Standby, Preparing, Leader };

  void watch_lease();
  void apply_snapshot();
  void read_reports();
  void update_role();
  [[nodiscard]] bool is_first() const;
  void prepare();
  void on_prepared();
  void set_leader(const std::string& other);
  void set_problem(const std::string& trouble);

  Reactor& reactor_;
  EventLog& log_;
  ElectionKeeper& keeper_;
  Options options_;
  LeaderProbe probe_{reactor_, options_.tls};
  std::string address_;
  Callbacks callbacks_;

  Role role_ = Role::Standby;
  std::string token_;  // The token of this master's current election entry, or empty.
  // The token of the latest entry with which this master has had its turn to lead.
  std::string used_token_;
  std::string first_;  // The address of the master that has the first election entry.
  std::vector<CandidateReport> others_;
  std::vector<Coordinator::ElectionEntry> election_entries_;
  Time valid_until_;  // The time until which `election_entries_` can be trusted.
  // The address of the leader if that is another master, or empty if it is not known.
  std::string leader_;
  std::string problem_;  // The current problem with the store, or empty.
  // The reason why this master's latest attempt to lead failed, or empty.
  std::string latest_error_;
};

}  // namespace meseta
