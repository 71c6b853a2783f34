#include "cli/linux/options/store_flags.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <utility>
#include <vector>

namespace meseta::cli {

CommandLine with_store_flags(CommandLine line) {
  std::vector<Flag> flags{
      {.name = "store-tls", .help = "Use TLS with etcd. Each --store-*-file implies it."},
      {.name = "store-ca-file",
       .value = "FILE",
       .help = "CA certificates used to verify etcd, in PEM.",
       .standard = "the CAs that this machine trusts"},
      {.name = "store-cert-file",
       .value = "FILE",
       .help = "Certificate to present to etcd, in PEM.",
       .standard = "none"},
      {.name = "store-key-file",
       .value = "FILE",
       .help = "Private key for --store-cert-file, in PEM. Only its owner may have access."}};
  for (Flag& flag : flags) {
    flag.group = "TLS";
    line.flags.push_back(std::move(flag));
  }
  return line;
}

Result<StoreAccess> store_access(const Flags& flags, StoreUrl url) {
  constexpr std::array kNames{"store-ca-file", "store-cert-file", "store-key-file", "store-tls"};
  const auto* const given =
      std::find_if(kNames.begin(), kNames.end(), [&](const char* name) { return flags.has(name); });
  // An explicit --store-tls=false overrides the configuration for one command, so the other TLS
  // flags may remain set and are ignored.
  const bool off = flags.get("store-tls") && !flags.has("store-tls");
  if (off || given == kNames.end()) return StoreAccess{.url = std::move(url)};
  std::string flag = *given;
  if (url.servers.empty()) return refuse("--" + flag + " needs a URL that begins with etcd://");
  if (url.kind != StoreUrl::Kind::Etcd) {
    return refuse("--" + flag + " is only for etcd; the ZooKeeper client does not support TLS");
  }
  auto tls = Tls::load({.certificate = flags.get("store-cert-file").value_or(""),
                        .key = flags.get("store-key-file").value_or(""),
                        .authorities = flags.get("store-ca-file").value_or("")});
  if (tls) return StoreAccess{.url = std::move(url), .tls = *std::move(tls)};
  for (const char* const name : kNames) {
    if (tls.error().message.starts_with(flags.get(name).value_or("") + ":")) flag = name;
  }
  return refuse("--" + flag + ": " + tls.error().message);
}

}  // namespace meseta::cli
