// FarFramework is a framework with the client of the scheduler API that commands use. So it has
// TLS, finds the leader, and can subscribe again.
//
// A thread receives its events. All functions are for the thread that has made it.
#pragma once

#include <condition_variable>
#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <utility>

#include "api/framework_codec.hpp"
#include "backends/linux/io/client/api_stream.hpp"
#include "engine/event/bodies.hpp"

namespace meseta::bench {

class FarFramework {
 public:
  // The events of several frameworks, in the order of their arrival.
  class Inbox {
   public:
    struct Event {
      FarFramework* framework = nullptr;
      std::optional<std::string> record;  // None: the subscription has ended.
    };
    void add(Event event);
    // Waits a millisecond at most.
    [[nodiscard]] std::deque<Event> take();

   private:
    std::mutex mutex_;
    std::condition_variable added_;
    std::deque<Event> events_;
  };

  // Subscribes.
  FarFramework(HttpClient masters, Inbox& inbox, const std::string& name);
  ~FarFramework() { end(); }
  FarFramework(const FarFramework&) = delete;
  FarFramework& operator=(const FarFramework&) = delete;

  // With its id, if it has one.
  void subscribe();
  [[nodiscard]] api::FrameworkCodec::Message read(const std::string& record);

  template <EventType T>
  void call(T message) {
    std::string bytes = codec_.write(bodies_.make(std::move(message)));
    if (!bytes.empty()) stream_->send(std::move(bytes));
  }

 private:
  void end();

  HttpClient masters_;
  Inbox& inbox_;
  Ref<FrameworkInfo> info_;
  Bodies bodies_;
  api::FrameworkCodec codec_{""};
  std::unique_ptr<ApiStream> stream_;
  std::thread receiver_;
};

}  // namespace meseta::bench
