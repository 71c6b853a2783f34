#include "services/data/shared_data.hpp"

#include <algorithm>
#include <set>

#include "engine/base/check.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/text_form.hpp"
#include "services/data/data_copies.hpp"
#include "services/reconcile/instance_launch.hpp"

namespace meseta::services {

namespace {

Result<void> check_owner_of(const State& state, const Service& service) {
  if (service.removed) return {};
  for (const std::string& name : owners_of(service.target.task)) {
    const Service* const owner = state.find(name);
    if (owner == nullptr || (owner->removed && shared_volume(state, name) == nullptr)) {
      return refuse("'" + service.name + "' uses the data of '" + name +
                    "'; expected both services, or neither");
    }
    TRY(check_sharing(service.name, service.target.task, name, owner->target.task));
  }
  return {};
}

bool has_folders_of(const TaskSpec& task, const std::string& owner) {
  const auto& others = task.container.other_data;
  return task.container.data_owner == owner ||
         std::ranges::count(others, owner, &ContainerSettings::SharedFolder::owner) > 0;
}

// Returns the folders that the task can write to. Each is a host path, or `OWNER/FOLDER` for a
// folder in a volume.
std::set<std::string> written_folders(const std::string& service, const TaskSpec& task) {
  std::set<std::string> all;
  const auto add = [&](const std::string& prefix, const Volume& one) {
    if (!one.read_only) all.insert(prefix + one.host.substr(0, one.host.find_last_not_of('/') + 1));
  };
  const std::string& owner =
      task.container.data_owner.empty() ? service : task.container.data_owner;
  for (const Volume& one : task.volumes) add("", one);
  for (const Volume& one : task.container.data_folders) add(owner + "/", one);
  for (const auto& one : task.container.other_data) add(one.owner + "/", one.folder);
  return all;
}

}  // namespace

std::string volume_id(const std::string& space, const std::string& service, const TaskSpec& task,
                      std::uint32_t index, const std::string& addition) {
  return space + "." + service + "." + std::to_string(index) + addition +
         (task.container.data_folders.empty() ? "" : kFoldersSuffix);
}

std::vector<std::string> owners_of(const TaskSpec& task) {
  std::vector<std::string> all;
  if (!task.container.data_owner.empty()) all.push_back(task.container.data_owner);
  for (const auto& one : task.container.other_data) {
    if (std::ranges::count(all, one.owner) == 0) all.push_back(one.owner);
  }
  return all;
}

const DataVolume* shared_volume(const State& state, const std::string& name) {
  const Service* const owner = state.find(name);
  if (owner == nullptr || owner->volumes.empty()) return nullptr;
  const DataVolume& first = owner->volumes.front();
  const bool is_ready = first.index == 0 && first.phase == DataVolume::Phase::Ready;
  return is_ready && first.id.ends_with(kFoldersSuffix) ? &first : nullptr;
}

const DataVolume& use_shared_volume(State& state, const std::string& name) {
  CHECK(shared_volume(state, name) != nullptr);
  Service& owner = *state.find(name);
  for (Instance& one : owner.instances) one.first_on_volume = one.first_on_volume && one.index > 0;
  owner.volumes.front().unused = false;
  return owner.volumes.front();
}

// The check applies only to Compose services, because only they can replace each other by a rename.
// An instance on an unreachable agent makes no other service wait, because its folder is on that
// unreachable agent too.
const Service* stopping_writer(const State& state, const Service& service, const TaskSpec& task) {
  if (service.project.empty()) return nullptr;
  const std::set<std::string> own = written_folders(service.name, task);
  const auto runs = [](const Instance& one) { return !one.is_unreachable(); };
  const auto is_own = [&](const std::string& folder) { return own.contains(folder); };
  for (const Service& other : state.services) {
    if (other.removed && std::ranges::any_of(other.instances, runs) &&
        std::ranges::any_of(written_folders(other.name, other.target.task), is_own))
      return &other;
  }
  return nullptr;
}

// The stable version counts too, because an update that ends the sharing can be rolled back.
bool shares_with(const Service& service, const std::string& owner) {
  return has_folders_of(service.target.task, owner) ||
         (service.stable && has_folders_of(service.stable->task, owner));
}

const Service* paused_owner(const State& state, const Service& service) {
  // A service that shares the volume keeps running for as long as the owner's own instance is still
  // running.
  const auto keeps_running = [](const Instance& one) {
    return one.index == 0 && one.live() && !one.draining;
  };
  for (const Version* const version :
       {&service.target, service.stable ? &*service.stable : nullptr}) {
    if (version == nullptr) continue;
    for (const std::string& name : owners_of(version->task)) {
      const Service* const owner = state.find(name);
      if (owner == nullptr || !is_paused(*owner, 0)) continue;
      if (service.terms.job || std::ranges::none_of(owner->instances, keeps_running)) return owner;
    }
  }
  return nullptr;
}

bool is_shared(const State& state, const Service& owner) {
  return std::ranges::any_of(state.services, [&](const Service& one) {
    return !one.removed && shares_with(one, owner.name);
  });
}

// Jobs run only temporarily, so their constraints are added but their resources are not.
TaskSpec with_sharers(const State& state, const Service& owner, TaskSpec task) {
  if (task.container.data_folders.empty()) return task;
  Resources amounts = parse_resources(task.resources).value_or(Resources());
  for (const Service& other : state.services) {
    const TaskSpec& sharer_task = other.target.task;
    if (other.removed || !has_folders_of(sharer_task, owner.name)) continue;
    task.constraints.insert(task.constraints.end(), sharer_task.constraints.begin(),
                            sharer_task.constraints.end());
    const Resources each = resources_of(sharer_task);
    for (std::uint32_t i = 0; !other.terms.job && i < other.terms.instances; ++i) amounts += each;
  }
  task.resources = meseta::to_string(amounts);
  return task;
}

Result<void> check_sharing(const std::string& name, const TaskSpec& task, const std::string& owner,
                           const TaskSpec& of_owner) {
  const std::string shares = "'" + name + "' uses the data of '" + owner + "', which ";
  if (of_owner.data.empty() || of_owner.container.data_folders.empty())
    return refuse(shares + "has no volume with folders; expected a service with data.folders");
  if (task.role == of_owner.role) return {};
  return refuse(shares + "has the role " + of_owner.role + "; expected the same role in both");
}

// A problem that already existed in `before` is not an error. A volume can disappear some time
// after the change that deleted it, and that must not block unrelated changes.
Result<void> check_shared_data(const State& before, const State& state) {
  for (const Service& service : state.services) {
    Result<void> valid = check_owner_of(state, service);
    const Service* const old = before.find(service.name);
    if (!valid && (old == nullptr || check_owner_of(before, *old))) return valid;
  }
  return {};
}

Result<void> check_sharers_may_stop(const State& state, const Change::Subject& subject) {
  if (subject.index.value_or(0) != 0 || subject.live) return {};
  for (const Service& other : state.services) {
    if (other.removed || other.terms.at_least == 0 || !shares_with(other, subject.name)) continue;
    return refuse("'" + other.name + "' uses the data of '" + subject.name +
                  "', and would have to stop; remove its at_least first");
  }
  return {};
}

std::string transfer_warnings(const State& state, const Service& service,
                              const Change::Subject& subject, Change::Kind kind) {
  std::set<std::string> others;
  for (const Service& user : state.services) {
    const bool is_moved_along =
        kind == Change::Kind::MoveData && !user.removed && shares_with(user, service.name);
    if (&user != &service && !is_moved_along) continue;
    if (user.has_data()) others.insert(user.name);
    for (const std::string& owner : owners_of(user.target.task)) others.insert(owner);
  }
  others.erase(service.name);
  std::string text;
  for (const std::string& other : others) {
    text += kind == Change::Kind::MoveData
                ? "; warning: a service that also mounts the volume of " + other +
                      " waits until both volumes are on the same machine"
                : "; warning: this does not include the folders that it keeps in the volume of " +
                      other;
  }
  if (kind != Change::Kind::ImportData || !subject.archive.part.folder.empty() ||
      subject.index.value_or(0) != 0)
    return text;
  for (const Service& user : state.services) {
    if (!user.removed && shares_with(user, service.name))
      text += "; warning: this also replaces the data of " + user.name +
              ", which is in that volume (--volume replaces only one folder)";
  }
  return text;
}

std::string unshared_volumes_text(const State& state, const Service& service) {
  if (service.terms.instances <= std::max<std::size_t>(service.volumes.size(), 1)) return "";
  const auto sharer = std::ranges::find_if(state.services, [&](const Service& one) {
    return !one.removed && shares_with(one, service.name);
  });
  if (sharer == state.services.end()) return "";
  return "; warning: each new instance starts with an empty volume, and only the first instance "
         "shares its data with " +
         sharer->name;
}

Result<void> check_unshared(const State& state, Change::Kind kind, const Change::Subject& subject) {
  if (subject.index.value_or(0) != 0 || subject.old) return {};
  const auto may_run = [](const Instance& one) { return !one.is_unreachable(); };
  for (const Service& other : state.services) {
    const bool wants = kind == Change::Kind::DeleteData && !other.removed;
    if (!shares_with(other, subject.name) ||
        !(wants || std::ranges::any_of(other.instances, may_run)))
      continue;
    return refuse(
        "'" + other.name + "' uses the data of '" + subject.name +
        "', and would also lose that data; if the data is not needed, first run `meseta down " +
        other.name + "`");
  }
  return {};
}

}  // namespace meseta::services
