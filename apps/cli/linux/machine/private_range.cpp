#include "cli/linux/machine/private_range.hpp"

#include "backends/linux/containers/private_network/used_ranges.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta::cli {

namespace {

constexpr const char* kRangeFlag = "private-network-range";

std::vector<private_network::UsedRange> ranges_used_by(const accounts::MachineRecord& record) {
  std::vector<services::Ip> addresses{services::parse_ip(record.machine.ip)};
  for (const std::string& master : record.masters)
    addresses.push_back(services::parse_ip(master.substr(0, master.find(':'))));
  return private_network::used_ranges(addresses);
}

}  // namespace

Flag private_range_flag() {
  return {.name = kRangeFlag,
          .value = "IP/PREFIX",
          .help =
              "Address range of the private network. No machine may use these addresses for "
              "anything else.",
          .range = "a prefix from 8 to 20",
          .standard = services::IpRange().text() +
                      ", or another range if this machine already uses that one"};
}

Result<std::string> plan_private_range(const Flags& flags, const accounts::MachineRecord& record) {
  if (const auto given = flags.get(kRangeFlag)) {
    const auto range = services::IpRange::parse(*given);
    if (range) return range->text();
    return refuse("--private-network-range: " + quote_input(*given) + ": " + range.error().message);
  }
  // When a backup is restored, use the default range instead of choosing one, because the services
  // in the backup already have addresses.
  if (flags.has("from")) return services::IpRange().text();
  return private_network::free_range(ranges_used_by(record)).value_or(services::IpRange()).text();
}

std::string overlap_report(const std::string& range, const accounts::MachineRecord& record) {
  const auto parsed = services::IpRange::parse(range);
  if (!parsed || !record.machine.has_agent) return "";
  const std::string overlap =
      private_network::overlap_with(*parsed, ranges_used_by(record), private_network::Overlap::Any);
  if (overlap.empty()) return "";
  return "On this machine, " + overlap +
         ". To avoid that, give the masters a different --private-network-range.\n";
}

std::string private_range_setting(const std::string& range) {
  const auto parsed = services::IpRange::parse(range).value_or(services::IpRange());
  return parsed == services::IpRange() ? "" : "private_network_range: " + parsed.text() + "\n";
}

Result<void> check_same_range(const Flags& flags, const accounts::MachineFolder& folder) {
  const auto settings = folder.read("master/master.yaml");
  const auto given = flags.get(kRangeFlag);
  if (!settings || !given || settings->find(*given) != std::string::npos) return {};
  const bool has_default = settings->find("private_network_range") == std::string::npos &&
                           settings->find(kRangeFlag) == std::string::npos;
  if (has_default && *given == services::IpRange().text()) return {};
  return refuse("--private-network-range: the master already uses a different range; edit " +
                folder.file("master/master.yaml"));
}

}  // namespace meseta::cli
