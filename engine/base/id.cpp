#include "engine/base/id.hpp"

#include <array>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace meseta {

namespace {

// The maximum length of an id as text: 8 bytes each for the cluster and the epoch, 2 for the
// separator and 10 for the number.
constexpr std::size_t kSizeMax = 28;

// Writes `number` as eight hexadecimal digits, and returns the position after them.
char* write_hex(char* next, std::uint32_t number) {
  for (int shift = 28; shift >= 0; shift -= 4) *next++ = "0123456789abcdef"[number >> shift & 0xfU];
  return next;
}

// Formats an id as its cluster, its epoch, `mark` and its number. The number is padded with zeros
// to at least `digits` digits.
template <class Tag>
std::string format_id(EpochId<Tag> id, std::string_view mark, int digits = 1) {
  std::array<char, kSizeMax> text{};
  char* next = write_hex(write_hex(text.data(), id.cluster.value), id.epoch);
  for (const char c : mark) *next++ = c;
  for (std::uint32_t limit = 10; --digits > 0; limit *= 10) {
    if (id.number < limit) *next++ = '0';
  }
  return {text.data(), std::to_chars(next, text.end(), id.number).ptr};
}

}  // namespace

std::string to_string(ClusterId id) {
  std::array<char, 8> text{};
  return {text.data(), write_hex(text.data(), id.value)};
}
std::string to_string(AgentId id) { return format_id(id, "-S"); }
std::string to_string(FrameworkId id) { return format_id(id, "-", 4); }
std::string to_string(OfferId id) { return format_id(id, "-O"); }

}  // namespace meseta
