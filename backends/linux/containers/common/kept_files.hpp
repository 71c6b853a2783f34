// KeptFiles is what an agent keeps only to save later tasks a download: layers that no container
// uses (pull/layer_store.hpp), and the caches of fetched files (fetch/cache_entry.hpp).
//
// They are removed by need, the least recently used first. Several processes may do so at once.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <string_view>

namespace meseta {

struct KeptFiles {
  std::string layers;                 // The store; empty: none.
  std::string fetched;                // The folder with a cache for each user; empty: none.
  std::set<std::string> wanted = {};  // Names of layers that stay, as if a container used them.
};

// Whether meseta-fetch gives this name to a file in a cache. The operator may have chosen a folder
// that has other things, too.
[[nodiscard]] bool is_cached_name(std::string_view name);

// Removes those on the disk of the open file `place` until `enough` is true, or none is left.
void make_room(const KeptFiles& kept, int place, const std::function<bool()>& enough);

// Removes them until `free_milli` thousandths of the bytes and of the inodes are free on their
// disks. Returns early when another thread sets `stopped`.
void keep_disk_free(const KeptFiles& kept, std::int64_t free_milli,
                    const std::atomic<bool>& stopped = false);

}  // namespace meseta
