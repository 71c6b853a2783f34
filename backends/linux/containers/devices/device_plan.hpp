// DevicePlan is the part of a container's plan that is about GPUs: ContainerPlan::devices.
//
// It is complete in itself, so a container keeps its cards whatever happens to the CDI files.
//
// Part of meseta-init and meseta-docker: standard library only.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace meseta {

struct DeviceNumber {
  bool block = false;
  std::uint32_t major = 0;
  std::uint32_t minor = 0;
  friend auto operator<=>(const DeviceNumber&, const DeviceNumber&) = default;
};

struct DeviceNode {
  static constexpr std::uint32_t kOfTask = ~0U;

  DeviceNumber number;
  std::string access = "rwm";  // As cgroups write it.
  std::string source;          // On the host.
  std::string target;          // In the container.
  std::uint32_t mode = 0666;
  std::uint32_t uid = kOfTask;
  std::uint32_t gid = kOfTask;
  friend bool operator==(const DeviceNode&, const DeviceNode&) = default;
};

// What the Container Device Interface changes in a container.
struct DeviceEdits {
  struct Mount {
    std::string source;
    std::string target;
    std::uint32_t attributes = 0;  // MOUNT_ATTR_*.
    friend bool operator==(const Mount&, const Mount&) = default;
  };
  // Of the stage `createContainer`.
  struct Hook {
    std::string program;
    std::vector<std::string> arguments;  // The first is the program's name.
    std::vector<std::string> variables;
    std::uint32_t timeout_seconds = 60;
    friend bool operator==(const Hook&, const Hook&) = default;
  };

  std::vector<DeviceNode> nodes;
  std::vector<Mount> mounts;
  std::vector<Hook> hooks;
  std::vector<std::string> variables;  // `NAME=value`.
  std::vector<std::uint32_t> groups;
  std::vector<std::string> others;  // Names each edit that only an engine with CDI can apply.
};

// Which devices a cgroup may use, beside the harmless ones.
struct DeviceRules {
  std::vector<DeviceNumber> guarded;  // Closed, unless they are granted.
  std::vector<DeviceNode> granted;
  bool others_closed = false;
};

struct DevicePlan {
  struct Card {
    std::uint32_t number = 0;  // As in Cards.
    std::string name;          // Such as `nvidia.com/gpu=0`.
    std::string file;
    std::vector<DeviceNode> nodes;  // Including the nodes shared with other cards.
  };

  DeviceEdits edits;
  std::vector<Card> cards;  // That the container has or, with a `cgroup`, can get.
  std::string cgroup;       // Empty: the cards cannot change.
  std::uint32_t cgroup_version = 1;
  DeviceRules rules;  // Of the container without cards.
};

// The fields in a fixed order, each followed by a zero byte. A list begins with its size. New
// fields go to the end, where older programs ignore them.
[[nodiscard]] std::string to_text(DevicePlan plan);
[[nodiscard]] std::optional<DevicePlan> parse_device_plan(std::string_view text);

}  // namespace meseta
