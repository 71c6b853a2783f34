#include "libmesos/drivers/master_access.hpp"

#include <sys/stat.h>

#include <boost/algorithm/string/replace.hpp>
#include <boost/algorithm/string/trim.hpp>

#include "backends/linux/io/net/address.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"
#include "libmesos/drivers/tls_variables.hpp"
#include "mesos/v1/mesos.pb.h"
#include "text/base64.hpp"

namespace meseta::libmesos {

namespace {

Result<MasterFinder::Options> masters_in(const std::string& text) {
  if (text == "local") {
    return refuse(
        "the master 'local' is not supported; start `meseta local`, and use its HOST:PORT");
  }
  if (is_store_url(text)) {
    const auto url = parse_store_url(text);
    TRY(url);
    return MasterFinder::Options{.store = {.url = *url}};
  }
  const std::string list = "," + boost::replace_all_copy(text, ", ", ",");
  const auto addresses = parse_addresses(boost::replace_all_copy(list, ",master@", ",").substr(1));
  if (addresses) return MasterFinder::Options{.addresses = *addresses};
  return refuse(
      "expected up to " + std::to_string(kAddressesMax) +
      " addresses as HOST:PORT or master@HOST:PORT, or a URL with zk://, etcd:// or file://");
}

Result<MasterFinder::Options> masters_of(const std::string& master) {
  constexpr std::string_view kFile = "file://";
  constexpr off_t kFileBytesMax = 64 << 10;
  if (!master.starts_with(kFile)) return masters_in(boost::trim_copy(master));
  const std::string path = master.substr(kFile.size());
  struct stat status {};
  const bool fits = stat(path.c_str(), &status) == 0 && S_ISREG(status.st_mode) &&
                    status.st_size <= kFileBytesMax;
  const auto text = fits ? read_file(path) : std::nullopt;
  if (!text) return refuse(path + ": expected a readable file of at most 64 KiB");
  auto masters =
      masters_in(boost::trim_copy(text->substr(text->starts_with("\xEF\xBB\xBF") ? 3 : 0)));
  if (!masters) return refuse(path + ": " + masters.error().message);
  return masters;
}

Result<std::string> basic_authorization(const std::string& bytes) {
  mesos::v1::Credential credential;
  if (!credential.ParsePartialFromString(bytes) || credential.principal().empty() ||
      credential.principal().find(':') != std::string::npos) {
    return refuse("Invalid credential: expected a principal without ':', and its secret");
  }
  return "Basic " + to_base64(credential.principal() + ":" + credential.secret());
}

}  // namespace

Result<MasterFinder::Options> master_access(const std::string& master,
                                            const std::optional<std::string>& credential) {
  auto access = masters_of(master);
  if (!access) return refuse("Failed to create a master detector: " + access.error().message);
  const auto authorization = credential ? basic_authorization(*credential) : std::string();
  TRY(authorization);
  const auto tls = tls_of_environment();
  TRY(tls);
  access->caller = {.authorization = *authorization, .tls = *tls};
  // Wait for as long as five heartbeats, because giving up on a master too early can cause the
  // framework to be removed.
  access->timeout = seconds(75);
  return access;
}

}  // namespace meseta::libmesos
