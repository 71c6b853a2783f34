#include "cli/linux/services/archive_source.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/wait.h>

#include <cstdlib>
#include <cstring>
#include <filesystem>

#include "backends/linux/io/os/programs.hpp"
#include "backends/linux/io/os/spawn.hpp"
#include "cli/flags/init_path.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

namespace {

constexpr std::size_t kSourcePartBytes = 256U << 10U;
// The default folder for the temporary copy of a pipe. The usual temporary folder is not used,
// because it is often kept in memory.
constexpr const char* kSpoolFolder = "/var/tmp";

bool write_to_spool(int file, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t size = ::write(file, bytes.data(), bytes.size());
    if (size < 0) return false;
    bytes.remove_prefix(static_cast<std::size_t>(size));
  }
  return true;
}

std::string text_of_memory_file(int file) {
  std::string text(static_cast<std::size_t>(std::max<off_t>(lseek(file, 0, SEEK_END), 0)), '\0');
  text.resize(
      static_cast<std::size_t>(std::max<ssize_t>(pread(file, text.data(), text.size(), 0), 0)));
  return text;
}

}  // namespace

Result<ArchiveSource> ArchiveSource::open(const std::string& path) {
  if (path.empty() && isatty(STDIN_FILENO) != 0)
    return refuse("standard input is a terminal; use --file, or redirect the input");
  ArchiveSource source;
  source.name_ = path.empty() ? "the input" : path;
  source.file_ =
      Descriptor(path.empty() ? dup(STDIN_FILENO) : ::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (source.file_.get() < 0) return refuse(source.name_ + ": " + strerror(errno));
  // Anything other than a regular file at offset 0 is treated as a pipe. This includes a tape, and
  // a file that has been partly read.
  struct stat about {};
  source.is_pipe_ = fstat(source.file_.get(), &about) != 0 || !S_ISREG(about.st_mode) ||
                    lseek(source.file_.get(), 0, SEEK_CUR) != 0;
  return source;
}

Result<void> ArchiveSource::await_start() {
  auto first = next_part();
  TRY(first);
  if (first->empty()) return refuse("the archive is empty");
  first_ = *std::move(first);
  return {};
}

Result<void> ArchiveSource::spool() {
  if (!is_pipe_) return {};
  const char* const named = std::getenv("TMPDIR");
  const std::string folder = named != nullptr && *named != '\0' ? named : kSpoolFolder;
  const auto failure = [&] {
    const std::string why = strerror(errno);
    return refuse("cannot store the archive in " + folder + " to measure it: " + why +
                  "; set TMPDIR to another folder, or skip measuring with --unpacked-size");
  };
  std::string path = folder + "/meseta-import.XXXXXX";
  Descriptor spool(mkostemp(path.data(), O_CLOEXEC));
  if (spool.get() < 0 || ::unlink(path.c_str()) != 0) return failure();
  for (;;) {
    const auto part = next_part();
    TRY(part);
    if (part->empty()) break;
    if (!write_to_spool(spool.get(), *part)) return failure();
  }
  file_ = std::move(spool);
  return {};
}

Result<ArchiveContents> ArchiveSource::scan() {
  first_.clear();
  const Descriptor output(memfd_create("survey", MFD_CLOEXEC));
  const Descriptor errors(memfd_create("errors", MFD_CLOEXEC));
  if (lseek(file_.get(), 0, SEEK_SET) != 0) return refuse(name_ + ": " + strerror(errno));
  Spawn spawn;
  spawn.use_default_signals();
  posix_spawn_file_actions_adddup2(spawn.actions(), file_.get(), STDIN_FILENO);
  posix_spawn_file_actions_adddup2(spawn.actions(), output.get(), STDOUT_FILENO);
  posix_spawn_file_actions_adddup2(spawn.actions(), errors.get(), STDERR_FILENO);
  const std::string program =
      std::filesystem::path(path_of_init()).replace_filename("meseta-archive");
  const auto process = spawn.run({program, "survey"}, {});
  if (!process) {
    return refuse("cannot measure the archive: " + process.error().message +
                  "; skip measuring with --unpacked-size");
  }
  int status = -1;
  waitpid(*process, &status, 0);
  if (lseek(file_.get(), 0, SEEK_SET) != 0) return refuse(name_ + ": " + strerror(errno));
  auto contents = ArchiveContents::from_text(text_of_memory_file(output.get()));
  if (status == 0 && contents) return *std::move(contents);
  const std::string why = last_line_of(text_of_memory_file(errors.get()));
  return refuse(why.empty() ? program + " failed to measure the archive" : why);
}

Result<std::string> ArchiveSource::next_part() {
  if (!first_.empty()) return std::exchange(first_, {});
  std::string part(kSourcePartBytes, '\0');
  const ssize_t size = ::read(file_.get(), part.data(), part.size());
  if (size < 0) return refuse(name_ + ": " + strerror(errno));
  part.resize(static_cast<std::size_t>(size));
  return part;
}

}  // namespace meseta::cli
