// with_plain_amounts() lets users write resources in Kubernetes notation.
#include <algorithm>
#include <cctype>
#include <cmath>

#include "engine/resources/text_form.hpp"
#include "model/traces/table.hpp"
#include "planning/import/cluster_snapshot.hpp"
#include "planning/import/kubernetes_amounts.hpp"
#include "planning/manifests/manifests.hpp"

namespace meseta::planning {

namespace {

std::string plain_entry(std::string_view entry) {
  const std::size_t sign = std::min(entry.find_first_of(":="), entry.size());
  const std::string name(trimmed(entry.substr(0, sign)));
  const std::string_view value = trimmed(entry.substr(std::min(sign + 1, entry.size())));
  const auto number = kubernetes::parse_quantity(value);
  if (!number) return std::string(entry);
  const bool has_unit = std::isalpha(static_cast<unsigned char>(value.back())) != 0;
  const bool is_size = name == "mem" || name == "disk" || kubernetes::is_in_bytes(name);
  // In Kubernetes notation, `mem:512m` is half a byte and `memory=512` is 512 bytes. Users never
  // mean such tiny sizes, so these entries are not converted.
  const bool in_bytes = is_size && (has_unit || name != kubernetes::scenario_name(name));
  if (in_bytes && *number > 0 && *number < (has_unit && !value.ends_with('m') ? 1024 : 0x1p20))
    return std::string(entry);
  const double milli = std::ceil(*number * 1000 / (in_bytes ? 0x1p20 : 1) * (1 - 0x1p-51));
  if (milli > static_cast<double>(kSnapshotMilliMax)) return std::string(entry);
  return kubernetes::scenario_name(name) + ":" +
         (has_unit || in_bytes ? to_string(Quantity{static_cast<std::int64_t>(milli)})
                               : std::string(value));
}

}  // namespace

std::string with_plain_amounts(std::string_view resources) {
  if (parse_resources(resources)) return std::string(resources);
  const bool has_commas = resources.find('=') != std::string_view::npos;
  std::vector<std::string> entries;
  while (!resources.empty()) {
    const std::size_t end =
        std::min(resources.find_first_of(has_commas ? ",;" : ";"), resources.size());
    entries.push_back(plain_entry(resources.substr(0, end)));
    resources.remove_prefix(std::min(end + 1, resources.size()));
  }
  return join_texts(entries, ";");
}

}  // namespace meseta::planning
