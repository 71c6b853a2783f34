#include "backends/linux/containers/devices/cdi_cards.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <system_error>
#include <utility>

#include "backends/linux/containers/devices/cdi_file.hpp"
#include "backends/linux/containers/devices/device_rules.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/cards.hpp"
#include "text/text_encoding.hpp"

namespace meseta {

namespace {

// CDI devices, ordered first by the length of their name and then by the name, so that 2 comes
// before 10.
using CdiDevices = std::map<std::pair<std::size_t, std::string>, CdiCard>;

bool has_nodes(const std::set<DeviceNumber>& all, const std::set<DeviceNumber>& some) {
  return std::includes(all.begin(), all.end(), some.begin(), some.end());
}

std::string card_index(const std::string& name) {
  return name.starts_with("gpu") || name.starts_with("mig") ? name.substr(3) : name;
}

// Returns true if the search includes CDI files of this `kind`. Kinds that begin with `management.`
// are skipped by default, because NVIDIA's tools use them to list all cards again for management
// containers.
bool is_searched(const std::string& kind, const CdiSearch& search) {
  if (!search.kind.empty()) return kind == search.kind;
  return kind.ends_with("/gpu") && !kind.starts_with("management.");
}

Result<std::set<std::string>> cdi_paths_in(const std::string& folder) {
  std::set<std::string> paths;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end;
       entry.increment(error)) {
    const std::string path = entry->path().string();
    std::error_code gone;
    const bool named = path.ends_with(".json") || path.ends_with(".yaml");
    if (named && entry->is_regular_file(gone)) paths.insert(path);
  }
  if (!error || error == std::errc::no_such_file_or_directory) return paths;
  return refuse(folder + ": " + error.message());
}

// Reads the CDI file at `path`. For a file of a kind that is not searched for, the result has no
// devices, and errors in the file are ignored.
Result<CdiFile> searched_file(const std::string& path, const CdiSearch& search) {
  std::error_code error;
  constexpr std::size_t kSpecBytesMax = 4 << 20;
  if (std::filesystem::file_size(path, error) > kSpecBytesMax && !error) {
    return refuse(path + ": expected at most " + std::to_string(kSpecBytesMax) + " bytes");
  }
  auto bytes = read_file(path);
  if (!bytes) return refuse(path + ": cannot be read");
  const std::string text = utf8_text(*std::move(bytes));
  const std::string mark = search.kind.empty() ? "/gpu" : search.kind.substr(search.kind.find('/'));
  if (text.find(mark) == std::string::npos) return CdiFile();
  const auto root = parse_yaml(text, {.file = path});
  TRY(root);
  const YamlNode* const kind = root->find("kind");
  if (kind != nullptr && !is_searched(kind->text, search)) return CdiFile();
  return read_cdi_file(*root, path);
}

Result<CdiDevices> cdi_devices_in(const std::string& folder, const CdiSearch& search,
                                  std::string& kind) {
  const auto paths = cdi_paths_in(folder);
  TRY(paths);
  CdiDevices devices;
  for (const std::string& path : *paths) {
    const auto file = searched_file(path, search);
    TRY(file);
    for (const auto& [name, edits] : file->devices) {
      if (!kind.empty() && kind != file->kind) {
        return refuse("found cards of two kinds, " + kind + " and " + file->kind +
                      "; choose one kind, as in --gpu-devices=" + kind + "=all");
      }
      kind = file->kind;
      const auto [known, fresh] =
          devices.insert({{name.size(), name}, CdiCard{{name}, path, edits, file->common}});
      if (fresh) continue;
      return refuse(path + ": device '" + name + "' is also in " + known->second.file +
                    "; remove one of them");
    }
  }
  return devices;
}

// Sets the number of each device node in `edits` from the real device, and adds the numbers to
// `numbers`. Returns an error if the CDI file has a different number. Some device numbers change at
// each boot, and an outdated number would give a task the wrong device.
Result<void> number_nodes(const std::string& file, DeviceEdits& edits,
                          std::set<DeviceNumber>& numbers) {
  // Collect all numbers before any check fails, so that tasks are denied access even to the nodes
  // of an unusable device.
  for (const DeviceNode& node : edits.nodes) {
    if (const auto real = device_at(node.source)) numbers.insert(*real);
  }
  for (DeviceNode& node : edits.nodes) {
    const auto real = device_at(node.source);
    const bool given = node.number.major != 0;
    if (!real && !given) {
      return refuse(file + ": " + node.source +
                    " is not a device; load its driver, or regenerate the file");
    }
    if (real && given && (real->major != node.number.major || real->minor != node.number.minor)) {
      return refuse(file + ": " + node.source + " is " + to_string(*real) + ", not " +
                    to_string(node.number) + "; regenerate the file");
    }
    node.number = real.value_or(node.number);
    numbers.insert(node.number);
  }
  return {};
}

bool has_all_nodes(const CdiCard& device) {
  return std::all_of(device.edits.nodes.begin(), device.edits.nodes.end(),
                     [](const DeviceNode& node) { return device_at(node.source).has_value(); });
}

// Adds the devices from earlier folders to `later`. Unless `later` is empty, a device is skipped as
// outdated if one of its nodes is missing or belongs to a device in `later`.
void add_earlier(CdiDevices earlier, CdiDevices& later) {
  std::set<std::string> taken;
  for (const auto& [name, device] : later) {
    for (const DeviceNode& node : device.edits.nodes) taken.insert(node.source);
  }
  const auto is_taken = [&](const DeviceNode& node) { return taken.contains(node.source); };
  std::erase_if(earlier, [&](const auto& one) {
    const std::vector<DeviceNode>& nodes = one.second.edits.nodes;
    return !later.empty() &&
           (!has_all_nodes(one.second) || std::any_of(nodes.begin(), nodes.end(), is_taken));
  });
  later.merge(earlier);
}

// Returns the usable devices, with devices that have the same nodes merged into one. The unusable
// devices are added to `found`.
std::vector<CdiCard> usable_devices(CdiDevices devices, CdiCards& found) {
  std::vector<CdiCard> distinct;
  std::map<std::set<DeviceNumber>, std::size_t> places;
  for (auto& entry : devices) {
    CdiCard& device = entry.second;
    auto numbered = number_nodes(device.file, device.edits, device.nodes);
    if (numbered) numbered = number_nodes(device.file, device.common, found.nodes);
    found.nodes.insert(device.nodes.begin(), device.nodes.end());
    if (device.names.front() == "all" && devices.size() > 1) continue;
    if (!numbered) {
      if (found.problem.empty()) found.problem = numbered.error().message;
      found.unusable.push_back(std::move(device));
      continue;
    }
    const auto [place, is_new] = places.try_emplace(device.nodes, distinct.size());
    if (is_new) {
      distinct.push_back(std::move(device));
    } else {
      distinct[place->second].names.push_back(device.names.front());
    }
  }
  return distinct;
}

// Returns true if `device` represents several other devices, because it is a set of cards or a card
// that is divided into parts.
bool is_aggregate(const CdiCard& device, const std::vector<CdiCard>& all) {
  int contained = 0;
  for (const CdiCard& other : all) {
    if (&other == &device) continue;
    if (other.has_name(device.names.front())) return true;
    if (has_nodes(device.nodes, other.nodes)) ++contained;
  }
  return contained > 1;
}

Result<void> check_separable(const std::vector<CdiCard>& cards) {
  std::map<DeviceNumber, int> users;
  for (const CdiCard& card : cards) {
    for (const DeviceNumber& number : card.nodes) ++users[number];
    for (const DeviceNode& node : card.common.nodes) users[node.number] += cards.size() > 1 ? 1 : 0;
  }
  for (const CdiCard& card : cards) {
    const auto own = [&](const DeviceNumber& number) { return users[number] == 1; };
    if (std::any_of(card.nodes.begin(), card.nodes.end(), own)) continue;
    return refuse(card.file + ": device '" + card.names.front() +
                  "' has no device node of its own, so it cannot be isolated from other tasks");
  }
  return {};
}

}  // namespace

