#include "backends/linux/containers/init/mount_points.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <climits>
#include <optional>
#include <utility>

#include "backends/linux/containers/init/file_user.hpp"
#include "backends/linux/containers/init/mount_calls.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/open_within.hpp"

namespace meseta::init {

namespace {

// The most symbolic links that are followed in one path. The kernel has the same limit.
constexpr int kLinksMax = 40;

// Creates the file or folder `name` in `folder` if it is missing, and opens it. If `name` is a
// symbolic link, the link itself is opened when `flags` has O_NOFOLLOW, and the call fails
// otherwise.
int make_entry(int folder, const std::string& name, bool is_folder, mode_t mode, unsigned flags) {
  const int status = is_folder ? mkdirat(folder, name.c_str(), mode)
                               : mknodat(folder, name.c_str(), S_IFREG | 0644, 0);
  const int reason = errno;
  const int entry = open_within(folder, name, O_PATH | flags, kBelowWithoutLinks).release();
  if (entry < 0 && errno == ENOENT && status != 0) errno = reason;
  return entry;
}

dev_t file_system_of(int file) {
  struct stat about {};
  fstat(file, &about);
  return about.st_dev;
}

}  // namespace

int make_beneath(int folder, const std::string& path, bool is_folder, mode_t mode) {
  Descriptor at(openat(folder, ".", O_PATH | O_CLOEXEC));
  for (std::size_t begin = 0; begin < path.size() && at.get() >= 0;) {
    const std::size_t end = std::min(path.find('/', begin), path.size());
    const std::string name = path.substr(begin, end - begin);
    at = Descriptor(make_entry(at.get(), name, end < path.size() || is_folder, mode, 0));
    begin = end + 1;
  }
  return at.release();
}

int make_folders(const std::string& path) {
  Descriptor at(open("/", O_PATH | O_CLOEXEC));
  for (std::size_t begin = 0; begin < path.size() && at.get() >= 0;) {
    const std::string name = path.substr(begin, path.find('/', begin) - begin);
    begin += name.size() + 1;
    if (name.empty()) continue;
    if (mkdirat(at.get(), name.c_str(), 0755) != 0 && errno != EEXIST) return -1;
    at = open_within(at.get(), name, O_PATH | O_DIRECTORY, RESOLVE_NO_MAGICLINKS);
  }
  return at.release();
}

OwnRoot::OwnRoot(int folder, const Ids& owner) : folder_(folder), uid_(owner.uid), gid_(owner.gid) {
  add_own(folder);
}

void OwnRoot::add_own(int tree) { own_.push_back(file_system_of(tree)); }

int OwnRoot::make_component(int folder, const std::string& name, bool is_folder) const {
  std::optional<FileUser> user;
  if (std::find(own_.begin(), own_.end(), file_system_of(folder)) == own_.end())
    user.emplace(uid_, gid_);
  return make_entry(folder, name, is_folder, 0755, O_NOFOLLOW);
}

// This function resolves `..` and symbolic links itself instead of passing them to the kernel, so
// no path can lead out of the root.
int OwnRoot::make(std::string path, bool is_folder) const {
  std::vector<Descriptor> way;
  for (int links = 0; !path.empty();) {
    const std::string name = path.substr(0, path.find('/'));
    path.erase(0, name.size() + 1);
    if (name == ".." && !way.empty()) way.pop_back();
    if (name.empty() || name == "." || name == "..") continue;
    Descriptor next(
        make_component(way.empty() ? folder_ : way.back().get(), name, is_folder || !path.empty()));
    if (next.get() < 0) return -1;
    std::array<char, PATH_MAX> link{};
    if (readlinkat(next.get(), "", link.data(), link.size() - 1) < 0) {
      way.push_back(std::move(next));
      continue;
    }
    errno = ELOOP;
    if (++links > kLinksMax) return -1;
    if (link[0] == '/') way.clear();
    path.insert(0, "/").insert(0, link.data());
  }
  errno = EBUSY;  // Nothing can be mounted over the root.
  return way.empty() ? -1 : way.back().release();
}

}  // namespace meseta::init
