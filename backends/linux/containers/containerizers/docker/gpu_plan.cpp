#include "backends/linux/containers/containerizers/docker/gpu_plan.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <system_error>

#include "backends/linux/containers/containerizers/docker/parameter_values.hpp"
#include "backends/linux/containers/devices/device_rules.hpp"
#include "backends/linux/containers/devices/gpus.hpp"
#include "engine/base/try.hpp"

namespace meseta::docker {

namespace {

constexpr const char* kOtherCards =
    "it gives access to GPUs that are not allocated to the task; request the gpus resource instead";

// Checks the value of the Docker parameter `gpus`. It must be `all` or the number of the task's
// allocated cards, and in both cases it means exactly those cards.
Result<void> check_gpus_parameter(const std::string& value, std::size_t cards) {
  if (cards == 0) return refuse(kOtherCards);
  const std::string count = value.starts_with("count=") ? cut_at(value, '=').second : value;
  if (count == "all" || count == std::to_string(cards)) return {};
  return refuse("the gpus resource determines which cards the task gets; expected all or " +
                std::to_string(cards));
}

// Returns true if `path` would give access to one of the `foreign` devices. For a folder, the
// Docker engine passes all devices in it to the container.
bool path_reaches(const std::string& path, const std::set<DeviceNumber>& foreign) {
  const auto is_foreign = [&](const std::string& file) {
    const auto number = device_at(file);
    return number && foreign.contains(*number);
  };
  std::error_code error;
  if (!std::filesystem::is_directory(path, error)) return is_foreign(path);
  int left = 10'000;
  for (std::filesystem::recursive_directory_iterator entry(path, error), end;
       !error && entry != end; entry.increment(error)) {
    if (--left == 0 || is_foreign(entry->path().string())) return true;
  }
  return static_cast<bool>(error);
}

// Returns true if a device cgroup rule, such as `c 195:* rwm`, would give access to one of the
// `foreign` devices. A major or minor that is not a plain number is assumed to match every number.
bool rule_reaches(const std::string& rule, const std::set<DeviceNumber>& foreign) {
  const std::vector<std::string> words = split_at(rule, ' ');
  const auto covers = [](const std::string& text, std::int64_t number) {
    const bool plain = text.size() < 8 && text.find_first_not_of("0123456789") == std::string::npos;
    return !plain || text.empty() || std::stol(text) == number;
  };
  return std::any_of(foreign.begin(), foreign.end(), [&](const DeviceNumber& number) {
    if (words.size() != 3 || (words[0] != "b" && words[0] != "c")) return true;
    const Pair numbers = cut_at(words[1], ':');
    return (words[0] == "b") == number.block && covers(numbers.first, number.major) &&
           covers(numbers.second, number.minor);
  });
}

bool parameter_reaches(const Pair& parameter, const Gpus& gpus,
                       const std::set<DeviceNumber>& foreign) {
  const auto& [name, value] = parameter;
  if (name == "device-cgroup-rule") return rule_reaches(value, foreign);
  if (name == "device" && value.starts_with('/')) {
    return path_reaches(cut_at(value, ':').first, foreign);
  }
  // These parameters hold CDI device names. Any name with the same vendor is treated as a match,
  // because a vendor can list the same cards under several kinds.
  const bool named = name == "device" || (name == "annotation" && value.starts_with("cdi.k8s.io/"));
  return named && value.find(cut_at(gpus.kind(), '/').first + "/") != std::string::npos;
}

}  // namespace

Result<void> plan_gpus(const Gpus& gpus, const ContainerConfig& container, ContainerPlan& plan) {
  auto devices = gpus.plan(container, Gpus::Reach::Allocated);
  TRY(devices);
  std::set<DeviceNumber> foreign(devices->rules.guarded.begin(), devices->rules.guarded.end());
  for (const DeviceNode& node : devices->edits.nodes) foreign.erase(node.number);
  bool privileged = container.spec.docker.privileged;
  for (const Pair& parameter : container.spec.docker.parameters) {
    const auto& [name, value] = parameter;
    if (name == "privileged") privileged = read_bool(value).value_or(false);
    if (name == "gpus")
      TRY(prefix_error(name, check_gpus_parameter(value, container.cards.size())));
    if (parameter_reaches(parameter, gpus, foreign)) return prefix_error(name, refuse(kOtherCards));
  }
  if (privileged && !foreign.empty()) return refuse(std::string("privileged: ") + kOtherCards);
  plan.devices = to_text(*std::move(devices));
  return {};
}

}  // namespace meseta::docker
