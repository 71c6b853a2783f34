// BatchingStore is the store of a daemon: a RecordSink per node, written in the background.
//
// Records that a node persists during a sync become the next transaction. So a hundred updates cost
// one sync, and no node waits for the disk of another.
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

  // The node writes to this log from now on. Several masters can share one.
  void join(NodeId node, std::shared_ptr<RecordSink> log);
  // No write of the node fails from now on: it is repeated each second, and later records wait.
  void insist(NodeId node) { nodes_.at(node).insists = true; }
  // Why the records of such a node wait. Empty if they do not.
  [[nodiscard]] const std::string& obstacle(NodeId node) const { return nodes_.at(node).obstacle; }
  // How many of its transactions were stored since it has joined.
  [[nodiscard]] std::uint64_t writes(NodeId node) const { return nodes_.at(node).writes; }
  // Abandons the present write, or waits for it. Later records of the node are refused.
  void leave(NodeId node);
  // The master writes in this epoch from now on. What it has written counts only if it is still the
  // leader after that, so `is_still_leader` is asked then. Null: nobody can replace it.
  void elect(NodeId master, Epoch epoch, std::function<bool()> is_still_leader = nullptr);
  void on_step_down(std::function<void(NodeId)> resigned) { resigned_ = std::move(resigned); }
  // Called with the path of a log that could not be written, and the reason.
  using Failed = std::function<void(const std::string& path, const std::string& why)>;
  void on_failure(Failed failed) { failed_ = std::move(failed); }

  void persist(NodeId from, std::uint64_t ticket, Ref<Record> record) override;
  void step_down(NodeId from) override { resigned_(from); }

 private:
  struct Node {
    std::shared_ptr<RecordSink> log;
    Epoch epoch;
    std::function<bool()> is_still_leader;  // Null for other nodes.
    std::vector<std::string> records;       // Of the next transaction.
    std::vector<std::uint64_t> tickets;     // One for each of these records.
    std::future<Result<void>> writing;      // The present transaction. Not valid if there is none.
    std::uint64_t transaction = 0;          // Its number.
    bool insists = false;
    std::string obstacle;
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
  std::vector<NodeId> waiting_;  // Nodes with records to write, in order.
};

}  // namespace meseta
