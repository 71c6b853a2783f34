#include "model/traces/slurm_words.hpp"

#include <algorithm>
#include <cctype>

#include "engine/resources/quantity.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/traces/table.hpp"

namespace meseta {

namespace {

constexpr std::int64_t kSlurmMilliMax = 1'000'000'000'000;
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

// Appends to `hosts` each expansion of the pattern `rest`, with `prefix` in front of it. Returns
// false if the pattern is invalid or there are too many hosts.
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
  // Slurm writes whole MiB, so a text such as `256.000` comes from a spreadsheet. Refuse it,
  // because it could mean 256 or 256000.
  if (unit == std::string_view::npos && text.size() > 4 && text[text.size() - 4] == '.')
    return std::nullopt;
  const auto number = parse_quantity(text);
  if (!number) return std::nullopt;
  std::int64_t milli = unit == 0 ? number->milli / 1024 : number->milli;
  for (; unit != std::string_view::npos && unit > 1 && milli <= kSlurmMilliMax; --unit)
    milli *= 1024;
  return milli <= kSlurmMilliMax ? std::optional(milli) : std::nullopt;
}

std::optional<std::int64_t> slurm_count(std::string_view text) {
  const auto number = read_number(text);
  if (!number || *number > kSlurmMilliMax / 1000) return std::nullopt;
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

}  // namespace meseta
