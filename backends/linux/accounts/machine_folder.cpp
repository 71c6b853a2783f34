#include "backends/linux/accounts/machine_folder.hpp"

#include <arpa/inet.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <ctime>

#include "backends/linux/accounts/account_entries.hpp"
#include "backends/linux/accounts/notice.hpp"
#include "backends/linux/io/net/address.hpp"
#include "backends/linux/io/net/credentials.hpp"
#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/machine.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"

namespace meseta::accounts {

namespace {

constexpr std::int64_t kMachineFormat = 1;
constexpr std::array<std::string_view, 3> kStoreNames{"sqlite", "etcd", "given"};

// Returns the IP addresses for the certificate of this machine's etcd member. etcd checks that a
// peer's source address is in the peer's certificate, and a machine may connect from any of its
// addresses, so all of them are listed. A machine that lacks the recorded address may be a clone,
// and must not get a certificate for its own addresses.
Names member_ips(const MachineRecord& record) {
  constexpr std::size_t kIpsMax = 64;
  Names ips{record.machine.ip, "127.0.0.1"};
  if (!is_own_ip(record.machine.ip)) return ips;
  for (const std::uint32_t ip : machine_ips()) {
    const std::string text = inet_ntoa({htonl(ip)});
    if (!has_name(ips, text) && ips.size() < kIpsMax) ips.push_back(text);
  }
  return ips;
}

Names master_hosts(const MachineRecord& record) {
  Names hosts{kMasterCertificateName, record.name, "localhost"};
  const auto is_plain = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '-' || c == '.';
  };
  for (const std::string& name : {machine_hostname(), full_hostname()}) {
    if (!name.empty() && !has_name(hosts, name) && std::ranges::all_of(name, is_plain))
      hosts.push_back(name);
  }
  return hosts;
}

}  // namespace

std::int64_t unix_now() { return std::time(nullptr); }

std::string_view name_of(StoreKind kind) { return kStoreNames.at(static_cast<std::size_t>(kind)); }

std::optional<StoreKind> store_named(std::string_view name) {
  const auto* const found = std::ranges::find(kStoreNames, name);
  if (found == kStoreNames.end()) return std::nullopt;
  return static_cast<StoreKind>(found - kStoreNames.begin());
}

bool MachineFolder::has(const std::string& name) const {
  return access(file(name).c_str(), F_OK) == 0;
}

Result<std::string> MachineFolder::read(const std::string& name) const {
  auto text = read_file(file(name));
  if (!text) return refuse(file(name) + ": " + strerror(errno));
  return *std::move(text);
}

Result<void> MachineFolder::write(const std::string& name, const std::string& text,
                                  bool is_public) const {
  // Write a public file under a temporary name first, so that it never exists under its final name
  // with the wrong mode.
  const std::string first = file(name) + (is_public ? ".private" : "");
  auto written = write_durably(first, text);
  if (written && is_public) {
    written = chmod(first.c_str(), 0644) == 0 ? rename_durably(first, file(name))
                                              : refuse(strerror(errno));
  }
  if (!written) return refuse(file(name) + ": " + written.error().message);
  return {};
}

Result<MachineRecord> MachineFolder::record() const {
  const auto text = read("machine.json");
  TRY(text);
  simdjson::dom::parser parser;
  Json page;
  const bool parsed = parser.parse(*text).get(page) == simdjson::SUCCESS;
  const auto store = parsed ? store_named(text_in(page, "store")) : std::nullopt;
  if (!store || integer_in(page, "format") != kMachineFormat || !machine_in(page))
    return refuse(file("machine.json") + ": it is damaged, or was written by a later release");
  return MachineRecord{.name = text_in(page, "name"),
                       .machine = *machine_in(page),
                       .is_master = is_set(page, "is_master"),
                       .store = *store,
                       .masters = texts_in(page, "masters"),
                       .has_units = is_set(page, "has_units"),
                       .is_first = is_set(page, "is_first"),
                       .complete = is_set(page, "complete")};
}

Result<void> MachineFolder::save(const MachineRecord& record) const {
  std::string text;
  JsonWriter json(text);
  json.open_object();
  json.key("format").fixed(kMachineFormat, 0);
  json.key("name").text(record.name);
  write_machine(record.machine, json);
  json.key("is_master").boolean(record.is_master);
  json.key("store").text(name_of(record.store));
  write_names("masters", record.masters, json);
  json.key("has_units").boolean(record.has_units);
  json.key("is_first").boolean(record.is_first);
  json.key("complete").boolean(record.complete);
  json.close();
  return write("machine.json", text + "\n", true);
}

Result<Authority> MachineFolder::authority() const {
  const auto certificate = read("ca.pem");
  TRY(certificate);
  const auto key = read("master/ca.key");
  TRY(key);
  return Authority{*certificate, *key};
}

Result<Caller> MachineFolder::caller(const std::string& authorization) const {
  auto tls = Tls::load({.authorities = file("ca.pem"), .server_name = kMasterCertificateName});
  TRY(tls);
  return Caller{.authorization = authorization, .tls = *std::move(tls)};
}

Result<Caller> MachineFolder::machine_caller() const {
  const auto header = read("credential.json").and_then(authorization_of);
  TRY(header);
  return caller(*header);
}

Names MachineFolder::masters(const MachineRecord& record) const {
  const Names noticed = read("agent/notice.json").and_then(read_notice).value_or(Notice()).masters;
  return noticed.empty() ? record.masters : noticed;
}

Result<void> MachineFolder::add_master(MachineRecord& record, const std::string& address) const {
  Notice notice = read("agent/notice.json").and_then(read_notice).value_or(Notice());
  notice.masters = masters(record);
  std::erase(notice.masters, address);
  notice.masters.insert(notice.masters.begin(), address);
  notice.masters.resize(std::min(notice.masters.size(), kAddressesMax));
  record.masters = notice.masters;
  TRY(write("agent/notice.json", to_text(notice)));
  return save(record);
}

Result<std::string> MachineFolder::public_key(const std::string& name) const {
  if (!has(name + ".key")) TRY(write(name + ".key", new_private_key()));
  const auto key = read(name + ".key");
  TRY(key);
  auto found = public_key_of(*key);
  if (!found) return refuse(file(name + ".key") + ": " + found.error().message);
  return found;
}

Result<bool> MachineFolder::renew_master(const MachineRecord& record, std::int64_t now) const {
  bool renewed = false;
  const auto renew = [&](const std::string& name, const std::string& certificate,
                         const std::string& key, const auto& names) -> Result<void> {
    if (!needs_renewal(read(name + ".pem").value_or(""), now)) return {};
    const auto signer = read(certificate).and_then([&](const std::string& text) {
      return read(key).transform(
          [&](const std::string& secret) { return Authority{text, secret}; });
    });
    TRY(signer);
    const auto own = public_key(name);
    TRY(own);
    const auto issued = signer->issue(*own, names(), now);
    TRY(issued);
    renewed = true;
    return write(name + ".pem", *issued);
  };
  TRY(renew("master/master", "ca.pem", "master/ca.key", [&] {
    return CertifiedNames{{record.machine.ip, "127.0.0.1"}, master_hosts(record)};
  }));
  if (record.has_etcd()) {
    TRY(renew("master/store", "master/store-ca.pem", "master/store-ca.key", [&] {
      return CertifiedNames{member_ips(record), {}};
    }));
  }
  return renewed;
}

}  // namespace meseta::accounts
