#include "backends/linux/containers/fetch/new_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>

#include "backends/linux/containers/fetch/cache_evictor.hpp"
#include "backends/linux/containers/fetch/check_room.hpp"

namespace meseta {

namespace fs = std::filesystem;

namespace {

bool stays_below(const fs::path& name) {
  return name.is_relative() && name.has_filename() && name.filename() != "." &&
         std::find(name.begin(), name.end(), "..") == name.end();
}

// Opens the folder `path` below `root`, and creates missing folders. It opens one component at a
// time, because O_NOFOLLOW applies only to the last component of a path.
Descriptor open_folder(int root, const fs::path& path) {
  constexpr int kFolder = O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC;
  Descriptor folder(openat(root, ".", kFolder));
  for (const fs::path& part : path) {
    mkdirat(folder.get(), part.c_str(), 0777);
    folder = Descriptor(openat(folder.get(), part.c_str(), kFolder));
    if (folder.get() < 0) break;
  }
  return folder;
}

}  // namespace

NewFile::~NewFile() {
  if (!temporary_.empty()) unlinkat(folder_.get(), temporary_.c_str(), 0);
}

Result<void> NewFile::create(const std::string& name, bool executable) {
  const fs::path path(name);
  if (!stays_below(path))
    return refuse("invalid file name '" + name +
                  "'; expected a path in the sandbox that does not contain '..'");
  CacheEvictor::make_room(kInodeBytes);
  folder_ = open_folder(root_, path.parent_path());
  if (folder_.get() < 0) return refuse(path.parent_path().string() + ": " + strerror(errno));
  name_ = path.filename();
  const std::string temporary = ".meseta-fetch-" + std::to_string(getpid());
  unlinkat(folder_.get(), temporary.c_str(), 0);
  constexpr int kNew = O_RDWR | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC;
  file_ = Descriptor(openat(folder_.get(), temporary.c_str(), kNew, executable ? 0777 : 0666));
  if (file_.get() < 0) return refuse(name + ": " + strerror(errno));
  temporary_ = temporary;
  return {};
}

Result<void> NewFile::write(std::string_view data) {
  size_ += static_cast<std::int64_t>(data.size());
  if (size_ > bytes_max_) return refuse_larger_than(bytes_max_);
  CacheEvictor::make_room(data.size());
  while (!data.empty()) {
    const ssize_t written = ::write(file_.get(), data.data(), data.size());
    if (written < 0) return refuse(name_ + ": " + strerror(errno));
    data.remove_prefix(static_cast<std::size_t>(written));
  }
  return {};
}

Result<void> NewFile::clear() {
  size_ = 0;
  if (ftruncate(file_.get(), 0) == 0 && lseek(file_.get(), 0, SEEK_SET) == 0) return {};
  return refuse(name_ + ": " + strerror(errno));
}

Result<void> NewFile::commit() {
  if (renameat(folder_.get(), temporary_.c_str(), folder_.get(), name_.c_str()) != 0) {
    return refuse(name_ + ": " + strerror(errno));
  }
  temporary_.clear();
  return {};
}

}  // namespace meseta
