#include "text/output_file.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <system_error>
#include <utility>

#include "engine/base/try.hpp"

namespace meseta {

namespace fs = std::filesystem;

namespace {

constexpr std::size_t kBufferBytes = std::size_t{1} << 20U;

std::string reason(const std::string& path) {
  return "cannot write " + path + ": " + std::strerror(errno);
}

// Returns the path through which linkat() can refer to an unnamed file.
std::string proc_fd_path(int descriptor) { return "/proc/self/fd/" + std::to_string(descriptor); }

// Opens an unnamed file in the folder of `path`. Returns its descriptor, or -1 if that is not
// possible.
int open_nameless(const std::string& path) {
  const fs::path folder = fs::path(path).parent_path();
  const int descriptor =
      ::open(folder.empty() ? "." : folder.c_str(), O_WRONLY | O_TMPFILE | O_CLOEXEC, 0666);
  // The unnamed file is used only if /proc is available, because commit() needs /proc to give the
  // file its name.
  if (descriptor < 0 || ::access(proc_fd_path(descriptor).c_str(), F_OK) == 0) return descriptor;
  ::close(descriptor);
  return -1;
}

// Returns true for pipes and devices. They must be written directly, because a rename would replace
// them.
bool is_special(const std::string& path) {
  std::error_code ignored;
  const fs::file_status status = fs::status(path, ignored);
  return fs::exists(status) && !fs::is_regular_file(status) && !fs::is_directory(status);
}

}  // namespace

OutputFile::OutputFile(std::string path, WriteMode written, int descriptor)
    : path_(std::move(path)), mode_(written), descriptor_(descriptor) {
  buffer_.reserve(kBufferBytes);
}

Result<std::unique_ptr<OutputFile>> OutputFile::create(const std::string& path) {
  const bool special = is_special(path);
  const int nameless = special ? -1 : open_nameless(path);
  if (nameless >= 0) {
    return std::unique_ptr<OutputFile>(new OutputFile(path, WriteMode::Nameless, nameless));
  }
  const std::string name = special ? path : path + ".partial";
  const int descriptor = ::open(name.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0666);
  if (descriptor < 0) return refuse(reason(name));
  const WriteMode written = special ? WriteMode::Direct : WriteMode::Partial;
  return std::unique_ptr<OutputFile>(new OutputFile(path, written, descriptor));
}

OutputFile::~OutputFile() {
  if (descriptor_ < 0) return;
  close();
  if (mode_ == WriteMode::Partial) ::unlink(partial_path().c_str());
}

void OutputFile::close() {
  if (::close(std::exchange(descriptor_, -1)) != 0 && error_.empty()) fail();
}

void OutputFile::fail() { error_ = reason(path_); }

void OutputFile::write(std::string_view bytes) {
  if (failed()) return;
  if (buffer_.size() + bytes.size() > kBufferBytes) {
    flush(buffer_);
    buffer_.clear();
  }
  if (bytes.size() > kBufferBytes) return flush(bytes);
  buffer_ += bytes;
}

void OutputFile::flush(std::string_view bytes) {
  while (!bytes.empty() && !failed()) {
    const ssize_t written = ::write(descriptor_, bytes.data(), bytes.size());
    if (written >= 0) {
      bytes.remove_prefix(static_cast<std::size_t>(written));
    } else if (errno != EINTR) {
      fail();
    }
  }
}

// Links the unnamed file under the temporary name `<path>.partial_path`, which commit() then
// renames. This extra step is needed because linkat() cannot replace an existing file.
void OutputFile::link_file() {
  const std::string handle = proc_fd_path(descriptor_);
  ::unlink(partial_path().c_str());
  if (::linkat(AT_FDCWD, handle.c_str(), AT_FDCWD, partial_path().c_str(), AT_SYMLINK_FOLLOW) !=
      0) {
    return fail();
  }
  mode_ = WriteMode::Partial;
}

Result<void> OutputFile::commit() {
  flush(buffer_);
  buffer_.clear();
  if (mode_ == WriteMode::Nameless && !failed()) link_file();
  close();
  if (mode_ == WriteMode::Partial) {
    if (!failed() && ::rename(partial_path().c_str(), path_.c_str()) != 0) fail();
    if (failed()) ::unlink(partial_path().c_str());
  }
  if (failed()) return refuse(error_);
  return {};
}

Result<void> write_file(const std::string& path, std::string_view bytes) {
  auto file = OutputFile::create(path);
  TRY(file);
  (*file)->write(bytes);
  return (*file)->commit();
}

Result<void> check_file(const std::string& flag, const std::string& path) {
  std::error_code ignored;
  const fs::path parent = fs::path(path).parent_path();
  if (path.empty()) return refuse(flag + ": empty path; expected a file");
  if (fs::is_directory(path, ignored)) {
    return refuse(flag + ": '" + path + "' is a folder; expected a file");
  }
  if (!parent.empty() && !fs::is_directory(parent, ignored)) {
    return refuse(flag + ": the folder '" + parent.string() + "' does not exist; create it first");
  }
  return {};
}

Result<void> check_folder(const std::string& flag, const std::string& path) {
  if (path.empty()) return refuse(flag + ": empty path; expected a folder");
  // If the folder does not exist yet, its nearest existing ancestor must be a folder.
  std::error_code ignored;
  fs::path nearest = fs::absolute(path, ignored).lexically_normal();
  while (!fs::exists(fs::symlink_status(nearest, ignored)) && nearest.has_relative_path()) {
    nearest = nearest.parent_path();
  }
  if (fs::is_directory(nearest, ignored)) return {};
  return refuse(flag + ": '" + nearest.string() +
                "' is not a folder; expected a folder, or a new path");
}

Result<void> make_folder(const std::string& path) {
  std::error_code error;
  fs::create_directories(path, error);
  if (error) return refuse("cannot create " + path + ": " + error.message());
  return {};
}

}  // namespace meseta
