// This is a ptrace() for User-mode Linux, which cgroup2.sh preloads.
//
// User-mode Linux 6.1 has a fixed size for the registers of a process. Processors with AMX have
// more registers, and the host refuses to set only a part of them. So the others keep their values.
#include <dlfcn.h>
#include <elf.h>
#include <linux/ptrace.h>
#include <sys/types.h>
#include <sys/uio.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>

extern "C" long ptrace(int request, pid_t process, unsigned long kind, void* data);

namespace {

const auto kRealPtrace = reinterpret_cast<decltype(&ptrace)>(dlsym(RTLD_NEXT, "ptrace"));
std::array<char, 1U << 16U> all_registers;  // Too large for a kernel's stack. One thread uses it.

}  // namespace

long ptrace(int request, pid_t process, unsigned long kind, void* data) {
  const long result = kRealPtrace(request, process, kind, data);
  if (result == 0 || request != PTRACE_SETREGSET || kind != NT_X86_XSTATE || errno != EFAULT)
    return result;
  iovec all{all_registers.data(), all_registers.size()};
  if (kRealPtrace(PTRACE_GETREGSET, process, kind, &all) != 0) return -1;
  const auto& part = *static_cast<const iovec*>(data);
  std::memcpy(all.iov_base, part.iov_base, std::min(part.iov_len, all.iov_len));
  return kRealPtrace(request, process, kind, &all);
}
