// PluginMounts are the mounts that volume plugins hold for the containers of one agent.
//
//     Activate --> Get --> Create, if it is missing --> record --> Mount ... Unmount --> no record
//
// 1. Each use of a volume has a Mount and an Unmount with an ID of its own, as with Docker.
// 2. A volume has one call at a time. No thread and no other volume waits for it.
// 3. After a failure or a crash, the plugin may not have counted a use. Its Unmount then waits
// until
//    no container has the volume: a plugin that ignores IDs would take it away from that one.
//
// It lives in a shared_ptr, in the reactor's thread. Callbacks come later, and not after its end.
#pragma once

#include <chrono>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/containers/common/container_steps.hpp"
#include "backends/linux/containers/volumes/named/mount_record.hpp"
#include "backends/linux/containers/volumes/named/named_volumes.hpp"
#include "backends/linux/containers/volumes/named/volume_plugin.hpp"

namespace meseta {

class PluginMounts : public std::enable_shared_from_this<PluginMounts> {
 public:
  // `work`: the agent's folder. `observer` is told the steps `mount` and `unmount`.
  PluginMounts(Reactor& reactor, std::string work, NamedVolumeOptions options,
               ContainerObserver observer);

  // Takes over the mounts of earlier processes.
  void recover();
  // For an agent that stops: tries once to unmount what no container uses. Blocks up to 10 s.
  static void unmount_unused(const std::string& work, const NamedVolumeOptions& options,
                             const ContainerObserver& observer = {});

  // `done` gets a folder for each volume. release() must follow, also after a failure.
  using Folders = std::vector<std::string>;
  void mount(const TaskId& task, const std::string& container,
             const std::vector<NamedVolumes::OfPlugin>& volumes,
             std::function<void(const Result<Folders>&)> done);
  [[nodiscard]] bool has(const std::string& container) const {
    return containers_.contains(container);
  }
  // Cancels mount(). Calls `done` when each mounted volume has had one attempt to unmount it.
  void release(const std::string& container, std::function<void()> done);

 private:
  using Answer = VolumePlugin::Answer;
  enum class State : std::uint8_t { Wanted, Mounted, Ended, Doubtful, Pausing, Gone };
  struct Use {
    MountRecord record;
    State state = State::Wanted;
    std::string options;  // JSON.
    std::string folder;
    VolumePlugin plugin;
    std::chrono::steady_clock::time_point begun = std::chrono::steady_clock::now();
    Duration pause = seconds(1);
    int refusals = 0;
  };
  using UseRef = std::shared_ptr<Use>;
  struct Volume {
    std::list<UseRef> uses;
    UseRef calling;
  };
  struct Container {
    std::vector<UseRef> uses;
    std::function<void(const Result<Folders>&)> mounted;
    std::function<void()> released;
  };
  using Key = std::pair<std::string, std::string>;  // Driver and name.
  using Next = void (PluginMounts::*)(const UseRef&, const Answer&);

  [[nodiscard]] static Key key_of(const Use& use) { return {use.record.driver, use.record.name}; }
  void later(Duration span, std::function<void()> work);
  void add(const UseRef& use);
  void watch(const UseRef& use);
  void advance(const Key& key);
  // `fields`: follow the volume's name.
  void call(const UseRef& use, const char* method, const std::string& fields, Next next);
  void activated(const UseRef& use, const Answer& answer);
  void looked_up(const UseRef& use, const Answer& answer);
  void created(const UseRef& use, const Answer& answer);
  void mounted(const UseRef& use, const Answer& answer);
  void unmounted(const UseRef& use, const Answer& answer);
  void finish(const UseRef& use, State state, const Answer& answer);
  void settle(const UseRef& use, State state, const std::string& failure);
  void tell(const std::string& container, const std::string& failure);
  [[nodiscard]] bool awaited(const Use& use) const;

  Reactor& reactor_;
  std::string work_;
  NamedVolumeOptions options_;
  ContainerObserver observer_;
  std::map<Key, Volume> volumes_;
  std::map<std::string, Container> containers_;
};

}  // namespace meseta
