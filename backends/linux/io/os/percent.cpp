#include "backends/linux/io/os/percent.hpp"

#include <charconv>

namespace meseta {

std::string percent_encoded(std::string_view name, std::string_view also_plain) {
  constexpr std::string_view kPlain =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";
  constexpr char kDigits[] = "0123456789ABCDEF";
  std::string result;
  for (const char c : name) {
    const bool plain =
        kPlain.find(c) != std::string_view::npos || also_plain.find(c) != std::string_view::npos;
    if (plain && !(c == '.' && result.empty())) {
      result += c;
    } else {
      const auto byte = static_cast<unsigned char>(c);
      result += {'%', kDigits[byte >> 4U], kDigits[byte & 15U]};
    }
  }
  return result;
}

std::string percent_decoded(std::string_view value) {
  std::string result;
  for (std::size_t i = 0; i < value.size(); ++i) {
    unsigned byte = 0;
    if (value[i] == '%' && i + 2 < value.size() &&
        std::from_chars(&value[i + 1], &value[i] + 3, byte, 16).ptr == &value[i] + 3) {
      result += static_cast<char>(byte);
      i += 2;
    } else {
      result += value[i] == '+' ? ' ' : value[i];
    }
  }
  return result;
}

}  // namespace meseta
