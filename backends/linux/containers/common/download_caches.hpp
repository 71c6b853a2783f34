// DownloadCaches are the files that an agent keeps only so that later tasks need not download them
// again: image layers that no container uses (pull/layer_store.hpp), and the caches of fetched
// files (fetch/cache_entry.hpp).
//
// These files are removed when disk space is needed, the least recently used first. Several
// processes may remove them at the same time.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <string_view>

namespace meseta {

struct DownloadCaches {
  std::string layers;  // The folder of the layer store, or empty if there is no store.
  // The folder that contains one fetch cache for each user, or empty if there are no caches.
  std::string fetched;
  // The names of layers that must not be removed, even though no container uses them.
  std::set<std::string> pinned_layers = {};
};

// Returns true if `name` is a name that meseta-fetch gives to files in a cache. The check is needed
// because the operator may have chosen a cache folder that also contains other files.
[[nodiscard]] bool is_cached_name(std::string_view name);

// Removes unused layers and cached files until `enough` returns true or none is left. Only files on
// the same disk as the open descriptor `place` are removed.
void make_room(const DownloadCaches& kept, int place, const std::function<bool()>& enough);

// Removes unused layers and cached files until `free_milli` thousandths of the bytes and of the
// inodes are free on their disks. Returns early when another thread sets `stopped`.
void free_disk_space(const DownloadCaches& kept, std::int64_t free_milli,
                     const std::atomic<bool>& stopped = false);

}  // namespace meseta
