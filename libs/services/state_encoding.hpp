// The encoding of services is the version in which their state, and what has a part of it, is
// stored and sent. It is later than that of the engine, so that a new key changes nothing for
// agents.
#pragma once

#include <algorithm>
#include <optional>
#include <string>

#include "engine/event/encoder.hpp"
#include "services/state.hpp"

namespace meseta::services {

// Looks for the values that kNamespacesEncoding would lose.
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
  // Instances are many, and only two of their fields are later ones.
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

// The oldest encoding with namespaces that holds all of the value. So the programs of 0.2.0 can
// read what uses nothing new.
template <class T>
[[nodiscard]] std::uint32_t oldest_encoding_of(const T& value) {
  LaterFieldFinder finder;
  finder("", value);
  return finder.needed;
}

}  // namespace meseta::services
