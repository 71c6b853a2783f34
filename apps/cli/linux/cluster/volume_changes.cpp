// This file implements `meseta volumes create`, `resize` and `destroy`.
//
// A persistent volume consists of reserved disk space. If the role has too little reserved space,
// the commands reserve more and give that reservation a label with the volume's name. They release
// only reservations that have this label.
#include "cli/linux/cluster/agent_resources.hpp"
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/held_data.hpp"
#include "cli/linux/cluster/loss_guard.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "cli/linux/cluster/volumes.hpp"
#include "cli/linux/options/option_flags.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/bare.hpp"
#include "engine/resources/compact_json.hpp"
#include "engine/resources/json_form.hpp"

namespace meseta::cli {

namespace {

constexpr std::uint64_t kVolumeBytesMax = 512ULL << 40U;

std::vector<Label> labels_for_volume(const std::string& id) {
  return {{Text("meseta.volume"), Text(id)}};
}

bool is_reserved_for_volume(const Resource& disk, const std::string& id) {
  return disk.reserved() && disk.reservations->back().labels == labels_for_volume(id);
}

std::string volume_size_text(Quantity megabytes) {
  return readable_amount("disk", static_cast<double>(megabytes.milli) / 1'000);
}

Result<Quantity> volume_size(const Flags& flags) {
  const auto text = flags.get("size");
  if (!text) return refuse("missing size; expected for example --size 10GB");
  constexpr std::uint64_t kMegabyte = 1U << 20U;
  const auto bytes = parse_bytes(*text, kVolumeBytesMax);
  if (!bytes || *bytes == 0 || *bytes % kMegabyte != 0) {
    return invalid_value("--size", *text,
                         "a whole number of MB, GB or TB up to 512TB, such as 10GB");
  }
  return Quantity{static_cast<std::int64_t>(*bytes / kMegabyte * 1'000)};
}

// Returns the JSON object for one resource, without the array brackets that to_json() puts around
// it.
std::string entry_json(const Resource& entry) {
  const std::string list = to_json(Resources(entry));
  return list.substr(1, list.size() - 2);
}

// DiskCalls makes the operator API calls that change the reservations and volumes of one agent.
struct DiskCalls {
  MasterQuery& master;
  const KnownAgent& agent;

  [[nodiscard]] Result<void> change(
      const std::string& type, std::vector<std::pair<std::string, std::string>> arguments) const {
    arguments.emplace_back("agent_id", agent.id_json());
    return master.change(type, json_object(arguments), Repeat::Never);
  }

  [[nodiscard]] Result<void> unreserve(const Resource& disk) const {
    return master.change("UNRESERVE_RESOURCES", reservation_json(agent, Resources(disk)),
                         Repeat::Never);
  }

  // Reserves `disk` and then runs `step`. If `step` fails, the reservation is undone.
  [[nodiscard]] Result<void> with_reserved(const Resource& disk,
                                           const std::function<Result<void>()>& step) const {
    TRY(master.change("RESERVE_RESOURCES", reservation_json(agent, Resources(disk)),
                      Repeat::Never));
    auto done = step();
    if (!done) static_cast<void>(unreserve(disk));
    return done;
  }

  // Unreserves `disk` if it was reserved specifically for the volume `id`. `report` describes the
  // change that the caller has just made. It is returned as the line to print, or included in the
  // error.
  [[nodiscard]] Result<std::string> release_reservation(const Resource& disk, const std::string& id,
                                                        const std::string& report) const {
    const Result<void> freed = is_reserved_for_volume(disk, id) ? unreserve(disk) : Result<void>();
    if (!freed) return refuse(report + ", but its disk stays reserved: " + freed.error().message);
    return report_line(report);
  }
};

struct NewVolume {
  std::string id;
  std::string role;
  // The root path of the disk for the volume, or empty for the agent's default disk.
  std::string root;
  Quantity size;

  // Returns true if the volume can be created on `disk`. A reservation with other labels is not
  // used, because frameworks use labels to mark what they have reserved for themselves.
  [[nodiscard]] bool can_use(const Resource& disk) const {
    if (!disk.name.is(KnownName::Disk) || disk.revocable || disk.persistent_volume()) return false;
    if (disk.disk ? root.empty() || disk.disk->root.view() != root : !root.empty()) return false;
    return !disk.reserved() || (disk.role() == role && (disk.reservations->back().labels.empty() ||
                                                        is_reserved_for_volume(disk, id)));
  }
};

// Chooses the agent and the disk for a new volume. Among the disks that are large enough, it
// prefers disks that the role has already reserved, and then the disk with the most free space.
Result<std::pair<KnownAgent, Resource>> place_for(const NewVolume& wanted,
                                                  const std::vector<KnownAgent>& agents) {
  const auto rank = [&](const Resource& disk) {
    return std::tuple(disk.scalar >= wanted.size, disk.scalar >= wanted.size && disk.reserved(),
                      disk.scalar);
  };
  std::optional<std::pair<KnownAgent, Resource>> best;
  for (const KnownAgent& agent : agents) {
    if (state_of_agent(agent.entry) != "active") continue;
    const auto unused = unused_on(agent.entry);
    TRY(unused);
    for (const Resource& disk : unused->list()) {
      if (wanted.can_use(disk) && (!best || rank(disk) > rank(best->second))) best = {agent, disk};
    }
  }
  if (best && best->second.scalar >= wanted.size) return *best;
  return refuse("no active agent has " + volume_size_text(wanted.size) + " of unused disk" +
                (wanted.root.empty() ? "" : " at " + wanted.root) + " for the role " + wanted.role +
                (best ? "; the most available is " + volume_size_text(best->second.scalar) +
                            " on " + best->first.hostname
                      : "; see `meseta agents`"));
}

Result<std::string> create_volume(MasterQuery& master, const Flags& flags) {
  const auto role = reserving_role(flags);
  TRY(role);
  const auto size = volume_size(flags);
  TRY(size);
  const std::string& id = flags.argument();
  TRY(validate_disk({.persistence_id = Text(id), .container_path = Text(id)}));
  if (id.find(':') != std::string::npos)
    return refuse("'" + id + "': expected a name without a colon");
  const auto agents = chosen_agents(master, flags);
  TRY(agents);
  const auto same = volumes_named(agents->present, id, *role);
  TRY(same);
  if (!same->empty()) return refuse("the " + same->front().title() + " already exists");
  // Refuse while the volumes of some agents are unknown. One of these agents could hold a volume
  // with this name, and a script would then continue with an empty volume instead of its data.
  if (agents->absent > 0)
    return refuse(agents->absent_text() + "; wait, or choose an active agent with --agent");
  const auto place = place_for({id, *role, flags.get("disk").value_or(""), *size}, agents->present);
  TRY(place);

  Resource disk = place->second;
  if (disk.divisible()) disk.scalar = *size;
  const Text principal(master.principal());
  if (!disk.reserved()) {
    disk.reservations = make_ref(ReservationStack{
        {ReservationType::Dynamic, Text(*role), principal, labels_for_volume(id)}});
  }
  Disk about = disk.disk ? *disk.disk : Disk();
  about.persistence_id = about.container_path = Text(id);
  about.persistence_principal = principal;
  KnownVolume volume{place->first, disk};
  volume.resource.disk = make_ref(std::move(about));
  volume.resource.shared = flags.has("shared");
  TRY(check_name_on_disks(master, agents->present, volume));
  const DiskCalls calls{master, volume.agent};
  const auto create = [&] {
    return calls.change("CREATE_VOLUMES", {{"volumes", to_json(Resources(volume.resource))}});
  };
  TRY(place->second.reserved() ? create() : calls.with_reserved(disk, create));
  return report_line("Created the " + volume.title() + " with " + volume_size_text(disk.scalar));
}

Result<KnownVolume> unused_volume(MasterQuery& master, const Flags& flags) {
  auto volume = find_volume(master, flags, flags.argument());
  if (volume && volume->in_use)
    return refuse("a task is using the " + volume->title() + "; stop the task first");
  return volume;
}

Result<void> grow_volume(const DiskCalls& calls, const KnownVolume& volume,
                         const Resource& addition) {
  const auto unused = unused_on(volume.agent.entry);
  TRY(unused);
  const auto grow = [&] {
    return calls.change("GROW_VOLUME", {{"volume", entry_json(volume.resource)},
                                        {"addition", entry_json(addition)}});
  };
  const Resources more(addition);
  if (unused->contains(more)) return grow();
  const bool reserves = is_reserved_for_volume(addition, volume.id());
  if (reserves && unused->contains(more.pop_reservation()))
    return calls.with_reserved(addition, grow);
  return refuse(volume.agent.hostname + " does not have " + volume_size_text(addition.scalar) +
                " of unused disk" +
                (reserves ? "" : " in the volume's reservation; see `meseta reservations`"));
}

Result<std::string> resize_volume(MasterQuery& master, const Flags& flags) {
  const auto size = volume_size(flags);
  TRY(size);
  const auto volume = unused_volume(master, flags);
  TRY(volume);
  const std::string report = "The " + volume->title() + " has " + volume_size_text(*size);
  const Quantity before = volume->resource.scalar;
  if (*size == before) return report_line(report);
  Resource difference = without_volume(volume->resource);
  if (volume->resource.shared) return refuse("a shared volume cannot be resized");
  if (!difference.divisible()) return refuse("a volume on a MOUNT disk cannot be resized");
  difference.scalar = *size > before ? *size - before : before - *size;
  const DiskCalls calls{master, volume->agent};
  if (*size > before) {
    TRY(grow_volume(calls, *volume, difference));
    return report_line(report);
  }
  TRY(calls.change("SHRINK_VOLUME",
                   {{"volume", entry_json(volume->resource)},
                    {"subtract", json_object({{"value", to_string(difference.scalar)}})}}));
  return calls.release_reservation(difference, volume->id(), report);
}

Result<std::string> destroy_volume(MasterQuery& master, const Flags& flags) {
  const auto volume = unused_volume(master, flags);
  TRY(volume);
  Loss loss{.action = "Destroy the " + volume->title() + ", with all its data",
            .consequence = "permanently deletes"};
  for (const HeldData& one : data_on(master, volume->agent).value_or(std::vector<HeldData>())) {
    if (one.volume.id == volume->id())
      (one.service.empty() ? loss.other_items : loss.data).push_back(one.line());
  }
  TRY(guard_loss("volumes destroy", flags, loss));
  const DiskCalls calls{master, volume->agent};
  TRY(calls.change("DESTROY_VOLUMES", {{"volumes", to_json(Resources(volume->resource))}}));
  return calls.release_reservation(without_volume(volume->resource), volume->id(),
                                   "Destroyed the " + volume->title());
}

}  // namespace

std::vector<Command> volume_change_commands() {
  const auto role = [](const char* default_value) {
    return Flag{
        .name = "role", .value = "ROLE", .help = "Role of the volume.", .standard = default_value};
  };
  const auto agent = [](const char* default_value) {
    return Flag{.name = "agent",
                .value = "AGENT",
                .help = "Id or hostname of the volume's agent.",
                .standard = default_value};
  };
  const Flag size{.name = "size",
                  .value = std::string(kBytes),
                  .help = "Size of the volume.",
                  .range = "1MB to 512TB"};
  const char* const only = "inferred if only one volume has this name";
  return {
      command_of<create_volume>(
          {.command = "volumes create",
           .argument = "NAME",
           .summary = "Create a persistent volume.",
           .about = "The volume uses disk space that is already reserved for the role, or else the "
                    "command reserves the space. A volume on a MOUNT disk gets the whole disk.",
           .flags = {role(""),
                     size,
                     agent("an active agent with enough unused disk"),
                     {.name = "disk",
                      .value = "ROOT",
                      .help = "Root of a PATH or MOUNT disk, as in the agent's --resources.",
                      .standard = "the disk of the agent's --work-dir"},
                     {.name = "shared", .help = "Let several tasks use the volume at once."}}}),
      command_of<resize_volume>(
          {.command = "volumes resize",
           .argument = "NAME",
           .summary = "Grow or shrink a persistent volume that no task uses.",
           .about = "The data is not changed. The volume must not be shared or on a MOUNT disk.",
           .flags = {size, role(only), agent(only)}}),
      command_of<destroy_volume>(
          {.command = "volumes destroy",
           .argument = "NAME",
           .summary = "Remove a persistent volume that no task uses, with its data.",
           .about = "The command asks for confirmation first. A reservation that `volumes create` "
                    "made for the volume is undone.",
           .flags = {role(only), agent(only), yes_flag("volumes destroy")}})};
}

}  // namespace meseta::cli
