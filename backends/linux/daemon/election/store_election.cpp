#include "backends/linux/daemon/election/store_election.hpp"

#include "api/master_info.hpp"
#include "backends/linux/daemon/election/leader_lock.hpp"
#include "backends/linux/io/net/address.hpp"

namespace meseta {

Result<void> StoreElection::run(std::string address, Callbacks callbacks) {
  address_ = std::move(address);
  callbacks_ = std::move(callbacks);
  const auto started = keeper_.start(options_.info, options_.head_check,
                                     [this] { reactor_.post([this] { apply_snapshot(); }); });
  if (!started) return refuse(options_.place + ": " + started.error().message);
  watch_lease();
  return {};
}

// Checks every 100 ms whether the lease has expired. Polling is needed because the keeper reports
// nothing while it waits for the store.
void StoreElection::watch_lease() {
  reactor_.after(milliseconds(100), [this] {
    apply_snapshot();
    watch_lease();
  });
}

void StoreElection::apply_snapshot() {
  if (auto sight = keeper_.take_snapshot()) {
    token_ = sight->token;
    if (sight->election_entries) {
      election_entries_ = *std::move(sight->election_entries);
      valid_until_ = sight->valid_until;
      read_reports();
    }
    set_problem(sight->problem);
  }
  if (!election_entries_.empty() && lease_clock() >= valid_until_) {
    election_entries_.clear();
    first_.clear();
    for (CandidateReport& other : others_) other.current = false;
    if (problem_.empty()) set_problem("no answer within the session timeout");
  }
  update_role();
}

// Extracts the other masters' reports from the election entries. If two entries have the same
// address, the later entry is used, because the earlier entry belongs to a process that has ended.
void StoreElection::read_reports() {
  const bool known = !election_entries_.empty() && !election_entries_.front().token.empty();
  first_ = known ? api::address_in_master_info(election_entries_.front().info) : "";
  others_.clear();
  for (const Coordinator::ElectionEntry& election_entry : election_entries_) {
    auto report = parse_candidate_report(election_entry.report);
    if (!report || report->address == address_) continue;
    report->leads = report->leads && &election_entry == &election_entries_.front();
    std::erase_if(others_, [&](const auto& other) { return other.address == report->address; });
    others_.push_back(*std::move(report));
  }
}

bool StoreElection::is_first() const {
  return !token_.empty() && !election_entries_.empty() &&
         election_entries_.front().token == token_ && lease_clock() < valid_until_;
}

bool StoreElection::has_valid_lease() const {
  return role_ != Role::Leader || (is_first() && token_ == used_token_);
}

void StoreElection::update_role() {
  if (!has_valid_lease()) resign();
  // An entry with this master's own address never names another leader, but it can belong to an
  // earlier process of this master.
  const std::string other = first_ == address_ || !is_address(first_) ? "" : first_;
  probe_.follow(other);
  set_leader(probe_.has_ended() ? "" : other);
  if (role_ != Role::Standby || !is_first() || token_ == used_token_) return;
  used_token_ = token_;
  if (callbacks_.should_defer()) return keeper_.abandon_entry(token_);
  prepare();
}

void StoreElection::prepare() {
  role_ = Role::Preparing;
  reactor_.run_in_background(Reactor::BackgroundQueue::Store,
                             callbacks_.prepare({.election_entry = token_}),
                             [this] { on_prepared(); });
}

void StoreElection::on_prepared() {
  role_ = Role::Leader;
  if (!has_valid_lease()) return resign();
  const auto led = callbacks_.elected();
  if (led) return latest_error_.clear();
  const std::string& why = led.error().message;
  if (std::exchange(latest_error_, why) != why) {
    log_.write(LogLevel::Error, "cannot_lead", {{"why", why}});
  }
  resign();
}

void StoreElection::resign() {
  if (role_ != Role::Leader) return;
  role_ = Role::Standby;
  callbacks_.deposed();
  keeper_.abandon_entry(used_token_);
}

void StoreElection::set_leader(const std::string& other) {
  if (std::exchange(leader_, other) == other) return;
  if (!other.empty()) log_.write(LogLevel::Info, "standing_by", {{"leader", other}});
  callbacks_.leader_changed(other);
}

// Logs when the store becomes unavailable or available. Only the first error of an outage is
// logged, because the later errors just name one server after another.
void StoreElection::set_problem(const std::string& trouble) {
  if (std::exchange(problem_, trouble).empty() == trouble.empty()) return;
  if (trouble.empty()) {
    return log_.write(LogLevel::Info, "store_available", {{"store", options_.place}});
  }
  log_.write(LogLevel::Error, "store_unavailable", {{"store", options_.place}, {"why", trouble}});
}

std::string StoreElection::wait_reason() const {
  if (!problem_.empty()) return options_.place + ": " + problem_;
  const bool was_own = first_ == address_ && !election_entries_.empty() &&
                       election_entries_.front().token != token_ &&
                       election_entries_.front().token != used_token_;
  if (probe_.has_ended() || was_own) {
    return "the master at " + first_ + " has exited, but its session has not timed out yet";
  }
  if (!latest_error_.empty()) return latest_error_;
  return role_ == Role::Preparing ? "this master is loading the registry" : "";
}

}  // namespace meseta
