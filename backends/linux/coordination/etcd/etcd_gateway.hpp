// EtcdGateway is a client of the JSON gateway of etcd's servers.
//
// It stays with a server while that answers, and logs in when it has no valid token. It is
// thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <mutex>
#include <string>

#include "backends/linux/coordination/coordinator.hpp"

namespace meseta {

class EtcdGateway {
 public:
  struct Failure {
    std::string message;
    bool unknown = true;  // The call may have been applied. The next one goes to another server.
  };
  using Answer = tl::expected<std::string, Failure>;

  explicit EtcdGateway(StoreAccess access) : access_(std::move(access)) {}

  // `call` is a path below /v3, such as `kv/txn`. Request and answer are JSON.
  [[nodiscard]] Answer ask_once(const std::string& call, const std::string& request);
  // Tries each server, so it is for calls that can be repeated.
  [[nodiscard]] Result<std::string> ask(const std::string& call, const std::string& request);

 private:
  [[nodiscard]] Answer post(std::size_t server, const std::string& call, const std::string& request,
                            const std::string& token);

  const StoreAccess access_;
  std::mutex mutex_;
  std::size_t server_ = 0;
  std::string token_;
};

}  // namespace meseta
