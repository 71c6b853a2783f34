// Batches collects offers for many frameworks, and sends each framework its offers in one message.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "engine/master/state.hpp"

namespace meseta::master {

// `Message` must have a list member `offers`. The messages are sent in the order in which their
// frameworks were first added.
template <class Message>
class Batches {
 public:
  explicit Batches(State& m) : m_(m) {}

  // Declares that `count` more offers will be added for the framework, so that the memory for its
  // message is allocated only once.
  void expect(Slot framework, std::uint32_t count = 1) { batch(framework).expected += count; }

  void add(Slot framework, typename decltype(Message::offers)::value_type offer) {
    list(framework).push_back(std::move(offer));
  }
  // Returns the list of offers in the framework's message. The reference is valid until another
  // framework is added.
  decltype(Message::offers)& list(Slot framework) {
    Batch& to = batch(framework);
    if (to.message.offers.empty()) to.message.offers.reserve(to.expected);
    return to.message.offers;
  }

  void send(Outbox& out) {
    for (Batch& batch : batches_) {
      FrameworkRecord& framework = m_.frameworks[batch.framework];
      framework.batch = 0;
      if (!framework.session.valid()) continue;  // The framework is disconnecting.
      out.send(framework.session, std::move(batch.message));
    }
  }

 private:
  struct Batch {
    Slot framework;
    std::uint32_t expected = 0;
    Message message;
  };

  Batch& batch(Slot framework) {
    std::uint32_t& place = m_.frameworks[framework].batch;
    if (place == 0) {
      batches_.push_back({.framework = framework});
      place = static_cast<std::uint32_t>(batches_.size());
    }
    return batches_[place - 1];
  }

  State& m_;
  std::vector<Batch> batches_;
};

}  // namespace meseta::master
