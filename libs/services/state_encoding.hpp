// An encoding is a version of the format in which the state of services, and each message that
// contains a part of it, is stored and sent. Services have a later encoding than the engine, so
// that a new key in services files changes nothing for agents.
#pragma once

#include <algorithm>
#include <optional>
#include <string>

#include "engine/event/encoder.hpp"
#include "services/state.hpp"

namespace meseta::services {

// A field visitor that computes the oldest encoding that can hold all visited values. The result is
// in `needed`, and is at least kNamespacesEncoding.
struct LaterFieldFinder {
  std::uint32_t needed = kNamespacesEncoding;

  template <class T>
  void operator()(const char* name, const T& value) {
    if constexpr (Visitable<const T>) {
      T::visit_fields(value, *this);
    } else if constexpr (Sequence<T>) {
      for (const auto& element : value) (*this)(name, element);
    }
  }
  template <class T>
  void operator()(const char* name, const std::optional<T>& value) {
    if (value) (*this)(name, *value);
  }
  // There can be many instances, and only two of their fields need an encoding after
  // kNamespacesEncoding. So only these two fields are checked.
  void operator()(const char* /*name*/, const std::vector<Instance>& instances) {
    for (const Instance& one : instances) {
      if (one.private_address != 0) needed = std::max(needed, kNetworkEncoding);
      if (one.may_finish) needed = std::max(needed, kComposeEncoding);
    }
  }

  void since(std::uint32_t /*encoding*/, const char* /*name*/, const Journal& /*stored_apart*/) {}
  void since(std::uint32_t encoding, const char* name, const SensitiveParts& parts) {
    since(encoding, name, parts.names);
  }
  template <class T>
  void since(std::uint32_t encoding, const char* name, const T& value) {
    if (encoding <= kNamespacesEncoding) return (*this)(name, value);
    if constexpr (std::equality_comparable<T> && !Sequence<T>) {
      if (!(value == T{})) needed = std::max(needed, encoding);
    } else if constexpr (Sequence<T>) {
      if (!value.empty()) needed = std::max(needed, encoding);
    }
  }
};

// Returns the oldest encoding, from kNamespacesEncoding on, that can hold the whole value. This
// lets the programs of release 0.2.0 read a value that uses no newer feature.
template <class T>
[[nodiscard]] std::uint32_t oldest_encoding_of(const T& value) {
  LaterFieldFinder finder;
  finder("", value);
  return finder.needed;
}

}  // namespace meseta::services
