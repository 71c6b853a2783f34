// to_word() converts the values that digests and the binary encoding represent as a single 64-bit
// word.
#pragma once

#include <concepts>
#include <cstdint>
#include <type_traits>

#include "engine/base/id.hpp"
#include "engine/base/time.hpp"

namespace meseta {

template <class T>
concept Word = std::integral<T> || std::is_enum_v<T>;

// These overloads convert the types that wrap a single integer.
constexpr std::uint64_t to_word(Time t) { return static_cast<std::uint64_t>(t.ns); }
constexpr std::uint64_t to_word(Duration d) { return static_cast<std::uint64_t>(d.ns); }
constexpr std::uint64_t to_word(NodeId id) { return id.value; }
constexpr std::uint64_t to_word(SessionId id) { return id.value; }
constexpr std::uint64_t to_word(Epoch epoch) { return epoch.value; }
constexpr std::uint64_t to_word(ClusterId id) { return id.value; }
// Returns the id's epoch and number. The result omits the id's cluster, which is why an EpochId is
// not WordLike.
template <class Tag>
constexpr std::uint64_t to_word(EpochId<Tag> id) {
  return id.word();
}
template <Word T>
constexpr std::uint64_t to_word(T value) {
  return static_cast<std::uint64_t>(value);
}

template <class T>
concept WordLike = sizeof(T) <= sizeof(std::uint64_t) && requires(const T& value) {
  { to_word(value) } -> std::same_as<std::uint64_t>;
};

}  // namespace meseta
