#include "cli/linux/services/followed_transfer.hpp"

#include <thread>

#include "backends/linux/accounts/accounts.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "cli/linux/cluster/use_cells.hpp"
#include "cli/linux/options/option_flags.hpp"
#include "engine/base/try.hpp"
#include "text/screen.hpp"

namespace meseta::cli {
namespace {

constexpr std::chrono::milliseconds kProbePause{100};
constexpr Duration kExportEndTimeout = seconds(10);

bool is_in_place(const services::VolumeStatus& volume) {
  return volume.state == "used" || volume.state == "kept";
}

}  // namespace

Result<FollowedTransfer> FollowedTransfer::find(const Flags& flags, TransferKind kind,
                                                std::FILE* out) {
  FollowedTransfer transfer;
  transfer.out_ = out;
  transfer.kind_ = kind;
  const auto wait = duration_in(flags, "wait", kTransferWait,
                                {kind == TransferKind::MoveData ? "0s" : "1s", "7d"});
  TRY(wait);
  transfer.wait_ = *wait;
  transfer.name_ = flags.argument();
  if (const auto text = flags.get("index")) {
    const auto index = parse_number("--index", *text, 0, services::kInstancesMax - 1);
    TRY(index);
    transfer.index_ = static_cast<std::uint32_t>(*index);
  }
  const bool may_name_volume = kind == TransferKind::ImportData && !flags.has("volume");
  auto link = chosen_scheduler(flags, {.services = {transfer.name_}, .changes = true});
  if (!link && may_name_volume) {
    if (auto other = chosen_scheduler(flags, {.changes = true})) link = std::move(other);
  }
  TRY(link);
  transfer.link_ = *std::move(link);
  if (transfer.link_->own_masters() == nullptr)
    return refuse(
        "data can be copied only in a namespace; name one with --namespace, or see `meseta "
        "handover`");
  if (may_name_volume) {
    const auto all = transfer.link_->fetch_view(Detail::Brief, "");
    TRY(all);
    const auto keeper = owner_of_volume(all->services, transfer.name_);
    TRY(keeper);
    if (!keeper->empty()) transfer.volume_name_ = std::exchange(transfer.name_, *keeper);
  }
  TRY(transfer.read_initial_status());
  return transfer;
}

Result<void> FollowedTransfer::await_export() {
  const planning::Stopwatch watch;
  TRY(read_initial_status());
  while (service_.transfers && watch.elapsed() < kExportEndTimeout) {
    std::this_thread::sleep_for(kProbePause);
    TRY(read_initial_status());
  }
  return {};
}

Result<ImportPlan> FollowedTransfer::plan(ImportFacts facts) {
  TRY(read_initial_status());
  const auto is_other = [&](const services::VolumeStatus& one) {
    return is_in_place(one) && one.index != before_.index && !index_;
  };
  // If there is no single volume to replace, return an empty plan. The master then refuses the
  // import and explains why.
  if (before_.id.empty() || std::ranges::any_of(service_.volumes, is_other)) return ImportPlan();
  if (facts.volume_name.empty()) facts.volume_name = volume_name_;
  facts.volume = before_;
  if (service_.folders.size() > 1) facts.used_bytes = used_bytes();
  return plan_import(service_, facts);
}

Result<void> FollowedTransfer::begin(services::Change::Subject subject) {
  subject.name = name_;
  subject.index = index_;
  subject.to = hostname_in(subject.to);
  const std::string& old_copy = subject.archive.old_copy;
  if (!old_copy.empty()) {
    const auto found = std::ranges::find(service_.volumes, old_copy, &services::VolumeStatus::id);
    before_ = found == service_.volumes.end() ? services::VolumeStatus() : *found;
  }
  const bool moves = kind_ == TransferKind::MoveData;
  // Skip the check for a move that joins or cancels a running transfer.
  if (!moves || (!service_.transfers && subject.to != before_.hostname))
    TRY(check_agent_reachable());
  if (!moves) subject.key = accounts::hash_of(secret_ = new_secret());
  replaces_ = kind_ != TransferKind::ExportData && subject.to != before_.hostname;
  watch_ = {};
  const auto answer = link_->submit({{.kind = kind_, .subjects = {subject}}});
  TRY(answer);
  print(answer->lines);
  to_ = subject.to;
  live_ = subject.live || !old_copy.empty();
  joins_ = service_.transfers &&
           std::ranges::any_of(answer->effects, &services::ChangeEffect::keeps_transfers);
  return {};
}

Result<std::optional<HttpClient>> FollowedTransfer::await_agent() {
  for (;; std::this_thread::sleep_for(kProbePause)) {
    MasterQuery& masters = *link_->own_masters();
    MasterQuery reader = masters.copy();
    const auto page = page_of_agents(reader, before_.hostname);
    for (const KnownAgent& known :
         page ? agents_named(*page, before_.hostname) : std::vector<KnownAgent>()) {
      if (!is_connected(known.entry)) continue;
      const auto client = client_of(masters, known);
      if (!client) {
        print(link_->submit({cancel_request()}).value_or(StoredChange()).lines);
        return refuse("cannot reach the agent on " + before_.hostname + ": " +
                      client.error().message);
      }
      const auto answer =
          client->ask({.method = "GET", .path = "/data/archive", .query = "probe=true"});
      if (answer && answer->status == 204) return std::optional(*client);
      unreachable_ = answer ? "" : answer.error().message;
    }
    TRY(poll(false));
    if (!status_.transfers) return std::optional<HttpClient>();
    if (watch_.elapsed() < wait_) continue;
    print(link_->submit({cancel_request()}).value_or(StoredChange()).lines);
    return std::optional<HttpClient>();
  }
}

Result<int> FollowedTransfer::await_end(const std::string& broken) {
  if (wait_ == Duration{}) return Met;
  const auto has_ended = [&] {
    const bool starts_no_more =
        status_.state == "failing" || status_.state == "paused" || status_.state == "canary";
    return !status_.transfers &&
           (status_.settled || starts_no_more || live_ || status_.healthy >= healthy_before_ ||
            (!status_.transfer_failure.empty() && !check_agent_reachable()));
  };
  TRY(poll(false));
  while (!has_ended() && watch_.elapsed() < wait_) TRY(poll(true));
  print(lines_.next({&status_}, watch_.elapsed(), true));
  const auto is_new = [&](const auto& one) {
    return is_in_place(one) && one.index == before_.index && one.id != before_.id;
  };
  const bool is_replaced = std::ranges::any_of(status_.volumes, is_new);
  // If this command joined a running move, that move may have replaced the volume before the
  // command first read the status. This is not a failure.
  const bool has_failed = !status_.transfers && replaces_ && !is_replaced &&
                          !(joins_ && to_.empty() && status_.transfer_failure.empty());
  if (!broken.empty()) return report_failure(broken);
  if (kind_ == TransferKind::ExportData) return Met;
  if (has_failed) return report_failure(failure());
  if (!replaces_ && is_replaced) return report_failure("it was too late to cancel the move");
  if (!has_ended())
    return report_failure(
        "the transfer did not complete within --wait, and the scheduler is still working on it; "
        "see `meseta ps`");
  if (replaces_)
    complain(without_controls("the old copy stays on " + before_.hostname +
                              " until you run `meseta data delete " + name_ + " --old`"));
  return status_.state == "failing"
             ? report_failure(name_ + " is failing to start; see `meseta ps " + name_ + "`")
             : Met;
}

std::function<void()> FollowedTransfer::canceller(const Flags& flags) const {
  return [&flags, change = cancel_request()] {
    const auto link =
        chosen_scheduler(flags, {.services = {change.subjects.front().name}, .changes = true});
    if (link) std::fputs((*link)->submit({change}).value_or(StoredChange()).lines.c_str(), stderr);
  };
}

std::string FollowedTransfer::failure() const {
  if (!unreachable_.empty())
    return "cannot reach the agent on " + before_.hostname + ": " + unreachable_;
  if (status_.transfers)
    return "the transfer did not start on " + before_.hostname + " within --wait";
  return status_.transfer_failure.empty() ? "the transfer failed; see `meseta ps " + name_ + "`"
                                          : status_.transfer_failure;
}

int FollowedTransfer::report_failure(const std::string& why) {
  complain(without_controls(why));
  return Missed;
}

// Reads the service's status and records it as the state before the transfer.
Result<void> FollowedTransfer::read_initial_status() {
  const auto view = link_->fetch_view(Detail::Brief, name_);
  TRY(view);
  for (const services::ServiceStatus& service : view->services) {
    service_ = service;
    healthy_before_ = service.settled || service.transfers ? UINT32_MAX : service.healthy;
    for (const services::VolumeStatus& one : service.volumes) {
      if (is_in_place(one) && index_.value_or(one.index) == one.index) before_ = one;
    }
  }
  space_ = view->space;
  return {};
}

// Returns the change that cancels a transfer of any kind. It is a move to the agent that already
// has the volume.
services::Change FollowedTransfer::cancel_request() const {
  const auto own = std::ranges::find_if(service_.volumes, [&](const auto& one) {
    return is_in_place(one) && one.index == before_.index;
  });
  const std::string& hostname = (own == service_.volumes.end() ? before_ : *own).hostname;
  return {.kind = TransferKind::MoveData,
          .subjects = {{.name = name_, .index = before_.index, .to = hostname}}};
}

// Fails if the agent that has the volume is unreachable or unknown. An agent that is only
// disconnected, or that has yet to reregister with a new leader, is accepted, because the scheduler
// waits some time for such an agent.
Result<void> FollowedTransfer::check_agent_reachable() const {
  if (before_.hostname.empty()) return {};
  MasterQuery masters = link_->own_masters()->copy();
  const auto page = page_of_agents(masters, before_.hostname);
  if (!page) return {};
  for (const char* const list : {"slaves", "recovered_slaves"}) {
    for (const Json one : list_in(*page, list)) {
      if (text_in(one, "hostname") == before_.hostname) return {};
    }
  }
  return refuse("the volume " + before_.id + " is on " + before_.hostname +
                ", which is not registered; try again when `meseta agents` lists it as active");
}

// Returns the number of bytes that the volume uses, or 0 if it has not been measured.
std::uint64_t FollowedTransfer::used_bytes() const {
  MasterQuery masters = link_->own_masters()->copy();
  const auto all = ask_for_use(masters, "instances=false&namespace=" + percent_encoded(space_) +
                                            "&service=" + percent_encoded(name_));
  for (const ServiceUse& use : all.value_or(std::vector<ServiceUse>())) {
    for (const VolumeUse& one : use.volumes) {
      if (one.id == before_.id && one.hostname == before_.hostname) return one.used;
    }
  }
  return 0;
}

// Returns the hostname of the agent whose id or hostname is `name`, or `name` itself if that agent
// cannot be found.
std::string FollowedTransfer::hostname_in(const std::string& name) const {
  MasterQuery masters = link_->own_masters()->copy();
  if (name.empty()) return name;
  const auto agent = find_agent(masters, name);
  return agent ? agent->hostname : name;
}

// Returns a client for `agent` that authenticates with the transfer's secret instead of the user's
// credential.
Result<HttpClient> FollowedTransfer::client_of(MasterQuery& masters,
                                               const KnownAgent& agent) const {
  auto client = masters.agent_in(agent.entry);
  if (client)
    client->set_caller({.authorization = "Bearer " + secret_, .tls = client->caller().tls});
  return client;
}

Result<void> FollowedTransfer::poll(bool waits) {
  const auto view = waits ? link_->watch() : link_->fetch_view(Detail::Brief, name_);
  // Ignore a failed request, because the next leader continues the transfer.
  if (!view && !waits) return {};
  TRY(view);
  if (view->unanswered) return {};
  const services::ServiceStatus* const service = view->find(name_);
  if (service == nullptr) return refuse("'" + name_ + "' no longer exists; see `meseta ps`");
  status_ = *service;
  print(lines_.next({&status_}, watch_.elapsed(), false));
  return {};
}

void FollowedTransfer::print(const std::string& text) const {
  std::fputs(text.c_str(), out_);
  std::fflush(out_);
}

}  // namespace meseta::cli
