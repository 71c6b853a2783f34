// SimElection is the election of the leading master.
//
// A single master leads while its process lives. Of several masters one holds a lease, which it
// renews at the quorum every `lease / 3`. As in watches.hpp, renewals take no events while nothing
// fails.
//
//     renewals   |-----|-----|--X  disconnected
//     the quorum             |=================| lease expired: another is elected, epoch + 1
//     the leader             |===============|   deposed, by its own clock
//
// If its clock is slow, the leader believes that it leads after another was elected. Epochs, and
// the registry's check of them, make that harmless. An elected master gets Elected with the
// registry after it was read. Agents and schedulers get LeaderIs after that, each with its own
// latency, but not while they are disconnected from the quorum.
#pragma once

#include <functional>
#include <utility>
#include <vector>

#include "backends/sim/sim_store.hpp"

namespace meseta {

class SimElection final : private Agenda::Doer {
 public:
  struct Options {
    std::uint32_t masters = 1;  // The number of places with a master.
    Duration lease = seconds(10);
    Distribution news = Distribution::uniform(microseconds(500), microseconds(1500));
    ClusterId cluster = {};  // Unknown in most simulations.
  };

  SimElection(Loop& loop, const SimClock& clock, Agenda& agenda, const Choices& choices,
              SimStore& store, const Links& links, const Options& options);

  // A master's process starts or ends.
  void join(NodeId master, Place place);
  void leave(NodeId master);
  // An agent's or a scheduler's process starts or ends. It is told the leader.
  void follow(NodeId node, Place place);
  void unfollow(NodeId node);

  void step_down(NodeId master);
  // Links were cut or mended, or a master was paused or resumed.
  void links_changed();
  void suffer(const Troubles& troubles) { troubles_ = &troubles; }
  // A master that defers is not elected.
  void defer_if(std::function<bool(Place)> defers) { defers_ = std::move(defers); }
  // A new leader gets these records instead of those of the store.
  void load_with(std::function<std::vector<Record>(Epoch)> load) { load_ = std::move(load); }

  [[nodiscard]] bool reaches_quorum(Place place) const;
  [[nodiscard]] NodeId leader() const { return leader_; }
  [[nodiscard]] Epoch epoch() const { return epoch_; }

 private:
  enum What : std::uint64_t { Expire, Depose, Elect, Announce };

  struct Candidate {
    NodeId node;
    Place place;
    bool leads = false;      // As far as it knows.
    std::uint32_t mark = 0;  // Of the agenda entry that deposes it.
  };
  struct Follower {
    Place place;
    bool follows = false;
    std::uint64_t told = 0;  // The number of the last announcement it got.
    Time last;               // When it got that.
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
  void tell(NodeId node, Time now);

  Loop& loop_;
  const SimClock& clock_;
  Agenda& agenda_;
  Agenda::DoerId doer_;
  Choices choices_;
  SimStore& store_;
  const Links& links_;
  const Troubles* troubles_ = &Troubles::none();
  Options options_;
  Latency news_;
  std::function<bool(Place)> defers_ = [](Place) { return false; };
  std::function<std::vector<Record>(Epoch)> load_ = [this](Epoch) { return store_.registry(); };

  std::vector<Candidate> candidates_;  // Live processes, by their start.
  std::vector<Follower> followers_;    // By node.
  NodeId leader_;                      // Invalid while the lease is free.
  Epoch epoch_;
  Time granted_;               // When the lease was granted.
  Time renewed_ = kTimeMax;    // The last renewal if the leader is disconnected; else kTimeMax.
  Time deposed_at_;            // When the disconnected leader's own clock deposes it.
  std::uint32_t mark_ = 0;     // Of the agenda entries about the present lease.
  std::uint64_t version_ = 0;  // The number of the last announcement.
  NodeId announced_;           // The leader in the last announcement.
};

}  // namespace meseta
