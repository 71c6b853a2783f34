// EtcdWatch runs a thread that reports when watched etcd keys have changed.
//
// It does not log in or choose a server itself. If the watch breaks, it reports a change. The owner
// then reads the keys, and sets the watch again as part of that read.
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
  ~EtcdWatch();  // Stops the thread without waiting for any server.
  EtcdWatch(const EtcdWatch&) = delete;
  EtcdWatch& operator=(const EtcdWatch&) = delete;

  // Starts a watch by sending `request` to /v3/watch on the server of `route`. Does nothing if a
  // watch is already active on that server. Thread-safe.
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

  // The following members are used only by the watch's thread.
  // The connection of the active watch. Null if there is no watch.
  std::shared_ptr<ClientConnection> connection_;
  std::string server_;
  HttpRequest request_;
  Socket::Clock::time_point set_at_;
};

}  // namespace meseta
