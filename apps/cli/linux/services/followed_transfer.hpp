// A FollowedTransfer is a move, an export or an import as a command sees it, from its request to
// its end.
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
  // Finds the scheduler and the service. It changes nothing. The transfer prints to `out`.
  [[nodiscard]] static Result<FollowedTransfer> find(const Flags& flags, TransferKind kind,
                                                     std::FILE* out);
  // In a pipe the export can end a moment after its last byte, and would be in the import's way.
  [[nodiscard]] Result<void> await_export();
  // `facts` need only what is known of the archive and of the flags.
  [[nodiscard]] Result<ImportPlan> plan(ImportFacts facts);
  // Asks the scheduler for the transfer. `subject` needs only what is special to its kind.
  [[nodiscard]] Result<void> begin(services::Change::Subject subject);
  // Returns the agent, as soon as it waits for the request. Without one the transfer has ended, or
  // is called off, so that it does not stop the instance for a client that has left.
  [[nodiscard]] Result<std::optional<HttpClient>> await_agent();
  // Returns the exit status. `broken`: why the client's part has failed, or empty.
  [[nodiscard]] Result<int> await_end(const std::string& broken = "");
  // So that the instance need not wait until the scheduler has missed the client. It has a link of
  // its own.
  [[nodiscard]] std::function<void()> call_off(const Flags& flags) const;
  [[nodiscard]] std::string failure() const;
  static int missed(const std::string& why);

 private:
  [[nodiscard]] Result<void> look_before();
  [[nodiscard]] services::Change calling_off() const;
  [[nodiscard]] Result<void> check_agent_is_there() const;
  [[nodiscard]] std::uint64_t used_bytes() const;
  [[nodiscard]] std::string hostname_in(const std::string& name) const;
  [[nodiscard]] Result<HttpClient> client_of(MasterQuery& masters, const KnownAgent& agent) const;
  [[nodiscard]] Result<void> look(bool waits);
  void say(const std::string& text) const;

  std::unique_ptr<SchedulerLink> link_;
  std::FILE* out_ = stdout;
  TransferKind kind_ = TransferKind::MoveData;
  std::string space_;
  std::string name_;
  std::string volume_name_;  // The argument of the command, if that is not the name of the service.
  std::optional<std::uint32_t> index_;
  std::string secret_;
  services::ServiceStatus service_;  // As it was before the transfer.
  services::VolumeStatus before_;
  std::uint32_t healthy_before_ = UINT32_MAX;  // If it was not settled anyway.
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
