#include "backends/linux/containers/common/layer_lock.hpp"

#include <fcntl.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>

namespace meseta {

off_t unpack_lock(const std::string& name) {
  constexpr std::size_t kDigits = 15;  // The first 15 digits of the name give an offset of 60 bits.
  constexpr int kHexadecimal = 16;
  return static_cast<off_t>(std::strtoull(name.substr(0, kDigits).c_str(), nullptr, kHexadecimal));
}

off_t fetch_lock(const std::string& name) { return (off_t{1} << 60U) + unpack_lock(name); }

Result<Descriptor> lock_layers(const std::string& store, off_t lock, LayerLock how) {
  const std::string path = store + "/layers/lock";
  Descriptor file(open(path.c_str(), O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600));
  struct flock range {};
  range.l_type = how == LayerLock::Shared ? F_RDLCK : F_WRLCK;
  range.l_whence = SEEK_SET;
  range.l_start = lock;
  range.l_len = 1;
  const int command = how == LayerLock::IfFree ? F_OFD_SETLK : F_OFD_SETLKW;
  if (file.get() >= 0 && fcntl(file.get(), command, &range) == 0) return file;
  return refuse(path + ": " + strerror(errno));
}

}  // namespace meseta
