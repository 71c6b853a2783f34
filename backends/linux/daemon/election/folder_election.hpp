// FolderElection elects the master that holds the lock of a folder (leader_lock.hpp).
//
//     daemon.lock    held by the leader; the kernel releases it when the process ends
//     leader         the leader's address, for the standby masters
//     candidates/    see folder_roster.hpp
//
// The folder can be local, or on a shared file system that supports locks. Standby masters poll the
// lock, because a blocking wait for a remote lock can return up to half a minute after the lock was
// released.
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
    // If true, the master waits while another master leads. If false, it fails to start in that
    // case.
    bool standby = false;
    // The duration of the leader's lease. It is used only if `standby` is true.
    Duration timeout = seconds(10);
  };

  // Creates the election for `folder`. Returns an error if another process holds the lock and
  // `standby` is false, or if the lock file cannot be opened. The object must exist for as long as
  // the reactor runs.
  [[nodiscard]] static Result<std::unique_ptr<FolderElection>> enter(Reactor& reactor,
                                                                     EventLog& log,
                                                                     std::string folder,
                                                                     Options options);

  [[nodiscard]] Result<void> run(std::string address, Callbacks callbacks) override;
  void resign() override;
  [[nodiscard]] bool has_valid_lease() const override {
    return !ends_at_ || lease_clock() < *ends_at_;
  }
  [[nodiscard]] std::string wait_reason() const override;
  void report(const CandidateReport& own) override;
  [[nodiscard]] std::vector<CandidateReport> others() const override { return roster_.others(); }

 private:
  // The state of the folder, as a standby master has read it.
  struct Snapshot {
    Time from;  // The folder was read between the times `from` and `to`.
    Time to;
    std::uint32_t number = 0;  // The number of the lock file that was read.
    FileLock lock;  // The lock, if this master has acquired it. Null if another process holds it.
    std::optional<Lease> lease;
    std::optional<Lease> earlier;  // The lease in the previous lock file, if there is one.
    // The leader's address. Empty unless another master holds the lock and may already lead.
    std::string leader;
    std::string problem;
  };
  struct Renewal;
  enum class Preparation : std::uint8_t { None, Running, Done };

  FolderElection(Reactor& reactor, EventLog& log, std::string folder, Options options)
      : reactor_(reactor), log_(log), folder_(std::move(folder)), options_(options) {}

  [[nodiscard]] static Result<Snapshot> read_folder(const std::string& folder, std::uint32_t number,
                                                    bool patient);
  void check_after(Duration span);
  void check();
  // Reads the folder in the background, and tries to take the lock file with this `number`, or the
  // latest lock file if `number` is nullopt.
  void start_read(std::optional<std::uint32_t> number);
  void on_snapshot(Snapshot sight);
  [[nodiscard]] bool is_leader_hung(const Snapshot& sight);
  void adopt_lock(Snapshot sight);
  void renew();
  void on_renewed(const Renewal& renewal);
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

  FileLock lock_;             // The leader lock. Null while this master does not hold it.
  std::uint32_t number_ = 0;  // The number of the lock file that this master holds or watches.
  std::optional<Lease> lease_;
  // This master must not lead before this time, because an earlier leader may still have a lease.
  Time leads_from_;
  // The time at which this master's lease expires. Nullopt without a lease.
  std::optional<Time> ends_at_;
  bool leads_ = false;
  Preparation preparation_ = Preparation::None;
  // The deadline of the preparation to lead. A preparation that takes longer is considered to hang.
  Time prepared_by_;
  Result<void> announced_;  // The result of writing this master's address to the file `leader`.
  bool renewing_ = false;

  // The address of the leader if that is another master, or empty if it is not known.
  std::string leader_;
  // The time at which the lease in the watched lock file was last seen to change.
  Time changed_at_;
  std::string first_seen_;  // The leader's address as it was read before run() was called.
  std::string problem_;     // The latest error in reading the folder, or empty.
  // The reason why this master's latest attempt to lead failed, or empty.
  std::string latest_error_;
  std::uint64_t checks_ = 0;
};

}  // namespace meseta
