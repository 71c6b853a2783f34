#include "backends/linux/io/os/percent.hpp"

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
  const auto digit = [](char c) {
    if (c >= '0' && c <= '9') return c - '0';
    const char small = static_cast<char>(c | ' ');
    return small >= 'a' && small <= 'f' ? small - 'a' + 10 : -1;
  };
  std::string result(value.size(), '\0');
  std::size_t size = 0;
  for (std::size_t i = 0; i < value.size(); ++i) {
    if (value[i] == '%' && i + 2 < value.size() && digit(value[i + 1]) >= 0 &&
        digit(value[i + 2]) >= 0) {
      result[size++] = static_cast<char>(digit(value[i + 1]) * 16 + digit(value[i + 2]));
      i += 2;
    } else {
      result[size++] = value[i] == '+' ? ' ' : value[i];
    }
  }
  result.resize(size);
  return result;
}

}  // namespace meseta
