#include "backends/linux/containers/launcher/sandbox_files.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <cerrno>
#include <cstdio>
#include <cstring>

#include "api/refill.hpp"
#include "backends/linux/containers/common/sandbox.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta {

namespace {

// Opens `sandbox` without following symbolic links. For a task of a group, the parent folder is
// opened in the same way, because the group's tasks can rename entries in their executor's sandbox.
Descriptor open_real_sandbox(const std::string& sandbox) {
  constexpr int kFlags = O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC;
  const std::string executor = executor_sandbox(sandbox);
  if (executor.empty()) return Descriptor(open(sandbox.c_str(), kFlags));
  Descriptor members(open((executor + "/" + kMemberSandboxes).c_str(), kFlags));
  if (members.get() < 0) return members;
  return Descriptor(openat(members.get(), container_name(sandbox).c_str(), kFlags));
}

bool write_temporary(int folder, const std::string& name, const std::string& text) {
  struct stat sandbox {};
  const Descriptor file(
      openat(folder, name.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
  if (file.get() < 0 || fstat(folder, &sandbox) != 0) return false;
  errno = ENOSPC;  // A short write does not set errno, so it is reported as a full disk.
  return write(file.get(), text.data(), text.size()) == std::ssize(text) &&
         fchmod(file.get(), 0755) == 0 &&
         (geteuid() != 0 || fchown(file.get(), sandbox.st_uid, sandbox.st_gid) == 0);
}

}  // namespace

Result<void> write_sandbox_file(const std::string& sandbox, const std::string& name,
                                const std::string& text) {
  const std::string file = "file " + quote_input(name) + ": ";
  if (name.find('/') != std::string::npos || name.find('\0') != std::string::npos) {
    return refuse(file + "expected a plain file name, not a path");
  }
  const std::string draft = ".meseta-" + new_secret();
  const Descriptor folder = open_real_sandbox(sandbox);
  if (folder.get() < 0) return refuse(file + "cannot open the sandbox: " + strerror(errno));
  if (write_temporary(folder.get(), draft, text) &&
      renameat(folder.get(), draft.c_str(), folder.get(), name.c_str()) == 0) {
    return {};
  }
  const std::string why = strerror(errno);
  unlinkat(folder.get(), draft.c_str(), 0);
  return refuse(file + why);
}

Result<void> extract_sandbox_files(const std::string& sandbox, api::Command& command) {
  const auto is_file = [](const auto& variable) {
    return variable.first.starts_with(api::kFileVariable) &&
           variable.second.kind == api::Secret::Kind::Value;
  };
  std::size_t count = 0;
  for (const auto& variable : command.secrets) {
    if (!is_file(variable)) continue;
    if (++count > api::kSandboxFilesMax) {
      return refuse("a task can have at most " + std::to_string(api::kSandboxFilesMax) + " files");
    }
    TRY(write_sandbox_file(sandbox, variable.first.substr(api::kFileVariable.size()),
                           variable.second.value));
  }
  std::erase_if(command.secrets, is_file);
  std::erase_if(command.files, [](const auto& file) { return file.uri == api::kFileVariableUri; });
  return {};
}

// The sticky bit marks the folder `runs` as closed, so that make_sandbox() does not open it again
// for a later task of the same name.
Result<void> open_to_image_users(const std::string& sandbox) {
  const std::string runs = sandbox.substr(0, sandbox.rfind('/'));
  if (chmod(runs.c_str(), S_ISVTX | S_IRWXU) == 0 && chmod(sandbox.c_str(), 0755) == 0) return {};
  return refuse("cannot make the sandbox accessible to the image's users: " +
                std::string(strerror(errno)));
}

}  // namespace meseta
