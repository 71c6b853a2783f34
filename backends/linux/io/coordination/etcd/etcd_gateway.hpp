// EtcdGateway is a client for etcd's JSON gateway.
//
// It keeps using one server as long as that server answers. It logs in whenever it has no valid
// token, so authentication can be enabled or disabled in etcd while the client runs. The class is
// thread-safe.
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
  // Says when a call is also sent to the next server: never, after the current server has failed or
  // timed out, or already after a short delay.
  enum class Retry : std::uint8_t { Never, OnFailure, OnDelay };
  struct Route {
    std::string server;
    std::string token;
  };

  explicit EtcdGateway(StoreAccess access) : access_(std::move(access)) {}

  // Sends a call to etcd and returns the answer. `call` is a path below /v3, such as `kv/txn`. The
  // request and the answer are JSON.
  [[nodiscard]] EtcdAnswer send(const std::string& call, const std::string& request, Retry repeat);
  [[nodiscard]] Result<std::string> ask(const std::string& call, const std::string& request,
                                        Retry repeat = Retry::OnDelay);
  // Returns the server and the token that the next call would use.
  [[nodiscard]] Route route();

 private:
  [[nodiscard]] EtcdConnections::Plan plan_for(Retry repeat) const;
  [[nodiscard]] EtcdAnswer post(const HttpRequest& request, EtcdConnections::Plan plan);
  [[nodiscard]] EtcdAnswer token();
  [[nodiscard]] EtcdAnswer log_in();
  [[nodiscard]] EtcdFailure with_advice(EtcdFailure failure) const;

  const StoreAccess access_;
  std::mutex mutex_;
  std::vector<std::unique_ptr<EtcdConnections>> unused_;
  std::size_t server_ = 0;
  std::uint32_t unanswered_ = 0;  // The number of consecutive calls that no server has answered.
  // The result of the last login: a refusal, or the token, which is empty if etcd has
  // authentication disabled. Has no value if a new login is needed.
  std::optional<EtcdAnswer> login_;
  std::chrono::steady_clock::time_point login_at_;
};

}  // namespace meseta
