// MasterFlag is the value of --master: the addresses of masters, or the store that lists them.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/io/coordination/store_url.hpp"
#include "engine/base/result.hpp"

namespace meseta::cli {

inline constexpr const char* kMasterFlagHelp =
    "Master addresses, separated by commas; unix://FILE for a socket; the zk:// or etcd:// URL of "
    "the masters' --store; or file://PATH for a file that contains one of these.";

struct MasterFlag {
  // The addresses of the masters. If it is empty, the addresses are read from `store`.
  std::vector<std::string> addresses;
  StoreUrl store;
  std::string shown;  // The flag's value for use in messages, without any user name and password.
};

// Parses the value of --master. Error messages begin with the flag's name and never contain a
// password.
[[nodiscard]] Result<MasterFlag> parse_master_flag(const std::string& value);

}  // namespace meseta::cli
