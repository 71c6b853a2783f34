#include "text/text_encoding.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <vector>

#include "engine/base/utf8.hpp"

namespace meseta {

namespace {

using Utf16 = boost::locale::utf::utf_traits<char16_t>;

// Replaces an unpaired UTF-16 surrogate.
constexpr boost::locale::utf::code_point kReplacement = 0xFFFD;

bool is_character(boost::locale::utf::code_point point) {
  return point != boost::locale::utf::illegal && point != boost::locale::utf::incomplete;
}

// Converts UTF-16 to UTF-8. `low` and `high` give the byte order: they are the offsets of the low
// and the high byte in each 16-bit unit.
std::string from_utf16(std::string_view bytes, std::size_t low, std::size_t high) {
  std::vector<char16_t> units;
  units.reserve(bytes.size() / 2);
  for (std::size_t i = 0; i + 1 < bytes.size(); i += 2) {
    const auto unit = static_cast<unsigned char>(bytes[i + low]) |
                      static_cast<unsigned char>(bytes[i + high]) << 8U;
    units.push_back(static_cast<char16_t>(unit));
  }
  std::string text;
  text.reserve(units.size());
  for (auto at = units.cbegin(); at != units.cend();) {
    const auto point = Utf16::decode(at, units.cend());
    Utf8::encode(is_character(point) ? point : kReplacement, std::back_inserter(text));
  }
  return text;
}

}  // namespace

std::string utf8_text(std::string bytes) {
  const std::string_view view = bytes;
  if (view.starts_with("\xEF\xBB\xBF")) {
    bytes.erase(0, 3);
  } else if (view.starts_with("\xFF\xFE")) {
    bytes = from_utf16(view.substr(2), 0, 1);
  } else if (view.starts_with("\xFE\xFF")) {
    bytes = from_utf16(view.substr(2), 1, 0);
  }
  if (bytes.find('\n') == std::string::npos) std::replace(bytes.begin(), bytes.end(), '\r', '\n');
  return bytes;
}

std::size_t find_non_utf8(std::string_view text) {
  for (const char* at = text.begin(); at != text.end();) {
    const char* const begin = at;
    if (!is_character(Utf8::decode(at, text.end())))
      return static_cast<std::size_t>(begin - text.begin());
  }
  return std::string_view::npos;
}

}  // namespace meseta
