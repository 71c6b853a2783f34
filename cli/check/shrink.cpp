#include "cli/check/shrink.hpp"

#include <algorithm>
#include <filesystem>
#include <memory>
#include <utility>

#include "cli/check/worker.hpp"
#include "model/reader/reader.hpp"
#include "model/reader/reduction.hpp"
#include "model/reader/scenario_tree.hpp"
#include "model/scenario/fault_kinds.hpp"
#include "model/scenario/fault_size.hpp"
#include "model/scenario/forms.hpp"
#include "modules/loader/modules.hpp"
#include "text/file.hpp"
#include "text/yaml_text.hpp"

namespace meseta::cli {

namespace {

YamlNode scalar(std::string text) {
  YamlNode node;
  node.kind = YamlNode::Kind::Scalar;
  node.text = std::move(text);
  return node;
}

void set(YamlNode& map, const char* key, YamlNode value) {
  if (YamlNode* const known = map.find(key)) {
    *known = std::move(value);
  } else {
    map.entries.push_back({.key = key, .place = {}, .value = std::move(value)});
  }
}

YamlNode yaml_of(const FaultSpec& fault) {
  const FaultKind& kind = fault_kind(fault.kind);
  YamlNode map;
  map.kind = YamlNode::Kind::Map;
  set(map, "at", scalar(print_duration(fault.at.ns)));
  set(map, "kind", scalar(std::string(kind.name)));
  const std::pair<const char*, const std::string&> victims[] = {{"domain", fault.domain},
                                                                {"agents", fault.agents},
                                                                {"framework", fault.framework},
                                                                {"master", fault.master}};
  for (const auto& [key, name] : victims) {
    if (!name.empty()) set(map, key, scalar(name));
  }
  if (fault.heal) set(map, "for", scalar(print_duration(fault.heal->ns)));
  if (kind.unit != FaultKind::Unit::None) {
    set(map, "size", scalar(print_fault_size(kind, fault.size)));
  }
  return map;
}

void anchor_path(YamlNode& path, const std::filesystem::path& file) {
  const auto from = path.place.overridden() ? std::filesystem::path() : file.parent_path();
  path.text = shortened_path(std::filesystem::absolute(from / path.text));
}

// Makes the paths of traces absolute, as the shrunk scenario may be in another folder.
void anchor_traces(YamlNode& root, const std::filesystem::path& file) {
  YamlNode* const traces = root.find("traces");
  if (traces == nullptr) return;
  for (YamlNode& trace : traces->items) {
    YamlNode* const folder = trace.find("dir");
    if (folder != nullptr) anchor_path(*folder, file);
  }
}

// The same for the script of the policy. The policies that it is compared with are left out.
void anchor_policy(YamlNode& root, const std::filesystem::path& file) {
  YamlNode* const policy = root.find("policy");
  if (policy == nullptr) return;
  std::erase_if(policy->entries,
                [](const YamlEntry& entry) { return entry.key == "compare_with"; });
  YamlNode* const name = policy->find("allocator");
  if (name != nullptr && is_policy_script(name->text)) anchor_path(*name, file);
}

// Whether all faults are healed by the end of the scenario's duration.
bool all_heals(const Scenario& scenario) {
  return std::all_of(scenario.faults.begin(), scenario.faults.end(), [&](const FaultSpec& fault) {
    const bool at_once = fault_kind(fault.kind).heals == FaultKind::Heals::AtOnce;
    return (at_once || fault.heal) &&
           fault.at + fault.heal.value_or(Duration{}) <= *scenario.duration;
  });
}

// What two failures of the same kind have in common: their words without digits, so without names
// and times.
std::string nature(const std::string& failure) {
  std::string words;
  for (std::size_t at = 0; at < failure.size();) {
    const std::size_t end = std::min(failure.find(' ', at), failure.size());
    const std::string word = failure.substr(at, end - at);
    if (std::none_of(word.begin(), word.end(), [](char c) { return '0' <= c && c <= '9'; })) {
      words += word + " ";
    }
    at = end + 1;
  }
  return words;
}

class Shrinker {
 public:
  Shrinker(const Culprit& culprit, Duration lasts)
      : culprit_(culprit), nature_(nature(culprit.trial.failures.front())), lasts_(lasts) {}

  Result<Shrunk> run() {
    auto root = whole_scenario();
    if (!root) return tl::unexpected(root.error());
    const auto whole = parse(*root);
    heals_ = whole && all_heals(*whole);
    if (!fails(*root, false)) {
      return refuse("the failure did not occur again: " + culprit_.trial.failures.front());
    }
    reduce(
        *root, [this](const YamlNode& smaller) { return fails(smaller, false); },
        [this] { return since_.elapsed() > lasts_; });
    set(*root, "seed", scalar(std::to_string(culprit_.trial.seed)));
    if (!fails(*root, true)) return refuse("the failure does not occur in each run");
    return Shrunk{.yaml = yaml_text(*root), .trial = std::move(last_), .tried = tried_};
  }

 private:
  // The scenario as it ran: with overrides, and with the random faults in its list.
  Result<YamlNode> whole_scenario() {
    const auto text = files_.read(culprit_.path);
    if (!text) return tl::unexpected(text.error());
    const Sources sources{.file = culprit_.path, .overrides = culprit_.overrides};
    auto root = scenario_tree(*text, sources);
    if (!root) return root;
    anchor_traces(*root, culprit_.path);
    anchor_policy(*root, culprit_.path);
    auto scenario = parse(*root);
    if (!scenario) return tl::unexpected(scenario.error());
    scenario->seed = culprit_.trial.seed;

    YamlNode faults;
    faults.kind = YamlNode::Kind::List;
    for (const FaultSpec& fault : faults_of({.scenario = *scenario, .kinds = culprit_.kinds})) {
      faults.items.push_back(yaml_of(fault));
    }
    set(*root, "faults", std::move(faults));
    return root;
  }

  Result<Scenario> parse(const YamlNode& root) {
    return parse_scenario(yaml_text(root), culprit_.path, {}, files_);
  }

  bool fails(const YamlNode& root, bool told) {
    auto scenario = parse(root);
    if (!scenario || !scenario->duration) return false;
    // A fault that is never healed would be another reason for the same failure.
    if (heals_ && !all_heals(*scenario)) return false;
    if (!worker_ || worker_->crashed()) {
      auto worker = Worker::start();
      if (!worker) return false;
      worker_ = std::move(*worker);
    }
    ++tried_;
    worker_->ask({.scenario = std::move(*scenario), .kinds = {}, .told = told},
                 {{.seed = culprit_.trial.seed, .known = {}}},
                 told ? lasts_ : lasts_ - since_.elapsed());
    last_ = std::move(worker_->wait().front());
    return !last_.failures.empty() && nature(last_.failures.front()) == nature_;
  }

  const Culprit& culprit_;
  std::string nature_;
  Duration lasts_;
  Stopwatch since_;
  DiskFiles files_;
  std::unique_ptr<Worker> worker_;
  bool heals_ = false;
  Trial last_;
  std::uint32_t tried_ = 0;
};

}  // namespace

Result<Shrunk> shrink(const Culprit& culprit, Duration lasts) {
  return Shrinker(culprit, lasts).run();
}

}  // namespace meseta::cli
