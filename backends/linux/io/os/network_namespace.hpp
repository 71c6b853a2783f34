// NetworkNamespace is an open network namespace: links, routes, sockets and settings of its own.
//
// Each thread is in one namespace. A socket stays in the namespace in which it was opened. The
// kernel removes a namespace when no thread, socket, descriptor or mount refers to it.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/check.hpp"
#include "engine/base/try.hpp"

namespace meseta {

class NetworkNamespace {
 public:
  [[nodiscard]] static Result<NetworkNamespace> open(const std::string& path);
  [[nodiscard]] static Result<NetworkNamespace> current();  // Of this thread.
  // It has nothing but a loopback link, which is down.
  [[nodiscard]] static Result<NetworkNamespace> make();

  // Does `work`, which returns a Result, with this thread in the namespace.
  template <class Work>
  auto run(const Work& work) const -> decltype(work()) {
    const auto home = current();
    TRY(home);
    TRY(enter());
    auto result = work();
    CHECK(home->enter().has_value());  // The thread's next work would be done in a wrong place.
    return result;
  }
  // This thread stays in the namespace.
  [[nodiscard]] Result<void> enter() const;

  // Mounts the namespace on a new file, so that it outlives this process.
  [[nodiscard]] Result<void> keep_at(const std::string& path) const;
  [[nodiscard]] int descriptor() const { return file_.get(); }

 private:
  explicit NetworkNamespace(Descriptor file) : file_(std::move(file)) {}

  Descriptor file_;
};

// Settings of this thread's namespace. `name` is below /proc/sys/net, as `ipv4/ip_forward`. To
// find one, the kernel looks at that of every namespace, so a container should need few of them.
[[nodiscard]] std::optional<std::string> network_setting(const std::string& name);
[[nodiscard]] Result<void> set_network_setting(const std::string& name, const std::string& value);

}  // namespace meseta
