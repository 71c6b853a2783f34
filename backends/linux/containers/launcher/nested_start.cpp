#include "backends/linux/containers/launcher/nested_start.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <utility>
#include <vector>

#include "backends/linux/containers/common/helper_variables.hpp"
#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/secrets/secret_reader.hpp"
#include "backends/linux/io/os/spawn.hpp"
#include "backends/linux/io/os/window_size.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

Descriptor open_real_folder(int at, const std::string& name) {
  return Descriptor(openat(at, name.c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC));
}

// Opens the subfolder `name` of `at`. If it is missing, it is created with the same owner as `at`.
Descriptor enter_own_folder(const Descriptor& at, const std::string& name) {
  struct stat above {};
  if (at.get() < 0 || fstat(at.get(), &above) != 0) return Descriptor();
  const bool created = mkdirat(at.get(), name.c_str(), 0755) == 0;
  Descriptor folder = open_real_folder(at.get(), name);
  if (created) static_cast<void>(fchown(folder.get(), above.st_uid, above.st_gid));
  return folder;
}

Result<void> make_nested_output(const std::string& sandbox, const std::vector<std::string>& ids,
                                NestedStart::Process& to) {
  Descriptor folder = open_real_folder(AT_FDCWD, sandbox);
  for (const std::string& id : ids) {
    folder = enter_own_folder(enter_own_folder(folder, kMemberSandboxes), id);
  }
  constexpr int kNew = O_WRONLY | O_CREAT | O_EXCL | O_APPEND | O_CLOEXEC;
  if (folder.get() >= 0) to.output = Descriptor(openat(folder.get(), "stdout", kNew, 0644));
  if (to.output.get() >= 0) to.errors = Descriptor(openat(folder.get(), "stderr", kNew, 0644));
  if (to.errors.get() >= 0) return {};
  return refuse("cannot create containers/" + ids.back() +
                " in the parent's sandbox: " + strerror(errno));
}

Result<void> make_nested_pipe(Descriptor& reader, Descriptor& writer) {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) return refuse(std::string("pipe: ") + strerror(errno));
  reader = Descriptor(ends[0]);
  writer = Descriptor(ends[1]);
  return {};
}

// Creates a named pipe and opens both ends. The reading end is also opened for writing, so that the
// container sees no end of file when an agent closes its end.
Result<void> make_named_pipe(const std::string& path, Descriptor& reader, Descriptor& writer) {
  if (mkfifo(path.c_str(), 0600) == 0) reader = Descriptor(open(path.c_str(), O_RDWR | O_CLOEXEC));
  if (reader.get() >= 0) writer = Descriptor(open(path.c_str(), O_WRONLY | O_CLOEXEC));
  return writer.get() >= 0 ? Result<void>() : refuse(path + ": " + strerror(errno));
}

}  // namespace

Result<NestedStart::Process> NestedStart::run() const {
  const auto owner = owner_of(user);
  TRY(owner);
  std::vector<std::string> variables = command.environment;
  TRY(SecretReader(parent.secret_resolver.get(), role).add_variables(command.secrets, variables));
  Process agent_ends;
  Process child_ends;
  if (session) {
    TRY(make_nested_pipe(agent_ends.output, child_ends.output));
    TRY(make_nested_pipe(agent_ends.errors, child_ends.errors));
  } else {
    // Remove the output of an earlier container that had this id.
    remove_nested_output(parent.sandbox, ids);
    TRY(make_nested_output(parent.sandbox, ids, child_ends));
  }
  if (folder) TRY(folder->make(user));
  const auto make_input = [&](const char* name, Descriptor& reader, Descriptor& writer) {
    return folder ? make_named_pipe(folder->path() + name, reader, writer)
                  : make_nested_pipe(reader, writer);
  };
  if (session || terminal)
    TRY(make_input(init_protocol::kInputFile, child_ends.input, agent_ends.input));
  if (terminal) TRY(make_input(init_protocol::kWindowFile, child_ends.window, agent_ends.window));
  Spawn spawn;
  // The four files become the descriptors 0 to 3, where 3 is init_protocol::kWindowPipe.
  int number = STDIN_FILENO;
  for (const Descriptor* const file :
       {&child_ends.input, &child_ends.output, &child_ends.errors, &child_ends.window}) {
    if (file->get() >= 0) {
      posix_spawn_file_actions_adddup2(spawn.actions(), file->get(), number++);
    } else {
      posix_spawn_file_actions_addopen(spawn.actions(), number++, "/dev/null", O_RDONLY, 0);
    }
  }
  std::vector<std::string> arguments{
      parent.program,
      folder ? init_protocol::kNestedKept : init_protocol::kNested,
      std::to_string(parent.init),
      user.empty() ? "" : to_string(*owner),
      terminal ? window_size_text(terminal->rows, terminal->columns) : "",
      command.program.empty() ? command.argv.front() : command.program};
  if (folder) arguments.insert(arguments.begin() + 2, folder->path());
  arguments.insert(arguments.end(), command.argv.begin(), command.argv.end());
  const Result<int> pid = spawn.run(std::move(arguments), wrapped_variables(variables));
  TRY(pid);
  agent_ends.pid = *pid;
  return agent_ends;
}

void remove_nested_output(const std::string& sandbox, const std::vector<std::string>& ids) {
  Descriptor all;
  Descriptor folder = open_real_folder(AT_FDCWD, sandbox);
  for (const std::string& id : ids) {
    all = open_real_folder(folder.get(), kMemberSandboxes);
    folder = open_real_folder(all.get(), id);
  }
  for (const char* const file : {"stdout", "stderr"}) unlinkat(folder.get(), file, 0);
  unlinkat(all.get(), ids.back().c_str(), AT_REMOVEDIR);
}

}  // namespace meseta
