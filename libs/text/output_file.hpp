// OutputFile is a file that is written either completely or not at all.
//
// The bytes go to an unnamed file in the target folder, and commit() gives that file its name. So a
// program that ends early leaves nothing behind. If the file system does not support unnamed files,
// the bytes go to `<path>.partial_path`, which is left behind only if the program is killed. If the
// path exists and is not a regular file, such as a pipe or a device, it is written directly. After
// the first error nothing more is written, and commit() returns that error.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"
#include "engine/event/history.hpp"

namespace meseta {

class OutputFile final : public Sink {
 public:
  [[nodiscard]] static Result<std::unique_ptr<OutputFile>> create(const std::string& path);
  ~OutputFile() override;  // Removes the file if it was not committed.

  void write(std::string_view bytes) override;

  // Returns true if an error has occurred.
  [[nodiscard]] bool failed() const { return !error_.empty(); }

  // Writes the remaining bytes and gives the file its name. On an error the file is removed.
  [[nodiscard]] Result<void> commit();

 private:
  enum class WriteMode : std::uint8_t { Nameless, Partial, Direct };

  OutputFile(std::string path, WriteMode written, int descriptor);

  [[nodiscard]] std::string partial_path() const { return path_ + ".partial"; }
  void flush(std::string_view bytes);
  void link_file();
  void fail();
  void close();

  std::string path_;
  WriteMode mode_;
  int descriptor_;
  std::string buffer_;
  std::string error_;
};

// Writes a whole file in one call, either completely or not at all.
[[nodiscard]] Result<void> write_file(const std::string& path, std::string_view bytes);

// These functions check, without writing anything, that `path` can be used as an output file or an
// output folder. Error messages begin with `flag`.
[[nodiscard]] Result<void> check_file(const std::string& flag, const std::string& path);
[[nodiscard]] Result<void> check_folder(const std::string& flag, const std::string& path);
// Creates the folder, and the folders above it, if they do not exist.
[[nodiscard]] Result<void> make_folder(const std::string& path);

}  // namespace meseta
