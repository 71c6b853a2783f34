#include "backends/linux/containers/containerizers/docker/keeper/folder_filling.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>

#include "backends/linux/containers/containerizers/docker/keeper/json_edits.hpp"
#include "backends/linux/containers/init/folder_copy.hpp"
#include "backends/linux/containers/init/persistent_volumes.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"

namespace meseta::docker {

namespace {

constexpr Duration kFillTimeout = minutes(10);

// Fills one data folder if it is empty. The files are first copied to a draft folder that no
// container sees, because the Docker engine would follow symbolic links that a container has
// planted.
Result<void> fill_data_folder(const ContainerPlan& plan, const std::string& request,
                              const PlannedVolume& volume, DockerEngine& engine) {
  const std::string path = volume.source().substr(0, volume.source().rfind('/'));
  const Descriptor locked(open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  const int folder = locked.get();
  if (folder < 0 || flock(folder, LOCK_EX) != 0 || !init::finish_copy(folder))
    return refuse(strerror(errno));
  remove_tree(path + "/draft");
  const bool is_whole = volume.subpath.empty();
  const Descriptor mounted =
      is_whole ? Descriptor(init::open_volume(volume)) : init::open_subpath(volume);
  const auto names = init::names_in(mounted.get(), ".", 1);
  if (!names || !names->empty()) return {};
  if (mkdirat(folder, "draft", 0755) != 0 || fchmodat(folder, "draft", 0755, 0) != 0)
    return refuse(strerror(errno));
  TRY(copy_by_engine(plan, request, volume.target, path + "/draft", engine));
  const auto copied = init::names_in(folder, "draft", 1);
  if (copied && !copied->empty() && syncfs(folder) != 0) return refuse(strerror(errno));
  const bool is_moved =
      is_whole ? renameat(folder, "draft", folder, "copy") == 0 && init::finish_copy(folder)
               : init::move_draft(folder, mounted.get());
  if (!is_moved) return refuse(strerror(errno));
  remove_tree(path + "/draft");
  return {};
}

}  // namespace

// A read-only volume uses the mount option `ro`, because the Docker engine rejects the field
// ReadOnly for an anonymous volume.
JsonObject bound_volume(const std::string& source, const std::string& target, bool read_only) {
  const std::string bind = json_object({{"type", R"("none")"},
                                        {"o", json_quoted(read_only ? "bind,ro" : "bind")},
                                        {"device", json_quoted(source)}});
  JsonObject mount;
  mount.set_text("Type", "volume");
  mount.set_text("Target", target);
  mount.put("VolumeOptions", "DriverConfig",
            json_object({{"Name", R"("local")"}, {"Options", bind}}));
  return mount;
}

// The Docker engine fills a volume when it creates a container, so this function creates a
// temporary container that never starts. It has the name and labels of the real container, so the
// agent removes it in the same way if this process is killed.
Result<void> copy_by_engine(const ContainerPlan& plan, const std::string& request,
                            const std::string& from, const std::string& to, DockerEngine& engine) {
  const auto real = parse_json(request);
  TRY(real);
  const std::string mount = bound_volume(to, from).text();
  const JsonValue* const labels = real->find("Labels");
  const std::string body = json_object(
      {{"Image", json_quoted(value_at(*real, "Image"))},
       {"Entrypoint", R"(["none"])"},
       {"Labels", labels == nullptr ? "{}" : compact(*labels)},
       {"HostConfig", json_object({{"NetworkMode", R"("none")"}, {"Mounts", "[" + mount + "]"}})}});
  const auto created =
      engine.with_wait_limit({.timeout = kFillTimeout, .cancel = engine.wait_limit().cancel})
          .request("POST", "/containers/create?name=" + plan.docker.name, body);
  TRY(created);
  if (created->status == 404) return {};
  if (!created->good()) return refuse(created->message());
  const auto removed = engine.remove(created->value("Id"));
  TRY(removed);
  return removed->good() ? Result<void>() : refuse(removed->message());
}

Result<void> fill_data_folders(const ContainerPlan& plan, const std::string& request,
                               DockerEngine& engine) {
  for (const PlannedVolume& volume : plan.volumes) {
    if (!init::is_data_folder(plan, volume)) continue;
    if (geteuid() != 0) return refuse(volume.error("data folders need an agent that runs as root"));
    // A read-only user of the volume must not fill it, because the files of the writer's image
    // would then never be copied.
    if (volume.read_only) continue;
    if (const auto filled = fill_data_folder(plan, request, volume, engine); !filled)
      return refuse(volume.error("cannot copy the image's files: " + filled.error().message));
  }
  return {};
}

}  // namespace meseta::docker
