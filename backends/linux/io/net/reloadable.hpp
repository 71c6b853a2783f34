// Reloadable holds a value that was read from files. The value can be reloaded while other threads
// use it.
#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta {

template <class T>
class Reloadable {
 public:
  using Read = std::function<Result<T>(const T& in_force)>;

  Reloadable(T first, std::vector<std::string> files, Read read)
      : files_(std::move(files)),
        read_(std::move(read)),
        value_(std::make_shared<const T>(std::move(first))) {}

  [[nodiscard]] const std::vector<std::string>& files() const { return files_; }

  [[nodiscard]] std::shared_ptr<const T> get() const {
    const std::lock_guard lock(mutex_);
    return value_;
  }

  // Reads the files again and replaces the value. Blocks on disk I/O. After an error, the old value
  // is kept.
  [[nodiscard]] Result<void> reload() {
    auto read = read_(*get());
    if (!read) return std::unexpected(read.error());
    auto value = std::make_shared<const T>(*std::move(read));
    const std::lock_guard lock(mutex_);
    value_.swap(value);
    return {};
  }

 private:
  const std::vector<std::string> files_;
  const Read read_;
  mutable std::mutex mutex_;
  std::shared_ptr<const T> value_;
};

}  // namespace meseta
