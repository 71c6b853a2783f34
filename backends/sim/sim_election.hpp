// SimElection simulates the election of the leading master.
//
// If there is only one master, it leads as long as its process lives. If there are several masters,
// the leader holds a lease, which it renews at the quorum every `lease / 3`. Like the pings in
// watches.hpp, renewals are computed and cause no events as long as nothing fails.
//
//     renewals   |-----|-----|--X  disconnected
//     the quorum             |=================| lease expired: another is elected, epoch + 1
//     the leader             |===============|   deposed, by its own clock
//
// A leader with a slow clock can believe that it still leads after another master was elected. This
// is harmless, because the registry refuses writes with an old epoch. An elected master receives
// the event Elected, with the registry's records, once the registry has been read. After that, each
// agent and scheduler receives LeaderIs with its own latency, but only when it can reach the
// quorum.
#pragma once

#include <functional>
#include <utility>
#include <vector>

#include "backends/sim/sim_store.hpp"

namespace meseta {

class SimElection final : private Agenda::Doer {
 public:
  struct Options {
    std::uint32_t masters = 1;  // The number of computers that run a master.
    Duration lease = seconds(10);
    Distribution news = Distribution::uniform(microseconds(500), microseconds(1500));
    // The cluster id that is passed to each new leader. Most simulations leave it unset.
    ClusterId cluster = {};
  };

  SimElection(Loop& loop, const SimClock& clock, Agenda& agenda, const Choices& choices,
              SimStore& store, const Links& links, const Options& options);

  // join() adds a master process that has started to the candidates. leave() removes a master
  // process that has ended.
  void join(NodeId master, Place place);
  void leave(NodeId master);
  // follow() registers an agent or scheduler process that has started, so that it is notified of
  // each new leader. unfollow() removes a process that has ended.
  void follow(NodeId node, Place place);
  void unfollow(NodeId node);

  void step_down(NodeId master);
  // Must be called after links were cut or mended, and after a master was paused or resumed.
  void links_changed();
  void suffer(const Troubles& troubles) { troubles_ = &troubles; }
  // Sets a predicate that excludes masters from elections: a master is not elected while `defers`
  // returns true for its place.
  void defer_if(std::function<bool(Place)> defers) { defers_ = std::move(defers); }
  // Sets the function that supplies the registry records for a new leader. By default, the records
  // come from the store.
  void load_with(std::function<std::vector<Record>(Epoch)> load) { load_ = std::move(load); }

  [[nodiscard]] bool reaches_quorum(Place place) const;
  [[nodiscard]] NodeId leader() const { return leader_; }
  [[nodiscard]] Epoch epoch() const { return epoch_; }

 private:
  enum What : std::uint64_t { Expire, Depose, Elect, Announce };

  struct Candidate {
    NodeId node;
    Place place;
    bool leads = false;  // True while this master believes that it is the leader.
    // The mark of the agenda entry that will depose this master. Changing the mark cancels that
    // entry.
    std::uint32_t mark = 0;
  };
  struct Follower {
    Place place;
    bool follows = false;
    // The number of the last leader announcement that was sent to this follower.
    std::uint64_t announcement = 0;
    Time arrives_at;  // The time at which that last announcement arrives.
  };

  void due(std::uint64_t what, std::uint32_t mark, Time now) override;
  [[nodiscard]] Candidate* find(NodeId node);
  [[nodiscard]] Duration renewal() const { return options_.lease / 3; }
  void elect(Time now);
  void depose(Candidate& candidate, Time now);
  void cut_off(Time now);
  void reconnected(Candidate& leader, Time now);
  void vacate(Time now);
  void announce(Time now);
  void notify(NodeId node, Time now);

  Loop& loop_;
  const SimClock& clock_;
  Agenda& agenda_;
  Agenda::DoerId doer_;
  Choices choices_;
  SimStore& store_;
  const Links& links_;
  const Troubles* troubles_ = &Troubles::none();
  Options options_;
  Latency notify_latency_;
  std::function<bool(Place)> defers_ = [](Place) { return false; };
  std::function<std::vector<Record>(Epoch)> load_ = [this](Epoch) { return store_.registry(); };

  // The live master processes, in the order in which they started.
  std::vector<Candidate> candidates_;
  std::vector<Follower> followers_;  // Indexed by node id.
  NodeId leader_;  // The master that holds the lease. Invalid while the lease is free.
  Epoch epoch_;
  Time granted_;  // When the lease was granted.
  // The time of the last renewal if the leader can renew no more, and kTimeMax otherwise.
  Time renewed_ = kTimeMax;
  // The time at which a disconnected leader sees, by its own clock, that its lease has expired.
  Time deposed_at_;
  // The mark of the agenda entries for the current lease. Changing the mark cancels those entries.
  std::uint32_t mark_ = 0;
  std::uint64_t version_ = 0;  // The number of the last leader announcement, counted from 1.
  NodeId announced_;           // The leader in the last announcement.
};

}  // namespace meseta
