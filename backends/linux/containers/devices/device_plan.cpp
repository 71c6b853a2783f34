#include "backends/linux/containers/devices/device_plan.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

namespace meseta {

namespace {

// DevicePlanCodec both writes and reads the fields of a DevicePlan, so that their order is defined
// in one place.
struct DevicePlanCodec {
  void field(std::string& word) {
    if (!reads) return written.append(word).push_back('\0');
    const std::size_t end = unread.find('\0');
    good = good && end != std::string_view::npos;
    if (!good) return;
    word = unread.substr(0, end);
    unread.remove_prefix(end + 1);
  }
  void field(std::uint32_t& number) {
    std::string word = std::to_string(number);
    field(word);
    const char* const end = word.data() + word.size();
    good = good && std::from_chars(word.data(), end, number).ptr == end;
  }
  void field(bool& truth) {
    std::uint32_t number = truth ? 1 : 0;
    field(number);
    truth = number != 0;
  }
  template <class Item>
  void field(std::vector<Item>& items) {
    auto size = static_cast<std::uint32_t>(items.size());
    field(size);
    if (reads) items.resize(std::min<std::size_t>(size, unread.size() + 1));
    for (Item& item : items) field(item);
  }
  template <class... Fields>
  void fields(Fields&... all) {
    (field(all), ...);
  }

  void field(DeviceNumber& a) { fields(a.block, a.major, a.minor); }
  void field(DeviceNode& a) {
    fields(a.number, a.access, a.source, a.target, a.mode, a.uid, a.gid);
  }
  void field(DeviceEdits::Mount& a) { fields(a.source, a.target, a.attributes); }
  void field(DeviceEdits::Hook& a) {
    fields(a.program, a.arguments, a.variables, a.timeout_seconds);
  }
  void field(DeviceEdits& a) {
    fields(a.nodes, a.mounts, a.hooks, a.variables, a.groups, a.engine_only_edits);
  }
  void field(DeviceRules& a) { fields(a.guarded, a.granted, a.denies_others); }
  void field(DevicePlan::Card& a) { fields(a.number, a.name, a.file, a.nodes); }
  void field(DevicePlan& a) { fields(a.edits, a.cards, a.cgroup, a.cgroup_version, a.rules); }

  bool reads = false;
  std::string_view unread;
  std::string written;
  bool good = true;
};

}  // namespace

std::string to_text(DevicePlan plan) {
  DevicePlanCodec codec;
  codec.field(plan);
  return std::move(codec.written);
}

std::optional<DevicePlan> parse_device_plan(std::string_view text) {
  DevicePlanCodec codec{.reads = true, .unread = text};
  DevicePlan plan;
  codec.field(plan);
  if (!codec.good) return std::nullopt;
  return plan;
}

}  // namespace meseta
