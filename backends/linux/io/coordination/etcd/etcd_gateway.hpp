// EtcdGateway is a client of the JSON gateway of etcd's servers.
//
// It stays with a server while that answers, and logs in when it has no valid token. So passwords
// can be turned on and off while it runs. It is thread-safe.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/io/coordination/coordinator.hpp"
#include "backends/linux/io/coordination/etcd/etcd_answer.hpp"
#include "backends/linux/io/coordination/etcd/etcd_connections.hpp"

namespace meseta {

class EtcdGateway {
 public:
  // When a call also goes to the next server.
  enum class Repeat : std::uint8_t { Never, OnFailure, OnDelay };
  struct Route {
    std::string server;
    std::string token;
  };

  explicit EtcdGateway(StoreAccess access) : access_(std::move(access)) {}

  // `call` is a path below /v3, such as `kv/txn`. Request and answer are JSON.
  [[nodiscard]] EtcdAnswer send(const std::string& call, const std::string& request, Repeat repeat);
  [[nodiscard]] Result<std::string> ask(const std::string& call, const std::string& request,
                                        Repeat repeat = Repeat::OnDelay);
  // What the next call would use.
  [[nodiscard]] Route route();

 private:
  [[nodiscard]] EtcdConnections::Plan plan_for(Repeat repeat) const;
  [[nodiscard]] EtcdAnswer post(const HttpRequest& request, EtcdConnections::Plan plan);
  [[nodiscard]] EtcdAnswer token();
  [[nodiscard]] EtcdAnswer log_in();
  [[nodiscard]] EtcdFailure with_advice(EtcdFailure failure) const;

  const StoreAccess access_;
  std::mutex mutex_;
  std::vector<std::unique_ptr<EtcdConnections>> unused_;
  std::size_t server_ = 0;
  std::uint32_t unanswered_ = 0;     // Calls in a row.
  std::optional<EtcdAnswer> login_;  // The token, which is empty if etcd has no passwords.
  std::chrono::steady_clock::time_point login_at_;
};

}  // namespace meseta
