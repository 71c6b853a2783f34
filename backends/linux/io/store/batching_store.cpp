#include "backends/linux/io/store/batching_store.hpp"

#include <utility>

#include "api/stored_task.hpp"

namespace meseta {

BatchingStore::BatchingStore(Reactor& reactor) : reactor_(reactor) {
  reactor.after_turns([this] { write_all(); });
}

void BatchingStore::add_node(NodeId node, std::shared_ptr<RecordSink> log) {
  nodes_[node] = {.log = std::move(log)};
}

void BatchingStore::remove_node(NodeId node) {
  if (const auto found = nodes_.find(node); found != nodes_.end()) {
    const Node& leaving = found->second;
    if (!leaving.log->abandon() && leaving.writing.valid()) leaving.writing.wait();
    nodes_.erase(found);
  }
  std::erase(waiting_, node);
}

void BatchingStore::persist(NodeId from, std::uint64_t ticket, Ref<Record> record) {
  const auto found = nodes_.find(from);
  if (found == nodes_.end()) return report(from, {ticket}, false);
  Node& node = found->second;
  if (node.tickets.empty()) waiting_.push_back(from);
  node.tickets.push_back(ticket);
  const Ref<Record> stored = api::without_task_secrets(std::move(record));
  node.records.push_back(RecordLog::encoded(*stored, node.log->encoding()));
  reactor_.schedule_turn();
}

void BatchingStore::write_all() {
  for (const NodeId id : std::exchange(waiting_, {})) {
    Node& node = nodes_.at(id);
    if (!node.writing.valid() && node.write_error.empty()) write(id, node);
  }
}

void BatchingStore::write(NodeId id, Node& node) {
  begin(id, node,
        std::make_shared<Transaction>(
            Transaction{std::exchange(node.records, {}), std::exchange(node.tickets, {})}));
}

void BatchingStore::begin(NodeId id, Node& node,
                          const std::shared_ptr<const Transaction>& transaction) {
  auto append = std::make_shared<std::packaged_task<Result<void>()>>(
      [log = node.log, epoch = node.epoch, transaction] {
        return log->append(transaction->records, epoch);
      });
  node.writing = append->get_future();
  node.transaction = ++transactions_;
  reactor_.run_in_background(
      Reactor::BackgroundQueue::Store, [append] { (*append)(); },
      [this, id, transaction, number = node.transaction] {
        // Ignore the result if the node has left in the meantime, even if it has joined again.
        const auto found = nodes_.find(id);
        if (found != nodes_.end() && found->second.transaction == number) written(id, transaction);
      });
}

void BatchingStore::written(NodeId id, const std::shared_ptr<const Transaction>& transaction) {
  Node& node = nodes_.at(id);
  Result<void> stored = node.writing.get();
  if (stored && node.is_still_leader && !node.is_still_leader()) {
    stored = refuse("another master may have become the leader");
  }
  if (!stored && node.retries) {
    const std::string& why = stored.error().message;
    if (std::exchange(node.write_error, why) != why) failed_(node.log->path(), why);
    return reactor_.after(seconds(1), [this, id, transaction, number = node.transaction] {
      // If the node has joined again, its new log must not get the old records.
      const auto found = nodes_.find(id);
      if (found != nodes_.end() && found->second.transaction == number)
        begin(id, found->second, transaction);
    });
  }
  node.write_error.clear();
  if (stored) ++node.writes;
  report(id, transaction->tickets, stored.has_value());
  if (!stored) {  // The queued records are refused too, so that the log has no gaps.
    failed_(node.log->path(), stored.error().message);
    report(id, std::exchange(node.tickets, {}), false);
    node.records.clear();
  } else if (!node.tickets.empty()) {
    write(id, node);
  }
  reactor_.schedule_turn();
}

void BatchingStore::report(NodeId id, const std::vector<std::uint64_t>& tickets, bool stored) {
  const Time now = reactor_.clock().now();
  for (const std::uint64_t ticket : tickets) {
    if (stored) {
      reactor_.loop().post(id, Stored{ticket}, now);
    } else {
      reactor_.loop().post(id, StoreFailed{ticket}, now);
    }
  }
}

// Queued records of the previous epoch are dropped without a report, because nothing waits for
// them.
void BatchingStore::set_leader(NodeId master, Epoch epoch, std::function<bool()> is_still_leader) {
  Node& node = nodes_.at(master);
  node.epoch = epoch;
  node.is_still_leader = std::move(is_still_leader);
  node.tickets.clear();
  node.records.clear();
}

}  // namespace meseta
