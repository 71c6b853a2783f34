#include "backends/linux/containers/volumes/named/plugin_mounts.hpp"

#include <algorithm>
#include <climits>

namespace meseta {

namespace {

constexpr Duration kUnmountPauseMax = minutes(5);
// An Unmount is abandoned after this many refusals. A plugin also refuses to unmount a volume that
// it has not mounted, and the protocol cannot distinguish that from other refusals.
constexpr int kUnmountRefusalsMax = 20;
constexpr Duration kRecoveredMountInterval = seconds(10);
constexpr Duration kLastUnmountsMax = seconds(10);

std::string driver_options_json(const api::Container::Volume& volume) {
  std::string fields;
  for (const auto& [key, value] : volume.driver_options) {
    fields += (fields.empty() ? "" : ",") + json_quoted(key) + ":" + json_quoted(value);
  }
  return "{" + fields + "}";
}

std::string mount_id_field(const MountRecord& record) {
  return ",\"ID\":" + json_quoted(record.id);
}

}  // namespace

PluginMounts::PluginMounts(Reactor& reactor, std::string work, NamedVolumeOptions options,
                           ContainerObserver observer)
    : reactor_(reactor),
      work_(std::move(work)),
      options_(std::move(options)),
      observer_(std::move(observer)) {}

void PluginMounts::later(Duration span, std::function<void()> work) {
  reactor_.after(span, [weak = weak_from_this(), work = std::move(work)] {
    if (const auto alive = weak.lock()) work();
  });
}

void PluginMounts::add(const UseRef& use) {
  volumes_[key_of(*use)].uses.push_back(use);
  if (use->state != State::MaybeMounted) containers_[use->record.container].uses.push_back(use);
  later({}, [this, use] { advance(key_of(*use)); });
}

void PluginMounts::recover() {
  for (const Result<MountRecord>& record : MountRecord::read_all(work_)) {
    if (!record) {
      if (observer_) observer_({{}, "", {"unmount", {}, record.error().message}});
      continue;
    }
    const bool runs = record->container_runs(work_);
    const auto use =
        std::make_shared<Use>(Use{*record, runs ? State::Mounted : State::MaybeMounted});
    add(use);
    if (runs) watch(use);
  }
}

// Periodically checks a recovered mount, and releases it when its container has ended. This is
// needed because an agent that has lost its checkpoint does not know the container, and would never
// release it.
void PluginMounts::watch(const UseRef& use) {
  later(kRecoveredMountInterval, [this, use] {
    if (use->state != State::Mounted) return;
    if (use->record.container_runs(work_)) return watch(use);
    release(use->record.container, [] {});
  });
}

void PluginMounts::unmount_unused(const std::string& work, const NamedVolumeOptions& options,
                                  const ContainerObserver& observer) {
  if (MountRecord::read_all(work).empty()) return;
  Reactor reactor;
  const auto mounts = std::make_shared<PluginMounts>(reactor, work, options, observer);
  mounts->recover();
  const auto calls = [](const auto& each) { return each.second.calling != nullptr; };
  for (const auto& [key, volume] : std::map(mounts->volumes_)) mounts->advance(key);
  const Time end = reactor.clock().now() + kLastUnmountsMax;
  while (std::any_of(mounts->volumes_.begin(), mounts->volumes_.end(), calls) &&
         reactor.clock().now() < end) {
    reactor.run_for(milliseconds(10));
  }
}

void PluginMounts::mount(const TaskId& task, const std::string& container,
                         const std::vector<NamedVolumes::PluginVolume>& volumes,
                         std::function<void(const Result<Folders>&)> done) {
  containers_[container].mounted = std::move(done);
  for (std::size_t i = 0; i < volumes.size(); ++i) {
    const api::Container::Volume& volume = volumes[i].volume;
    const MountRecord record{.id = container + "-" + std::to_string(i),
                             .driver = volume.driver,
                             .name = volume.path,
                             .container = container,
                             .task = task};
    add(std::make_shared<Use>(Use{.record = record, .options = driver_options_json(volume)}));
  }
}

void PluginMounts::release(const std::string& container, std::function<void()> done) {
  Container& entry = containers_[container];
  entry.mounted = nullptr;
  entry.released = std::move(done);
  for (const UseRef& use : entry.uses) {
    if (use->state == State::Mounted) use->state = State::Ended;
    later({}, [this, use] { advance(key_of(*use)); });
  }
  later({}, [this, container] { notify(container, ""); });
}

bool PluginMounts::is_awaited(const Use& use) const {
  const auto found = containers_.find(use.record.container);
  return found != containers_.end() && found->second.mounted != nullptr;
}

// Starts the next mount or unmount for the volume `key`, unless a call is already in progress.
void PluginMounts::advance(const Key& key) {
  const auto found = volumes_.find(key);
  if (found == volumes_.end() || found->second.calling) return;
  std::list<UseRef>& uses = found->second.uses;
  uses.remove_if([this](const UseRef& use) {
    return use->state == State::Gone || (use->state == State::Wanted && !is_awaited(*use));
  });
  const bool used = std::any_of(uses.begin(), uses.end(), [](const UseRef& use) {
    return use->state == State::Mounted || use->state == State::Ended;
  });
  const auto next = std::find_if(uses.begin(), uses.end(), [used](const UseRef& use) {
    return use->state == State::Wanted || use->state == State::Ended ||
           (use->state == State::MaybeMounted && !used);
  });
  if (next == uses.end()) {
    if (uses.empty()) volumes_.erase(found);
    return;
  }
  const UseRef use = found->second.calling = *next;
  use->begun = std::chrono::steady_clock::now();
  auto plugin = VolumePlugin::find(key.first, options_);
  if (!plugin) {
    return later({}, [this, use, why = plugin.error().message] { on_activated(use, {why}); });
  }
  use->plugin = *std::move(plugin);
  // Activate the plugin before every mount and unmount, because it may have restarted.
  call(use, "Plugin.Activate", "", &PluginMounts::on_activated);
}

void PluginMounts::call(const UseRef& use, const char* method, const std::string& fields,
                        Next next) {
  const bool named = std::string_view(method).starts_with("VolumeDriver");
  const std::string json = named ? "{\"Name\":" + json_quoted(use->record.name) + fields + "}" : "";
  use->plugin.call(reactor_, method, json,
                   [weak = weak_from_this(), use, next](const Answer& answer) {
                     if (const auto self = weak.lock()) (*self.*next)(use, answer);
                   });
}

void PluginMounts::on_activated(const UseRef& use, const Answer& answer) {
  const auto& kinds = plugin_field(answer.body, "Implements").items;
  const bool fits = std::any_of(kinds.begin(), kinds.end(),
                                [](const JsonValue& kind) { return kind.text == "VolumeDriver"; });
  const Answer failure{answer.failure.empty() ? "the plugin is not a VolumeDriver"
                                              : answer.failure};
  if (use->state != State::Wanted) {
    if (!fits) return on_unmounted(use, failure);
    return call(use, "VolumeDriver.Unmount", mount_id_field(use->record),
                &PluginMounts::on_unmounted);
  }
  if (!fits) return finish(use, State::Gone, failure);
  call(use, "VolumeDriver.Get", "", &PluginMounts::on_looked_up);
}

// Handles the answer to Get. Create is called only for a missing volume, because some plugins
// refuse to create a volume that exists.
void PluginMounts::on_looked_up(const UseRef& use, const Answer& answer) {
  const bool missing = answer.failure.empty()
                           ? plugin_field(plugin_field(answer.body, "Volume"), "Name").text.empty()
                           : answer.refused;
  if (!missing || !is_awaited(*use)) return on_created(use, answer);
  call(use, "VolumeDriver.Create", ",\"Opts\":" + use->options, &PluginMounts::on_created);
}

void PluginMounts::on_created(const UseRef& use, const Answer& answer) {
  if (!answer.failure.empty() || !is_awaited(*use)) return finish(use, State::Gone, answer);
  const auto written = std::make_shared<Result<void>>();
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General,
      [written, work = work_, id = use->record.id, text = use->record.text(work_)] {
        *written = MountRecord::write(work, id, text);
      },
      [weak = weak_from_this(), use, written] {
        const auto self = weak.lock();
        if (!self) return;
        if (!*written) return self->finish(use, State::Gone, {written->error().message, true});
        self->call(use, "VolumeDriver.Mount", mount_id_field(use->record),
                   &PluginMounts::on_mounted);
      });
}

