#include "backends/linux/containers/containerizers/docker/keeper/volume_rescue.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <thread>
#include <vector>

#include "backends/linux/containers/containerizers/docker/covered_folders.hpp"
#include "backends/linux/containers/containerizers/docker/json_object.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/held_folder.hpp"
#include "backends/linux/containers/containerizers/docker/keeper_protocol.hpp"
#include "backends/linux/containers/init/duty.hpp"
#include "backends/linux/containers/init/program.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"

namespace meseta::docker {

namespace {

constexpr std::chrono::milliseconds kRescueRetry{200};
// The longest time that the agent waits for the holder containers to be created. After this time
// the agent is released, even if the Docker engine is down.
constexpr std::chrono::seconds kHoldingMax{30};

// The labels of a holder container. They contain everything that a later rescue needs to know.
constexpr const char* kHeldFor = "meseta.held_for";  // The name of the instance's container.
constexpr const char* kHeldVolume = "meseta.held_volume";
constexpr const char* kHeldFrom = "meseta.held_from";  // The value of CoveredFolder::volume_path.
constexpr const char* kHeldTo = "meseta.held_to";      // The value of CoveredFolder::host_path().
constexpr const char* kHeldInner = "meseta.held_inner";
constexpr const char* kHeldCreated = "meseta.held_created";

std::string holder_of(const HeldFolder& folder) { return "meseta-holds-" + folder.short_id(); }

Result<std::vector<HeldFolder>> held_folders(const std::string& label, DockerEngine& engine) {
  const std::string filter = json_object({{"label", json_array({json_quoted(label)})}});
  const auto answer =
      engine.request("GET", "/containers/json?all=1&filters=" + percent_encoded(filter));
  TRY(answer);
  if (!answer->good()) return refuse(answer->message());
  const auto holders = parse_json(answer->body);
  TRY(holders);
  std::vector<HeldFolder> all;
  for (const JsonValue& holder : holders->items) {
    const auto value_of = [labels = holder.find("Labels")](const char* name) {
      const JsonValue* const value = labels == nullptr ? nullptr : labels->find(name);
      return value == nullptr ? "" : value->text;
    };
    const std::string to = value_of(kHeldTo);
    const std::string inner = value_of(kHeldInner);
    if (!to.ends_with("/" + inner)) continue;
    const CoveredFolder folder{.inner = inner,
                               .volume = value_of(kHeldVolume),
                               .volume_path = value_of(kHeldFrom),
                               .mount_source = to.substr(0, to.size() - inner.size())};
    all.push_back({folder, std::atoll(value_of(kHeldCreated).c_str())});
  }
  std::ranges::sort(all, {}, &CoveredFolder::host_path);
  return all;
}

std::string holder_request(const HeldFolder& folder, const std::string& container,
                           const std::string& image) {
  JsonObject mount;
  mount.set_text("Type", "volume");
  mount.set_text("Source", folder.volume);
  mount.set_text("Target", folder.target);
  mount.put("VolumeOptions", "NoCopy", "true");
  JsonObject body;
  body.set_text("Image", image);
  body.set_texts("Entrypoint", {"none"});
  body.put("HostConfig", "NetworkMode", R"("none")");
  body.put("HostConfig", "Mounts", json_array({mount.text()}));
  body.put("Labels", kHeldFor, json_quoted(container));
  body.put("Labels", kHeldVolume, json_quoted(folder.volume));
  body.put("Labels", kHeldFrom, json_quoted(folder.volume_path));
  body.put("Labels", kHeldTo, json_quoted(folder.host_path()));
  body.put("Labels", kHeldInner, json_quoted(folder.inner));
  body.put("Labels", kHeldCreated, json_quoted(std::to_string(folder.created_ns)));
  return body.text();
}

void report_rescue(const CoveredFolder& folder, const std::string& what) {
  std::fprintf(stderr, "meseta-docker: the files of the Docker volume %s, which belong in %s, %s\n",
               folder.volume.c_str(), folder.host_path().c_str(), what.c_str());
}

// Creates a holder container for each covered data folder of `container`, and returns the folders
// that have a holder. After an error the caller must try again.
Result<std::vector<HeldFolder>> create_holders(const ContainerPlan::Docker& container,
                                               DockerEngine& engine) {
  const auto state = engine.request("GET", "/containers/" + container.name + "/json");
  TRY(state);
  if (!state->good() && state->status != 404) return refuse(state->message());
  const JsonValue inspection = parse_json(state->body).value_or(JsonValue());
  for (const CoveredFolder& covered : covered_data(inspection, container.request)) {
    const HeldFolder folder{covered, change_time(container.record + keeper_protocol::kIdFile)};
    const auto created =
        engine.request("POST", "/containers/create?name=" + holder_of(folder),
                       holder_request(folder, container.name, state->value("Image")));
    TRY(created);
    // The status 409 means that the holder already exists.
    if (!created->good() && created->status != 409) return refuse(created->message());
  }
  return held_folders(kHeldFor + ("=" + container.name), engine);
}

Result<void> await_end(const std::string& container, DockerEngine& engine) {
  const std::string path = "/containers/" + container;
  TRY(engine.with_wait_limit({.timeout = hours(1)}).request("POST", path + "/wait"));
  const auto state = engine.request("GET", path + "/json");
  TRY(state);
  if (state->status == 404 || state->value("State.Running") == "false") return {};
  return refuse("the container is still running");
}

void write_note(const std::string& notes, const HeldFolder& folder) {
  std::error_code ignored;
  std::filesystem::create_directories(notes, ignored);
  const std::string path = std::filesystem::weakly_canonical(folder.host_path(), ignored);
  if (!init::write_file(notes + "/" + holder_of(folder), path))
    report_rescue(folder,
                  "will be missing from a copy of that folder until the instance has ended");
}

Result<void> save_held_folders(const std::string& container, const std::string& notes,
                               DockerEngine& engine) {
  const auto folders = held_folders(kHeldFor + ("=" + container), engine);
  TRY(folders);
  for (const HeldFolder& folder : *folders) {
    if (folder.has_data()) {
      const auto path = folder.copy_to_mount();
      report_rescue(folder, path ? "are in " + *path
                                 : "remain in the Docker volume: " + path.error().message);
      if (!path) continue;
    }
    unlink((notes + "/" + holder_of(folder)).c_str());
    TRY(engine.remove(holder_of(folder)));
    // If the instance's container still exists, Docker refuses to delete the volume. The volume is
    // then deleted later, when that container is removed. A refusal is not an error here, because
    // request() fails only if Docker does not answer.
    TRY(engine.request("DELETE", "/volumes/" + folder.volume));
  }
  return {};
}

}  // namespace

int rescue_volumes(const std::string& folder, const std::string& notes) {
  const auto plan = init::read_plan(folder);
  if (!plan) return 1;
  const ContainerPlan::Docker& container = plan->docker;
  const std::string id_file = container.record + keeper_protocol::kIdFile;
  const Descriptor lock(open(id_file.c_str(), O_RDONLY | O_CLOEXEC));
  DockerEngine engine(container.socket);
  const auto release_at = std::chrono::steady_clock::now() + kHoldingMax;
  Descriptor agent(dup(STDOUT_FILENO));
  dup2(STDERR_FILENO, STDOUT_FILENO);
  // Retry only as long as the task's folder exists. Once it is removed, the agent has stopped
  // waiting for a Docker engine that is down.
  const auto should_retry = [&] {
    std::this_thread::sleep_for(kRescueRetry);
    if (std::chrono::steady_clock::now() > release_at) agent = Descriptor();
    return access(id_file.c_str(), F_OK) == 0;
  };
  auto held = create_holders(container, engine);
  while (!held && should_retry()) held = create_holders(container, engine);
  if (!held) return 1;
  if (held->empty()) return 0;
  // Only the rescue that holds the lock writes the notes, so that no note is written after its
  // volume has been saved.
  if (flock(lock.get(), LOCK_EX | LOCK_NB) == 0) {
    for (const HeldFolder& one : *held) write_note(notes, one);
  }
  agent = Descriptor();
  flock(lock.get(), LOCK_EX);
  while (!await_end(container.name, engine) || !save_held_folders(container.name, notes, engine)) {
    if (!should_retry()) return 1;
  }
  return 0;
}

Result<void> check_nothing_held(const std::string& host_path, DockerEngine& engine) {
  const auto folders = held_folders(kHeldTo + ("=" + host_path), engine);
  TRY(folders);
  const auto held = std::ranges::find_if(
      *folders, [](const HeldFolder& one) { return one.has_data() && one.may_replace_folder(); });
  if (held == folders->end()) return {};
  return refuse("an instance started by an earlier release has files for " + host_path +
                " in a Docker volume; stop that instance first. If it has ended, copy them from " +
                holder_of(*held) + " with `docker cp`, and remove that container");
}

}  // namespace meseta::docker
