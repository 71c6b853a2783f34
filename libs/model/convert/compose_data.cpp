#include "model/convert/compose_data.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "model/convert/compose_table.hpp"

namespace meseta::convert {

namespace {

// Returns a unique folder name for each source, keyed by the source. A named volume keeps its name,
// and a local path gets a name that is derived from the path.
std::map<std::string, std::string> folder_names(const std::vector<const ComposeData::Use*>& uses) {
  std::map<std::string, std::string> names;
  std::set<std::string> taken;
  for (const bool paths : {false, true}) {
    for (const ComposeData::Use* const use : uses) {
      if (use->source.starts_with('.') != paths || names.contains(use->source)) continue;
      std::string name = paths ? to_valid_name(use->source) : use->source;
      while (!taken.insert(name).second) name += "_";
      names[use->source] = name;
    }
  }
  return names;
}

}  // namespace

std::string ComposeData::group_of(std::string service) const {
  while (group_links_.contains(service)) service = group_links_.at(service);
  return service;
}

void ComposeData::add(Use use) {
  const std::string first = group_of(first_users_.emplace(use.source, use.service).first->second);
  if (const std::string own = group_of(use.service); own != first) group_links_[own] = first;
  uses_.push_back(std::move(use));
}

void ComposeData::describe(const Use& use, ServiceDraft& to, bool is_file) const {
  if (!with_project_) return;
  const bool is_relative = use.source.starts_with('.');
  const std::string source = is_relative && use.source.size() > 2
                                 ? use.source.substr(0, use.source.find_last_not_of('/') + 1)
                                 : use.source;
  to.append("compose_volumes",
            map_node({{"source", use.name.empty() ? source : use.name},
                      {"target", use.target},
                      {"read_only", use.read_only && !is_file ? "true" : ""},
                      {"size", use.size},
                      {"file", is_file ? "true" : ""}}),
            use.from);
}

void ComposeData::block_unless_deployed(const Use& use, const std::string& why, ServiceDraft& to,
                                        StackDraft& stack) const {
  use.from.add_problem(why);
  if (with_project_) stack.exemptions.push_back({use.from.last_problem(), to.name(), use.target});
  describe(use, to);
}

void ComposeData::write_unwritten_volume(const Use& use, bool is_shared, StackDraft& stack) const {
  ServiceDraft& to = *stack.find(use.service);
  if (!use.copy.empty()) {
    if (to.append("mounts", text_node(use.copy), use.from) && !use.read_only)
      report(ComposeCase::FilesAreCopied, use.from);
  } else if (use.source.starts_with('.')) {
    return block_unless_deployed(use, text_of(ComposeCase::NoFiles, {use.source}), to, stack);
  } else if (is_shared) {
    return block_unless_deployed(use, text_of(ComposeCase::NoWriter), to, stack);
  } else {
    report(ComposeCase::UnwrittenVolume, use.from);
  }
  describe(use, to);
}

// Returns the value for `data.size`. The value is empty if the master supports projects: the
// scheduler then adds up the sizes itself, because it knows which folders are in which volume.
std::string ComposeData::size_of(const std::vector<const Use*>& uses) const {
  if (with_project_) return "";
  for (const Use* const use : uses) {
    if (!use->size.empty())
      use->from.add_problem(
          "x-meseta needs masters of version 0.4.0 or later; use --set "
          "services.NAME.data.size=SIZE");
  }
  return "1GB";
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
    } else {
      write_unwritten_volume(use, shared.contains(use.source), stack);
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
    for (const Use* const use : uses) {
      if (!use->copy.empty()) {
        write_unwritten_volume(*use, is_shared, stack);
        continue;
      }
      block_unless_deployed(*use, text_of(ComposeCase::NoKeeper), *stack.find(use->service), stack);
    }
    return;
  }
  const Use& first = **owner;
  ServiceDraft& keeper = *stack.find(first.service);
  const std::string size = size_of(uses);
  if (!keeper.has_one_instance()) report(ComposeCase::VolumeForEachReplica, first.from);
  if (uses.size() == 1 && !stack.private_network) {  // Folders need agents that are root.
    keeper.set("data", map_node({{"path", first.target}, {"size", size}}), first.from);
    return describe(first, keeper);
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
    YamlNode data = map_node({{"size", keeps ? size : ""}, {"of", keeps ? "" : keeper.name()}});
    data.entries.push_back({.key = "folders", .value = list_node(folders)});
    if (!stack.find(begin.service)->set("data", std::move(data), begin.from))
      begin.from.add_problem(
          "the volume's files would be lost whenever an instance is replaced; fix the values that "
          "were left out");
  }
  for (const Use* const use : uses) {
    if (use->source.starts_with('.') && use->copy.empty())
      report(ComposeCase::FolderBecomesVolume, use->from, {use->source});
    if (names.at(use->source) != use->source || !use->size.empty() || !use->name.empty())
      describe(*use, *stack.find(use->service));
  }
}

}  // namespace meseta::convert
