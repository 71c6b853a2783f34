// BatchingStore implements the engine's Store in a daemon. It has one RecordSink for each node (a
// master or an agent), and writes to it in the background.
//
// The records that a node persists while its previous transaction is being synced are batched into
// its next transaction. So a hundred updates cost one sync, and no node waits for the disk of
// another node.
#pragma once

#include <cstdint>
#include <functional>
#include <future>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "backends/linux/io/reactor/reactor.hpp"
#include "backends/linux/io/store/record_log.hpp"

namespace meseta {

class BatchingStore final : public Store {
 public:
  explicit BatchingStore(Reactor& reactor);

  // Makes `node` write its records to `log` from now on. Several masters can share one log.
  void add_node(NodeId node, std::shared_ptr<RecordSink> log);
  // From now on, a failed write of `node` is not reported to the node. Instead, it is retried every
  // second, and later records wait behind it.
  void retry_failed_writes(NodeId node) { nodes_.at(node).retries = true; }
  // Returns the error of the write that is being retried for `node` (see retry_failed_writes()), or
  // an empty string if no write is being retried.
  [[nodiscard]] const std::string& write_error(NodeId node) const {
    return nodes_.at(node).write_error;
  }
  // Returns the number of transactions of `node` that have been stored since it joined.
  [[nodiscard]] std::uint64_t writes(NodeId node) const { return nodes_.at(node).writes; }
  // Removes `node`. Abandons its current write if the log supports that, and otherwise waits for
  // the write. Later records of the node are refused.
  void remove_node(NodeId node);
  // Makes `master` write in `epoch` from now on. A write counts as stored only if the master is
  // still the leader afterwards, so `is_still_leader` is called after each write. It may be null if
  // no other master can take over.
  void set_leader(NodeId master, Epoch epoch, std::function<bool()> is_still_leader = nullptr);
  void on_step_down(std::function<void(NodeId)> resigned) { resigned_ = std::move(resigned); }
  // A callback that receives the path of a log that could not be written, and the reason.
  using Failed = std::function<void(const std::string& path, const std::string& why)>;
  void on_failure(Failed failed) { failed_ = std::move(failed); }

  void persist(NodeId from, std::uint64_t ticket, Ref<Record> record) override;
  void step_down(NodeId from) override { resigned_(from); }

 private:
  struct Node {
    std::shared_ptr<RecordSink> log;
    Epoch epoch;
    // Set only for a leading master that another master can replace. Otherwise null.
    std::function<bool()> is_still_leader;
    std::vector<std::string> records;    // The encoded records of the next transaction.
    std::vector<std::uint64_t> tickets;  // The ticket of each element of `records`.
    // The result of the transaction that is being written. The future is not valid if no write is
    // in progress.
    std::future<Result<void>> writing;
    std::uint64_t transaction = 0;  // The number of the node's most recently started transaction.
    bool retries = false;
    std::string write_error;
    std::uint64_t writes = 0;
  };
  struct Transaction {
    std::vector<std::string> records;
    std::vector<std::uint64_t> tickets;
  };

  void write_all();
  void write(NodeId id, Node& node);
  void report(NodeId id, const std::vector<std::uint64_t>& tickets, bool stored);
  void begin(NodeId id, Node& node, const std::shared_ptr<const Transaction>& transaction);
  void written(NodeId id, const std::shared_ptr<const Transaction>& transaction);

  Reactor& reactor_;
  std::function<void(NodeId)> resigned_ = [](NodeId) {};
  Failed failed_ = [](const std::string&, const std::string&) {};
  std::map<NodeId, Node> nodes_;
  std::uint64_t transactions_ = 0;
  std::vector<NodeId> waiting_;  // The nodes that have new records to write, in order of arrival.
};

}  // namespace meseta
