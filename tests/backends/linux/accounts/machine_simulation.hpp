// MachineSimulation is a cluster of machines with identities, addresses and routers, under faults.
//
// The decisions are the real ones: IdentityClaims, Accounts, NetworkTables, RouterTable and
// PeerLiveness. The simulation plays the daemons around them, in steps of kStep. Each machine has
// one instance of one service. As with TCP, the leader keeps the session of a machine that has
// vanished, until that machine answers with a reset or the leader gives it up.
#pragma once

#include <algorithm>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "backends/linux/accounts/accounts.hpp"
#include "backends/linux/containers/private_network/router_table.hpp"
#include "engine/base/check.hpp"
#include "engine/master/identity_claims.hpp"
#include "services/network/network_tables.hpp"

namespace meseta::accounts {

class MachineSimulation {
 public:
  static constexpr Duration kStep = milliseconds(500);
  static constexpr Duration kGiveUp = seconds(75);

  struct Computer {
    std::uint64_t agent = 0;  // Its copies have the same one.
    services::Ip ip = 0;
    services::Ip recorded_ip = 0;
    bool is_on = true;
    bool runs_agent = true;
    bool reaches_leader = true;
    bool has_tasks = false;
    bool is_marked_as_copy = false;
    bool knows_removal = false;
    std::uint32_t process = 0;
    std::uint32_t session = 0;  // 0 while it has none.
    std::optional<Time> claims_since = {};
    private_network::RouterTable table = {};
    services::PeerLiveness liveness = {};
  };