bool CdiCard::has_name(const std::string& name) const {
  return std::any_of(names.begin(), names.end(), [&](const std::string& own) {
    return (card_index(own) + ":").starts_with(card_index(name) + ":");
  });
}

bool CdiCard::matches_nodes(const std::set<DeviceNumber>& earlier) const {
  return !earlier.empty() && (has_nodes(nodes, earlier) || has_nodes(earlier, nodes));
}

Result<CdiCards> find_cdi_cards(const CdiSearch& search) {
  CdiCards found;
  CdiDevices devices;
  std::string folders;
  for (const std::string& folder : search.folders) {
    auto later = cdi_devices_in(folder, search, found.kind);
    TRY(later);
    add_earlier(std::move(devices), *later);
    devices = *std::move(later);
    folders.append(folders.empty() ? "" : " or ").append(folder);
  }
  const std::vector<CdiCard> distinct = usable_devices(std::move(devices), found);
  // Limit the number of devices, because each is compared with all others. The extra quarter allows
  // for devices that only represent other devices and are not cards.
  if (distinct.size() > Cards::kCountMax + Cards::kCountMax / 4) {
    return refuse(distinct.front().file + ": expected at most " + std::to_string(Cards::kCountMax) +
                  " cards");
  }
  for (const CdiCard& device : distinct) {
    if (!is_aggregate(device, distinct)) found.cards.push_back(device);
  }
  if (found.cards.empty() && found.problem.empty()) {
    found.problem =
        "no *.json or *.yaml file in " + folders + " defines a card of the kind " +
        (search.kind.empty() ? "VENDOR/gpu" : search.kind) +
        "; run `nvidia-ctk cdi generate` or `amd-ctk cdi generate`, or set --cdi-spec-dirs";
  }
  TRY(check_separable(found.cards));
  return found;
}

}  // namespace meseta