void PluginMounts::on_mounted(const UseRef& use, const Answer& answer) {
  if (!answer.failure.empty()) {
    return finish(use, answer.refused ? State::Gone : State::BackingOff, answer);
  }
  const std::string& folder = use->folder = plugin_field(answer.body, "Mountpoint").text;
  if (!folder.starts_with('/') || folder.find_first_not_of("/.") == std::string::npos ||
      folder.size() >= PATH_MAX || folder.find('\0') != std::string::npos) {
    return finish(use, State::Ended,
                  {"VolumeDriver.Mount: expected a Mountpoint that is a path below /", true});
  }
  finish(use, is_awaited(*use) ? State::Mounted : State::Ended, answer);
}

void PluginMounts::on_unmounted(const UseRef& use, const Answer& answer) {
  if (answer.refused && ++use->refusals == kUnmountRefusalsMax) {
    return finish(use, State::Gone, {answer.failure + "; this was the last attempt", true});
  }
  finish(use, answer.failure.empty() ? State::Gone : State::BackingOff, answer);
}

void PluginMounts::finish(const UseRef& use, State state, const Answer& answer) {
  Volume& volume = volumes_.at(key_of(*use));
  volume.calling = nullptr;
  settle(use, state, answer.failure);
  // If the plugin gave no usable answer, also fail the other uses that wait for this volume.
  // Otherwise each of them would wait for its own timeout in turn.
  if (!answer.failure.empty() && !answer.refused) {
    for (const UseRef& other : volume.uses) {
      if (other->state == State::Wanted) settle(other, State::Gone, answer.failure);
      if (other->state == State::Ended) settle(other, State::BackingOff, answer.failure);
    }
  }
  advance(key_of(*use));
}

