// A MachineFolder is all that `meseta init` or `join` keeps on one machine.
//
//     machine.json  ca.pem        what the machine is, and the authority of the cluster: public
//     credential.json             its secret
//     agent/                      agent.yaml, its certificate and key, notice.json, work/,
//                                 and the files of machine_marks.hpp
//     master/                     master.yaml, its certificates and keys, those of both
//     authorities,
//                                 secrets.key, accounts.json, etcd.yaml, work/, etcd/, backups/
//
// The master may have a user of its own, which reads only the first line and its folder.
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
  Folder,  // SQLite, for a single master.
  OwnEtcd,
  Given,  // By --store.
};

struct MachineRecord {
  std::string name;
  Machine place;
  bool is_master = false;
  StoreKind store = StoreKind::Folder;
  Names masters;  // When it has joined.
  bool has_units = false;
  bool is_first = false;  // `meseta init` has made it.
  bool complete = false;  // Its daemons have worked once.

  [[nodiscard]] bool has_etcd() const { return is_master && store == StoreKind::OwnEtcd; }
  [[nodiscard]] std::string etcd_address() const {
    return "127.0.0.1:" + std::to_string(place.port + 2);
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

  // Errors begin with the path.
  [[nodiscard]] Result<std::string> read(const std::string& name) const;
  // As a whole or not at all. Only its owner can read the file, unless it is public.
  [[nodiscard]] Result<void> write(const std::string& name, const std::string& text,
                                   bool is_public = false) const;

  [[nodiscard]] Result<MachineRecord> record() const;
  [[nodiscard]] Result<void> save(const MachineRecord& record) const;

  [[nodiscard]] Result<Authority> authority() const;
  // For a client that accepts only masters.
  [[nodiscard]] Result<Caller> caller(const std::string& authorization) const;
  [[nodiscard]] Result<Caller> machine_caller() const;
  // The latest that this machine knows of.
  [[nodiscard]] Names masters(const MachineRecord& record) const;
  // It is tried first, until a leader names the masters. Saves the record.
  [[nodiscard]] Result<void> add_master(MachineRecord& record, const std::string& address) const;

  // Makes the key NAME.key if it is missing.
  [[nodiscard]] Result<std::string> public_key(const std::string& name) const;
  // Of the master and its etcd, as far as they need it. Returns whether any is new.
  [[nodiscard]] Result<bool> renew_master(const MachineRecord& record, std::int64_t now) const;

 private:
  std::string path_;
};

}  // namespace meseta::accounts
