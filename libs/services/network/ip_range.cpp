#include "services/network/ip_range.hpp"

#include "engine/resources/text_cursor.hpp"

namespace meseta::services {

std::string ip_text(Ip ip) {
  std::string text;
  for (const unsigned shift : {24U, 16U, 8U, 0U})
    text += std::to_string(ip >> shift & 255U) + (shift == 0 ? "" : ".");
  return text;
}

Ip parse_ip(std::string_view text) {
  Ip ip = 0;
  for (int part = 0; part < 4; ++part) {
    const std::size_t end = part == 3 ? text.size() : text.find('.');
    const auto number = read_number(text.substr(0, end));
    if (end == std::string_view::npos || !number || *number > 255) return 0;
    ip = ip << 8U | static_cast<Ip>(*number);
    text.remove_prefix(part == 3 ? end : end + 1);
  }
  return ip;
}

Result<IpRange> IpRange::parse(std::string_view text) {
  const std::size_t slash = text.find('/');
  const Ip first = slash == std::string_view::npos ? 0 : parse_ip(text.substr(0, slash));
  const std::uint64_t prefix = read_number(text.substr(slash + 1)).value_or(0);
  const Ip top = first >> 24U;
  if (top == 0 || top == 127 || top >= 224 || prefix < kPrefixMin || prefix > kPrefixMax)
    return refuse("expected a range such as 10.208.0.0/12, with a prefix from 8 to 20");
  const IpRange range{first, static_cast<std::uint32_t>(prefix)};
  if (first % range.size() == 0) return range;
  return refuse("expected the first address of the range, which is " +
                ip_text(first - first % range.size()));
}

std::string IpRange::text() const { return ip_text(first) + "/" + std::to_string(prefix); }

}  // namespace meseta::services
