// ContainerSettings are the settings for the container of a service that runs an image.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "services/task_parts.hpp"

namespace meseta::services {

struct ContainerSettings {
  // A file or a folder whose content is stored with the service and mounted into its container.
  struct Mount {
    // The path from which the content is to be read. It is set only until the content has been
    // read.
    std::string source;
    std::string target;
    bool secret = false;
    // The content of the mount. Each file is named by its path below `target`. If the mount is a
    // single file, that file has an empty name.
    std::vector<NamedText> files;

    friend bool operator==(const Mount&, const Mount&) = default;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      visit_all(v, self.source, self.target, self.secret, self.files);
    }
  };
  struct Tmpfs {
    std::string path;
    std::uint32_t megabytes = 0;  // The size of the tmpfs. 0 means half of the machine's memory.

    friend bool operator==(const Tmpfs&, const Tmpfs&) = default;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      visit_all(v, self.path, self.megabytes);
    }
  };
  struct Rlimit {
    std::string name;  // The name of the limit, such as `NOFILE`.
    std::uint64_t soft = 0;
    std::uint64_t hard = 0;  // The hard limit. UINT64_MAX means no limit.

    friend bool operator==(const Rlimit&, const Rlimit&) = default;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      visit_all(v, self.name, self.soft, self.hard);
    }
  };
  // A mounted folder that lies in the first volume (index 0) of another service, the `owner`.
  struct SharedFolder {
    std::string owner;
    Volume folder;

    friend bool operator==(const SharedFolder&, const SharedFolder&) = default;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      visit_all(v, self.owner, self.folder);
    }
  };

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
  // The memory limit. 0 means that the limit equals the requested memory, and UINT32_MAX means no
  // limit.
  std::uint32_t megabytes_max = 0;
  std::uint32_t shared_megabytes = 0;
  std::vector<Tmpfs> tmpfs;
  std::vector<Rlimit> rlimits;
  bool read_only = false;
  std::vector<std::string> capabilities;  // The Linux capabilities to add, such as `NET_ADMIN`.
  std::vector<Volume> devices;
  // The folders of a persistent volume that the container mounts. In each item, `host` is the name
  // of the folder within the volume.
  std::vector<Volume> data_folders;
  // The service whose volume holds `data_folders`. Empty if the folders are in this service's own
  // volume.
  std::string data_owner;
  // The mounted folders that lie in a different volume than `data_folders`. No key of a file sets
  // this field. It is filled when a Compose service mounts data that were deployed in separate
  // volumes.
  std::vector<SharedFolder> other_data = {};
  // The Linux capabilities to drop, sorted. Each is a name such as `CHOWN`, or `ALL`.
  std::vector<std::string> dropped_capabilities = {};
  bool no_new_privileges = false;
  std::uint32_t processes_max = 0;  // The maximum number of processes. 0 means no limit.
  std::uint32_t millicpus_max = 0;  // The CPU limit in thousandths of a CPU. 0 means no limit.
  // The container's host name. If empty, the host name is the name of the service followed by a
  // number.
  std::string hostname = {};
  // Extra entries for /etc/hosts. Each maps a host name to an address or to `host-gateway`.
  std::vector<Pair> extra_hosts = {};
  // The addresses of the name servers. If empty, the container uses the agent's name servers.
  std::vector<std::string> dns = {};
  std::vector<std::string> dns_search = {};
  std::vector<std::string> dns_options = {};
  std::vector<Pair> sysctls = {};  // The kernel settings of the container, ordered by name.
  // True if the container gets an init process, so that the program is not process 1.
  bool init = false;
  // The signal that stops the program, such as `QUIT`. If empty, the image decides.
  std::string stop_signal = {};
  // The mounts that show only a part of a data folder. Each item pairs the mount path in the
  // container with the subpath that is mounted there.
  std::vector<Pair> subpaths = {};
  bool all_gpus = false;  // True if an instance takes all GPUs of its agent.

  [[nodiscard]] bool empty() const { return *this == ContainerSettings(); }

  friend bool operator==(const ContainerSettings&, const ContainerSettings&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.mounts, self.entrypoint, self.folder, self.user, self.megabytes_max,
              self.shared_megabytes, self.tmpfs, self.rlimits, self.read_only, self.capabilities,
              self.devices, self.data_folders, self.data_owner);
    visit_for_identity(v, self.other_data);
    visit_for_compose(v, self.dropped_capabilities, self.no_new_privileges, self.processes_max,
                      self.millicpus_max, self.hostname, self.extra_hosts, self.dns,
                      self.dns_search, self.dns_options, self.sysctls, self.init, self.stop_signal,
                      self.subpaths, self.all_gpus);
  }
};

}  // namespace meseta::services
