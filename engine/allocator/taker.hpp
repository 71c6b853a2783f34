// Taker is a non-owning reference to a callable that returns whether a client takes an offer.
//
// It lets such a callable be passed to a function that is not a template. The callable must outlive
// the Taker.
#pragma once

#include <cstdint>

namespace meseta {

// A small number that identifies a client (a framework in one role). The allocator assigns it.
using ClientSlot = std::uint32_t;

class Taker {
 public:
  template <class Take>
  explicit Taker(Take& take)
      : take_(&take), call_([](void* of, ClientSlot client) -> bool {
          return (*static_cast<Take*>(of))(client);
        }) {}

  bool operator()(ClientSlot client) const { return call_(take_, client); }

 private:
  void* take_;
  bool (*call_)(void*, ClientSlot);
};

}  // namespace meseta
