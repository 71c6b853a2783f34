#include "model/reader/scenario_tree.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "engine/base/time.hpp"
#include "engine/base/try.hpp"
#include "model/reader/foreign_format.hpp"
#include "model/reader/overrides.hpp"
#include "model/reader/short_forms.hpp"
#include "model/scenario/forms.hpp"

namespace meseta {

namespace {

constexpr int kRacks = 3;

void move_to_start(YamlNode& node) {
  node.place = {};
  for (YamlNode& item : node.items) move_to_start(item);
  for (YamlEntry& entry : node.entries) {
    entry.place = {};
    move_to_start(entry.value);
  }
}

void add_default(YamlNode& root, const std::string& key, const std::string& value) {
  if (root.find(key) != nullptr) return;
  auto added = parse_yaml(key + ": " + value, {});
  // The value is too large to parse. That happens only with so many services that the file is
  // refused later.
  if (!added) return;
  move_to_start(*added);
  root.entries.push_back(std::move(added->entries.front()));
}

// Adds the default name, duration and cluster. Call this before the overrides are applied, so that
// they can change these defaults.
void add_default_cluster(YamlNode& root) {
  std::string racks;
  for (int number = 1; number <= kRacks; ++number) {
    const std::string rack = "rack-" + std::to_string(number);
    racks += "{name: " + rack + ", count: 4, resources: 'cpus:16;mem:65536;disk:1048576', " +
             "attributes: 'rack:" + rack + "', domain: region/" + rack + "},";
  }
  add_default(root, "name", "services");
  add_default(root, "duration", "20m");
  if (root.find("traces") == nullptr) add_default(root, "cluster", "[" + racks + "]");
}

// Returns the `name` of the item, or an empty string if it is missing or invalid. The error is
// reported later, when the tree is checked against the schema.
std::string name_in(const YamlNode& item) {
  const YamlNode* const name = item.find("name");
  return name != nullptr && is_name(name->text) ? name->text : "";
}

bool has_canary(const YamlNode& service) {
  const YamlNode* const update = service.find("update");
  const YamlNode* const canary = update == nullptr ? nullptr : update->find("canary");
  return canary != nullptr && canary->text.find_first_not_of('0') != std::string::npos;
}

void add_default_events(YamlNode& root) {
  const auto duration = parse_duration(root.find("duration")->text);
  if (!duration || *duration < seconds(4).ns) return;
  const std::int64_t quarter = *duration / seconds(4).ns * seconds(1).ns;
  std::string updates;
  if (const YamlNode* const services = root.find("services")) {
    for (const YamlNode& service : services->items) {
      if (name_in(service).empty()) continue;
      const auto add = [&](std::int64_t at, const std::string& kind) {
        updates += "{at: " + print_duration(at) + ", kind: " + kind + ", service: '" +
                   name_in(service) + "'},";
      };
      add(quarter, "update");
      if (!has_canary(service)) continue;
      add(quarter + quarter / 2, "promote");
      // Promote again, in case the canary was not yet healthy at the first promotion.
      add(3 * quarter + quarter / 2, "promote");
    }
  }
  add_default(root, "changes", "[" + updates + "]");

  const YamlNode* const cluster = root.find("cluster");
  if (cluster == nullptr) return;
  std::vector<std::string> classes;
  for (const YamlNode& agents : cluster->items) {
    const YamlNode* const count = agents.find("count");
    if (count != nullptr && count->text != "0") classes.push_back(name_in(agents));
  }
  if (classes.empty()) return;
  const std::string lost = classes.size() > 1 ? classes.back() : classes.back() + "-0000";
  if (!is_name(lost)) return;
  add_default(root, "faults",
              "[{at: " + print_duration(2 * quarter) + ", kind: lose, agents: '" + lost +
                  "', for: " + print_duration(quarter) + "}]");
}

Result<YamlNode> overridden_tree(std::string_view yaml, const Sources& sources,
                                 std::size_t work_max, bool with_events) {
  auto root = parse_yaml(yaml, sources);
  TRY(check_own_format(root ? format_of(*root) : format_of_text(yaml), sources.file));
  if (!root) return root;
  const bool has_services = root->find("services") != nullptr || root->find("jobs") != nullptr;
  if (has_services) add_default_cluster(*root);
  TRY(expand_short_lists(*root, sources));
  TRY(apply_overrides(*root, sources, work_max));
  TRY(expand_short_forms(*root, sources));
  // Treat a `listings` key without a value as missing. Otherwise, commenting out its last item
  // would make it an empty list, which removes the listings of all files.
  std::erase_if(root->entries, [](const YamlEntry& entry) {
    return entry.key == "listings" && entry.value.kind == YamlNode::Kind::Null;
  });
  if (has_services && with_events) add_default_events(*root);
  return root;
}

}  // namespace

Result<YamlNode> scenario_tree(std::string_view yaml, const Sources& sources) {
  return overridden_tree(yaml, sources, SIZE_MAX, true);
}

Result<YamlNode> stack_tree(std::string_view yaml, const Sources& sources, std::size_t work_max) {
  return overridden_tree(yaml, sources, work_max, false);
}

}  // namespace meseta
