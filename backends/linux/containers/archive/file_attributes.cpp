#include "backends/linux/containers/archive/file_attributes.hpp"

#include <linux/limits.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

namespace meseta {

namespace {

// Reads the extended attributes of the path `name`, or of the open `file` if `name` is null.
std::optional<std::map<std::string, std::string>> read_attributes(int file, const char* name) {
  const auto list = [&](char* to, std::size_t size) {
    return name == nullptr ? flistxattr(file, to, size) : llistxattr(name, to, size);
  };
  std::map<std::string, std::string> all;
  ssize_t size = list(nullptr, 0);
  if (size == 0 || (size < 0 && errno == ENOTSUP)) return all;
  std::string keys(XATTR_LIST_MAX, '\0');
  std::string value(XATTR_SIZE_MAX, '\0');
  size = list(keys.data(), keys.size());
  if (size < 0) return std::nullopt;
  for (const char* key = keys.data(); key < keys.data() + size; key += std::strlen(key) + 1) {
    const ssize_t got = name == nullptr ? fgetxattr(file, key, value.data(), value.size())
                                        : lgetxattr(name, key, value.data(), value.size());
    if (got < 0 && errno != ENODATA) return std::nullopt;
    if (got >= 0) all[key] = value.substr(0, static_cast<std::size_t>(got));
  }
  return all;
}

}  // namespace

std::optional<std::map<std::string, std::string>> attributes_of(int file) {
  return read_attributes(file, nullptr);
}

std::optional<std::map<std::string, std::string>> attributes_of(int folder, const char* name) {
  if (fchdir(folder) != 0) return std::nullopt;
  return read_attributes(-1, name);
}

}  // namespace meseta
