// StoreUrl names the ZooKeeper or etcd servers, and the path on them, where the masters of a
// cluster keep their data.
//
//     zk://[USER:PASSWORD@]HOST:PORT[,HOST:PORT...]/PATH        etcd://...
//
// The URL is parsed as in Mesos: the path begins at the first slash after the scheme, the password
// ends at the last `@` before the path, and nothing is percent-decoded.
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
  std::vector<std::string> servers;  // The address of each server, as HOST:PORT.
  std::string path;  // The path in the store. It begins with a slash and does not end with a slash.
  std::string user;  // The user to log in as. Empty if the URL has no login.
  std::string password;

  [[nodiscard]] std::string server_list() const;
  // Returns the URL without the user and password, for use in pages, logs and errors.
  [[nodiscard]] std::string display_text() const;
};

[[nodiscard]] bool is_store_url(std::string_view text);
// Parses a zk:// or etcd:// URL. Error messages never quote the text, because it may contain a
// password.
[[nodiscard]] Result<StoreUrl> parse_store_url(std::string_view text);

}  // namespace meseta
