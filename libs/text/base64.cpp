#include "text/base64.hpp"

#include <array>
#include <cstddef>
#include <cstdint>

namespace meseta {
namespace {

constexpr std::string_view kBase64Letters =
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
constexpr std::uint8_t kNoLetter = 64;

// The 6-bit value of each character, or kNoLetter if the character is not in the alphabet.
constexpr std::array<std::uint8_t, 256> kBase64Values = [] {
  std::array<std::uint8_t, 256> values{};
  values.fill(kNoLetter);
  std::uint8_t next = 0;
  for (const char letter : kBase64Letters) values[static_cast<unsigned char>(letter)] = next++;
  return values;
}();

std::uint32_t value_of_letter(char letter) {
  return kBase64Values[static_cast<unsigned char>(letter)];
}

// Decodes groups of four characters into `to`, and stops at the first group with a character
// outside the alphabet. Returns the number of groups decoded.
std::size_t decode_whole_groups(std::string_view text, char* to) {
  std::size_t groups = 0;
  for (; text.size() >= 4; text.remove_prefix(4), ++groups) {
    const std::uint32_t a = value_of_letter(text[0]);
    const std::uint32_t b = value_of_letter(text[1]);
    const std::uint32_t c = value_of_letter(text[2]);
    const std::uint32_t d = value_of_letter(text[3]);
    if ((a | b | c | d) >= kNoLetter) break;
    const std::uint32_t bits = a << 18U | b << 12U | c << 6U | d;
    for (const unsigned shift : {16U, 8U, 0U}) *to++ = static_cast<char>(bits >> shift);
  }
  return groups;
}

}  // namespace

std::string to_base64(std::string_view bytes) {
  std::string text((bytes.size() + 2) / 3 * 4, '=');
  char* to = text.data();
  const auto byte = [&](std::size_t i) -> std::uint32_t {
    return i < bytes.size() ? static_cast<unsigned char>(bytes[i]) : 0U;
  };
  const auto encode = [&](std::size_t letters) {
    const std::uint32_t bits = byte(0) << 16U | byte(1) << 8U | byte(2);
    for (std::size_t i = 0; i < letters; ++i) *to++ = kBase64Letters[bits >> (18 - 6 * i) & 63U];
  };
  for (; bytes.size() >= 3; bytes.remove_prefix(3)) encode(4);
  if (!bytes.empty()) encode(bytes.size() + 1);
  return text;
}

std::optional<std::string> from_base64(std::string_view text) {
  std::string bytes(text.size() / 4 * 3 + 2, '\0');
  const std::size_t groups = decode_whole_groups(text, bytes.data());
  std::size_t size = groups * 3;
  std::uint32_t bits = 0;
  std::size_t letters = 0;  // The number of letters read in the current group of four.
  std::size_t padding = 0;
  for (const char character : text.substr(groups * 4)) {
    const std::uint32_t value = value_of_letter(character);
    if (value != kNoLetter && padding == 0) {
      bits = bits << 6U | value;
      if (letters > 0) bytes[size++] = static_cast<char>(bits >> (6 - 2 * letters));
      letters = (letters + 1) % 4;
    } else if (character == '=') {
      ++padding;
    } else if (character != ' ' && (character < '\t' || character > '\r')) {
      return std::nullopt;
    }
  }
  if (letters == 1 || (padding != 0 && padding != (4 - letters) % 4)) return std::nullopt;
  bytes.resize(size);
  return bytes;
}

}  // namespace meseta
