#include "backends/linux/io/coordination/zookeeper_logs.hpp"

#include <algorithm>
#include <sstream>
#include <string>

#include "backends/linux/io/net/plain_query.hpp"

namespace meseta {

std::optional<std::uint64_t> zookeeper_log_bytes(const StoreUrl& url) {
  std::optional<std::uint64_t> largest;
  for (const std::string& server : url.servers) {
    std::istringstream answer(plain_query(server, "dirs", seconds(1)));
    std::string name;
    for (std::uint64_t bytes = 0; answer >> name >> bytes && name.ends_with("dir_size:");)
      largest = std::max(largest.value_or(0), bytes);
  }
  return largest;
}

}  // namespace meseta
