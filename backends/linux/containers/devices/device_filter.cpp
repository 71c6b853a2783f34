#include "backends/linux/containers/devices/device_filter.hpp"

#include <fcntl.h>
#include <linux/bpf.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <array>
#include <cstdint>
#include <cstring>

#include "backends/linux/io/os/descriptor.hpp"

namespace meseta {

namespace {

int bpf(int command, bpf_attr& attributes) {
  return static_cast<int>(syscall(SYS_bpf, command, &attributes, sizeof attributes));
}

// The kernel requires zeros in all unused bytes of the union.
void clear_attributes(bpf_attr& attributes) { std::memset(&attributes, 0, sizeof attributes); }

std::uint64_t bpf_address(const void* data) { return reinterpret_cast<std::uint64_t>(data); }

Descriptor open_filtered(const std::string& cgroup) {
  return Descriptor(open(cgroup.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
}

// Loads `program` and attaches it to `cgroup`. `old` is the descriptor of the attached program that
// it replaces, or -1 if it replaces no program.
bool attach_filter(int cgroup, const std::string& program, int old) {
  bpf_attr call{};
  clear_attributes(call);
  call.prog_type = BPF_PROG_TYPE_CGROUP_DEVICE;
  call.insns = bpf_address(program.data());
  call.insn_cnt = static_cast<std::uint32_t>(program.size() / sizeof(bpf_insn));
  call.license = bpf_address("");  // The program calls no kernel function that requires a license.
  const Descriptor loaded(bpf(BPF_PROG_LOAD, call));
  if (loaded.get() < 0) return false;
  clear_attributes(call);
  call.target_fd = static_cast<std::uint32_t>(cgroup);
  call.attach_bpf_fd = static_cast<std::uint32_t>(loaded.get());
  call.attach_type = BPF_CGROUP_DEVICE;
  // This flag allows child cgroups inside the container to have additional filters.
  call.attach_flags = BPF_F_ALLOW_MULTI;
  if (old >= 0) {
    call.attach_flags |= BPF_F_REPLACE;
    call.replace_bpf_fd = static_cast<std::uint32_t>(old);
  }
  return bpf(BPF_PROG_ATTACH, call) == 0;
}

}  // namespace

bool filter_devices(const std::string& cgroup, const std::string& program) {
  return attach_filter(open_filtered(cgroup).get(), program, -1);
}

bool replace_device_filter(const std::string& cgroup, const std::string& program) {
  const Descriptor folder = open_filtered(cgroup);
  // The kernel allows at most 64 programs of one type on a cgroup.
  std::array<std::uint32_t, 64> ids{};
  bpf_attr call{};
  clear_attributes(call);
  call.query.target_fd = static_cast<std::uint32_t>(folder.get());
  call.query.attach_type = BPF_CGROUP_DEVICE;
  call.query.prog_ids = bpf_address(ids.data());
  call.query.prog_cnt = ids.size();
  if (folder.get() < 0 || bpf(BPF_PROG_QUERY, call) != 0) return false;
  clear_attributes(call);
  // The first program is ours, because meseta-init attached it when the cgroup was new.
  call.prog_id = ids.front();
  const Descriptor old(bpf(BPF_PROG_GET_FD_BY_ID, call));
  return old.get() >= 0 && attach_filter(folder.get(), program, old.get());
}

}  // namespace meseta
