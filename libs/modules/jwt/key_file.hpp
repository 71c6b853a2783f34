// A KeyFile is a file with keys that can change while the daemon runs.
//
// It is read for each token, so a key that is removed ends at once. That costs less than a
// signature, and misses no change, as the times of a file can. While it is missing or invalid, such
// as in the middle of a write, the last keys stay.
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
    std::string parameter;  // Its name, for messages.
    std::string path;
    std::size_t bytes_max = 0;
    std::function<Result<Keys>(const std::string&)> parse;
  };

  explicit KeyFile(Options options) : options_(std::move(options)) {}

  // The first reading, which must find a key.
  [[nodiscard]] Result<void> load();
  // Several threads can call it. It reports each change and each new problem on stderr.
  [[nodiscard]] std::shared_ptr<const Keys> present();

 private:
  [[nodiscard]] Result<std::string> read() const;
  [[nodiscard]] std::string about(const std::string& text) const;

  Options options_;
  bool regular_ = false;  // A pipe can be read only once.
  std::mutex mutex_;
  std::string seen_;  // The latest content, or why there was none.
  std::shared_ptr<const Keys> keys_;
};

}  // namespace meseta::jwt
