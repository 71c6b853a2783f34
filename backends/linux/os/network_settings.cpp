#include "backends/linux/os/network_settings.hpp"

#include <fcntl.h>

#include <cerrno>
#include <cstring>

#include "backends/linux/os/read_file.hpp"

namespace meseta {

NetworkSettings::NetworkSettings(const std::string& folder)
    : path_("/proc/sys/net/" + folder), folder_(open(path_.c_str(), O_PATH | O_CLOEXEC)) {}

std::optional<std::string> NetworkSettings::get(const std::string& name) const {
  auto text = read_file("/proc/self/fd/" + std::to_string(folder_.get()) + "/" + name);
  if (text && text->ends_with('\n')) text->pop_back();
  return text;
}

Result<void> NetworkSettings::set(const std::string& name, const std::string& value) const {
  const Descriptor file(openat(folder_.get(), name.c_str(), O_WRONLY | O_CLOEXEC));
  if (file.get() >= 0 && write(file.get(), value.data(), value.size()) >= 0) return {};
  return refuse("set " + path_ + "/" + name + " to " + value + ": " + strerror(errno));
}

}  // namespace meseta
