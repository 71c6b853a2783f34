// NetworkNamespace is an open handle to a Linux network namespace, which has its own interfaces,
// routes, sockets and settings.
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
  // Opens the namespace that the calling thread is in.
  [[nodiscard]] static Result<NetworkNamespace> current();
  // Creates a new namespace. It contains only a loopback interface, which is down.
  [[nodiscard]] static Result<NetworkNamespace> make();

  // Runs `work`, which returns a Result, with the calling thread in this namespace. Afterwards the
  // thread returns to its previous namespace.
  template <class Work>
  auto run(const Work& work) const -> decltype(work()) {
    const auto home = current();
    TRY(home);
    TRY(enter());
    auto result = work();
    // A failure to return is fatal, because the thread would do its later work in the wrong
    // namespace.
    CHECK(home->enter().has_value());
    return result;
  }
  // Moves the calling thread into this namespace, and leaves it there.
  [[nodiscard]] Result<void> enter() const;

  // Bind-mounts the namespace on a new file at `path`, so that the namespace outlives this process.
  [[nodiscard]] Result<void> bind_mount_at(const std::string& path) const;
  [[nodiscard]] int descriptor() const { return file_.get(); }

 private:
  explicit NetworkNamespace(Descriptor file) : file_(std::move(file)) {}

  Descriptor file_;
};

// These functions read and write a setting of the calling thread's network namespace. `name` is a
// path below /proc/sys/net, such as `ipv4/ip_forward`. To look up a setting, the kernel searches
// through the entries of all namespaces, so setting up a container should touch only a few
// settings.
[[nodiscard]] std::optional<std::string> network_setting(const std::string& name);
[[nodiscard]] Result<void> set_network_setting(const std::string& name, const std::string& value);

}  // namespace meseta
