// DevicePlan is the part of a container's plan that describes its GPUs. It is stored in
// ContainerPlan::devices.
//
// A DevicePlan is self-contained, so a container keeps its cards even if the CDI files change.
//
// This file is part of meseta-init and meseta-docker, so it uses only the standard library.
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
  static constexpr std::uint32_t kTaskOwner = ~0U;

  DeviceNumber number;
  // The allowed access in the notation of cgroups: read, write and mknod.
  std::string access = "rwm";
  std::string source;  // The path of the device node on the host.
  std::string target;  // The path of the device node in the container.
  std::uint32_t mode = 0666;
  std::uint32_t uid = kTaskOwner;
  std::uint32_t gid = kTaskOwner;
  friend bool operator==(const DeviceNode&, const DeviceNode&) = default;
};

// DeviceEdits are the changes that the Container Device Interface (CDI) makes to a container for a
// device.
struct DeviceEdits {
  struct Mount {
    std::string source;
    std::string target;
    std::uint32_t attributes = 0;  // The mount's MOUNT_ATTR_* flags.
    friend bool operator==(const Mount&, const Mount&) = default;
  };
  // Hook is a program that runs at the CDI stage `createContainer`.
  struct Hook {
    std::string program;
    // The program's arguments. The first is the program's name.
    std::vector<std::string> arguments;
    std::vector<std::string> variables;
    std::uint32_t timeout_seconds = 60;
    friend bool operator==(const Hook&, const Hook&) = default;
  };

  std::vector<DeviceNode> nodes;
  std::vector<Mount> mounts;
  std::vector<Hook> hooks;
  std::vector<std::string> variables;  // The environment variables to set, each as `NAME=value`.
  std::vector<std::uint32_t> groups;
  // A description of each further edit, which only a container engine with CDI support can apply.
  std::vector<std::string> engine_only_edits;
};

// DeviceRules say which devices a cgroup may use. Harmless devices such as /dev/null are always
// allowed.
struct DeviceRules {
  // The devices that may not be used unless they are in `granted`.
  std::vector<DeviceNumber> guarded;
  std::vector<DeviceNode> granted;
  bool denies_others = false;
};

struct DevicePlan {
  struct Card {
    std::uint32_t number = 0;  // The card's number on its agent, as in the resource type Cards.
    std::string name;          // The card's CDI name, such as `nvidia.com/gpu=0`.
    std::string file;
    // The card's device nodes, including the nodes that it shares with other cards.
    std::vector<DeviceNode> nodes;
  };

  DeviceEdits edits;
  // The cards that the container has. If `cgroup` is set, these are all cards that the container
  // can get later.
  std::vector<Card> cards;
  // The folder of the cgroup that controls the container's devices, or empty if its cards cannot be
  // changed.
  std::string cgroup;
  std::uint32_t cgroup_version = 1;
  DeviceRules rules;  // The device rules that apply while the container has no cards.
};

// Serializes `plan`. The fields are written in a fixed order, each followed by a zero byte, and a
// list begins with its size. New fields must be added at the end, where older programs ignore them.
[[nodiscard]] std::string to_text(DevicePlan plan);
[[nodiscard]] std::optional<DevicePlan> parse_device_plan(std::string_view text);

}  // namespace meseta
