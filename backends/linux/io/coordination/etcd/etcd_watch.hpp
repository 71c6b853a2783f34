// EtcdWatch is a thread that tells when keys of etcd have changed.
//
// It neither logs in nor looks for a server. If it breaks, it reports that as a change, and the
// read that follows sets it again.
#pragma once

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <utility>

#include "backends/linux/io/coordination/etcd/etcd_gateway.hpp"
#include "backends/linux/io/net/client_connection.hpp"

namespace meseta {

class EtcdWatch {
 public:
  EtcdWatch(std::shared_ptr<const Tls> tls, std::function<void()> changed)
      : tls_(std::move(tls)), changed_(std::move(changed)) {}
  ~EtcdWatch();  // Waits for no server.
  EtcdWatch(const EtcdWatch&) = delete;
  EtcdWatch& operator=(const EtcdWatch&) = delete;

  // Sends this request of /v3/watch, unless it watches at that server already. Thread-safe.
  void set(const EtcdGateway::Route& route, const std::string& request);

 private:
  [[nodiscard]] ClientConnection::Done then(void (EtcdWatch::*step)());
  void connected();
  void answered();
  void read();
  void end();

  const std::shared_ptr<const Tls> tls_;
  const std::function<void()> changed_;
  boost::asio::io_context io_;
  std::once_flag started_;
  std::thread thread_;

  // Only the thread uses these.
  std::shared_ptr<ClientConnection> connection_;  // Null: it is not set.
  std::string server_;
  HttpRequest request_;
  Socket::Clock::time_point set_at_;
};

}  // namespace meseta
