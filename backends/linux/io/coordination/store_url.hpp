// StoreUrl is where the masters of a cluster are in ZooKeeper or etcd.
//
//     zk://[USER:PASSWORD@]HOST:PORT[,HOST:PORT...]/PATH        etcd://...
//
// It is read as in Mesos: the path begins at the first slash, the password ends at the last `@`
// before it, and nothing is percent-decoded.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta {

struct StoreUrl {
  enum class Kind : std::uint8_t { ZooKeeper, Etcd };

  Kind kind = Kind::ZooKeeper;
  std::vector<std::string> servers;  // HOST:PORT
  std::string path;                  // With a slash at its beginning, and none at its end.
  std::string user;                  // Empty: no login.
  std::string password;

  [[nodiscard]] std::string server_list() const;
  // Without the login, for pages, logs and errors.
  [[nodiscard]] std::string shown() const;
};

[[nodiscard]] bool is_store_url(std::string_view text);
// Errors repeat no part of the text, which can have a password.
[[nodiscard]] Result<StoreUrl> parse_store_url(std::string_view text);

}  // namespace meseta
