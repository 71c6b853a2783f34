#include "backends/linux/io/coordination/store_url.hpp"

#include <algorithm>

#include "backends/linux/io/net/address.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr std::size_t kStorePathBytesMax = 256;

Result<void> check_store_path(const std::string& path) {
  if (path.empty())
    return refuse("the path is missing; expected the URL to end with a path such as /meseta");
  if (path.find('@') != std::string::npos) {
    return refuse("expected no '/' in the password, and no '@' in the path");
  }
  const auto has = [folder = path + "/"](const char* part) {
    return folder.find(part) != std::string::npos;
  };
  const bool plain = std::all_of(path.begin(), path.end(), [](char c) {
    return ' ' < c && c < '\x7f' && c != '?' && c != '#';
  });
  if (plain && path.size() <= kStorePathBytesMax && !has("//") && !has("/./") && !has("/../")) {
    return {};
  }
  return refuse("expected a path such as /meseta, of at most " +
                std::to_string(kStorePathBytesMax) +
                " ASCII characters, with no spaces, '?', '#' or '..'");
}

}  // namespace

std::string StoreUrl::server_list() const {
  std::string list;
  for (const std::string& server : servers) list += (list.empty() ? "" : ",") + server;
  return list;
}

std::string StoreUrl::display_text() const {
  return (kind == Kind::ZooKeeper ? "zk://" : "etcd://") + server_list() + path;
}

bool is_store_url(std::string_view text) {
  return text.starts_with("zk://") || text.starts_with("etcd://");
}

Result<StoreUrl> parse_store_url(std::string_view text) {
  if (!is_store_url(text)) {
    return refuse("expected zk://HOST:PORT,.../PATH or etcd://HOST:PORT,.../PATH");
  }
  StoreUrl url;
  if (text.starts_with("etcd")) url.kind = StoreUrl::Kind::Etcd;
  text.remove_prefix(text.find("//") + 2);
  const std::size_t slash = std::min(text.find('/'), text.size());
  url.path = text.substr(slash);
  while (url.path.ends_with('/')) url.path.pop_back();
  TRY(check_store_path(url.path));

  text = text.substr(0, slash);
  if (const std::size_t at = text.rfind('@'); at != std::string_view::npos) {
    const std::size_t colon = text.find(':');
    if (colon == 0 || colon > at) return refuse("expected USER:PASSWORD before the '@'");
    url.user = text.substr(0, colon);
    url.password = text.substr(colon + 1, at - colon - 1);
    text.remove_prefix(at + 1);
  }
  auto servers = parse_addresses(text);
  if (!servers) {
    return refuse("expected 1 to " + std::to_string(kAddressesMax) +
                  " servers as HOST:PORT, separated by commas");
  }
  url.servers = *std::move(servers);
  return url;
}

}  // namespace meseta
