#include "api/codec/ids.hpp"

#include <boost/endian/conversion.hpp>
#include <charconv>
#include <cstddef>
#include <cstdint>

#include "engine/base/digest.hpp"

namespace meseta::api {

namespace {

// The number of hexadecimal digits at the start of an id: 8 for the cluster and 8 for the epoch.
constexpr std::size_t kEpochDigits = 16;
constexpr std::size_t kUuidBytes = 16;

// Parses an id that has exactly the format that to_string() writes. Any other text gives an invalid
// id, because no master can have assigned it. `mark` precedes the id's number, which is padded with
// zeros to `digits` digits.
template <class Id>
Id id_of(std::string_view text, std::string_view mark, std::size_t digits = 1) {
  if (text.size() < kEpochDigits + mark.size() + digits) return {};
  if (text.substr(kEpochDigits, mark.size()) != mark) return {};
  std::uint64_t epoch = 0;
  // Parse the digits by hand, because from_chars() would also accept upper-case letters.
  for (const char c : text.substr(0, kEpochDigits)) {
    const bool is_decimal = c >= '0' && c <= '9';
    if (!is_decimal && (c < 'a' || c > 'f')) return {};
    epoch = epoch << 4U | static_cast<unsigned>(is_decimal ? c - '0' : c - 'a' + 10);
  }
  Id id{.epoch = static_cast<std::uint32_t>(epoch),
        .cluster = {static_cast<std::uint32_t>(epoch >> 32U)}};
  const std::string_view number = text.substr(kEpochDigits + mark.size());
  if (number.size() > digits && number.front() == '0') return {};
  const char* const end = number.data() + number.size();
  const auto read = std::from_chars(number.data(), end, id.number);
  return read.ec == std::errc() && read.ptr == end ? id : Id{};
}

}  // namespace

AgentId agent_id(std::string_view text) {
  const auto id = id_of<AgentId>(text, "-S");
  return id.epoch > kEpochMax.value ? AgentId{} : id;
}
FrameworkId framework_id(std::string_view text) {
  const auto assigned = id_of<FrameworkId>(text, "-", 4);
  if (assigned.valid() || text.empty()) return assigned;
  Digest digest;
  digest.fold_bytes(text.data(), text.size());
  const std::uint32_t epoch =
      kEpochMax.value + 1 + static_cast<std::uint32_t>(digest.high() >> 36U);
  return {epoch, static_cast<std::uint32_t>(digest.low()),
          ClusterId{static_cast<std::uint32_t>(digest.low() >> 32U)}};
}
std::string earlier_framework_id(std::string_view text) {
  FrameworkId id = framework_id(text);
  id.cluster = {};
  return to_string(id);
}
OfferId offer_id(std::string_view text) { return id_of<OfferId>(text, "-O"); }

Result<Uuid> uuid(std::string_view bytes) {
  if (bytes.size() != kUuidBytes) {
    return refuse("expected 16 bytes, not " + std::to_string(bytes.size()));
  }
  const auto* const halves = reinterpret_cast<const unsigned char*>(bytes.data());
  const Uuid uuid{boost::endian::load_big_u64(halves),
                  boost::endian::load_big_u64(halves + kUuidBytes / 2)};
  if (!uuid.valid()) return refuse("expected a UUID that is not all zeros");
  return uuid;
}

std::string bytes_of(const Uuid& uuid) {
  std::string bytes(kUuidBytes, '\0');
  auto* const halves = reinterpret_cast<unsigned char*>(bytes.data());
  boost::endian::store_big_u64(halves, uuid.high);
  boost::endian::store_big_u64(halves + kUuidBytes / 2, uuid.low);
  return bytes;
}

}  // namespace meseta::api
