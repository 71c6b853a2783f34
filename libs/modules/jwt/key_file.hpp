// A KeyFile is a file with keys that can change while the daemon runs.
//
// The file is read again for each token, so a key that is removed from it stops working
// immediately. Reading the file costs less than verifying a signature, and unlike a check of the
// modification time it cannot miss a change. While the file is missing or invalid, for example in
// the middle of a write, the previous keys stay in use.
#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <utility>

#include "modules/jwt/keys.hpp"

namespace meseta::jwt {

class KeyFile {
 public:
  struct Options {
    // The name of the module parameter that gave the path. It is used in messages.
    std::string parameter;
    std::string path;
    std::size_t bytes_max = 0;
    std::function<Result<Keys>(const std::string&)> parse;
  };

  explicit KeyFile(Options options) : options_(std::move(options)) {}

  // Reads the file for the first time. Returns an error if it contains no usable key.
  [[nodiscard]] Result<void> load();
  // Rereads the file and returns the current keys. Reports each change and each new problem on
  // stderr. Several threads may call this function concurrently.
  [[nodiscard]] std::shared_ptr<const Keys> current_keys();

 private:
  [[nodiscard]] Result<std::string> read() const;
  [[nodiscard]] std::string with_file_prefix(const std::string& text) const;

  Options options_;
  // True if the file is a regular file. Other files, such as pipes, are read only once.
  bool regular_ = false;
  std::mutex mutex_;
  // The content of the file when it was last read, or the error message if that read failed.
  std::string last_content_;
  std::shared_ptr<const Keys> keys_;
};

}  // namespace meseta::jwt
