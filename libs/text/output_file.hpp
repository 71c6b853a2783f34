// OutputFile: a file that is written completely or not at all.
//
// The bytes go to a file without a name in the same folder, which gets its name when it is
// complete. So a program that ends early leaves nothing behind. If the file system does not support
// that, the bytes go to `<path>.partial`, which remains only if the program is killed. A path that
// exists and is not a regular file (a pipe, a device) is written directly. After the first error,
// which commit() returns, nothing more is written.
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

  // Whether an error occurred.
  [[nodiscard]] bool failed() const { return !error_.empty(); }

  // Writes the remaining bytes and gives the file its name. On an error the file is removed.
  [[nodiscard]] Result<void> commit();

 private:
  enum class Written : std::uint8_t { Nameless, Partial, Direct };

  OutputFile(std::string path, Written written, int descriptor);

  [[nodiscard]] std::string partial() const { return path_ + ".partial"; }
  void flush(std::string_view bytes);
  void name();
  void fail();
  void close();

  std::string path_;
  Written written_;
  int descriptor_;
  std::string buffer_;
  std::string error_;
};

// A whole file at once.
[[nodiscard]] Result<void> write_file(const std::string& path, std::string_view bytes);

// Check whether `path` can be the file or folder for output, without writing anything. Errors begin
// with `flag`.
[[nodiscard]] Result<void> check_file(const std::string& flag, const std::string& path);
[[nodiscard]] Result<void> check_folder(const std::string& flag, const std::string& path);
// Creates the folder, and the folders above it, if they do not exist.
[[nodiscard]] Result<void> make_folder(const std::string& path);

}  // namespace meseta
