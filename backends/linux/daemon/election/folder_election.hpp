// FolderElection elects the master that holds the lock of a folder (leader_lock.hpp).
//
//     daemon.lock    held by the leader; the kernel releases it when the process ends
//     leader         the leader's address, for the standby masters
//     candidates/    see folder_roster.hpp
//
// The folder can be local, or on a shared file system that supports locks. Standby masters poll the
// lock: waiting for a remote lock in the kernel can take half a minute longer than it is held.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "backends/linux/daemon/election/election.hpp"
#include "backends/linux/daemon/election/folder_roster.hpp"
#include "backends/linux/daemon/election/leader_lock.hpp"
#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class FolderElection final : public Election {
 public:
  struct Options {
    bool standby = false;            // Waits while another master leads.
    Duration timeout = seconds(10);  // Of the lease, with `standby`.
  };

  // An error if another process holds the lock and `standby` is false, or if the lock file cannot
  // be opened. The object must exist as long as the reactor runs.
  [[nodiscard]] static Result<std::unique_ptr<FolderElection>> enter(Reactor& reactor,
                                                                     EventLog& log,
                                                                     std::string folder,
                                                                     Options options);

  [[nodiscard]] Result<void> run(std::string address, Callbacks callbacks) override;
  void resign() override;
  [[nodiscard]] bool holds() const override { return !ends_at_ || lease_clock() < *ends_at_; }
  [[nodiscard]] std::string obstacle() const override;
  void report(const CandidateReport& own) override;
  [[nodiscard]] std::vector<CandidateReport> others() const override { return roster_.others(); }

 private:
  // What a standby master has found in the folder.
  struct Sight {
    Time from;  // Between these two instants.
    Time to;
    std::uint32_t number = 0;  // Of the latest lock.
    FileLock lock;             // Null if another process holds it.
    std::optional<Lease> lease;
    std::optional<Lease> earlier;  // Of the lock before.
    std::string leader;            // Empty unless the holder of the lock can lead already.
    std::string trouble;
  };
  struct Renewal;
  enum class Preparation : std::uint8_t { None, Running, Done };

  FolderElection(Reactor& reactor, EventLog& log, std::string folder, Options options)
      : reactor_(reactor), log_(log), folder_(std::move(folder)), options_(options) {}

  [[nodiscard]] static Result<Sight> look(const std::string& folder, std::uint32_t number,
                                          bool patient);
  void check_after(Duration span);
  void check();
  void look_again(std::optional<std::uint32_t> number);  // At the latest lock, or at this one.
  void seen(Sight sight);
  [[nodiscard]] bool hangs(const Sight& sight);
  void take(Sight sight);
  void renew();
  void renewed(const Renewal& renewal);
  void set_leader(const std::string& leader);
  [[nodiscard]] Result<void> lead();
  [[nodiscard]] Result<void> begin_lease(Tenure tenure);
  void prepare();
  void try_to_lead();
  void release();

  Reactor& reactor_;
  EventLog& log_;
  std::string folder_;
  Options options_;
  FolderRoster roster_{reactor_, folder_, options_.timeout};
  std::string address_;
  Callbacks callbacks_;

  FileLock lock_;             // Null while another master leads.
  std::uint32_t number_ = 0;  // Of the lock.
  std::optional<Lease> lease_;
  Time leads_from_;              // An earlier leader may have a lease until then.
  std::optional<Time> ends_at_;  // When the lease of this master ends.
  bool leads_ = false;
  Preparation preparation_ = Preparation::None;
  Time prepared_by_;        // Later the preparation counts as hanging.
  Result<void> announced_;  // Whether its address was written.
  bool renewing_ = false;

  std::string leader_;        // Another master; empty: unknown.
  Time changed_at_;           // When its lease was last seen to change.
  std::string first_seen_;    // The leader, before run().
  std::string trouble_;       // With the folder.
  std::string latest_error_;  // Why this master could not lead.
  std::uint64_t checks_ = 0;
};

}  // namespace meseta
