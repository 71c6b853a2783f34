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

Duration thread_cpu_time() {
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
    if (is_terminal(task.state) || !owner.info || !is_instance_task(task.name, owner.info)) return;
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
  side.set_master_listener(SideMessages::Topic::Use, std::bind_front(&MasterUse::on_report, this));
}

void MasterUse::on_report(NodeId node, std::string_view bytes) {
  const AgentId id = sender_of_use(bytes);
  const Slot slot = master_.leading() && id.valid() ? master_.agents().find(id) : kNoSlot;
  if (slot == kNoSlot) return;
  const AgentRecord& agent = master_.agents()[slot];
  if (agent.node != node || !agent.accounted) return;
  UseReport expected = expected_use(master_, agent);
  const std::size_t entries = expected.containers.size() + expected.volumes.size();
  if (bytes.size() > (entries + kSpareUseEntriesMax) * kUseBytesPerEntryMax) return;
  received_[id] = {std::move(expected), std::string(bytes), reactor_.clock().now()};
  if (!std::exchange(rounds_active_, true)) begin_round();
}

// Starts a round if reports have arrived. Without reports, a round still runs after
// kUseRoundPauseMax, so that old figures expire.
void MasterUse::schedule_round() {
  if (!received_.empty() || reactor_.clock().now() - round_started_at_ >= kUseRoundPauseMax)
    return begin_round();
  reactor_.after(kUseRoundPauseMin, [this] { schedule_round(); });
}

void MasterUse::begin_round() {
  struct Round {
    std::map<AgentId, ReceivedUse> reports;
    Duration cost = {};
  };
  round_started_at_ = reactor_.clock().now();
  const auto round = std::make_shared<Round>(Round{std::exchange(received_, {})});
  add_job({[ledger = ledger_, round, now = round_started_at_] {
             const Duration before = thread_cpu_time();
             for (auto& [id, report] : std::exchange(round->reports, {}))
               ledger->add_report(std::move(report));
             ledger->advance(now);
             round->cost = thread_cpu_time() - before;
           },
           [this, round] {
             snapshot_ = ledger_->snapshot();
             rounds_active_ = !ledger_->empty() || !received_.empty();
             if (!rounds_active_) return;
             reactor_.after(
                 std::clamp(round->cost * kPausePerUseRound, kUseRoundPauseMin, kUseRoundPauseMax),
                 [this] { schedule_round(); });
           }});
}

bool MasterUse::query(UseQuery question, std::function<void(std::string)> done) {
  if (jobs_.size() > kQueriesMax) return false;
  const auto text = std::make_shared<std::string>();
  add_job({[ledger = ledger_, asked = std::make_shared<UseQuery>(std::move(question)), text,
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
