// ContainerSettings are what a service with an image says about its container.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "services/task_parts.hpp"

namespace meseta::services {

struct ContainerSettings {
  // A file or a folder that travels with the service.
  struct Mount {
    std::string source;  // Until it is read.
    std::string target;
    bool secret = false;
    std::vector<NamedText> files;  // By their paths below the target. A single file has no name.

    friend bool operator==(const Mount&, const Mount&) = default;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      visit_all(v, self.source, self.target, self.secret, self.files);
    }
  };
  struct Tmpfs {
    std::string path;
    std::uint32_t megabytes = 0;  // 0: half of the machine's memory.

    friend bool operator==(const Tmpfs&, const Tmpfs&) = default;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      visit_all(v, self.path, self.megabytes);
    }
  };
  struct Rlimit {
    std::string name;  // Such as `NOFILE`.
    std::uint64_t soft = 0;
    std::uint64_t hard = 0;  // UINT64_MAX: none.

    friend bool operator==(const Rlimit&, const Rlimit&) = default;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      visit_all(v, self.name, self.soft, self.hard);
    }
  };
  // A folder in the first volume of another service.
  struct SharedFolder {
    std::string owner;
    Volume folder;

    friend bool operator==(const SharedFolder&, const SharedFolder&) = default;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      visit_all(v, self.owner, self.folder);
    }
  };

  std::vector<Mount> mounts;
  std::vector<std::string> entrypoint;
  std::string folder;
  std::string user;
  std::uint32_t megabytes_max = 0;  // 0: what it requests. UINT32_MAX: no limit.
  std::uint32_t shared_megabytes = 0;
  std::vector<Tmpfs> tmpfs;
  std::vector<Rlimit> rlimits;
  bool read_only = false;
  std::vector<std::string> capabilities;  // Such as `NET_ADMIN`.
  std::vector<Volume> devices;
  std::vector<Volume> data_folders;  // `host` is the name of the folder in the volume.
  std::string data_of;               // The service that has this volume. Empty: its own `data`.
  // The folders that are in other volumes than `data_folders`. No file names these, but they follow
  // when a Compose service mounts data that were deployed apart.
  std::vector<SharedFolder> other_data = {};

  [[nodiscard]] bool empty() const { return *this == ContainerSettings(); }

  friend bool operator==(const ContainerSettings&, const ContainerSettings&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.mounts, self.entrypoint, self.folder, self.user, self.megabytes_max,
              self.shared_megabytes, self.tmpfs, self.rlimits, self.read_only, self.capabilities,
              self.devices, self.data_folders, self.data_of);
    visit_for_identity(v, self.other_data);
  }
};

}  // namespace meseta::services
