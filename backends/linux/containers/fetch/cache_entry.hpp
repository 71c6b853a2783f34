// A CacheEntry is one file in a user's cache of fetched files. The cache has this layout:
//
//     CACHE/http:%2F%2Fhost%2Fa.tar     a file named by its URI; its mtime is its last use
//          /sha256:HEX                  a file named by the digest of a long or secret URI
//          /lock                        one byte is locked for each URI that is being fetched
//
// The folder belongs to one user, and is not used if other users can write to it. Tasks get copies
// of the files. To make space for a new file, the least recently used files are removed.
#pragma once

#include <cstdint>
#include <string>

#include "backends/linux/containers/fetch/new_file.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/owner.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// Returns the path of the cache of `user` inside the folder `caches`. Creates the cache if it is
// missing, which requires root.
[[nodiscard]] std::string cache_of(const Owner& user, const std::string& caches);

class CacheEntry {
 public:
  // Looks up `uri` in the cache `folder`, and waits while another process is fetching the same URI.
  // If `sha256` is not empty, a cached file with a different digest is ignored.
  CacheEntry(std::string folder, const std::string& uri, std::string sha256);

  // Returns a descriptor of the cached file, or a negative value if the caller has to fetch the
  // file. In that case, other processes that want the file wait until this object is destroyed.
  [[nodiscard]] int file() const { return file_.get(); }

  // Stores a copy of `fetched` in the cache. `bytes_max` is the size limit of the whole cache. An
  // error means only that the file is not cached, and does not affect the task.
  [[nodiscard]] Result<void> store(const NewFile& fetched, std::int64_t bytes_max) const;

 private:
  [[nodiscard]] Descriptor find() const;

  std::string path_;
  std::string name_;
  // The digest that the file must have, or empty for any digest. See Source::sha256.
  std::string sha256_;
  Descriptor folder_;
  Descriptor file_;
  Descriptor lock_;
};

}  // namespace meseta
