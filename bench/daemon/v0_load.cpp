#include "bench/daemon/v0_load.hpp"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <array>
#include <charconv>
#include <chrono>
#include <string>
#include <unordered_set>

#include "api/client_task.hpp"
#include "backends/linux/io/os/owner.hpp"
#include "engine/base/check.hpp"
#include "mesos/internal/messages.pb.h"
#include "mesos/v1/scheduler/scheduler.pb.h"
#include "planning/calibrate/master_connections.hpp"

namespace meseta::bench {

namespace {

// The two connections of a driver. Writes can block, as the master never waits for its reader.
class V0Wires {
 public:
  explicit V0Wires(std::uint16_t port) : out_(planning::connect_to_loopback(port)) {
    const int yes = 1;
    CHECK(setsockopt(out_.get(), IPPROTO_TCP, TCP_NODELAY, &yes, sizeof yes) == 0);
    const timeval patience{.tv_sec = 60};
    CHECK(setsockopt(listener_.get(), SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience) == 0);
    sockaddr_in address{.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
    auto* const plain = reinterpret_cast<sockaddr*>(&address);
    socklen_t size = sizeof address;
    CHECK(bind(listener_.get(), plain, size) == 0 && listen(listener_.get(), 1) == 0);
    CHECK(getsockname(listener_.get(), plain, &size) == 0);
    const std::string pid = "scheduler-1@127.0.0.1:" + std::to_string(ntohs(address.sin_port));
    head_ = " HTTP/1.1\r\nUser-Agent: libprocess/" + pid + "\r\nLibprocess-From: " + pid +
            "\r\nConnection: Keep-Alive\r\nHost: \r\nTransfer-Encoding: chunked\r\n\r\n";
  }

  void post(std::string_view name, const google::protobuf::MessageLite& message) {
    const std::string body = message.SerializeAsString();
    std::array<char, 16> size{};
    unsent_.append("POST /master/").append(name).append(head_);
    unsent_.append(size.data(), std::to_chars(size.begin(), size.end(), body.size(), 16).ptr);
    unsent_.append("\r\n").append(body).append("\r\n0\r\n\r\n");
  }

  // Sends, waits for bytes, and passes the first line and the body of each whole message.
  template <class Received>
  void serve(const Received& received) {
    CHECK(send(out_.get(), unsent_.data(), unsent_.size(), 0) == std::ssize(unsent_));
    unsent_.clear();
    if (in_.get() < 0) in_ = Descriptor(accept4(listener_.get(), nullptr, nullptr, SOCK_CLOEXEC));
    std::array<char, 1U << 16U> part;
    const ssize_t got = recv(in_.get(), part.data(), part.size(), 0);
    CHECK(got > 0);
    std::string_view left = unread_.append(part.data(), static_cast<std::size_t>(got));
    for (std::size_t end = 0; (end = left.find("\r\n\r\n")) != std::string_view::npos;) {
      constexpr std::string_view kLength = "Content-Length: ";
      const std::size_t header = left.find(kLength);
      CHECK(header < end);
      std::size_t size = 0;
      std::from_chars(&left[header + kLength.size()], &left[end], size);
      if (left.size() < end + 4 + size) break;
      received(left.substr(0, left.find(" HTTP/")), left.substr(end + 4, size));
      left.remove_prefix(end + 4 + size);
    }
    unread_.erase(0, unread_.size() - left.size());
  }

 private:
  Descriptor listener_{socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)};
  Descriptor out_;
  Descriptor in_;
  std::string head_;
  std::string unsent_;
  std::string unread_;
};

class V0Load {
 public:
  V0Load(std::uint16_t port, std::uint32_t tasks, V0Dialect dialect)
      : wires_(port), tasks_(tasks), classic_(dialect == V0Dialect::Classic) {
    const auto described = api::describe({.name = "task", .command = "/bin/true", .cpus = 1});
    CHECK(task_.ParsePartialFromString(described->info));
  }

  double run() {
    subscribe();
    while (ended_.size() < tasks_) {
      wires_.serve([this](std::string_view path, std::string_view body) { receive(path, body); });
    }
    return std::chrono::duration<double>(std::chrono::steady_clock::now() - begun_).count();
  }

 private:
  using Call = mesos::v1::scheduler::Call;
  static constexpr std::string_view kCall = "mesos.scheduler.Call";

