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

  // A name with its value.
  struct Pair {
    std::string name;
    std::string value;

    friend bool operator==(const Pair&, const Pair&) = default;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      visit_all(v, self.name, self.value);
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
  std::vector<std::string> dropped_capabilities = {};  // Sorted names such as `CHOWN`, or `ALL`.
  bool no_new_privileges = false;
  std::uint32_t processes_max = 0;     // 0: no limit.
  std::uint32_t millicpus_max = 0;     // 0: no limit.
  std::string hostname = {};           // Empty: the name of the service, with a number.
  std::vector<Pair> extra_hosts = {};  // Host names, each with an address or `host-gateway`.
  std::vector<std::string> dns = {};   // The addresses of name servers. Empty: those of the agent.
  std::vector<std::string> dns_search = {};
  std::vector<std::string> dns_options = {};
  std::vector<Pair> sysctls = {};   // Ordered by name.
  bool init = false;                // True if the program must not be the first process.
  std::string stop_signal = {};     // A name such as `QUIT`. Empty: the signal of the image.
  std::vector<Pair> subpaths = {};  // Paths of data folders, each with the part that is mounted.
  bool all_gpus = false;            // True if an instance takes all GPUs of its agent.

  [[nodiscard]] bool empty() const { return *this == ContainerSettings(); }

  friend bool operator==(const ContainerSettings&, const ContainerSettings&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.mounts, self.entrypoint, self.folder, self.user, self.megabytes_max,
              self.shared_megabytes, self.tmpfs, self.rlimits, self.read_only, self.capabilities,
              self.devices, self.data_folders, self.data_of);
    visit_for_identity(v, self.other_data);
    visit_for_compose(v, self.dropped_capabilities, self.no_new_privileges, self.processes_max,
                      self.millicpus_max, self.hostname, self.extra_hosts, self.dns,
                      self.dns_search, self.dns_options, self.sysctls, self.init, self.stop_signal,
                      self.subpaths, self.all_gpus);
  }
};

}  // namespace meseta::services
