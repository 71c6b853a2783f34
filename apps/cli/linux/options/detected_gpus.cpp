#include "cli/linux/options/detected_gpus.hpp"

#include <algorithm>
#include <filesystem>
#include <sstream>

#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/common/task_folder.hpp"
#include "backends/linux/containers/devices/gpus.hpp"
#include "backends/linux/io/os/machine.hpp"
#include "cli/flags/exit_status.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

namespace {

std::vector<std::string> listed_words(const std::string& list) {
  std::vector<std::string> words;
  std::istringstream stream(list);
  for (std::string word; std::getline(stream >> std::ws, word, ',');) {
    word.erase(word.find_last_not_of(' ') + 1);
    words.push_back(word);
  }
  return words;
}

bool has_isolator(const DaemonOptions& options, const std::string& name) {
  return ("," + options.isolation + ",").find("," + name + ",") != std::string::npos;
}

// Fails if the agent's configuration cannot isolate GPUs. The containerizer `process` is allowed if
// it is listed after `mesos`, because it then never gets a task.
Result<void> check_gpu_agent(const DaemonOptions& options) {
  if (options.agents > 1)
    return refuse("--agents: several agents would hand out the same GPUs; expected 1");
  if (has_isolator(options, "gpu/cdi") && has_isolator(options, "gpu/nvidia")) {
    return refuse("--isolation: expected either gpu/cdi or gpu/nvidia");
  }
  bool mesos = false;
  for (const std::string& name : listed_words(options.containerizers)) {
    mesos = mesos || name == "mesos";
    if (name == "mesos" || name == "docker" || (name == "process" && mesos)) continue;
    return refuse("--containerizers: '" + name +
                  "' cannot isolate GPUs; expected mesos and docker");
  }
  return {};
}

Result<Gpus> gpus_of(const DaemonOptions& options) {
  Gpus::Options wanted{
      .search = {.kind = has_isolator(options, "gpu/nvidia") ? "nvidia.com/gpu" : ""},
      .names = listed_words(options.containers.gpu_devices),
      .numbers_file = options.work + "/gpus"};
  const std::string& folders = options.containers.cdi_folders;
  for (const std::string& folder : listed_words(folders.empty() ? kCdiFolders : folders)) {
    std::error_code error;
    if (!folder.empty()) wanted.search.folders.push_back(std::filesystem::absolute(folder, error));
  }
  for (const TaskFolder& task : TaskFolder::leftovers(options.work + "/agents/0", true)) {
    wanted.in_use = wanted.in_use || InitFolder(task.path()).has_live_init();
  }
  return Gpus::find(std::move(wanted));
}

// Returns `given`, the value of --resources, with cards from `found` assigned to each `gpus` entry
// that names no cards. The cards with the lowest numbers are assigned first.
Result<Resources> with_found_cards(const Resources& given, const Cards& found) {
  if (!found.contains(given.cards()) || given.gpus() > found.total()) {
    return refuse("--resources: gpus: the agent has only " + to_string(found.total()) + " (cards " +
                  to_string(found) + ")");
  }
  TRY(given.with_whole_cards());
  Cards free = found;
  free.subtract(given.cards());
  Resources all;
  given.for_each([&](Resource resource) {
    if (resource.name == KnownName::Gpus && resource.cards.empty()) {
      resource.cards = free.first(resource.scalar);
      free.subtract(resource.cards);
    }
    all.add(resource);
  });
  return all;
}

}  // namespace

Result<void> add_gpus(bool counted, DaemonOptions& options) {
  IsolationOptions& containers = options.containers;
  if (!has_isolator(options, "gpu/cdi") && !has_isolator(options, "gpu/nvidia")) {
    if (containers.gpu_devices.empty() && containers.cdi_folders.empty()) return {};
    options.isolation.insert(0, options.isolation.empty() ? "gpu/cdi" : "gpu/cdi,");
  }
  TRY(check_gpu_agent(options));
  auto gpus = gpus_of(options);
  TRY(gpus);
  Cards found;
  for (const std::uint32_t number : gpus->numbers()) found.set(number, Cards::kMilliMax);
  if (!gpus->problem().empty()) {
    complain("warning: the agent continues with " + to_string(found.total()) +
             " of its GPUs: " + gpus->problem());
    if (options.resources.gpus() > found.total())
      options.resources = options.resources.shrink_to(KnownName::Gpus, found.total());
  }
  containers.gpus = std::make_shared<const Gpus>(*std::move(gpus));
  options.docker.gpus = containers.gpus;
  if (counted) {
    return with_found_cards(options.resources, found).transform([&](const Resources& all) {
      options.resources = all;
    });
  }
  Resources added(Resource::of(found));
  if (options.resources.empty()) added += machine_resources(options.work, 1);
  if (options.default_role != "*")
    added = added.push_reservation({.role = Text(options.default_role)});
  options.resources += added;
  return {};
}

}  // namespace meseta::cli
