// MockFramework is a client of the scheduler API that makes only the calls that its owner asks for.
//
// It sends calls without waiting for their responses. It stores the offers and status updates that
// it receives until its owner takes them.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/framework_codec.hpp"
#include "engine/event/bodies.hpp"
#include "planning/calibrate/master_connections.hpp"

namespace meseta::planning {

class MockFramework {
 public:
  static constexpr const char* kRole = "calibration";

  struct Options {
    bool suppressed = false;
    api::Encoding encoding = api::Encoding::Protobuf;
  };

  // Connects to the master and sends the subscribe call.
  MockFramework(MasterConnections& wires, Bodies& bodies, Options options);
  ~MockFramework();
  MockFramework(const MockFramework&) = delete;
  MockFramework& operator=(const MockFramework&) = delete;

  [[nodiscard]] bool subscribed() const { return !codec_.framework().empty(); }
  // Returns true if the master has responded to all calls.
  [[nodiscard]] bool answered() const { return unanswered_ == 0; }

  template <EventType T>
  void call(T message) {
    post(bodies_.make(std::move(message)));
  }

  [[nodiscard]] std::vector<Offer>& offers() { return offers_; }
  [[nodiscard]] std::vector<StatusUpdate>& updates() { return updates_; }
  // Returns the number of heartbeats received. The count includes all other events that
  // FrameworkCodec does not know.
  [[nodiscard]] std::size_t heartbeats() const { return heartbeats_; }

 private:
  [[nodiscard]] MasterConnections::Id open_for_calls();
  [[nodiscard]] std::string request(const std::string& body) const;
  void post(const Body& message);
  [[nodiscard]] std::size_t read_response(std::string_view bytes);
  [[nodiscard]] std::size_t read_stream_head(std::string_view bytes);
  [[nodiscard]] std::size_t read_chunk(std::string_view bytes);
  void read_event(std::string_view record);

  MasterConnections& wires_;
  Bodies& bodies_;
  MasterConnections::Id events_;
  MasterConnections::Id calls_;
  api::FrameworkCodec codec_;
  std::string head_;  // The request line and the headers that all requests share.
  // The Mesos-Stream-Id header line. It is empty until the master has sent the id.
  std::string stream_header_;
  // Received bytes of the event stream that do not form a complete record yet.
  std::string records_;
  std::size_t unanswered_ = 0;
  std::size_t heartbeats_ = 0;
  std::vector<Offer> offers_;
  std::vector<StatusUpdate> updates_;
};

}  // namespace meseta::planning
