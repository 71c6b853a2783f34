// SimStore simulates the disks of all computers and the registry of the masters.
//
//     persist    1 2 3          4 5                    several tickets share one sync,
//     sync       |===========|  |============|         which takes `sync`
//     Stored                 1 2 3           4 5       and is reported in order
//
// Every place has its own disk. The masters' registry is an additional disk, which is located at
// the quorum. If a process ends during a sync, a random prefix of the records in that sync becomes
// durable, and the records that waited for the next sync are lost. The registry refuses a write
// from a master whose epoch is not the newest. A write that does not reach the quorum, or whose
// answer is lost, fails after `timeout`. After a failure, all writes of that master fail until it
// is elected again.
//
// A disk is compacted when its number of records has doubled. Compaction drops the records that
// later records have replaced.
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
    // The disk of a process is compacted only when it has more than twice this number of records.
    std::size_t compacted_min = 64;
  };

  SimStore(Loop& loop, const SimClock& clock, Agenda& agenda, const Choices& choices,
           const Links& links, const Options& options);

  void persist(NodeId from, std::uint64_t ticket, Ref<Record> record) override;
  void step_down(NodeId from) override { resigned_(from); }
  void on_step_down(std::function<void(NodeId)> resigned) { resigned_ = std::move(resigned); }

  // A function that compacts a disk: it returns a shorter list of records with the same meaning.
  using Compact = std::vector<Record> (*)(const std::vector<Ref<Record>>& records);

  // Registers a process that starts. After join(), the process writes to the disk of its place.
  // After join_master(), it writes to the registry.
  void join(NodeId node, Place place, Compact compact = nullptr);
  void join_master(NodeId node, Place place);
  // Called when a process ends, whether or not its computer ends too. Writes that are not durable
  // yet can be lost.
  void leave(NodeId node);

  // Makes the registry accept only writes with this epoch, which belongs to `master`. The master
  // learns of its election at the time `notified_at`. Its writes before that time still carry its
  // earlier epoch.
  void elect(NodeId master, Epoch epoch, Time notified_at = {});

  void suffer(const Troubles& troubles) { troubles_ = &troubles; }
  // Calls `then` once, halfway through the next sync that contains a record written from this
  // place.
  void in_next_sync(Place place, std::function<void()> then) { midway_[place] = std::move(then); }
  // Erases the disk of a place. The process at that place must have ended.
  void reformat(Place place);
  // Replaces the records on the disk of a place, and returns the previous records. The process at
  // that place must have ended.
  std::vector<Ref<Record>> replace_disk(Place place, std::vector<Ref<Record>> records);
  // Restores the registry to its state at the time `backup`, by dropping all records that were
  // written later. Returns the number of records that remain. All masters must have ended.
  std::size_t restore_registry(Time backup);
  // Compacts the registry records that were written up to `until`, if their number has doubled
  // since the last compaction. Afterwards, no backup from before `until` can be restored.
  void compact_registry(Time until);

  // Returns the records that are durable now, in the order in which they were written.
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
    bool lost;  // True if the write never reaches the disk.
  };
  struct Disk {
    std::vector<Ref<Record>> records;
    std::vector<Write> waiting;
    std::vector<Write> syncing;
    std::uint64_t syncs = 0;
    // The function that compacts this disk, or null if the disk is never compacted.
    Compact compact = nullptr;
    // The number of records after the last compaction, but at least a fixed minimum.
    std::size_t compacted = 64;
    bool busy = false;  // True while an agenda entry for this disk is pending.
  };
  struct Node {
    DiskId disk = kRegistry;
    Place place;
    Epoch epoch;
    // The elections of this master that it has not applied yet, each with the time at which the
    // master learns of it and the new epoch.
    std::vector<std::pair<Time, Epoch>> elected;
    bool up = false;
    bool failed = false;
    std::uint64_t newest = 0;  // The ticket of the process's most recent write.
    std::uint64_t fails_up_to =
        0;  // All writes with a ticket up to and including this number fail.
  };

  void due(std::uint64_t what, std::uint32_t mark, Time now) override;
  void finish_sync(Disk& disk, Time now);
  void append_record(Disk& disk, Write& write);
  void compact(Disk& disk) const;
  void interrupt(const Disk& disk, Time midway);
  // Returns the time at which the disk's current sync ends, given the active disk faults. `end` is
  // the time at which the sync would end without faults.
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

  std::vector<Disk> disks_;       // The registry at index 0, followed by the disk of each place.
  std::vector<Time> written_at_;  // The time at which each record of the registry was written.
  std::map<Place, std::function<void()>> midway_;
  std::vector<Node> nodes_;
  Epoch newest_;
  std::uint64_t crashes_ = 0;
  std::size_t compacted_min_;
};

}  // namespace meseta
