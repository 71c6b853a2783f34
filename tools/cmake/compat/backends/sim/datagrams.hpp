// Datagrams is a simulated network that loses, repeats and reorders packets.
//
// Only the contract suite uses it, beneath a SessionLayer, to show that a layer above can hide all
// this from the engine.
#pragma once

#include <utility>
#include <vector>

#include "backends/sim/agenda.hpp"
#include "backends/sim/latency.hpp"
#include "backends/sim/sim_clock.hpp"
#include "engine/event/body.hpp"

namespace meseta {

// One packet of a session. With a `number` it carries the message of that number in its direction,
// or without a body the end of the session. Without a number it is only a sign of life.
struct Packet {
  NodeId from;
  NodeId to;
  SessionId session;
  std::uint64_t number = 0;
  std::uint64_t heard = 0;  // All up to this number have arrived at the sender.
  Body body;
};

class Datagrams final : private Agenda::Doer {
 public:
  struct Options {
    Distribution latency = Distribution::uniform(microseconds(200), microseconds(3000));
    std::uint32_t lost_per_million = 0;
    std::uint32_t doubled_per_million = 0;
  };
  class Receiver {
   public:
    virtual void received(Packet packet, Time now) = 0;

   protected:
    ~Receiver() = default;
  };

  Datagrams(const SimClock& clock, Agenda& agenda, const Choices& choices, const Options& options);

  void attach(Receiver& receiver) { receiver_ = &receiver; }
  void send(Packet packet);

 private:
  static constexpr Site kLost{"datagrams.lost"};
  static constexpr Site kDoubled{"datagrams.doubled"};
  static constexpr Site kLatency{"datagrams.latency"};

  void due(std::uint64_t what, std::uint32_t mark, Time now) override;
  void post(Packet packet, std::uint64_t ordinal);

  const SimClock& clock_;
  Agenda& agenda_;
  Agenda::DoerId doer_;
  Choices choices_;
  Latency latency_;
  Options options_;
  Receiver* receiver_ = nullptr;
  std::uint64_t sent_ = 0;
  std::vector<Packet> flying_;
  std::vector<std::uint32_t> free_;
};

inline Datagrams::Datagrams(const SimClock& clock, Agenda& agenda, const Choices& choices,
                            const Options& options)
    : clock_(clock),
      agenda_(agenda),
      doer_(agenda.enroll(*this)),
      choices_(choices),
      latency_(options.latency, choices),
      options_(options) {}

inline void Datagrams::send(Packet packet) {
  const std::uint64_t ordinal = sent_++;
  if (choices_.happens(options_.lost_per_million, kLost, 0, ordinal)) return;
  if (choices_.happens(options_.doubled_per_million, kDoubled, 0, ordinal)) {
    post(packet, 2 * ordinal + 1);
  }
  post(std::move(packet), 2 * ordinal);
}

inline void Datagrams::post(Packet packet, std::uint64_t ordinal) {
  std::uint32_t slot = static_cast<std::uint32_t>(flying_.size());
  if (free_.empty()) {
    flying_.emplace_back();
  } else {
    slot = free_.back();
    free_.pop_back();
  }
  flying_[slot] = std::move(packet);
  agenda_.add(doer_, clock_.now() + latency_.draw(kLatency, 0, ordinal), slot);
}

inline void Datagrams::due(std::uint64_t what, std::uint32_t, Time now) {
  Packet packet = std::exchange(flying_[what], {});
  free_.push_back(static_cast<std::uint32_t>(what));
  receiver_->received(std::move(packet), now);
}

}  // namespace meseta
