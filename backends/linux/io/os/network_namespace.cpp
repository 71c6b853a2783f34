#include "backends/linux/io/os/network_namespace.hpp"

#include <fcntl.h>
#include <sched.h>
#include <sys/mount.h>

#include <cerrno>
#include <cstring>

#include "backends/linux/io/os/read_file.hpp"

namespace meseta {

namespace {

constexpr const char* kNetworkSettings = "/proc/sys/net/";

}  // namespace

Result<NetworkNamespace> NetworkNamespace::open(const std::string& path) {
  Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (file.get() < 0) return refuse("open " + path + ": " + strerror(errno));
  return NetworkNamespace(std::move(file));
}

Result<NetworkNamespace> NetworkNamespace::current() { return open("/proc/thread-self/ns/net"); }

Result<NetworkNamespace> NetworkNamespace::make() {
  const auto home = current();
  TRY(home);
  return home->run([]() -> Result<NetworkNamespace> {
    if (unshare(CLONE_NEWNET) == 0) return current();
    return refuse(std::string("cannot create a network namespace: ") + strerror(errno));
  });
}

Result<void> NetworkNamespace::enter() const {
  if (setns(file_.get(), CLONE_NEWNET) == 0) return {};
  return refuse(std::string("cannot enter a network namespace: ") + strerror(errno));
}

Result<void> NetworkNamespace::bind_mount_at(const std::string& path) const {
  const Descriptor place(::open(path.c_str(), O_RDONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0400));
  const std::string source = "/proc/self/fd/" + std::to_string(file_.get());
  if (place.get() >= 0 && mount(source.c_str(), path.c_str(), nullptr, MS_BIND, nullptr) == 0) {
    return {};
  }
  return refuse("cannot mount a network namespace on " + path + ": " + strerror(errno));
}

std::optional<std::string> network_setting(const std::string& name) {
  auto text = read_file(kNetworkSettings + name);
  if (text && text->ends_with('\n')) text->pop_back();
  return text;
}

Result<void> set_network_setting(const std::string& name, const std::string& value) {
  const std::string path = kNetworkSettings + name;
  const Descriptor file(open(path.c_str(), O_WRONLY | O_CLOEXEC));
  if (file.get() >= 0 && write(file.get(), value.data(), value.size()) >= 0) return {};
  return refuse("cannot set " + path + " to " + value + ": " + strerror(errno));
}

}  // namespace meseta
