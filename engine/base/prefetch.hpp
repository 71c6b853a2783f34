// prefetch_lines() asks the CPU to load memory into its cache before the memory is read. Any
// address is allowed. The CPU ignores unmapped addresses, so a null pointer or the end of an array
// needs no special handling.
#pragma once

#include <cstddef>
#include <cstdint>

namespace meseta {

inline constexpr std::size_t kCacheLine = 64;

// Prefetches the cache lines of [first, first + bytes). `first` is assumed to be at the start of a
// cache line.
inline void prefetch_lines(const void* first, std::size_t bytes) {
  // Compute the addresses as integers, because pointer arithmetic past the end of an array is
  // undefined behavior.
  const auto begin = reinterpret_cast<std::uintptr_t>(first);
  for (std::size_t at = 0; at < bytes; at += kCacheLine) {
    __builtin_prefetch(reinterpret_cast<const void*>(begin + at));
  }
}

}  // namespace meseta
