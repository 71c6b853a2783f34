#include "cli/linux/options/master_flag.hpp"

#include <boost/algorithm/string/trim.hpp>

#include "backends/linux/io/net/address.hpp"
#include "cli/flags/flag_text.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

Result<MasterFlag> parse_master_flag(const std::string& value) {
  auto text = flag_text("master", value);
  TRY(text);
  boost::trim(*text);
  if (is_store_url(*text)) {
    const auto url = parse_store_url(*text);
    if (!url) return refuse("--master: " + url.error().message);
    return MasterFlag{.store = *url, .shown = url->display_text()};
  }
  const auto addresses = parse_addresses(*text);
  if (addresses) return MasterFlag{.addresses = *addresses, .shown = *text};
  // Do not quote the value in the error. It may be a mistyped URL with a password, or the content
  // of the wrong file.
  if (text->find('@') != std::string::npos || value.starts_with("file://")) {
    return refuse("--master: expected HOST:PORT,..., or one URL that begins with zk:// or etcd://");
  }
  return refuse("--master: " + addresses.error().message);
}

}  // namespace meseta::cli
