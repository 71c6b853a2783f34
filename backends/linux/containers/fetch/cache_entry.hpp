// CacheEntry is a file in the cache of what tasks of this user have fetched.
//
//     CACHE/http:%2F%2Fhost%2Fa.tar     a file, by its URI; changed when it was last used
//          /sha256:HEX                  the same, by the digest of a URI that is long or secret
//          /lock                        a byte of it for each URI that is being fetched
//
// The folder belongs to one user; a folder that others can write to is not used. Tasks get copies.
// A new file replaces those that were used longest ago.
#pragma once

#include <cstdint>
#include <string>

#include "backends/linux/containers/fetch/new_file.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/owner.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// The cache of `user` in the folder `caches`. Root makes it if it is missing.
[[nodiscard]] std::string cache_of(const Owner& user, const std::string& caches);

class CacheEntry {
 public:
  // Waits while another process fetches the same URI. A file with another digest is ignored.
  CacheEntry(std::string folder, const std::string& uri, std::string sha256);

  // A descriptor of the file. Below 0: the file has to be fetched. Other processes that want it
  // wait until this object is destroyed.
  [[nodiscard]] int file() const { return file_.get(); }

  // Keeps the file. `bytes_max`: of the whole cache. Refused: it is not kept; the task is not
  // affected.
  [[nodiscard]] Result<void> keep(const NewFile& fetched, std::int64_t bytes_max) const;

 private:
  [[nodiscard]] Descriptor find() const;

  std::string path_;
  std::string name_;
  std::string sha256_;  // See Source.
  Descriptor folder_;
  Descriptor file_;
  Descriptor lock_;
};

}  // namespace meseta
