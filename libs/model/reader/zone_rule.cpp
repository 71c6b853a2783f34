#include "model/reader/zone_rule.hpp"

#include <algorithm>
#include <cstdint>
#include <string_view>

#include "services/time_zone.hpp"
#include "text/file.hpp"

namespace meseta {

namespace {

constexpr std::size_t kZoneNameSizeMax = 64;

// Returns true if `name` has the form of a time zone name. It must begin with a capital letter,
// which excludes files such as `localtime` that differ between machines.
bool is_zone_name(const std::string& name) {
  const auto is_capital = [](char letter) { return 'A' <= letter && letter <= 'Z'; };
  const auto is_allowed = [&](char letter) {
    return is_capital(letter) || ('a' <= letter && letter <= 'z') ||
           std::string_view("0123456789/_+-").find(letter) != std::string_view::npos;
  };
  return !name.empty() && name.size() <= kZoneNameSizeMax && is_capital(name.front()) &&
         std::all_of(name.begin(), name.end(), is_allowed);
}

// Returns true if the tzdata file lists a clock change after January 2038. A file does so only if
// no yearly rule can describe when the clocks change.
bool has_irregular_changes(std::string_view file) {
  const auto number = [&](std::uint64_t at, std::size_t size) {
    std::uint64_t value = 0;
    for (const char byte : file.substr(std::min<std::uint64_t>(at, file.size()), size)) {
      value = (value << 8U) | static_cast<unsigned char>(byte);
    }
    return value;
  };
  constexpr std::uint64_t kHeaderSize = 44;
  const std::uint64_t second_header = kHeaderSize + number(20, 4) + number(24, 4) +
                                      8 * number(28, 4) + 5 * number(32, 4) + 6 * number(36, 4) +
                                      number(40, 4);
  const std::uint64_t changes = number(second_header + 32, 4);
  if (changes == 0) return false;
  const std::uint64_t last = number(second_header + kHeaderSize + 8 * (changes - 1), 8);
  return static_cast<std::int64_t>(last) > INT32_MAX;
}

}  // namespace

Result<std::string> zone_rule_of(const std::string& name) {
  if (name == "UTC") return "UTC0";
  if (!is_zone_name(name)) return refuse("expected a name such as Europe/Madrid");
  const std::string folder = "/usr/share/zoneinfo/";
  auto file = DiskFiles().read(folder + name);
  if (!file || !file->starts_with("TZif") || !file->ends_with('\n')) {
    return refuse(
        DiskFiles().read(folder + "UTC")
            ? "there is no such zone; expected a name such as Europe/Madrid"
            : "the machine that reads the file has no time zone database; install tzdata there");
  }
  file->pop_back();
  std::string rule = file->substr(file->rfind('\n') + 1);
  if (rule.empty() || !services::TimeZone::parse(rule) || has_irregular_changes(*file)) {
    return refuse(
        "this zone's clock changes do not follow a yearly rule; expected another zone, such as "
        "Etc/GMT-1");
  }
  return rule;
}

}  // namespace meseta
