#include "model/reader/reduction.hpp"

#include <algorithm>
#include <charconv>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/scenario/forms.hpp"

namespace meseta {

namespace {

std::optional<std::uint64_t> as_number(const std::string& text) {
  std::uint64_t value = 0;
  const char* const end = text.data() + text.size();
  const auto [stopped, error] = std::from_chars(text.data(), end, value);
  if (error != std::errc() || stopped != end) return std::nullopt;
  return value;
}

constexpr std::int64_t kSecond = 1'000'000'000;
constexpr std::int64_t kMillisecond = 1'000'000;

// Formats a duration, rounded down to whole seconds or milliseconds so that it is easy to read.
std::string rounded(std::int64_t ns) {
  const std::int64_t unit = ns >= kSecond ? kSecond : kMillisecond;
  return print_duration(ns / unit * unit);
}

// Returns smaller values to try in place of the number or duration in `node`, with the smallest
// value first.
std::vector<std::string> smaller_values(const YamlNode& node) {
  if (node.quoted) return {};
  if (const auto number = as_number(node.text)) {
    if (*number < 2) return {};
    return {"1", std::to_string(*number / 2), std::to_string(*number - 1)};
  }
  const auto duration = parse_duration(node.text);
  if (!duration || *duration < 10 * kMillisecond) return {};
  return {rounded(*duration / 10), rounded(*duration / 2)};
}

class Reducer {
 public:
  Reducer(YamlNode& root, const StillDoes& still_does, const std::function<bool()>& stop)
      : root_(root), still_reproduces_(still_does), stop_(stop) {}

  void run() {
    do {
      changed_ = false;
      drop_parts(root_);
      shrink_values(root_);
    } while (changed_ && !stop_());
  }

 private:
  // Applies `change` to `node`, and returns true if the scenario still has the effect. Otherwise
  // undoes the change and returns false.
  template <class Change>
  bool try_change(YamlNode& node, Change change) {
    if (stop_()) return false;
    YamlNode before = node;
    change(node);
    if (still_reproduces_(root_)) return changed_ = true;
    node = std::move(before);
    return false;
  }

  // Tries to remove the node's items or entries in chunks: first half of them at a time, then a
  // quarter, and so on down to single elements.
  template <class Parts>
  void drop_chunks(YamlNode& node, Parts parts) {
    for (std::size_t chunk = std::max<std::size_t>((node.*parts).size() / 2, 1); chunk > 0;
         chunk /= 2) {
      for (std::size_t first = 0; first < (node.*parts).size() && !stop_();) {
        const bool dropped = try_change(node, [&](YamlNode& changed) {
          auto& list = changed.*parts;
          const auto begin = list.begin() + static_cast<std::ptrdiff_t>(first);
          list.erase(begin,
                     begin + static_cast<std::ptrdiff_t>(std::min(chunk, list.size() - first)));
        });
        if (!dropped) first += chunk;
      }
    }
  }

  void drop_parts(YamlNode& node) {
    drop_chunks(node, &YamlNode::items);
    drop_chunks(node, &YamlNode::entries);
    for (YamlNode& item : node.items) drop_parts(item);
    for (YamlEntry& entry : node.entries) drop_parts(entry.value);
  }

  void shrink_values(YamlNode& node) {
    for (YamlNode& item : node.items) shrink_values(item);
    for (YamlEntry& entry : node.entries) shrink_values(entry.value);
    if (node.kind != YamlNode::Kind::Scalar) return;
    for (bool shrunk = true; shrunk && !stop_();) {
      shrunk = false;
      for (const std::string& text : smaller_values(node)) {
        shrunk = try_change(node, [&](YamlNode& changed) { changed.text = text; });
        if (shrunk) break;
      }
    }
  }

  YamlNode& root_;
  const StillDoes& still_reproduces_;
  const std::function<bool()>& stop_;
  bool changed_ = false;
};

}  // namespace

void reduce(YamlNode& root, const StillDoes& still_does, const std::function<bool()>& stop) {
  Reducer(root, still_does, stop).run();
}

}  // namespace meseta
