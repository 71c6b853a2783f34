#include "planning/import/slurm_values.hpp"

#include <algorithm>
#include <cctype>
#include <utility>

#include "engine/resources/quantity.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/traces/table.hpp"

namespace meseta::cli {

namespace {

constexpr std::size_t kSlurmHostBytesMax = 255;

struct SlurmRange {
  std::uint64_t first;
  std::uint64_t last;
  std::size_t digits;
};

std::optional<SlurmRange> slurm_range(std::string_view text) {
  const std::size_t dash = text.find('-');
  const std::string_view low = text.substr(0, dash);
  const auto first = read_number(low);
  const auto last = dash == std::string_view::npos ? first : read_number(text.substr(dash + 1));
  if (!first || !last || *last < *first || *last > UINT32_MAX) return std::nullopt;
  return SlurmRange{*first, *last, low.size()};
}

// Adds `prefix` and each expansion of `rest`. False: invalid, or too many.
bool add_slurm_hosts(const std::string& prefix, std::string_view rest,
                     std::vector<std::string>& hosts) {
  const std::size_t open = rest.find('[');
  const std::size_t close = rest.find(']');
  const std::string head = prefix + std::string(rest.substr(0, open));
  if (head.size() > kSlurmHostBytesMax || hosts.size() >= kSlurmListMax) return false;
  if (open == std::string_view::npos) {
    hosts.push_back(head);
    return close == std::string_view::npos;
  }
  if (close == std::string_view::npos || close < open) return false;
  const std::vector<std::string> items = slurm_items(rest.substr(open + 1, close - open - 1));
  for (const std::string& item : items) {
    const auto range = slurm_range(item);
    if (!range) return false;
    for (std::uint64_t number = range->first; number <= range->last; ++number) {
      std::string digits = std::to_string(number);
      digits.insert(0, range->digits - std::min(range->digits, digits.size()), '0');
      if (!add_slurm_hosts(head + digits, rest.substr(close + 1), hosts)) return false;
    }
  }
  return !items.empty();
}

// A generic resource: `gpu`, `gpu:2`, `gpu:a100` or `gpu:a100:2`.
struct SlurmDevice {
  std::string name;
  std::string model;
  std::int64_t count = 1;
};

SlurmDevice slurm_device(std::string text) {
  if (text.starts_with("gres/") || text.starts_with("gres:")) text.erase(0, 5);
  std::replace(text.begin(), text.end(), '=', ':');
  SlurmDevice device;
  const std::size_t last = text.rfind(':');
  if (const auto count = slurm_count(text.substr(last + 1)); count && last != std::string::npos) {
    device.count = *count;
    text.erase(last);
  }
  const std::size_t first = text.find(':');
  device.name = text.substr(0, first);
  if (first != std::string::npos) device.model = text.substr(first + 1);
  if (device.model == "(null)") device.model.clear();
  return device;
}

void add_generic(const SlurmDevice& device, bool in_sums, SlurmResources& to) {
  // Licenses belong to no node, and the next two are parts of GPUs. What is no count, such as `4G`,
  // ends the model.
  const char last = device.model.size() < 2 ? ' ' : device.model.back();
  const bool is_count = device.name.find('/') == std::string::npos && device.name != "mps" &&
                        device.name != "shard" && SeenAmounts().find(device.name) == nullptr &&
                        device.model.find("no_consume") == std::string::npos &&
                        std::string_view("KMGTP").find(last) == std::string_view::npos;
  if (!is_count || !device.model.empty()) to.other = device.name;
  if (!is_count || device.count == 0) return;
  std::int64_t& milli = to.amounts.others[device.name];
  milli = in_sums ? std::max(milli, device.count * 1000)
                  : std::min(milli + device.count * 1000, kSeenMilliMax);
}

}  // namespace

std::vector<std::string> slurm_items(std::string_view text) {
  std::vector<std::string> items;
  int depth = 0;
  std::size_t begin = 0;
  for (std::size_t at = 0; at <= text.size(); ++at) {
    const char c = at < text.size() ? text[at] : ',';
    depth += static_cast<int>(c == '[' || c == '(') - static_cast<int>(c == ']' || c == ')');
    if (at < text.size() && (c != ',' || depth > 0)) continue;
    const std::string_view item = trimmed(text.substr(begin, at - begin));
    if (!item.empty() && item != "(null)" && !same_word(item, "n/a")) items.emplace_back(item);
    begin = at + 1;
  }
  return items;
}

std::optional<std::vector<std::string>> slurm_hosts(std::string_view text) {
  std::vector<std::string> hosts;
  for (const std::string& item : slurm_items(text)) {
    if (!add_slurm_hosts("", item, hosts)) return std::nullopt;
  }
  return hosts;
}

std::optional<std::uint32_t> slurm_array_size(std::string_view text) {
  std::uint64_t size = 0;
  for (const std::string& item : slurm_items(text.substr(0, text.find('%')))) {
    const std::size_t colon = item.find(':');
    const auto range = slurm_range(item.substr(0, colon));
    const auto step = read_number(colon == std::string::npos ? "1" : item.substr(colon + 1));
    if (!range || step.value_or(0) == 0) return std::nullopt;
    size += (range->last - range->first) / step.value_or(1) + 1;
  }
  if (size == 0 || size > kSlurmListMax) return std::nullopt;
  return static_cast<std::uint32_t>(size);
}

std::optional<std::int64_t> slurm_memory(std::string_view text) {
  if (text.empty()) return std::nullopt;
  const auto last = static_cast<char>(std::toupper(static_cast<unsigned char>(text.back())));
  std::size_t unit = std::string_view("KMGTP").find(last);
  if (unit != std::string_view::npos) text.remove_suffix(1);
  // Slurm writes whole MiB. `256.000` is from a spreadsheet, and can mean two numbers.
  if (unit == std::string_view::npos && text.size() > 4 && text[text.size() - 4] == '.')
    return std::nullopt;
  const auto number = parse_quantity(text);
  if (!number) return std::nullopt;
  std::int64_t milli = unit == 0 ? number->milli / 1024 : number->milli;
  for (; unit != std::string_view::npos && unit > 1 && milli <= kSeenMilliMax; --unit)
    milli *= 1024;
  return milli <= kSeenMilliMax ? std::optional(milli) : std::nullopt;
}

std::optional<std::int64_t> slurm_count(std::string_view text) {
  const auto number = read_number(text);
  if (!number || *number > kSeenMilliMax / 1000) return std::nullopt;
  return static_cast<std::int64_t>(*number);
}

std::optional<std::int64_t> slurm_seconds(std::string_view text) {
  std::int64_t seconds = 0;
  for (const std::int64_t unit : {1, 60, 3600, 86'400}) {
    const std::size_t mark = text.find_last_of(":-");
    const auto part = slurm_count(text.substr(mark + 1));
    if (!part) return std::nullopt;
    seconds += *part * unit;
    if (mark == std::string_view::npos) return seconds;
    text = text.substr(0, mark);
  }
  return std::nullopt;
}

void SlurmResources::complete_gpus(const SlurmResources& each, std::int64_t times) {
  const std::int64_t factor = std::clamp<std::int64_t>(times, 1, kSlurmListMax);
  if (amounts.gpus == 0) amounts.gpus = std::min(each.amounts.gpus * factor, kSeenMilliMax);
  for (const auto& [name, milli] : each.amounts.others)
    amounts.others.try_emplace(name, std::min(milli * factor, kSeenMilliMax));
  if (gpu_models.empty()) gpu_models = each.gpu_models;
  if (other.empty()) other = each.other;
}

std::optional<SlurmResources> slurm_resources(std::string_view text) {
  SlurmResources found;
  std::optional<std::int64_t> all_gpus;  // `gres/gpu=4` includes `gres/gpu:a100=4`.
  for (std::string item : slurm_items(text)) {
    const std::size_t note = item.ends_with(')') ? item.rfind('(') : std::string::npos;
    if (note != std::string::npos && item.compare(note, 5, "(CNT:") == 0) {
      item.erase(note, 4).pop_back();  // `gpu(CNT:2)` is `gpu:2`.
    } else if (note != std::string::npos) {
      item.erase(note);
    }
    const std::size_t equals = item.find('=');
    const std::string key = item.substr(0, equals);
    const std::string value = item.substr(equals + 1);
    if (key == "cpu" || key == "node" || key == "mem") {
      const auto amount = key == "mem" ? slurm_memory(value) : slurm_count(value);
      if (!amount) return std::nullopt;
      if (key == "cpu") found.amounts.cpus = *amount * 1000;
      if (key == "mem") found.amounts.mem = *amount;
      if (key == "node") found.nodes = *amount;
      continue;
    }
    const SlurmDevice device = slurm_device(item);
    if (device.name != "gpu") {
      if (key != "billing" && key != "energy")
        add_generic(device, equals != std::string::npos, found);
    } else if (equals != std::string::npos && device.model.empty()) {
      all_gpus = device.count * 1000;
    } else {
      found.amounts.gpus = std::min(found.amounts.gpus + device.count * 1000, kSeenMilliMax);
      if (!device.model.empty()) found.gpu_models.push_back(device.model);
    }
  }
  found.amounts.gpus = all_gpus.value_or(found.amounts.gpus);
  return found;
}

}  // namespace meseta::cli
