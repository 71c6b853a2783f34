// SimStore is the simulated disks of all computers, and the registry of the masters.
//
//     persist    1 2 3          4 5                    several tickets share one sync,
//     sync       |===========|  |============|         which takes `sync`
//     Stored                 1 2 3           4 5       and is reported in order
//
// Every place has its own disk. The masters' registry is one more, at the quorum. If a process ends
// during a sync, a random prefix of the sync is durable, and records that waited for the next sync
// are lost. A write to the registry by a master whose epoch is not the newest is refused. A write
// that does not reach the quorum, or whose answer is lost, fails after `timeout`. After a failure a
// master writes nothing until it is elected again.
//
// Records that later ones replace need not be kept: a disk is compacted when it has doubled.
#pragma once

#include <functional>
#include <map>
#include <utility>
#include <vector>

#include "backends/sim/agenda.hpp"
#include "backends/sim/faults/troubles.hpp"
#include "backends/sim/latency.hpp"
#include "backends/sim/links.hpp"
#include "backends/sim/sim_clock.hpp"
#include "engine/loop/loop.hpp"
#include "engine/ports/store.hpp"

namespace meseta {

class SimStore final : public Store, private Agenda::Doer {
 public:
  struct Options {
    Distribution sync = Distribution::uniform(milliseconds(1), milliseconds(3));
    Duration timeout = seconds(20);
    std::size_t compacted_min = 64;  // The disk of a process is not compacted below twice as many.
  };

  SimStore(Loop& loop, const SimClock& clock, Agenda& agenda, const Choices& choices,
           const Links& links, const Options& options);

  void persist(NodeId from, std::uint64_t ticket, Ref<Record> record) override;
  void step_down(NodeId from) override { resigned_(from); }
  void on_step_down(std::function<void(NodeId)> resigned) { resigned_ = std::move(resigned); }

  // Returns fewer records with the same meaning.
  using Compact = std::vector<Record> (*)(const std::vector<Ref<Record>>& records);

  // A process starts. It writes to the disk of its place, and a master to the registry.
  void join(NodeId node, Place place, Compact compact = nullptr);
  void join_master(NodeId node, Place place);
  // The process ends, alone or with its computer.
  void leave(NodeId node);

  // From now on the registry accepts only writes of this master with this epoch. What it writes
  // before `told`, when it learns of its election, has its earlier epoch.
  void elect(NodeId master, Epoch epoch, Time told = {});

  void suffer(const Troubles& troubles) { troubles_ = &troubles; }
  // Calls `then` once, in the middle of the next sync with a record of this place.
  void in_next_sync(Place place, std::function<void()> then) { midway_[place] = std::move(then); }
  // Erases the disk of a place. Its process must have ended.
  void reformat(Place place);
  // Gives a place other records, and returns those that it had. Its process must have ended.
  std::vector<Ref<Record>> replace_disk(Place place, std::vector<Ref<Record>> records);
  // The registry loses all records that were written after `backup`. All masters must have ended.
  // Returns how many are left.
  std::size_t restore_registry(Time backup);
  // Compacts the records that were written until then, if they have doubled. No earlier backup can
  // be restored afterwards.
  void compact_registry(Time until);

  // The records that are durable now, in the order in which they were written.
  [[nodiscard]] std::vector<Record> records(Place place) const;
  [[nodiscard]] std::vector<Record> registry() const;

 private:
  enum Mark : std::uint32_t { Begin, End, Midway };
  using DiskId = std::uint32_t;
  static constexpr DiskId kRegistry = 0;

  struct Write {
    NodeId from;
    Epoch epoch;
    std::uint64_t ticket;
    Ref<Record> record;
    bool lost;  // It never reached the disk.
  };
  struct Disk {
    std::vector<Ref<Record>> records;
    std::vector<Write> waiting;
    std::vector<Write> syncing;
    std::uint64_t syncs = 0;
    Compact compact = nullptr;   // Null: the disk is never compacted.
    std::size_t compacted = 64;  // About the number of records after the last compaction.
    bool busy = false;           // An agenda entry for it is pending.
  };
  struct Node {
    DiskId disk = kRegistry;
    Place place;
    Epoch epoch;
    std::vector<std::pair<Time, Epoch>> elected;  // When it learns of each election, and its epoch.
    bool up = false;
    bool failed = false;
    std::uint64_t newest = 0;   // The newest ticket.
    std::uint64_t void_to = 0;  // Tickets up to this one fail.
  };

  void due(std::uint64_t what, std::uint32_t mark, Time now) override;
  void finish_sync(Disk& disk, Time now);
  void keep(Disk& disk, Write& write);
  void compact(Disk& disk) const;
  void interrupt(const Disk& disk, Time midway);
  // When a sync that begins now ends.
  [[nodiscard]] Time end_of_sync(const Disk& disk, Time end) const;
  [[nodiscard]] bool refused(const Write& write) const;
  [[nodiscard]] bool fails(const Write& write) const;
  [[nodiscard]] bool unreachable(const Node& node) const;
  void fail(const Write& write, Time at);
  void add_node(NodeId node, Place place, DiskId disk);
  [[nodiscard]] std::vector<Record> read(DiskId disk) const;

  Loop& loop_;
  const SimClock& clock_;
  Agenda& agenda_;
  Agenda::DoerId doer_;
  Choices choices_;
  const Links& links_;
  const Troubles* troubles_ = &Troubles::none();
  Latency sync_;
  Duration timeout_;
  std::function<void(NodeId)> resigned_;

  std::vector<Disk> disks_;       // The registry, then by place.
  std::vector<Time> registered_;  // When each record of the registry was written.
  std::map<Place, std::function<void()>> midway_;
  std::vector<Node> nodes_;
  Epoch newest_;
  std::uint64_t crashes_ = 0;
  std::size_t compacted_min_;
};

}  // namespace meseta
