// MasterFlag is the value of --master: the addresses of masters, or the store that lists them.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/io/coordination/store_url.hpp"
#include "engine/base/result.hpp"

namespace meseta::cli {

inline constexpr const char* kMasterFlagHelp =
    "Master addresses, separated by commas; unix://FILE for a socket; the zk:// or etcd:// URL of "
    "the masters' --store; or file://PATH of a file with one of these.";

struct MasterFlag {
  std::vector<std::string> addresses;  // Empty: they are in the store.
  StoreUrl store;
  std::string shown;  // Without a login.
};

// Errors begin with the name of the flag, and have no password.
[[nodiscard]] Result<MasterFlag> parse_master_flag(const std::string& value);

}  // namespace meseta::cli
