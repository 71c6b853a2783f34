// FollowedTransfer is the command's side of a move, export or import of a volume. It requests the
// transfer from the scheduler and follows it until it ends.
#pragma once

#include <cstdio>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "cli/linux/cluster/known_agent.hpp"
#include "cli/linux/services/import_plan.hpp"
#include "cli/linux/services/progress_lines.hpp"
#include "cli/linux/services/scheduler_choice.hpp"
#include "planning/run/stopwatch.hpp"

namespace meseta::cli {

using TransferKind = services::Change::Kind;

inline constexpr const char* kTransferWait = "1d";

class FollowedTransfer {
 public:
  // Looks up the scheduler and the service that the flags name, without changing anything. The
  // returned object prints its progress to `out`.
  [[nodiscard]] static Result<FollowedTransfer> find(const Flags& flags, TransferKind kind,
                                                     std::FILE* out);
  // Waits up to ten seconds for a running transfer of the service to end. When an export is piped
  // into an import, the export can end shortly after its last byte and would block the import.
  [[nodiscard]] Result<void> await_export();
  // Returns the plan for an import. The caller sets only the fields of `facts` that come from the
  // archive and the flags, and this function adds the facts about the volume.
  [[nodiscard]] Result<ImportPlan> plan(ImportFacts facts);
  // Asks the scheduler to start the transfer. The caller sets only the fields of `subject` that are
  // specific to the kind of transfer, and this function adds the service and the index.
  [[nodiscard]] Result<void> begin(services::Change::Subject subject);
  // Waits until the agent is ready to send or receive the archive, and returns a client for that
  // agent. Returns nullopt if the transfer has ended or --wait has expired. In the second case the
  // transfer is cancelled, so that it does not stop the instance after this command has exited.
  [[nodiscard]] Result<std::optional<HttpClient>> await_agent();
  // Waits until the transfer has ended, and returns the exit status. `broken` is the reason why
  // this command's download or upload failed, or empty if it did not fail.
  [[nodiscard]] Result<int> await_end(const std::string& broken = "");
  // Returns a function that cancels the transfer, so that the instance need not wait until the
  // scheduler notices that the client is gone. The function opens its own connection to the
  // scheduler.
  [[nodiscard]] std::function<void()> canceller(const Flags& flags) const;
  [[nodiscard]] std::string failure() const;
  static int report_failure(const std::string& why);

 private:
  [[nodiscard]] Result<void> read_initial_status();
  [[nodiscard]] services::Change cancel_request() const;
  [[nodiscard]] Result<void> check_agent_reachable() const;
  [[nodiscard]] std::uint64_t used_bytes() const;
  [[nodiscard]] std::string hostname_in(const std::string& name) const;
  [[nodiscard]] Result<HttpClient> client_of(MasterQuery& masters, const KnownAgent& agent) const;
  [[nodiscard]] Result<void> poll(bool waits);
  void print(const std::string& text) const;

  std::unique_ptr<SchedulerLink> link_;
  std::FILE* out_ = stdout;
  TransferKind kind_ = TransferKind::MoveData;
  std::string space_;
  std::string name_;
  // The command's argument if it names a Compose volume instead of a service, and otherwise empty.
  std::string volume_name_;
  std::optional<std::uint32_t> index_;
  std::string secret_;
  services::ServiceStatus service_;  // The status of the service before the transfer.
  services::VolumeStatus before_;
  // The number of healthy instances before the transfer if the service was not settled then, and
  // otherwise UINT32_MAX. Reaching this number again also ends the wait.
  std::uint32_t healthy_before_ = UINT32_MAX;
  std::string to_;
  bool replaces_ = false;
  bool live_ = false;
  bool joins_ = false;
  services::ServiceStatus status_{.transfers = true};
  std::string unreachable_;
  Duration wait_;
  planning::Stopwatch watch_;
  ProgressLines lines_;
};

}  // namespace meseta::cli