  template <class Message>
  static Message parsed(std::string_view bytes) {
    Message message;
    CHECK(message.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())));
    return message;
  }

  [[nodiscard]] Call new_call(Call::Type type) const {
    Call call;
    call.set_type(type);
    if (!framework_.empty()) CHECK(call.mutable_framework_id()->ParseFromString(framework_));
    return call;
  }

  void subscribe() {
    Call call = new_call(Call::SUBSCRIBE);
    auto& info = *call.mutable_subscribe()->mutable_framework_info();
    info.set_name("load");
    info.set_user(own_user());
    info.set_checkpoint(true);
    if (!classic_) return wires_.post(kCall, call);
    mesos::internal::OneField message;
    message.set_value(info.SerializeAsString());
    wires_.post("mesos.internal.RegisterFrameworkMessage", message);
  }

  void receive(std::string_view path, std::string_view body) {
    if (path.ends_with(".StatusUpdateMessage")) {
      acknowledge(parsed<mesos::internal::StatusUpdateMessage>(body).update());
    } else if (path.ends_with(".ResourceOffersMessage")) {
      const auto message = parsed<mesos::internal::ResourceOffers>(body);
      for (const std::string& offer : message.offers()) launch(parsed<mesos::v1::Offer>(offer));
    } else {
      CHECK(path.ends_with(".FrameworkRegisteredMessage"));
      framework_ = parsed<mesos::internal::TwoFields>(body).first();
    }
  }

  void launch(const mesos::v1::Offer& offer) {
    if (launched_ == tasks_) return;
    if (launched_ == 0) begun_ = std::chrono::steady_clock::now();
    int room = 0;
    for (const auto& resource : offer.resources()) {
      if (resource.name() == "cpus") room += static_cast<int>(resource.scalar().value());
    }
    Call call = new_call(Call::ACCEPT);
    *call.mutable_accept()->add_offer_ids() = offer.id();
    call.mutable_accept()->mutable_filters()->set_refuse_seconds(0);
    auto& operation = *call.mutable_accept()->add_operations();
    operation.set_type(mesos::v1::Offer::Operation::LAUNCH);
    auto& tasks = *operation.mutable_launch()->mutable_task_infos();
    *task_.mutable_agent_id() = offer.agent_id();
    while (tasks.size() < room && launched_ < tasks_) {
      task_.mutable_task_id()->set_value("t" + std::to_string(++launched_));
      *tasks.Add() = task_;
    }
    if (!classic_) return wires_.post(kCall, call);
    mesos::internal::LaunchTasks message;
    message.set_framework_id(framework_);
    message.add_offer_ids(offer.id().SerializeAsString());
    message.set_filters(call.accept().filters().SerializeAsString());
    for (const auto& task : tasks) message.add_tasks(task.SerializeAsString());
    wires_.post("mesos.internal.LaunchTasksMessage", message);
  }

  void acknowledge(const mesos::internal::StatusUpdate& update) {
    const auto status = parsed<mesos::v1::TaskStatus>(update.status());
    CHECK(status.state() <= mesos::v1::TASK_FINISHED);
    if (status.state() == mesos::v1::TASK_FINISHED) ended_.insert(status.task_id().value());
    if (classic_) {
      mesos::internal::StatusUpdateAcknowledgement message;
      message.set_slave_id(update.slave_id());
      message.set_framework_id(framework_);
      message.set_task_id(status.task_id().SerializeAsString());
      message.set_uuid(update.uuid());
      return wires_.post("mesos.internal.StatusUpdateAcknowledgementMessage", message);
    }
    Call call = new_call(Call::ACKNOWLEDGE);
    *call.mutable_acknowledge()->mutable_agent_id() = status.agent_id();
    *call.mutable_acknowledge()->mutable_task_id() = status.task_id();
    call.mutable_acknowledge()->set_uuid(update.uuid());
    wires_.post(kCall, call);
  }

  V0Wires wires_;
  std::uint32_t tasks_;
  bool classic_;
  mesos::v1::TaskInfo task_;
  std::string framework_;  // Its id, encoded.
  std::uint32_t launched_ = 0;
  std::unordered_set<std::string> ended_;
  std::chrono::steady_clock::time_point begun_;
};

}  // namespace

double run_v0_load(std::uint16_t port, std::uint32_t tasks, V0Dialect dialect) {
  return V0Load(port, tasks, dialect).run();
}

}  // namespace meseta::bench
