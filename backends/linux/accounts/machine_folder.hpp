// A MachineFolder is the folder in which `meseta init` or `meseta join` keeps all files of one
// machine:
//
//     machine.json, ca.pem    the machine's record and the cluster's CA certificate; both public
//     credential.json         the machine's secret
//     agent/                  agent.yaml, the agent's certificate and key, notice.json, work/,
//                             and the files that machine_marks.hpp describes
//     master/                 master.yaml, the master's certificates and keys, the certificates
//                             and keys of the CAs for the cluster and for etcd, secrets.key,
//                             accounts.json, etcd.yaml, work/, etcd/, backups/
//
// The master may run as a separate user, who can read only the two public files and master/.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "backends/linux/accounts/accounts.hpp"
#include "backends/linux/accounts/authority.hpp"
#include "backends/linux/io/net/caller.hpp"

namespace meseta::accounts {

[[nodiscard]] std::int64_t unix_now();

enum class StoreKind : std::uint8_t {
  Folder,  // An SQLite database in the machine's folder, for a cluster with a single master.
  OwnEtcd,
  External,  // An external store that was given with --store.
};

struct MachineRecord {
  std::string name;
  Machine machine;
  bool is_master = false;
  StoreKind store = StoreKind::Folder;
  Names masters;  // The addresses of the masters at the time when this machine joined.
  bool has_units = false;
  // True if `meseta init` set up this machine, and false if `meseta join` did.
  bool is_first = false;
  // True if the setup has finished, which means that the machine's daemons have run successfully
  // once.
  bool complete = false;

  [[nodiscard]] bool has_etcd() const { return is_master && store == StoreKind::OwnEtcd; }
  [[nodiscard]] std::string etcd_address() const {
    return "127.0.0.1:" + std::to_string(machine.port + 2);
  }
};

[[nodiscard]] std::string_view name_of(StoreKind kind);
[[nodiscard]] std::optional<StoreKind> store_named(std::string_view name);

class MachineFolder {
 public:
  explicit MachineFolder(std::string path) : path_(std::move(path)) {}

  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] std::string file(const std::string& name) const { return path_ + "/" + name; }
  [[nodiscard]] bool has(const std::string& name) const;

  // Returns the content of the file `name` in this folder. An error message begins with the file's
  // path.
  [[nodiscard]] Result<std::string> read(const std::string& name) const;
  // Replaces the file `name` atomically. Only the owner can read the file, unless `is_public`
  // is true.
  [[nodiscard]] Result<void> write(const std::string& name, const std::string& text,
                                   bool is_public = false) const;

  [[nodiscard]] Result<MachineRecord> record() const;
  [[nodiscard]] Result<void> save(const MachineRecord& record) const;

  [[nodiscard]] Result<Authority> authority() const;
  // Returns the settings for an HTTP client that sends `authorization`, and that accepts only
  // servers with a master certificate of this cluster.
  [[nodiscard]] Result<Caller> caller(const std::string& authorization) const;
  [[nodiscard]] Result<Caller> machine_caller() const;
  // Returns the most recent list of master addresses that this machine knows: the list in the
  // leader's last notice, or else the list in `record`.
  [[nodiscard]] Names masters(const MachineRecord& record) const;
  // Puts `address` at the front of the list of masters, so that it is tried first until a leader
  // sends a new list. Also updates and saves `record`.
  [[nodiscard]] Result<void> add_master(MachineRecord& record, const std::string& address) const;

  // Returns the public key for the private key in the file `<name>.key`. Generates that file if it
  // is missing.
  [[nodiscard]] Result<std::string> public_key(const std::string& name) const;
  // Renews the certificates of the master and of its etcd member, if they are due for renewal.
  // Returns true if any certificate was renewed.
  [[nodiscard]] Result<bool> renew_master(const MachineRecord& record, std::int64_t now) const;

 private:
  std::string path_;
};

}  // namespace meseta::accounts
