// PluginMounts manages the mounts that volume plugins provide for the containers of one agent.
//
//     Activate --> Get --> Create, if it is missing --> record --> Mount ... Unmount --> no record
//
// 1. As in Docker, each use of a volume has one Mount and one Unmount call with its own ID.
// 2. Only one call per volume is in progress at a time. A call blocks no thread and no other
//    volume.
// 3. After a failure or a crash, it is unknown whether the plugin has counted a use. The Unmount
//    for that use then waits until no container uses the volume, because a plugin that ignores
//    IDs would unmount the volume for that container too.
//
// The object must be owned by a shared_ptr and used only in the reactor's thread. Callbacks are
// called asynchronously, and never after the object has been destroyed.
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
  // `work` is the agent's work folder. `observer` receives a report for each `mount` and `unmount`
  // step.
  PluginMounts(Reactor& reactor, std::string work, NamedVolumeOptions options,
               ContainerObserver observer);

  // Takes over the mounts that earlier agent processes have recorded.
  void recover();
  // Makes one attempt to unmount the volumes that no container uses. An agent calls it when it
  // stops. It blocks for up to 10 s.
  static void unmount_unused(const std::string& work, const NamedVolumeOptions& options,
                             const ContainerObserver& observer = {});

  // The folders at which a container's volumes are mounted, one per volume. mount() passes them to
  // `done`. After mount(), release() must be called, even if the mount failed.
  using Folders = std::vector<std::string>;
  void mount(const TaskId& task, const std::string& container,
             const std::vector<NamedVolumes::PluginVolume>& volumes,
             std::function<void(const Result<Folders>&)> done);
  [[nodiscard]] bool has(const std::string& container) const {
    return containers_.contains(container);
  }
  // Unmounts the container's volumes, and cancels a pending mount(). Calls `done` after one attempt
  // has been made to unmount each mounted volume.
  void release(const std::string& container, std::function<void()> done);

 private:
  using Answer = VolumePlugin::Answer;
  enum class State : std::uint8_t { Wanted, Mounted, Ended, MaybeMounted, BackingOff, Gone };
  struct Use {
    MountRecord record;
    State state = State::Wanted;
    std::string options;  // The driver options as a JSON object.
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
  // A volume is identified by its driver and its name.
  using Key = std::pair<std::string, std::string>;
  using Next = void (PluginMounts::*)(const UseRef&, const Answer&);

  [[nodiscard]] static Key key_of(const Use& use) { return {use.record.driver, use.record.name}; }
  void later(Duration span, std::function<void()> work);
  void add(const UseRef& use);
  void watch(const UseRef& use);
  void advance(const Key& key);
  // Calls `method` of the plugin, and passes the answer to `next`. `fields` is JSON text that is
  // added to the request after the volume's name.
  void call(const UseRef& use, const char* method, const std::string& fields, Next next);
  void on_activated(const UseRef& use, const Answer& answer);
  void on_looked_up(const UseRef& use, const Answer& answer);
  void on_created(const UseRef& use, const Answer& answer);
  void on_mounted(const UseRef& use, const Answer& answer);
  void on_unmounted(const UseRef& use, const Answer& answer);
  void finish(const UseRef& use, State state, const Answer& answer);
  void settle(const UseRef& use, State state, const std::string& failure);
  void notify(const std::string& container, const std::string& failure);
  [[nodiscard]] bool is_awaited(const Use& use) const;

  Reactor& reactor_;
  std::string work_;
  NamedVolumeOptions options_;
  ContainerObserver observer_;
  std::map<Key, Volume> volumes_;
  std::map<std::string, Container> containers_;
};

}  // namespace meseta
