#include "cli/linux/daemons/detected_resources.hpp"

#include <algorithm>
#include <string_view>
#include <vector>

#include "backends/linux/io/os/machine.hpp"
#include "cli/flags/flag_text.hpp"
#include "cli/linux/options/detected_gpus.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/entry_lines.hpp"
#include "engine/resources/json_value.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta::cli {

namespace {

// Returns the resource names in `text`, which must be a valid value of --resources. It includes
// names with an amount of zero, which the Resources class would drop.
std::vector<std::string> named_resources(const std::string& text) {
  std::vector<std::string> names;
  if (const auto json = parse_json(text)) {
    for (const JsonValue& resource : json->items) {
      if (const JsonValue* const name = resource.find("name")) names.push_back(name->text);
    }
    return names;
  }
  const std::string lines = lines_as_entries(text);
  TextCursor cursor(lines);
  do {
    names.emplace_back(cursor.take_until("(:;"));
    cursor.take_until(";");
  } while (cursor.take(';'));
  return names;
}

}  // namespace

Result<void> add_detected(const Flags& flags, Daemon::Options& options) {
  const auto given = flags.get("resources");
  if (options.agents == 0) return {};
  if (!given) return add_gpus(false, options);
  const auto text = flag_text("resources", *given);
  TRY(text);
  const std::vector<std::string> listed = named_resources(unquoted(*text));
  Resources detected;
  machine_resources(options.work, options.agents).for_each([&](const Resource& resource) {
    if (std::find(listed.begin(), listed.end(), resource.name.view()) == listed.end()) {
      detected.add(resource);
    }
  });
  if (options.default_role != "*") {
    detected = detected.push_reservation({.role = Text(options.default_role)});
  }
  options.resources += detected;
  const bool counted = std::find(listed.begin(), listed.end(), "gpus") != listed.end();
  if (!options.resources.empty()) return add_gpus(counted, options);
  return invalid_value("--resources", *text, "at least one resource that is not empty");
}

}  // namespace meseta::cli
