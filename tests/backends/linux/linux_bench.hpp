// LinuxBench is the Bench of the contracts for the Linux backend, with real time and processes.
#pragma once

#include <gtest/gtest.h>

#include <filesystem>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "api/client_task.hpp"
#include "api/command.hpp"
#include "backends/linux/containers/launcher/container_launcher.hpp"
#include "backends/linux/daemon/transport/session_router.hpp"
#include "backends/linux/io/store/batching_store.hpp"
#include "tests/backends/linux/waiting.hpp"
#include "tests/contracts/recorder.hpp"

namespace meseta {

class LinuxBench {
 public:
  LinuxBench() { reactor_.loop().attach(transport_, store_, launcher_); }
  ~LinuxBench() {
    for (const auto& [node, folder] : folders_) {
      if (reactor_.loop().alive(node)) launcher_.remove_agent(node);
    }
    std::filesystem::remove_all(root_);
  }

  NodeId join() { return join_in(new_folder()); }
  NodeId join_master() {
    const NodeId node = add(root_);
    store_.add_node(node, registry_);
    return node;
  }
  NodeId restart(NodeId node) {
    crash(node);
    return join_in(folders_.at(node));
  }
  void kill(NodeId node) { crash(node); }
  void crash(NodeId node) {
    close_sessions(node);
    launcher_.remove_agent(node);
    store_.remove_node(node);
    reactor_.loop().remove(node);
  }
  void elect(NodeId master, Epoch epoch) {
    ASSERT_EQ(*registry_->raise_epoch(), epoch);
    store_.set_leader(master, epoch);
  }

  // The reactor gets some turns at the end, also if this process had no processor until then.
  void run_for(Duration span) {
    const Duration awake = span < loss_bound() ? Duration() : loss_bound() / 2;
    reactor_.run_for(span - awake);
    run_awake_for(reactor_, awake);
  }
  void pass(Duration span) { run_for(span); }
  NodeId node() const { return {0}; }

  contracts::Recorder& recorder(NodeId node) { return *recorders_[node.value]; }
  const Clock& clock() const { return reactor_.clock(); }
  Bodies& bodies() { return reactor_.loop().dispatcher().bodies(); }
  Transport& transport() { return transport_; }
  Store& store() { return store_; }
  Launcher& launcher() { return launcher_; }
  std::vector<Record> records(NodeId node) const { return *logs_.at(node)->read(); }
  std::vector<Record> registry() const { return *registry_->read(); }

  Text lasting(Duration span) const { return api::shell_payload("sleep " + in_seconds(span)); }
  Text failing(Duration span) const {
    return api::shell_payload("sleep " + in_seconds(span) + "; exit 3");
  }
  Text endless() const { return api::shell_payload("sleep 1000"); }
  Text stubborn() const {
    return api::shell_payload("trap '' TERM; while true; do sleep 1000; done");
  }
  Text healthy() const {
    const auto task = api::read_task(R"({"command": {"value": "sleep 1000"}, "health_check": {
        "type": "COMMAND", "command": {"value": "true"}}})",
                                     {.name = "t"});
    return Text(task->info);
  }
  Text unlaunchable() const { return Text("no description of a task"); }

  Duration loss_bound() const { return milliseconds(20); }
  Duration sync_bound() const { return milliseconds(500); }
  Duration launch_bound() const { return milliseconds(500); }
  Duration slack() const { return milliseconds(50); }
  Duration patience() const { return kWaitMax; }

 private:
  // Closes the node's sessions, as the kernel does when a process ends. Only the opener of a
  // session has a SessionOpened event, so all recorders are searched.
  void close_sessions(NodeId node) {
    for (std::size_t i = 0; i < recorders_.size(); ++i) {
      const NodeId opener{static_cast<std::uint32_t>(i)};
      for (const contracts::Heard& heard : recorders_[i]->all<SessionOpened>()) {
        const auto& opened = heard.event.as<SessionOpened>();
        if (opener == node || opened.peer == node) transport_.close(node, opened.session);
      }
    }
  }
  static std::string in_seconds(Duration span) {
    return std::to_string(static_cast<double>(span.ns) / 1e9);
  }
  static std::string make_root() {
    std::string path = testing::TempDir() + "/meseta-XXXXXX";
    return mkdtemp(path.data());
  }
  std::string new_folder() {
    const std::string folder = root_ + "/" + std::to_string(folders_.size());
    std::filesystem::create_directories(folder);
    return folder;
  }
  NodeId add(const std::string& folder) {
    const NodeId node =
        reactor_.loop().add(*recorders_.emplace_back(std::make_unique<contracts::Recorder>()));
    folders_[node] = folder;
    return node;
  }
  NodeId join_in(const std::string& folder) {
    const NodeId node = add(folder);
    logs_[node] = *RecordLog::open(folder + "/records.db");
    store_.add_node(node, logs_[node]);
    EXPECT_TRUE(launcher_.add_agent(node, folder, {}).has_value());
    return node;
  }

  Reactor reactor_;
  std::string root_ = make_root();
  std::vector<std::unique_ptr<contracts::Recorder>>
      recorders_;  // They hold bodies, so they must be destroyed before the loop.
  std::map<NodeId, std::string> folders_;
  std::map<NodeId, std::shared_ptr<RecordLog>> logs_;
  std::shared_ptr<RecordLog> registry_ = *RecordLog::open(root_ + "/registry.db");
  SessionRouter transport_{reactor_.loop(), reactor_.clock()};
  BatchingStore store_{reactor_};
  ContainerLauncher launcher_{reactor_, MESETA_INIT};
};

}  // namespace meseta
