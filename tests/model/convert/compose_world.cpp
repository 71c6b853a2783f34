#include "tests/model/convert/compose_world.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "engine/event/decoder.hpp"
#include "engine/event/encoder.hpp"
#include "model/reader/services_file.hpp"
#include "services/data/data_catalog.hpp"
#include "services/data/data_plan.hpp"
#include "services/data/shared_data.hpp"

namespace meseta::convert {

namespace {

using services::Service;
using services::State;

class EmptyDisk final : public FileReader {
 public:
  Result<std::string> read(const std::string& /*path*/) override { return refuse("no such file"); }
};

std::string space_of(const DrawnProject& project, const Deployment& how) {
  return how.login.empty() ? project.name : how.login;
}

Result<Conversion> converted(const DrawnProject& project, const Deployment& how) {
  EmptyDisk files;
  const std::string folder = "/projects/" + project.name;
  const auto content_of = [&](const std::string& path) {
    const auto found = project.laptop.find("." + path.substr(folder.size()));
    return found == project.laptop.end() ? PathContent::Nothing : found->second;
  };
  return convert_file({.name = "compose.yaml",
                       .text = project.text(),
                       .files = files,
                       .folder = folder,
                       .result_folder = folder,
                       .private_network = project.private_network,
                       .default_namespace = how.login,
                       .content_of = content_of,
                       .with_project = !how.is_released,
                       .asks_cluster = !how.is_converted});
}

std::optional<services::DataPlace> place_at(const Service& service, const std::string& target) {
  for (const auto& mount : services::mounts_of(service.name, service.target.task)) {
    if (mount.target == target) return mount.place;
  }
  return std::nullopt;
}

State stored_in(std::uint32_t encoding, const State& state) {
  std::string bytes;
  Encoder(bytes, encoding).encode(state);
  Decoder decoder(encoding);
  decoder.feed(bytes);
  State read;
  decoder.decode(read);
  return read;
}

}  // namespace

std::string DrawnProject::text() const {
  std::string yaml = "services:\n";
  for (const DrawnService& one : services) {
    yaml += "  " + one.name + ":\n    image: " + name + "/program" + std::to_string(one.id) + ":" +
            std::to_string(one.tag) + "\n";
    if (one.replicas > 0) yaml += "    scale: " + std::to_string(one.replicas) + "\n";
    if (!one.mounts.empty()) yaml += "    volumes:\n";
    for (const DrawnMount& mount : one.mounts)
      yaml += "      - " + mount.source + ":" + mount.target + (mount.read_only ? ":ro\n" : "\n");
  }
  if (!gigabytes.empty()) yaml += "volumes:\n";
  for (const auto& [source, size] : gigabytes)
    yaml += "  " + source + ": {x-meseta: {size: " + std::to_string(size) + "GB}}\n";
  return yaml;
}

// Does what the scheduler would. A service takes any volume that has its id, as DataOffers does.
std::string ComposeWorld::settle(const std::string& space) {
  State& state = states[space];
  std::set<std::string> ids;
  for (Service& service : state.services) {
    if (service.stable && service.stable->number != service.target.number)
      service.previous = service.stable;
    service.stable = service.target;
    service.stage = Service::Stage::Done;
    for (auto index = static_cast<std::uint32_t>(service.volumes.size());
         service.has_data() && index < service.terms.instances; ++index) {
      const std::string id =
          services::volume_id(space, service.name_in_volumes(), service.target.task, index);
      service.volumes.push_back({.index = index,
                                 .id = id,
                                 .mark = id,
                                 .phase = services::DataVolume::Phase::Ready,
                                 .hostname = hostnames[volumes_made_++ % hostnames.size()]});
    }
    for (services::DataVolume& volume : service.volumes) {
      volume.megabytes = std::max(volume.megabytes, service.target.task.data.megabytes);
      if (!ids.insert(volume.id).second) return "two services have the volume " + volume.id;
      if (!volume.id.starts_with(space + "." + service.name_in_volumes() + "."))
        return service.name + " would not recognize its volume " + volume.id;
    }
  }
  std::erase_if(state.services,
                [](const Service& one) { return one.removed && one.volumes.empty(); });
  state = stored_in(services::kStateEncoding, state);
  return "";
}

// 0.3.0 stored a folder only in the task of its service, and gave similar names to several sources.
bool ComposeWorld::is_untraceable(const Entry& entry, const DrawnService& service) const {
  return unnamed_.contains(entry.folder) &&
         (!known_.contains(entry.folder) ||
          (entry.folder.second.starts_with("a-b") && entry.service != service.id));
}

std::string ComposeWorld::audit(const std::string& space, const DrawnProject& project,
                                const DrawnService& service, const DrawnMount& mount) {
  const State& state = states[space];
  const auto place = place_at(*state.find(service.name), mount.target);
  for (std::uint32_t index = 0; index < static_cast<std::uint32_t>(service.replicas); ++index) {
    const std::string what = service.name + "." + std::to_string(index) + " at " + mount.target;
    const Identity identity{space, project.name, mount.source, index};
    auto entry = ledger_.find(identity);
    // Nothing tells the source of a volume that 0.3.0 made without folders for another service.
    if (entry != ledger_.end() && entry->second.service != service.id &&
        entry->second.folder.second.empty() && unnamed_.contains(entry->second.folder)) {
      ledger_.erase(entry);
      entry = ledger_.end();
    }
    const bool had_data =
        entry != ledger_.end() && (index == 0 || entry->second.service == service.id);
    if (!place) return had_data ? what + " has lost the data of " + mount.source : "";
    const bool is_own = place->owner == service.name;
    const Service* const owner = state.find(place->owner);
    if (owner == nullptr || owner->volumes.empty()) return what + " has no volume";
    const Folder folder{owner->volumes.at(is_own ? index : 0).mark, place->folder};
    if (had_data && entry->second.folder != folder && is_untraceable(entry->second, service)) {
      contents_.erase(entry->second.folder);
      ledger_.erase(entry);
    } else if (had_data && entry->second.folder != folder) {
      return what + " shows other data than " + mount.source + " had";
    }
    // A service that was down and returns under the owner's name looks like more replicas of that.
    // A replica that has only read the data may get a volume of its own once it writes.
    if (const auto shown = shared_.find({identity, service.id}); shown != shared_.end()) {
      const auto [earlier, earlier_owner, was_read_only] = shown->second;
      shared_.erase(shown);
      if (earlier != folder && earlier_owner != service.name && (mount.read_only || !was_read_only))
        return what + " no longer shows the data that it shared with the first instance";
    }
    if (index > 0 && !is_own) {
      shared_[{identity, service.id}] = {folder, place->owner, mount.read_only};
      continue;
    }
    // 0.3.0 has stored no sources and no project, so the first file that matches takes such a
    // folder.
    if (const auto old = contents_.find(folder);
        old != contents_.end() && old->second != identity && unnamed_.contains(folder) &&
        !state.find(service.name)->project.empty()) {
      for (std::uint32_t each = 0; each < 2; ++each)
        ledger_.erase({space, std::get<1>(old->second), std::get<2>(old->second), each});
      contents_.erase(old);
    }
    if (state.find(service.name)->project.empty()) {
      unnamed_.insert(folder);
    } else if (index == 0) {
      unnamed_.erase(folder);
    }
    if (contents_.emplace(folder, identity).first->second != identity)
      return what + " shows data of another source or project than " + mount.source;
    ledger_.emplace(identity, Entry{folder, service.id});
  }
  return "";
}

ComposeWorld::Outcome ComposeWorld::up(const DrawnProject& project, const Deployment& how) {
  const auto conversion = converted(project, how);
  if (!conversion) return {conversion.error().message};
  for (const std::string& obstacle : conversion->problems) {
    if (!conversion->exemptions.contains(obstacle)) return {obstacle};
  }
  const auto stack = parse_stack({.text = conversion->text, .overrides = how.overrides});
  if (!stack) return {stack.error().message};
  State& state = states[stack->space];
  State next = state;
  if (const auto done = services::make_change({.stack = *stack}, next); !done)
    return {done.error().message};
  for (const auto& [obstacle, cure] : conversion->exemptions) {
    if (!place_at(*next.find(cure.service), cure.target)) return {obstacle};
  }
  Outcome outcome{.left_behind = services::plan_data(*stack, state)->unused_data_warnings};
  known_.clear();
  for (const auto& [place, source] : services::catalog_of(state)) {
    for (const services::DataVolume& volume : state.find(place.owner)->volumes)
      known_.emplace(volume.mark, place.folder);
  }
  for (const Service& service : state.services) {
    if (!service.removed && next.find(service.name)->target.number != service.target.number)
      outcome.restarted.push_back(service.name);
  }
  state = std::move(next);
  outcome.violation = settle(stack->space);
  std::erase_if(shared_, [&](const auto& one) {
    const auto& [space, name, source, index] = one.first.first;
    const auto service = std::ranges::find(project.services, one.first.second, &DrawnService::id);
    return space == stack->space && name == project.name &&
           (service == project.services.end() || std::cmp_less_equal(service->replicas, index) ||
            std::ranges::count(service->mounts, source, &DrawnMount::source) == 0);
  });
  for (const DrawnService& service : project.services) {
    for (const DrawnMount& mount : service.mounts) {
      // The conversion of 0.3.0 leaves out a volume to which no service writes.
      if (how.is_released && mount.read_only && !place_at(*state.find(service.name), mount.target))
        continue;
      if (outcome.violation.empty())
        outcome.violation = audit(stack->space, project, service, mount);
    }
  }
  return outcome;
}

void ComposeWorld::change(const DrawnProject& project, const Deployment& how,
                          services::Change::Kind kind, const std::string& service) {
  services::Change change{.kind = kind};
  if (!service.empty()) change.subjects.push_back({.name = service});
  const std::string space = space_of(project, how);
  if (services::make_change(change, states[space])) static_cast<void>(settle(space));
}

void ComposeWorld::store_as_released() {
  for (auto& [space, state] : states) state = stored_in(services::kCopiesEncoding, state);
}

bool ComposeWorld::has_data(const DrawnProject& project, const Deployment& how,
                            const std::string& source) const {
  return ledger_.contains({space_of(project, how), project.name, source, 0});
}

}  // namespace meseta::convert
