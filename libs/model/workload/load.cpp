#include "model/workload/load.hpp"

#include <array>
#include <charconv>
#include <string_view>

namespace meseta {

Text number_name(std::uint32_t task, std::uint32_t attempt) {
  std::array<char, 24> bytes;
  constexpr std::size_t kDigitsMax = 10;
  char* end = std::to_chars(bytes.data(), bytes.data() + kDigitsMax, task).ptr;
  if (attempt > 0) {
    *end++ = '.';
    end = std::to_chars(end, end + kDigitsMax, attempt).ptr;
  }
  return Text({bytes.data(), static_cast<std::size_t>(end - bytes.data())});
}

std::optional<Load::Name> parse_number_name(const Text& name) {
  const std::string_view bytes = name.view();
  // Fast path for a plain number: this function runs for every status update, and most updates are
  // about a first attempt. Nine digits cannot overflow.
  std::uint32_t number = 0;
  std::size_t digits = 0;
  for (; digits < bytes.size() && bytes[digits] >= '0' && bytes[digits] <= '9'; ++digits) {
    number = number * 10 + static_cast<std::uint32_t>(bytes[digits] - '0');
  }
  if (digits == bytes.size() && digits > 0 && digits <= 9) return Load::Name{number, 0};
  const char* const end = bytes.data() + bytes.size();
  Load::Name read{};
  auto [at, error] = std::from_chars(bytes.data(), end, read.task);
  if (error != std::errc{}) return std::nullopt;
  if (at == end) return read;
  if (*at != '.') return std::nullopt;
  const auto rest = std::from_chars(at + 1, end, read.attempt);
  if (rest.ec != std::errc{} || rest.ptr != end || read.attempt == 0) return std::nullopt;
  return read;
}

}  // namespace meseta
