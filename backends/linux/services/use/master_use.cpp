#include "backends/linux/services/use/master_use.hpp"

#include <algorithm>
#include <ctime>
#include <utility>

#include "engine/master/master.hpp"
#include "services/offer_share.hpp"
#include "text/utc_time.hpp"

namespace meseta {

namespace {

constexpr Duration kUseRoundPauseMin = milliseconds(200);
constexpr Duration kUseRoundPauseMax = seconds(5);
// The pause after a round is this many times the round's CPU time, within the bounds above.
constexpr std::int64_t kPausePerUseRound = 200;
constexpr std::size_t kUseBytesPerEntryMax = 256;
// The number of entries that a report may have beyond the expected ones. They allow for tasks that
// the master already knows to have ended.
constexpr std::size_t kSpareUseEntriesMax = 256;

Duration time_of_this_thread() {
  timespec spent{};
  ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &spent);
  return seconds(spent.tv_sec) + nanoseconds(spent.tv_nsec);
}

std::uint64_t bytes_of_megabytes(Quantity amount) {
  return static_cast<std::uint64_t>(amount.milli / 1000) << 20U;
}

UseReport expected_use(const Master& master, const AgentRecord& agent) {
  UseReport expected{agent.id};
  master.task_table().for_each(agent.tasks, [&](Slot slot) {
    const TaskRecord& task = master.task_table()[slot];
    const FrameworkRecord& owner = master.frameworks()[task.framework];
    if (is_terminal(task.state) || !owner.info || !is_of_instance(task.name, owner.info)) return;
    const Quantities asked = task.info->resources->scalars();
    expected.containers.push_back(
        {owner.id,
         task.name.str(),
         {.cpus_request = static_cast<std::uint64_t>(asked.get(KnownName::Cpus).milli),
          .memory_request = bytes_of_megabytes(asked.get(KnownName::Mem))}});
  });
  master.allocator()->total(agent.id).for_each([&](const Resource& disk) {
    if (!disk.persistent_volume() || services::volume_mark(disk).empty()) return;
    expected.volumes.push_back({.id = disk.disk->persistence_id.str(),
                                .size = bytes_of_megabytes(disk.scalar),
                                .hostname = agent.info->hostname.str(),
                                .principal = disk.reservations->back().principal.str()});
  });
  return expected;
}

}  // namespace

MasterUse::MasterUse(Reactor& reactor, SideMessages& side, const Master& master)
    : reactor_(reactor), master_(master) {
  side.set_master_listener(SideMessages::Topic::Use, std::bind_front(&MasterUse::hear, this));
}

void MasterUse::hear(NodeId node, std::string_view bytes) {
  const AgentId id = sender_of_use(bytes);
  const Slot slot = master_.leading() && id.valid() ? master_.agents().find(id) : kNoSlot;
  if (slot == kNoSlot) return;
  const AgentRecord& agent = master_.agents()[slot];
  if (agent.node != node || !agent.accounted) return;
  UseReport expected = expected_use(master_, agent);
  const std::size_t entries = expected.containers.size() + expected.volumes.size();
  if (bytes.size() > (entries + kSpareUseEntriesMax) * kUseBytesPerEntryMax) return;
  heard_[id] = {std::move(expected), std::string(bytes), reactor_.clock().now()};
  if (!std::exchange(rounds_, true)) begin_round();
}

// Starts a round if reports have arrived. Without reports, a round still runs after
// kUseRoundPauseMax, so that old figures expire.
void MasterUse::consider_round() {
  if (!heard_.empty() || reactor_.clock().now() - round_begun_ >= kUseRoundPauseMax)
    return begin_round();
  reactor_.after(kUseRoundPauseMin, [this] { consider_round(); });
}

void MasterUse::begin_round() {
  struct Round {
    std::map<AgentId, HeardUse> heard;
    Duration cost = {};
  };
  round_begun_ = reactor_.clock().now();
  const auto round = std::make_shared<Round>(Round{std::exchange(heard_, {})});
  add_job({[ledger = ledger_, round, now = round_begun_] {
             const Duration before = time_of_this_thread();
             for (auto& [id, heard] : std::exchange(round->heard, {}))
               ledger->hear(std::move(heard));
             ledger->advance(now);
             round->cost = time_of_this_thread() - before;
           },
           [this, round] {
             snapshot_ = ledger_->snapshot();
             rounds_ = !ledger_->empty() || !heard_.empty();
             if (!rounds_) return;
             reactor_.after(
                 std::clamp(round->cost * kPausePerUseRound, kUseRoundPauseMin, kUseRoundPauseMax),
                 [this] { consider_round(); });
           }});
}

bool MasterUse::ask(UseQuestion question, std::function<void(std::string)> done) {
  if (jobs_.size() > kQuestionsMax) return false;
  const auto text = std::make_shared<std::string>();
  add_job({[ledger = ledger_, asked = std::make_shared<UseQuestion>(std::move(question)), text,
            now = reactor_.clock().now(), wall = Time{utc_now()}] {
             JsonWriter json(*text);
             json.open_object(JsonWriter::Shape::Flat);
             json.key("services").open_array();
             for (const ServiceUse& use : ledger->answer(*asked, now, wall)) write_use(use, json);
             json.close();
             json.close();
           },
           [text, done = std::move(done)] { done(std::move(*text)); }});
  return true;
}

void MasterUse::add_job(Job job) {
  jobs_.push_back(std::move(job));
  if (jobs_.size() == 1) begin_job();
}

void MasterUse::begin_job() {
  reactor_.run_in_background(Reactor::BackgroundQueue::General, std::move(jobs_.front().work),
                             [this] {
                               jobs_.front().done();
                               jobs_.pop_front();
                               if (!jobs_.empty()) begin_job();
                             });
}

}  // namespace meseta