void PluginMounts::settle(const UseRef& use, State state, const std::string& failure) {
  const MountRecord& record = use->record;
  const char* const step = std::exchange(use->state, state) == State::Wanted ? "mount" : "unmount";
  if (state == State::Gone) record.remove(work_);
  if (state == State::BackingOff) {
    later(use->pause, [this, use] {
      use->state = State::MaybeMounted;
      advance(key_of(*use));
    });
    use->pause = std::min(use->pause + use->pause, kUnmountPauseMax);
  }
  std::string why = failure;
  if (!why.empty()) {
    why.insert(0, "docker_volume '" + record.name + "' of driver '" + record.driver + "': ");
  }
  const std::chrono::nanoseconds took = std::chrono::steady_clock::now() - use->begun;
  if (observer_) observer_({record.task, record.container, {step, {took.count()}, why}});
  later({}, [this, container = record.container, why] { notify(container, why); });
}

void PluginMounts::notify(const std::string& container, const std::string& failure) {
  const auto found = containers_.find(container);
  if (found == containers_.end()) return;
  Container& entry = found->second;
  Folders folders;
  bool unmounting = false;
  for (const UseRef& use : entry.uses) {
    if (use->state == State::Mounted) folders.push_back(use->folder);
    if (use->state == State::Ended) unmounting = true;
  }
  if (entry.released && !unmounting) return containers_.extract(found).mapped().released();
  if (!entry.mounted) return;
  if (!failure.empty()) return std::exchange(entry.mounted, nullptr)(refuse(failure));
  if (folders.size() == entry.uses.size()) std::exchange(entry.mounted, nullptr)(folders);
}

}  // namespace meseta
