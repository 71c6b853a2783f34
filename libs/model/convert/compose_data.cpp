#include "model/convert/compose_data.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace meseta::convert {

namespace {

constexpr const char* kDataSize = "1GB";
constexpr const char* kEmptyVolume =
    "each instance gets a new volume of 1GB; set `data.size` before the first start";

// By source. Volumes keep their names.
std::map<std::string, std::string> folder_names(const std::vector<const ComposeData::Use*>& uses) {
  std::map<std::string, std::string> names;
  std::set<std::string> taken;
  for (const bool paths : {false, true}) {
    for (const ComposeData::Use* const use : uses) {
      if (use->source.starts_with('.') != paths || names.contains(use->source)) continue;
      std::string name = paths ? label_like(use->source) : use->source;
      while (!taken.insert(name).second) name += "_";
      names[use->source] = name;
    }
  }
  return names;
}

}  // namespace

std::string ComposeData::group_of(std::string service) const {
  while (joined_.contains(service)) service = joined_.at(service);
  return service;
}

void ComposeData::add(Use use) {
  const std::string first = group_of(first_users_.emplace(use.source, use.service).first->second);
  if (const std::string own = group_of(use.service); own != first) joined_[own] = first;
  uses_.push_back(std::move(use));
}

void ComposeData::write_to(StackDraft& stack) {
  std::set<std::string> written;
  std::set<std::string> shared;
  for (const Use& use : uses_) {
    if (!use.read_only) written.insert(use.source);
    if (first_users_.at(use.source) != use.service) shared.insert(use.source);
  }
  std::map<std::string, std::vector<const Use*>> groups;
  for (const Use& use : uses_) {
    if (written.contains(use.source)) {
      groups[group_of(use.service)].push_back(&use);
    } else if (use.source.starts_with('.')) {
      use.from.obstruct(use.source + " has no files; put them there, or into the image");
    } else if (shared.contains(use.source)) {
      use.from.obstruct("no service writes to it; remove `ro` where the image has its files");
    } else {
      use.from.note("no service writes to it, so the files of the image are there");
    }
  }
  for (const auto& [first, uses] : groups) write_group(uses, stack);
}

void ComposeData::write_group(const std::vector<const Use*>& uses, StackDraft& stack) const {
  const bool is_shared = uses.front()->service != uses.back()->service;
  const auto owner = std::ranges::find_if(uses, [&](const Use* use) {
    const ServiceDraft& service = *stack.find(use->service);
    return !service.is_job() && (!is_shared || service.has_one_instance());
  });
  if (owner == uses.end()) {
    return uses.front()->from.obstruct(
        "a volume belongs to a service with one instance; mount it in such a service, too");
  }
  const Use& first = **owner;
  ServiceDraft& keeper = *stack.find(first.service);
  first.from.note(kEmptyVolume);
  if (uses.size() == 1 && !stack.private_network) {  // Folders need agents that are root.
    keeper.set("data", map_node({{"path", first.target}, {"size", kDataSize}}), first.from);
    return;
  }
  const std::map<std::string, std::string> names = folder_names(uses);
  for (auto use = uses.begin(); use != uses.end();) {
    const Use& begin = **use;
    std::vector<std::string> folders;
    for (; use != uses.end() && (*use)->service == begin.service; ++use) {
      folders.push_back(names.at((*use)->source) + ":" + (*use)->target +
                        ((*use)->read_only ? ":ro" : ""));
    }
    const bool keeps = begin.service == first.service;
    YamlNode data =
        map_node({{"size", keeps ? kDataSize : ""}, {"of", keeps ? "" : keeper.name()}});
    data.entries.push_back({.key = "folders", .value = list_node(folders)});
    if (!stack.find(begin.service)->set("data", std::move(data), begin.from))
      begin.from.obstruct("its files would be lost with each instance; change what is left out");
  }
}

}  // namespace meseta::convert
