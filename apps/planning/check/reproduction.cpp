#include "planning/check/reproduction.hpp"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <utility>

#include "engine/base/try.hpp"
#include "model/reader/scenario_tree.hpp"
#include "modules/loader/modules.hpp"
#include "planning/run/module_arguments.hpp"
#include "text/file.hpp"
#include "text/output_file.hpp"

namespace meseta::planning {

namespace {

void anchor_path(YamlNode* path, const std::filesystem::path& file) {
  if (path == nullptr || path->kind != YamlNode::Kind::Scalar) return;
  const auto from = path->place.overridden() ? std::filesystem::path() : file.parent_path();
  path->text = normalized_path(std::filesystem::absolute(from / path->text));
}

// Makes the path in each item of `list` absolute. An item is either a path, or a map that has a
// path under `key`.
void anchor_items(YamlNode* list, const char* key, const std::filesystem::path& file) {
  if (list == nullptr) return;
  for (YamlNode& item : list->items)
    anchor_path(item.entries.empty() ? &item : item.find(key), file);
}

// Makes the `dir` of each trace absolute. A trace without `dir` has its files in the folder of the
// scenario.
void anchor_traces(YamlNode* list, const std::filesystem::path& file) {
  if (list == nullptr) return;
  for (YamlNode& trace : list->items) {
    YamlNode& folder = value_at(trace, "dir");
    if (folder.kind != YamlNode::Kind::Scalar)
      folder = {.kind = YamlNode::Kind::Scalar, .text = "."};
    anchor_path(&folder, file);
  }
}

void anchor_services(YamlNode* list, const std::filesystem::path& file) {
  if (list == nullptr) return;
  for (YamlNode& service : list->items) {
    for (const char* key : {"files", "templates"}) anchor_items(service.find(key), "file", file);
  }
}

// Makes the path of the allocator script absolute, if there is one, and removes `compare_with` from
// the policy.
void anchor_policy(YamlNode* policy, const std::filesystem::path& file) {
  if (policy == nullptr) return;
  std::erase_if(policy->entries,
                [](const YamlEntry& entry) { return entry.key == "compare_with"; });
  YamlNode* const name = policy->find("allocator");
  if (name != nullptr && is_policy_script(name->text)) anchor_path(name, file);
}

void anchor_costs(YamlNode* costs, const std::filesystem::path& file) {
  YamlNode* const name = costs == nullptr ? nullptr : costs->find("profile");
  if (name != nullptr && name->text != "default" && name->text != "none") anchor_path(name, file);
}

}  // namespace

Result<YamlNode> portable_scenario(const std::string& path,
                                   const std::vector<std::string>& overrides) {
  const auto text = DiskFiles().read(path);
  TRY(text);
  auto root = scenario_tree(*text, {.file = path, .overrides = overrides});
  TRY(root);
  anchor_traces(root->find("traces"), path);
  anchor_items(root->find("listings"), "template", path);
  for (const char* key : {"services", "jobs"}) anchor_services(root->find(key), path);
  anchor_policy(root->find("policy"), path);
  anchor_costs(root->find("costs"), path);
  return root;
}

YamlNode& value_at(YamlNode& map, const std::string& key) {
  if (YamlNode* const known = map.find(key)) return *known;
  map.kind = YamlNode::Kind::Map;
  map.entries.push_back({.key = key, .place = {}, .value = {}});
  return map.entries.back().value;
}

void set_seed(YamlNode& root, std::uint64_t seed) {
  value_at(root, "seed") = {.kind = YamlNode::Kind::Scalar, .text = std::to_string(seed)};
}

std::string check_command_for(const std::string& path, const std::string& more,
                              const std::string& seeds, QuoteWord quote) {
  std::string command = quote(program_invocation_name) + " check " +
                        quote(path.starts_with('-') ? "./" + path : path) + more;
  for (const std::string& word : module_arguments()) command += " " + quote(word);
  return command + " --seeds " + seeds;
}

std::string scenario_flags(const CheckPlan& plan, QuoteWord quote) {
  std::string more;
  for (const std::string& text : plan.overrides) more += " --set " + quote(text);
  if (plan.faults != "all") more += " --faults " + plan.faults;
  return more;
}

std::string as_comment(const std::string& lines) {
  std::string text;
  for (std::size_t at = 0; at < lines.size();) {
    const std::size_t end = std::min(lines.find('\n', at), lines.size());
    text += (end == at ? "#" : "# " + lines.substr(at, end - at)) + "\n";
    at = end + 1;
  }
  return text;
}

Result<void> record_history(const CheckPlan& plan) {
  auto worker = Worker::start();
  TRY(worker);
  TrialRequest request = plan.campaign.request;
  request.recorded = true;
  (*worker)->ask(request, {{.seed = plan.campaign.first_seed, .known = {}}});
  const Trial trial = std::move((*worker)->wait().front());
  if (trial.history.empty()) return refuse("--history: " + trial.failures.front());
  return write_file(*plan.history, trial.history);
}

}  // namespace meseta::planning
