#include "backends/linux/daemon/process/volume_transfers.hpp"

#include <algorithm>

#include "backends/linux/accounts/accounts.hpp"
#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/common/task_folder.hpp"
#include "backends/linux/containers/containerizers/docker/rescue_processes.hpp"
#include "backends/linux/containers/volumes/data_folders.hpp"
#include "backends/linux/containers/volumes/guard_file.hpp"
#include "backends/linux/containers/volumes/volume_store.hpp"
#include "backends/linux/io/net/secret_hash.hpp"
#include "backends/linux/io/os/disk_capacity.hpp"
#include "backends/linux/io/os/fault_point.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "engine/base/try.hpp"
#include "services/offer_share.hpp"

namespace meseta {
namespace {

using OrderKind = services::DataOrder::Kind;
using WorkState = services::DataAnswer::Work;
using GuardState = services::VolumeGuard::Phase;

// A transfer is dropped if its order has not been repeated for this long. The time is long so that
// a copy continues while the masters are unavailable.
constexpr Duration kAbandonedAfter = minutes(15);
// The maximum number of orders for one volume that wait for disk access. Further orders are
// dropped, and the leader repeats them.
constexpr std::uint32_t kDiskOrdersMax = 4;
constexpr std::size_t kFailureSizeMax = 500;

std::optional<PersistentVolume> volume_with(const std::string& mark, const std::string& principal,
                                            const Agent& agent) {
  for (const Resource& one : agent.total().persistent_volumes().list()) {
    if (mark.empty() || services::volume_mark(one) != mark ||
        one.reservations->back().principal.view() != principal)
      continue;
    return persistent_volumes_in(Resources(one)).front();
  }
  return std::nullopt;
}

// Returns true if a launched task uses the volume, including a task whose container is not planned
// yet. A task that mounts data folders of the volume is recognized by the volume id in its payload.
bool has_task_with(const Agent& agent, const PersistentVolume& volume) {
  return std::ranges::any_of(agent.launched(), [&](const RunTask& run) {
    const TaskInfo& task = *run.task;
    const auto is_it = [&](const PersistentVolume& one) {
      return one.id == volume.id && one.role == volume.role;
    };
    return std::ranges::any_of(persistent_volumes_of_container(task), is_it) ||
           (task.role.view() == volume.role && has_data_folders(volume.id) &&
            task.payload.view().find(volume.id + "/") != std::string_view::npos);
  });
}

// Returns true if a running container uses the volume. It reads the task folders on disk, so it
// also finds containers that the agent no longer lists.
bool has_container_with(const std::string& work, const PersistentVolume& volume) {
  for (const TaskFolder& task : TaskFolder::leftovers(work, true)) {
    const InitFolder folder(task.path());
    for (const PlannedVolume& one : folder.plan().volumes) {
      if (one.id == volume.id && one.role == volume.role && folder.has_live_init()) return true;
    }
  }
  return false;
}

// Applies the order to the volume's guard on disk, and fills in `answer`. It looks for containers
// that use the volume only after the guard is stored, because any later launch sees the new guard.
Result<void> apply_on_disk(const services::DataOrder& order, const std::string& work,
                           const PersistentVolume& volume, services::DataAnswer& answer) {
  TRY(check_volume_is_ready(work, volume));
  const auto before = read_guard(work, volume);
  TRY(before);
  answer.guard = *before;
  answer.guard.apply_order(order);
  if (answer.guard != *before) {
    constexpr std::array kPoints{"transfer: open", "transfer: sealed", "transfer: retired",
                                 "transfer: incomplete"};
    if (auto written = write_guard(work, volume, answer.guard); !written) {
      if (order.kind != OrderKind::Release) return written;
      // Report the old guard, so that the Release order is repeated until the disk has free space.
      answer.guard = *before;
      return {};
    }
    fault_point(kPoints.at(static_cast<std::size_t>(answer.guard.phase)));
  }
  if (order.kind == OrderKind::Ask && answer.guard.may_be_filled(0))
    answer.bytes = std::max<std::uint64_t>(DiskCapacity::of(volume.folder(work)).bytes_free, 1);
  answer.in_use = answer.guard.phase == GuardState::Sealed && has_container_with(work, volume);
  return {};
}

// An import of one folder copies the other folders from the old volume. Returns an error unless
// that old volume is sealed for exactly this import.
Result<void> check_replaced(const services::DataOrder& order, const std::string& work,
                            const std::optional<PersistentVolume>& replaced) {
  if (order.kind != OrderKind::Receive || order.part.folder.empty()) return {};
  if (!replaced) return refuse("the agent does not have the volume that this import replaces");
  const auto guard = read_guard(work, *replaced);
  TRY(guard);
  if (guard->phase != GuardState::Open && guard->successor == order.mark) return {};
  return refuse("the volume to be replaced is not sealed for this import");
}

}  // namespace

VolumeTransfers::VolumeTransfers(const DaemonServices& services, std::string program,
                                 const std::shared_ptr<const Tls>& tls)
    : services_(services), program_(std::move(program)), tls_(tls) {
  services_.side.set_agent_listener(SideMessages::Topic::Data,
                                    std::bind_front(&VolumeTransfers::receive_order, this));
  drop_abandoned();
}

void VolumeTransfers::add(NodeId node, const Agent& agent, std::string work) {
  members_[node] = {&agent, std::move(work)};
}

void VolumeTransfers::drop_abandoned() {
  const Time now = services_.reactor.clock().now();
  std::erase_if(transfers_,
                [&](const auto& one) { return now - one.second.renewed > kAbandonedAfter; });
  services_.reactor.after(minutes(1), [this] { drop_abandoned(); });
}

void VolumeTransfers::receive_order(NodeId node, std::string_view bytes) {
  auto order = services::from_data_bytes<services::DataOrder>(bytes);
  const auto member = members_.find(node);
  if (!order || member == members_.end() || !member->second.agent->registered()) return;
  const auto volume = volume_with(order->mark, order->principal, *member->second.agent);
  const auto replaced = volume_with(order->replaced, order->principal, *member->second.agent);
  const auto asked = std::make_shared<const VolumeOrder>(
      VolumeOrder{node, *std::move(order), volume.value_or(PersistentVolume()),
                  member->second.work_folder, replaced});
  if (!volume) return answer(*asked, {.failure = "the agent does not have the volume"});
  std::uint32_t& waiting = disk_orders_[asked->order.mark];
  if (waiting == kDiskOrdersMax) return;
  ++waiting;
  const auto reply = std::make_shared<services::DataAnswer>();
  services_.reactor.run_in_background(
      Reactor::BackgroundQueue::Ordered,
      [asked, reply] {
        auto obeyed = check_replaced(asked->order, asked->work_folder, asked->replaced);
        if (obeyed) obeyed = apply_on_disk(asked->order, asked->work_folder, asked->volume, *reply);
        reply->found = obeyed.has_value();
        if (!obeyed) reply->failure = obeyed.error().message;
      },
      [this, asked, reply] {
        if (--disk_orders_[asked->order.mark] == 0) disk_orders_.erase(asked->order.mark);
        reply->found ? run_order(*asked, *reply) : answer(*asked, *reply);
      });
}

void VolumeTransfers::run_order(const VolumeOrder& asked, services::DataAnswer reply) {
  const services::DataOrder& order = asked.order;
  const services::VolumeGuard& guard = reply.guard;
  const bool is_sealed = guard.phase == GuardState::Sealed;
  reply.in_use =
      is_sealed && (reply.in_use || has_task_with(*members_.at(asked.node).agent, asked.volume));
  std::erase_if(transfers_, [&](const auto& one) {
    const services::VolumeGuard& old = one.second.guard;
    const bool has_ended = order.kind == OrderKind::Release || old.seal != guard.seal ||
                           (old.phase != guard.phase && guard.phase != GuardState::Complete);
    return one.first.first == order.mark && has_ended;
  });
  const bool is_readable = is_sealed && !reply.in_use;
  if ((order.kind == OrderKind::Seal && is_readable) || order.kind == OrderKind::Send) {
    if (const auto whole =
            check_has_all_files(asked.work_folder, asked.volume.folder(asked.work_folder));
        !whole) {
      // Report the failure in the form on which the scheduler gives up: "volume not found" for a
      // Seal, and "work failed" for an export.
      reply.found = order.kind == OrderKind::Send;
      reply.work = WorkState::Failed;
      reply.failure = whole.error().message;
      return answer(asked, std::move(reply));
    }
  }
  if (order.kind == OrderKind::Seal && is_readable && !order.successor.empty()) {
    Transfer& work = transfer_for(asked, guard);
    if (work.secret.empty()) work.key = accounts::hash_of(work.secret = new_secret());
    reply.secret = work.secret;
  }
  const bool fills = (order.kind == OrderKind::Fetch || order.kind == OrderKind::Receive) &&
                     guard.may_be_filled(order.seal);
  if (!fills && !(order.kind == OrderKind::Send && (is_readable || order.live)))
    return answer(asked, std::move(reply));
  Transfer& work = transfer_for(asked, guard);
  if (order.kind != OrderKind::Fetch) work.key = order.key;
  if (order.kind == OrderKind::Fetch &&
      (work.state == WorkState::Waiting || work.state == WorkState::Broken))
    fetch(work);
  report_progress(work);
}

VolumeTransfers::Transfer& VolumeTransfers::transfer_for(const VolumeOrder& asked,
                                                         const services::VolumeGuard& guard) {
  Transfer& work = transfers_[{asked.order.mark, asked.order.kind}];
  if (asked.order.kind == OrderKind::Send && work.key != asked.order.key) work = {};
  work.request = asked;
  work.guard = guard;
  work.renewed = services_.reactor.clock().now();
  return work;
}

ArchiveOptions VolumeTransfers::archive_options(const Transfer& work) const {
  const auto& [node, order, volume, folder, replaced] = work.request;
  const bool moves = order.kind == OrderKind::Seal || order.kind == OrderKind::Fetch;
  const bool keeps = order.kind == OrderKind::Receive && !order.part.folder.empty();
  return {.program = program_,
          .folder = volume.folder(folder),
          .use = moves        ? ArchiveOptions::Use::Move
                 : order.live ? ArchiveOptions::Use::LiveClient
                              : ArchiveOptions::Use::Client,
          .bytes_max = moves ? 0 : static_cast<std::uint64_t>(volume.bytes),
          .has_folders = has_data_folders(volume.id),
          .part = order.part,
          .replaced_folder = keeps && replaced ? replaced->folder(folder) : ""};
}

void VolumeTransfers::fetch(Transfer& work) {
  const services::DataOrder& order = work.request.order;
  work.state = WorkState::Running;
  work.copy = fetch_archive(
      services_.reactor, archive_options(work), order.source, std::string(kRoute),
      {.authorization = "Bearer " + order.key, .tls = tls_ ? tls_->without_server_name() : nullptr},
      done_callback(work));
}

// Returns the callback for the end of the work's copy. The callback can rely on finding the work in
// `transfers_`, because the work owns the copy.
ArchiveDone VolumeTransfers::done_callback(const Transfer& work) {
  return [this, name = TransferKey(work.request.order.mark, work.request.order.kind)](
             const std::optional<ArchiveFailure>& failure) {
    Transfer& transfer = transfers_.at(name);
    transfer.bytes = transfer.copy->bytes();
    const auto ended = std::move(transfer.copy);
    const OrderKind kind = name.second;
    if (failure) {
      transfer.failure = failure->why.substr(0, kFailureSizeMax);
      transfer.state = failure->is_network_error && kind == OrderKind::Fetch ? WorkState::Broken
                                                                             : WorkState::Failed;
      services_.log.write(LogLevel::Warning, "volume_not_copied",
                          {{"id", transfer.request.volume.id}, {"why", transfer.failure}});
      if (transfer.state == WorkState::Failed &&
          (kind == OrderKind::Fetch || kind == OrderKind::Receive))
        clear_failed_copy(transfer.request);
    } else if (kind == OrderKind::Fetch || kind == OrderKind::Receive) {
      return mark_complete(transfer);
    } else {
      transfer.state = WorkState::Done;
    }
    if (kind != OrderKind::Seal) report_progress(transfer);
  };
}

// Deletes the contents of a volume whose copy has failed, but keeps its folder. Otherwise a partial
// copy that has filled the disk could keep the source volume from being released.
void VolumeTransfers::clear_failed_copy(const VolumeOrder& asked) const {
  services_.reactor.run_in_background(
      Reactor::BackgroundQueue::Ordered,
      [volume = asked.volume, work = asked.work_folder, seal = asked.order.seal] {
        const auto guard = read_guard(work, volume);
        if (guard && guard->may_be_filled(seal)) remove_tree(volume.folder(work) + "/.");
      },
      [] {});
}

void VolumeTransfers::mark_complete(Transfer& work) {
  const auto asked = std::make_shared<const VolumeOrder>(work.request);
  const auto stored = std::make_shared<Result<services::VolumeGuard>>();
  services_.reactor.run_in_background(
      Reactor::BackgroundQueue::Ordered,
      [asked, stored] {
        fault_point("transfer: filled");
        *stored = read_guard(asked->work_folder, asked->volume);
        if (!*stored || !(*stored)->may_be_filled(asked->order.seal)) return;
        (*stored)->phase = GuardState::Complete;
        if (const auto written = write_guard(asked->work_folder, asked->volume, **stored); !written)
          *stored = refuse(written.error().message);
        fault_point("transfer: complete");
      },
      [this, asked, stored] {
        const auto found = transfers_.find({asked->order.mark, asked->order.kind});
        if (found == transfers_.end() || found->second.guard.seal != asked->order.seal) return;
        Transfer& transfer = found->second;
        transfer.state = *stored ? WorkState::Done : WorkState::Failed;
        *stored ? void(transfer.guard = **stored)
                : void(transfer.failure = stored->error().message);
        report_progress(transfer);
      });
}

void VolumeTransfers::report_progress(Transfer& work) {
  if (work.copy) work.bytes = work.copy->bytes();
  answer(work.request, {.found = true,
                        .guard = work.guard,
                        .work = work.state,
                        .bytes = work.bytes,
                        .failure = work.failure});
}

void VolumeTransfers::answer(const VolumeOrder& asked, services::DataAnswer reply) {
  const AgentInfo& agent = *members_.at(asked.node).agent->info();
  reply.ticket = asked.order.ticket;
  reply.mark = asked.order.mark;
  reply.address =
      (agent.ip.view() == "0.0.0.0" ? agent.hostname : agent.ip).str() + ":" + agent.port.str();
  services_.side.to_master(asked.node, SideMessages::Topic::Data, services::data_bytes(reply));
}

VolumeTransfers::Transfer* VolumeTransfers::find_transfer(const HttpRequest& request) {
  const std::string key = accounts::hash_of(request.credentials("Bearer"));
  const bool probes = request.parameter("probe") == "true";
  for (auto& [name, work] : transfers_) {
    if (work.key.empty() || !same_secret(work.key, key)) continue;
    const bool fits =
        probes || request.method == (name.second == OrderKind::Receive ? "POST" : "GET");
    if (fits && (name.second == OrderKind::Seal || work.state == WorkState::Waiting)) return &work;
  }
  return nullptr;
}

HttpServer::Admission VolumeTransfers::admission(const HttpRequest& head) {
  if (find_transfer(head) == nullptr)
    return {.refusal = refused(404, "No volume transfer is waiting for this request")};
  const bool uploads = head.method == "POST" && head.parameter("probe") != "true";
  return {.refusal = {}, .body_bytes_max = uploads ? SIZE_MAX : 0, .streamed = uploads};
}

void VolumeTransfers::handle(const HttpRequest& request,
                             const std::shared_ptr<HttpExchange>& exchange) {
  Transfer* const work = find_transfer(request);
  if (work == nullptr)
    return exchange->answer(refused(404, "No volume transfer is waiting for this request"));
  if (request.parameter("probe") == "true") return exchange->answer({.status = 204});
  work->state = WorkState::Running;
  work->copy = nullptr;
  const auto begin =
      work->request.order.kind == OrderKind::Receive ? receive_archive : send_archive;
  work->copy = begin(services_.reactor, archive_options(*work), exchange, done_callback(*work));
}

}  // namespace meseta
