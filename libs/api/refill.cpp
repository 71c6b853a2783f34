#include "api/refill.hpp"

#include <algorithm>
#include <charconv>

namespace meseta::api {

namespace {

constexpr std::string_view kRefillFormat = "meseta refill 1";

}  // namespace

std::string write_refill(const Refill& refill) {
  std::string data = std::string(kRefillFormat) + '\0' + std::to_string(refill.ticket) + '\0';
  for (const Refill::File& file : refill.files)
    data += file.name + '\0' + file.signal + '\0' + file.text + '\0';
  return data;
}

std::optional<Refill> read_refill(std::string_view data) {
  if (!data.starts_with(kRefillFormat) || !data.ends_with('\0') || data.size() > kRefillBytesMax)
    return std::nullopt;
  const auto parts = static_cast<std::size_t>(std::count(data.begin(), data.end(), '\0'));
  const auto next = [&] {
    std::string part(data.substr(0, data.find('\0')));
    data.remove_prefix(part.size() + 1);
    return part;
  };
  if (parts % 3 != 2 || parts / 3 > kSandboxFilesMax || next() != kRefillFormat)
    return std::nullopt;
  Refill refill;
  const std::string ticket = next();
  std::from_chars(ticket.data(), ticket.data() + ticket.size(), refill.ticket);
  if (ticket != std::to_string(refill.ticket)) return std::nullopt;
  refill.files.resize(parts / 3);
  for (Refill::File& file : refill.files) {
    file.name = next();
    file.signal = next();
    file.text = next();
  }
  return refill;
}

}  // namespace meseta::api
