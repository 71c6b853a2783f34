#include "backends/linux/accounts/machine_marks.hpp"

#include <unistd.h>

#include <fstream>

#include "backends/linux/io/os/machine.hpp"

namespace meseta::accounts {

namespace {

constexpr const char* kProcessMark = kMachineMarks[0];
constexpr const char* kCopyMark = kMachineMarks[1];
constexpr const char* kOwnIpMark = kMachineMarks[2];
constexpr const char* kRemovalMark = kMachineMarks[3];

void set_mark(const MachineFolder& folder, const char* mark, bool is_set) {
  is_set ? void(folder.write(mark, "")) : void(::unlink(folder.file(mark).c_str()));
}

}  // namespace

// The file is written in place, because replacing it with a new file would lose the lock.
FileLock announce_agent_process(const MachineFolder& folder, const std::string& name) {
  FileLock lock = try_lock(folder.file(kProcessMark), true).value_or(nullptr);
  if (lock) std::ofstream(folder.file(kProcessMark)) << name;
  return lock;
}

std::string agent_process(const MachineFolder& folder) {
  if (!folder.has(kProcessMark)) return "";
  return is_locked(folder.file(kProcessMark)) ? folder.read(kProcessMark).value_or("") : "none";
}

void mark_as_copy(const MachineFolder& folder, bool is_copy) {
  set_mark(folder, kCopyMark, is_copy);
}

void mark_as_removed(const MachineFolder& folder, bool is_removed) {
  set_mark(folder, kRemovalMark, is_removed);
}

bool is_marked_as_removed(const MachineFolder& folder) { return folder.has(kRemovalMark); }

bool is_marked_as_copy(const MachineFolder& folder) { return folder.has(kCopyMark); }

bool has_lost_address(const MachineFolder& folder, const MachineRecord& record) {
  const std::string& ip = record.machine.ip;
  const bool was_own = folder.read(kOwnIpMark).value_or("") == ip;
  if (!is_own_ip(ip)) return was_own;
  if (!was_own) static_cast<void>(folder.write(kOwnIpMark, ip));
  return false;
}

IdentityClaims::Doubt doubt_of(const MachineFolder& folder) {
  if (is_marked_as_copy(folder)) return IdentityClaims::Doubt::RefusedBefore;
  const auto record = folder.record();
  return record && has_lost_address(folder, *record) ? IdentityClaims::Doubt::LostAddress
                                                     : IdentityClaims::Doubt::None;
}

}  // namespace meseta::accounts
