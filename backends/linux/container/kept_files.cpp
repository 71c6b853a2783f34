#include "backends/linux/container/kept_files.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <map>
#include <system_error>
#include <utility>
#include <vector>

#include "backends/linux/container/layer_lock.hpp"
#include "backends/linux/os/descriptor.hpp"
#include "backends/linux/os/folder_tree.hpp"
#include "backends/linux/os/read_file.hpp"

namespace meseta {

namespace {

struct KeptFile {
  std::string cache;  // Its folder; empty: it is a layer.
  std::string name;
};

// Each use changes the time of the inode.
using KeptByUse = std::multimap<std::pair<std::int64_t, std::int64_t>, KeptFile>;

std::vector<std::string> kept_in(const std::string& folder) {
  std::vector<std::string> names;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(folder, error); entry != end(entry);
       entry.increment(error)) {
    if (entry->path().filename() != "lock") names.push_back(entry->path().filename());
  }
  return names;
}

void add_kept(const std::string& folder, KeptFile file, dev_t disk, KeptByUse& all) {
  struct stat about {};
  if (lstat((folder + "/" + file.name).c_str(), &about) != 0 || about.st_dev != disk) return;
  all.emplace(std::pair(about.st_ctim.tv_sec, about.st_ctim.tv_nsec), std::move(file));
}

std::set<std::string> layers_in_use(const KeptFiles& kept) {
  std::set<std::string> used = kept.wanted;
  for (const std::string& container : kept_in(kept.layers + "/uses")) {
    std::ifstream file(kept.layers + "/uses/" + container);
    for (std::string layer; std::getline(file, layer);) used.insert(layer);
  }
  return used;
}

// Also removes what killed processes have left.
void add_unused_layers(const KeptFiles& kept, dev_t disk, KeptByUse& all) {
  const std::string layers = kept.layers + "/layers/";
  const std::set<std::string> used = layers_in_use(kept);
  for (const std::string& name : kept_in(layers)) {
    if (name.ends_with(".old")) {
      remove_tree(layers + name);
    } else if (name.ends_with(".new")) {
      // A process that is unpacking the layer holds the lock.
      const auto lock = lock_layers(kept.layers, unpack_lock(name), LayerLock::IfFree);
      if (lock) remove_tree(layers + name);
    } else if (!used.contains(name)) {
      add_kept(layers, {.cache = {}, .name = name}, disk, all);
    }
  }
}

// The operator may have chosen a folder that has other things, too.
void add_cached_files(const std::string& caches, dev_t disk, KeptByUse& all) {
  for (const std::string& user : kept_in(caches)) {
    const std::string cache = caches + "/" + user;
    struct stat about {};
    if (lstat(cache.c_str(), &about) != 0 || std::to_string(about.st_uid) != user) continue;
    for (const std::string& name : kept_in(cache)) add_kept(cache, {cache, name}, disk, all);
  }
}

// False: a container has begun to use it.
bool remove_layer(const KeptFiles& kept, const std::string& name) {
  const std::string path = kept.layers + "/layers/" + name;
  {
    const auto lock = lock_layers(kept.layers, kUsesLock, LayerLock::Exclusive);
    if (!lock || layers_in_use(kept).contains(name)) return false;
    if (rename(path.c_str(), (path + ".old").c_str()) != 0) return false;
  }
  remove_tree(path + ".old");
  return true;
}

void forget_images_with(const std::vector<std::string>& layers, const std::string& store) {
  for (const std::string& name : kept_in(store + "/names")) {
    const std::string path = store + "/names/" + name;
    const std::string config = read_file(path).value_or("");
    const auto has = [&](const auto& layer) { return config.find(layer) != std::string::npos; };
    if (std::any_of(layers.begin(), layers.end(), has)) unlink(path.c_str());
  }
}

}  // namespace

void make_room(const KeptFiles& kept, int place, const std::function<bool()>& enough) {
  struct stat disk {};
  if (fstat(place, &disk) != 0 || enough()) return;
  KeptByUse all;
  // Otherwise a process would give up while another is still removing the last layer.
  const Result<Descriptor> turn =
      kept.layers.empty() ? refuse("no store")
                          : lock_layers(kept.layers, kRemovalLock, LayerLock::Exclusive);
  if (turn) add_unused_layers(kept, disk.st_dev, all);
  add_cached_files(kept.fetched, disk.st_dev, all);
  std::vector<std::string> removed;
  for (const auto& [used, file] : all) {
    if (enough()) break;
    if (!file.cache.empty()) {
      const Descriptor cache(
          open(file.cache.c_str(), O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC));
      unlinkat(cache.get(), file.name.c_str(), 0);
    } else if (remove_layer(kept, file.name)) {
      removed.push_back(file.name);
    }
  }
  if (!removed.empty()) forget_images_with(removed, kept.layers);
  if (!all.empty() && !enough()) syncfs(place);  // Some file systems count freed blocks only then.
}

void keep_disk_free(const KeptFiles& kept, std::int64_t free_milli,
                    const std::atomic<bool>& stopped) {
  const auto suffices = [&](std::uint64_t free, std::uint64_t all) {
    return static_cast<double>(free) * 1'000 >=
           static_cast<double>(all) * static_cast<double>(free_milli);
  };
  for (const std::string& folder : {kept.layers, kept.fetched}) {
    const Descriptor place(open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    make_room(kept, place.get(), [&] {
      struct statvfs disk {};
      return stopped || fstatvfs(place.get(), &disk) != 0 ||
             (suffices(disk.f_bavail, disk.f_blocks) && suffices(disk.f_favail, disk.f_files));
    });
  }
}

}  // namespace meseta
