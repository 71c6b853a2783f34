#include "backends/linux/containers/common/download_caches.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <fstream>
#include <map>
#include <utility>
#include <vector>

#include "backends/linux/containers/common/layer_lock.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/disk_capacity.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "backends/linux/io/os/read_file.hpp"

namespace meseta {

namespace {

struct KeptFile {
  // The folder of the fetch cache that holds the file, or empty if the file is an image layer.
  std::string cache;
  std::string name;
};

// The removable files, ordered by the ctime of their inode. Each use of a file updates its ctime,
// so the least recently used file comes first.
using KeptByUse = std::multimap<std::pair<std::int64_t, std::int64_t>, KeptFile>;

std::vector<std::string> entry_names_in(const std::string& folder) {
  std::vector<std::string> names;
  for_each_entry(folder,
                 [&](const std::string& path) { names.push_back(path.substr(folder.size() + 1)); });
  return names;
}

bool is_sha256(std::string_view name) {
  constexpr std::size_t kHexDigits = 64;
  return name.size() == kHexDigits &&
         name.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

// Returns true if `path` is a real folder, not a link, and belongs to the user of this process.
// meseta-pull refuses a layer store whose folders fail this test.
bool is_own_folder(const std::string& path) {
  struct stat about {};
  return lstat(path.c_str(), &about) == 0 && S_ISDIR(about.st_mode) && about.st_uid == geteuid();
}

void add_kept(const std::string& folder, KeptFile file, dev_t disk, KeptByUse& all) {
  struct stat about {};
  if (lstat((folder + "/" + file.name).c_str(), &about) != 0 || about.st_dev != disk) return;
  all.emplace(std::pair(about.st_ctim.tv_sec, about.st_ctim.tv_nsec), std::move(file));
}

std::set<std::string> layers_in_use(const DownloadCaches& kept) {
  std::set<std::string> used = kept.pinned_layers;
  for (const std::string& container : entry_names_in(kept.layers + "/uses")) {
    std::ifstream file(kept.layers + "/uses/" + container);
    for (std::string layer; std::getline(file, layer);) used.insert(layer);
  }
  return used;
}

// Adds the layers on `disk` that no container uses to `all`. Also removes the `.old` and `.new`
// folders that killed processes have left behind.
void add_unused_layers(const DownloadCaches& kept, dev_t disk, KeptByUse& all) {
  const std::string layers = kept.layers + "/layers/";
  const std::set<std::string> used = layers_in_use(kept);
  for (const std::string& name : entry_names_in(layers)) {
    const bool left = name.ends_with(".old") || name.ends_with(".new");
    if (!is_sha256(left ? name.substr(0, name.rfind('.')) : name)) continue;
    if (name.ends_with(".old")) {
      remove_tree(layers + name);
    } else if (name.ends_with(".new")) {
      // The folder is abandoned if its lock is free, because a process holds that lock while it
      // unpacks the layer.
      const auto lock = lock_layers(kept.layers, unpack_lock(name), LayerLock::IfFree);
      if (lock) remove_tree(layers + name);
    } else if (!used.contains(name)) {
      add_kept(layers, {.cache = {}, .name = name}, disk, all);
    }
  }
}

void add_cached_files(const std::string& caches, dev_t disk, KeptByUse& all) {
  for (const std::string& user : entry_names_in(caches)) {
    const std::string cache = caches + "/" + user;
    struct stat about {};
    if (lstat(cache.c_str(), &about) != 0 || std::to_string(about.st_uid) != user) continue;
    for (const std::string& name : entry_names_in(cache)) {
      if (is_cached_name(name)) add_kept(cache, {cache, name}, disk, all);
    }
  }
}

// Removes the layer `name`. Returns false if a container has started to use the layer in the
// meantime, or if the removal fails.
bool remove_layer(const DownloadCaches& kept, const std::string& name) {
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
  for (const std::string& name : entry_names_in(store + "/names")) {
    const std::string path = store + "/names/" + name;
    const std::string config = read_file(path).value_or("");
    const auto has = [&](const auto& layer) { return config.find(layer) != std::string::npos; };
    if (std::any_of(layers.begin(), layers.end(), has)) ::unlink(path.c_str());
  }
}

}  // namespace

bool is_cached_name(std::string_view name) {
  constexpr std::string_view kDigest = "sha256:";
  if (name.starts_with(kDigest)) return is_sha256(name.substr(kDigest.size()));
  // The name is an encoded path, an encoded URL, or a temporary file that a killed fetcher has left
  // behind.
  return name.starts_with("%2F") || name.find(":%2F") != std::string_view::npos ||
         name.starts_with(".meseta-fetch-");
}

void make_room(const DownloadCaches& kept, int place, const std::function<bool()>& enough) {
  struct stat disk {};
  if (fstat(place, &disk) != 0 || enough()) return;
  KeptByUse all;
  // Only one process removes layers at a time. Otherwise this process could find nothing to remove
  // and give up while another process is still removing the last layer.
  const Result<Descriptor> turn =
      kept.layers.empty() || !is_own_folder(kept.layers + "/layers")
          ? refuse("no store")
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
  // Some file systems count freed blocks as free only after a sync.
  if (!all.empty() && !enough()) syncfs(place);
}

void free_disk_space(const DownloadCaches& kept, std::int64_t free_milli,
                     const std::atomic<bool>& stopped) {
  const double used_max = 1 - static_cast<double>(free_milli) / 1'000;
  for (const std::string& folder : {kept.layers, kept.fetched}) {
    const Descriptor place(open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    make_room(kept, place.get(),
              [&] { return stopped || DiskCapacity::of(place.get()).used_fraction() <= used_max; });
  }
}

}  // namespace meseta