  explicit MachineSimulation(std::uint64_t machines) {
    CHECK(accounts_.invite({hash_of("token"), Role::Agent, "", 1, 100}, 0).has_value());
    for (std::uint64_t agent = 1; agent <= machines; ++agent) {
      const services::Ip ip = next_number();
      computers_.push_back({.agent = agent, .ip = ip, .recorded_ip = ip, .process = next_number()});
      CHECK(accounts_
                .join({"token", secret_of(agent), "", 0}, std::to_string(agent),
                      {services::ip_text(ip), 5'050})
                .has_value());
    }
    elect();
  }

  [[nodiscard]] std::deque<Computer>& computers() { return computers_; }
  [[nodiscard]] Time now() const { return now_; }
  [[nodiscard]] bool is_member(std::uint64_t agent) const {
    return accounts_.find(principal_of(agent)) != nullptr;
  }
  [[nodiscard]] bool carries(const Computer& from, const Computer& to) const {
    return to.is_on && !blocked_.contains(std::minmax(from.ip, to.ip));
  }
  // Returns true if a packet that `from` sends to this agent's instance arrives there.
  [[nodiscard]] bool arrives(const Computer& from, std::uint64_t agent) const {
    if (agent == from.agent) return true;
    return std::ranges::any_of(from.table.peers(), [&](const auto& peer) {
      return peer.second.known.agents.front() == agent &&
             std::ranges::any_of(computers_, [&](const Computer& to) {
               return to.ip == peer.first.ip && to.has_tasks && carries(from, to);
             });
    });
  }

  void stop_agent(Computer& one) {
    if (one.reaches_leader) close(one.session);
    one.runs_agent = false;
    one.session = 0;
    one.claims_since.reset();
  }
  void start_agent(Computer& one) {
    if (one.runs_agent) stop_agent(one);
    one.is_on = one.runs_agent = true;
    one.knows_removal = false;
    one.process = next_number();
  }
  static void power_off(Computer& one) {
    one.is_on = one.runs_agent = false;
    one.session = 0;
    one.claims_since.reset();
    end_tasks(one);
  }
  void change_address(Computer& one) {
    one.ip = next_number();
    one.session = 0;
    one.claims_since.reset();
  }
  // With `has_memory`, the copy is a snapshot of a running machine, with its process and tasks.
  Computer& clone(const Computer& original, bool has_memory) {
    Computer& copy = computers_.emplace_back(original);
    change_address(copy);
    copy.reaches_leader = true;
    if (has_memory) return copy;
    power_off(copy);
    start_agent(copy);
    return copy;
  }
  void block_path(const Computer& a, const Computer& b) {
    blocked_.insert(std::minmax(a.ip, b.ip));
  }
  void open_paths() { blocked_.clear(); }

  void remove(std::uint64_t agent) {
    if (!tables_ || !accounts_.remove(principal_of(agent))) return;
    if (holders_.contains(agent)) close(holders_[agent]);
    tables_->remove_agent(agent);
    put_service();
  }
  // The machine is unknown afterwards, as after the restore of a backup from before it joined.
  void forget(std::uint64_t agent) {
    accounts_.all.erase(principal_of(agent));
    elect();
  }
  void lose_leader() {
    tables_.reset();
    sessions_.clear();
    holders_.clear();
    for (Computer& one : computers_) one.claims_since.reset();
  }
  void elect() {
    lose_leader();
    claims_ = IdentityClaims(kGiveUp);
    tables_.emplace(services::NetworkSettings(), now_);
    put_service();
  }

  void step() {
    now_ = now_ + kStep;
    end_stale_sessions();
    for (Computer& one : computers_) {
      if (!one.runs_agent) continue;
      if (one.reaches_leader && !sessions_.contains(one.session)) one.session = 0;
      if (tables_ && one.reaches_leader && !one.knows_removal) connect(one);
      if (now_.ns % services::PeerLiveness::kProbeInterval.ns == 0) probe(one);
    }
    if (tables_) deliver_tables();
  }

 private:
  struct Session {
    std::uint64_t agent = 0;
    services::Ip address = 0;
    Time heard_at;
    std::optional<Time> pinged_at = {};
  };

  static std::string secret_of(std::uint64_t agent) {
    return std::string(32, 's') + std::to_string(agent);
  }
  static std::string principal_of(std::uint64_t agent) {
    return machine_principal(std::to_string(agent));
  }
  static void end_tasks(Computer& one) {
    one.has_tasks = false;
    one.table = {};
    one.liveness = {};
  }

  std::uint32_t next_number() { return ++numbers_; }

  void put_service() {
    services::NetworkEntry entry{.space = "shop", .service = "web", .address = 1};
    for (const Computer& one : computers_) {
      const services::NetworkEntry::Member member{static_cast<services::Ip>(100 + one.agent),
                                                  one.agent, true};
      if (is_member(one.agent) && std::ranges::count(entry.members, member) == 0)
        entry.members.push_back(member);
    }
    tables_->put(std::make_shared<services::NetworkEntry>(entry));
  }

  void close(std::uint32_t session) {
    const auto ended = sessions_.extract(session);
    if (!ended) return;
    holders_.erase(ended.mapped().agent);
    tables_->on_disconnected(session, now_);
  }

  void end_stale_sessions() {
    for (auto next = sessions_.begin(); next != sessions_.end();) {
      const std::uint32_t number = next->first;
      Session& session = (next++)->second;
      const auto there = std::ranges::find_if(computers_, [&](const Computer& one) {
        return one.is_on && one.reaches_leader && one.ip == session.address;
      });
      if (there != computers_.end() && there->session == number) {
        session.heard_at = now_;
        if (const auto pinged_at = std::exchange(session.pinged_at, std::nullopt))
          claims_.record_answer(principal_of(session.agent), *pinged_at);
      } else if ((there != computers_.end() && session.pinged_at) ||
                 now_ - session.heard_at >= kGiveUp) {
        close(number);
      }
    }
  }

  [[nodiscard]] IdentityClaims::Claim claim_of(Computer& one) const {
    using Doubt = IdentityClaims::Doubt;
    if (!one.claims_since) one.claims_since = now_;
    const Doubt moved = one.ip == one.recorded_ip ? Doubt::None : Doubt::LostAddress;
    return {principal_of(one.agent), std::to_string(one.process), one.ip,
            one.is_marked_as_copy ? Doubt::RefusedBefore : moved, *one.claims_since};
  }

  void connect(Computer& one) {
    using Verdict = IdentityClaims::Verdict;
    if (one.session != 0) return;
    if (!is_member(one.agent)) {
      one.knows_removal = accounts_.was_removed(secret_of(one.agent));
      if (one.knows_removal) end_tasks(one);
      return;
    }
    const IdentityClaims::Claim claim = claim_of(one);
    const Verdict verdict = claims_.decide(claim, holders_.contains(one.agent), now_);
    if (verdict == Verdict::Ping) sessions_.at(holders_[one.agent]).pinged_at = now_;
    if (verdict == Verdict::Ping || verdict == Verdict::Wait) return;
    one.claims_since.reset();
    one.is_marked_as_copy = verdict == Verdict::Refuse;
    if (one.is_marked_as_copy) return end_tasks(one);
    CHECK(accounts_.move(claim.identity, services::ip_text(one.ip)).has_value());
    one.recorded_ip = one.ip;
    if (holders_.contains(one.agent)) close(holders_[one.agent]);
    claims_.hold(claim);
    one.session = holders_[one.agent] = next_number();
    sessions_[one.session] = {one.agent, one.ip, now_};
    one.has_tasks = true;
    report(one);
  }

  void report(const Computer& one) {
    const services::PeerLiveness::Agents& silent = one.liveness.silent();
    tables_->on_report({one.session, std::to_string(one.agent), {one.ip, 5'051}, {one.agent}},
                       {.applied = one.table.revision(),
                        .router = one.table.own_router(),
                        .silent = {silent.begin(), silent.end()}});
  }

  void probe(Computer& one) const {
    services::PeerLiveness::Agents missed;
    for (const auto& [endpoint, peer] : one.table.peers()) {
      if (!arrives(one, peer.known.agents.front())) missed.insert(peer.known.agents.front());
    }
    one.liveness.count_round(missed);
  }

  // An update that cannot be delivered breaks its session, so that none is ever skipped.
  void deliver_tables() {
    for (const auto& delivery : tables_->take_updates(now_)) {
      for (Computer& one : computers_) {
        const auto link = std::ranges::find(delivery.links, one.session);
        if (link == delivery.links.end()) continue;
        const auto update =
            delivery.update_for(static_cast<std::size_t>(link - delivery.links.begin()));
        private_network::RouterTable::Change unused;
        one.reaches_leader ? one.table.apply(update, unused) : void(one.session = 0);
      }
    }
    for (const Computer& one : computers_) {
      if (one.reaches_leader && sessions_.contains(one.session)) report(one);
    }
  }

  Time now_;
  std::uint32_t numbers_ = 0;
  std::deque<Computer> computers_;
  std::set<std::pair<services::Ip, services::Ip>> blocked_;
  Accounts accounts_;
  // The rest belongs to the leader. `tables_` is empty while there is none.
  IdentityClaims claims_{kGiveUp};
  std::optional<services::NetworkTables> tables_;
  std::map<std::uint32_t, Session> sessions_;
  std::map<std::uint64_t, std::uint32_t> holders_;  // Has the session of each connected agent.
};

}  // namespace meseta::accounts
