#include "backends/sim/sim_store.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/base/probe.hpp"
#include "engine/registry/registry.hpp"

namespace meseta {

namespace {

constexpr Site kSync{"store.sync"};
constexpr Site kTorn{"store.torn"};
constexpr Site kFailing{"store.failing"};

}  // namespace

SimStore::SimStore(Loop& loop, const SimClock& clock, Agenda& agenda, const Choices& choices,
                   const Links& links, const Options& options)
    : loop_(loop),
      clock_(clock),
      agenda_(agenda),
      doer_(agenda.enroll(*this)),
      choices_(choices),
      links_(links),
      sync_(options.sync, choices),
      timeout_(options.timeout),
      resigned_([](NodeId) {}),
      disks_(1),
      compacted_min_(options.compacted_min) {}

void SimStore::add_node(NodeId node, Place place, DiskId disk) {
  if (node.value >= nodes_.size()) nodes_.resize(node.value + 1);
  if (disk >= disks_.size()) disks_.resize(disk + 1);
  CHECK(!nodes_[node.value].up);
  nodes_[node.value] = {.disk = disk, .place = place, .up = true};
}

void SimStore::join(NodeId node, Place place, Compact shorter) {
  add_node(node, place, place.value + 1);
  Disk& disk = disks_[place.value + 1];
  if (std::exchange(disk.compact, shorter) == nullptr) disk.compacted = compacted_min_;
}

void SimStore::join_master(NodeId node, Place place) { add_node(node, place, kRegistry); }

void SimStore::elect(NodeId master, Epoch epoch, Time notified_at) {
  CHECK(newest_ < epoch);
  newest_ = epoch;
  nodes_[master.value].elected.emplace_back(notified_at, epoch);
}

bool SimStore::unreachable(const Node& node) const {
  if (node.disk != kRegistry) return false;
  return !links_.passes(node.place, kQuorum) || !links_.passes(kQuorum, node.place);
}

bool SimStore::refused(const Write& write) const {
  return nodes_[write.from.value].disk == kRegistry && write.epoch != newest_;
}

void SimStore::fail(const Write& write, Time at) {
  Node& node = nodes_[write.from.value];
  // Only a master is blocked until its next election. A process that writes to its own disk may
  // write again as soon as it learns of the failure.
  node.failed = node.disk == kRegistry && (node.failed || write.epoch == node.epoch);
  loop_.post(write.from, StoreFailed{write.ticket}, at);
}

// A write that cannot succeed is queued like any other, so that the results are reported in the
// order of the tickets.
void SimStore::persist(NodeId from, std::uint64_t ticket, Ref<Record> record) {
  Node& node = nodes_[from.value];
  CHECK(node.up);
  node.newest = ticket;
  while (!node.elected.empty() && node.elected.front().first <= clock_.now()) {
    node.epoch = node.elected.front().second;
    node.failed = false;
    node.elected.erase(node.elected.begin());
  }
  CHECK(node.disk != kRegistry || node.epoch != Epoch{});
  Disk& disk = disks_[node.disk];
  const bool lost = node.failed || unreachable(node);
  disk.waiting.push_back({from, node.epoch, ticket, std::move(record), lost});
  if (disk.busy) return;
  // The sync begins after the current event has been handled, so all writes of that event share the
  // sync.
  disk.busy = true;
  agenda_.add(doer_, clock_.now(), node.disk, Begin);
}

void SimStore::due(std::uint64_t what, std::uint32_t mark, Time now) {
  if (mark == Midway) {
    const auto then = midway_.extract(Place{static_cast<std::uint32_t>(what)});
    return then && then.mapped() ? then.mapped()() : void();
  }
  Disk& disk = disks_[what];
  if (mark == End) finish_sync(disk, now);
  disk.busy = !disk.waiting.empty();
  if (!disk.busy) return;
  disk.syncing = std::exchange(disk.waiting, std::move(disk.syncing));
  Time end = now + sync_.draw(kSync, what, disk.syncs++);
  if (troubles_->any()) end = end_of_sync(disk, end);
  if (!midway_.empty()) interrupt(disk, now + Duration{(end - now).ns / 2});
  agenda_.add(doer_, end, what, End);
}

void SimStore::interrupt(const Disk& disk, Time midway) {
  for (const Write& write : disk.syncing) {
    const Place place = nodes_[write.from.value].place;
    if (midway_.contains(place)) agenda_.add(doer_, midway, place.value, Midway);
  }
}

void SimStore::finish_sync(Disk& disk, Time now) {
  for (Write& write : disk.syncing) {
    Node& node = nodes_[write.from.value];
    if (write.lost || (node.failed && write.epoch == node.epoch)) {
      fail(write, now + timeout_);
    } else if (refused(write)) {
      fail(write, now);
    } else if (write.ticket <= node.fails_up_to || (troubles_->any() && fails(write))) {
      // The writes that the process made before it learns of this failure fail too.
      node.fails_up_to = node.newest;
      fail(write, now);
    } else {
      append_record(disk, write);
      if (unreachable(node)) {
        fail(write, now + timeout_);
      } else {
        loop_.post(write.from, Stored{write.ticket}, now);
      }
    }
  }
  disk.syncing.clear();
  if (disk.compact != nullptr && disk.records.size() > 2 * disk.compacted) compact(disk);
}

void SimStore::append_record(Disk& disk, Write& write) {
  disk.records.push_back(std::move(write.record));
  if (&disk == disks_.data()) written_at_.push_back(clock_.now());
}

std::vector<Ref<Record>> SimStore::replace_disk(Place place, std::vector<Ref<Record>> records) {
  return std::exchange(disks_[place.value + 1].records, std::move(records));
}

std::size_t SimStore::restore_registry(Time backup) {
  Disk& disk = disks_[kRegistry];
  CHECK(disk.syncing.empty() && disk.waiting.empty());
  const auto later = std::upper_bound(written_at_.begin(), written_at_.end(), backup);
  written_at_.erase(later, written_at_.end());
  disk.records.resize(written_at_.size());
  return disk.records.size();
}

void SimStore::compact_registry(Time until) {
  Disk& disk = disks_[kRegistry];
  const auto old = std::ranges::upper_bound(written_at_, until) - written_at_.begin();
  if (static_cast<std::size_t>(old) <= 2 * disk.compacted) return;
  std::vector<Record> written = registry();
  written.erase(written.begin() + old, written.end());
  std::vector<Ref<Record>> kept;
  for (Record& record : compacted_registry(written, {}))
    kept.push_back(make_ref(std::move(record)));
  disk.compacted = std::max(kept.size(), std::size_t{64});
  written_at_.erase(written_at_.begin(), written_at_.begin() + old);
  written_at_.insert(written_at_.begin(), kept.size(), until);
  kept.insert(kept.end(), disk.records.begin() + old, disk.records.end());
  disk.records = std::move(kept);
}

void SimStore::reformat(Place place) {
  if (place.value + 1 < disks_.size()) disks_[place.value + 1].records.clear();
}

Time SimStore::end_of_sync(const Disk& disk, Time end) const {
  Time last = end;
  for (const Write& write : disk.syncing) {
    const Place place = nodes_[write.from.value].place;
    const Time slow = end + Duration{troubles_->size(place, Trouble::SlowDisk)};
    const Time released = troubles_->until(place, Trouble::HungDisk);
    if (slow > end) PROBE("store: a sync is slow");
    if (released > end) PROBE("store: a sync hangs");
    last = std::max({last, released, slow});
  }
  return last;
}

bool SimStore::fails(const Write& write) const {
  const Place place = nodes_[write.from.value].place;
  if (troubles_->at(place, Trouble::RefuseWrites)) return true;
  if (troubles_->at(place, Trouble::FullDisk)) {
    PROBE("store: a disk is full");
    return true;
  }
  const auto odds = static_cast<std::uint32_t>(troubles_->size(place, Trouble::FailingDisk));
  if (odds == 0 || !choices_.happens(odds, kFailing, write.from.value, write.ticket)) return false;
  PROBE("store: a write fails");
  return true;
}

void SimStore::compact(Disk& disk) const {
  std::vector<Record> records = disk.compact(disk.records);
  disk.records.clear();
  for (Record& record : records) disk.records.push_back(make_ref(std::move(record)));
  disk.compacted = std::max(disk.records.size(), compacted_min_);
}

void SimStore::leave(NodeId from) {
  Node& node = nodes_[from.value];
  node.up = false;
  Disk& disk = disks_[node.disk];
  const auto matches = [from](const Write& write) { return write.from == from; };
  const auto count =
      static_cast<std::uint64_t>(std::count_if(disk.syncing.begin(), disk.syncing.end(), matches));
  if (count > 0) {
    PROBE("store: a process ends while it writes");
    std::uint64_t kept = choices_.below(count + 1, kTorn, node.place.value, ++crashes_);
    for (Write& write : disk.syncing) {
      if (!matches(write) || kept == 0 || write.lost || refused(write)) continue;
      append_record(disk, write);
      --kept;
    }
    std::erase_if(disk.syncing, matches);
  }
  std::erase_if(disk.waiting, matches);
}

std::vector<Record> SimStore::read(DiskId disk) const {
  std::vector<Record> records;
  if (disk >= disks_.size()) return records;
  records.reserve(disks_[disk].records.size());
  for (const Ref<Record>& record : disks_[disk].records) records.push_back(*record);
  return records;
}

std::vector<Record> SimStore::records(Place place) const { return read(place.value + 1); }

std::vector<Record> SimStore::registry() const { return read(kRegistry); }

}  // namespace meseta
