#include "cli/linux/options/machine_flags.hpp"

#include "backends/linux/accounts/account_policy.hpp"
#include "backends/linux/io/os/machine.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

namespace {

FlagValues master_values(const accounts::MachineFolder& folder,
                         const accounts::MachineRecord& record) {
  FlagValues values = store_values(folder, record);
  values.insert({{"hostname", record.machine.ip},
                 {"port", std::to_string(record.machine.port)},
                 {"ssl-cert-file", folder.file("master/master.pem")},
                 {"ssl-key-file", folder.file("master/master.key")},
                 {"secrets-key", folder.file("master/secrets.key")},
                 {"authenticate-frameworks", "true"},
                 {"authenticate-agents", "true"}});
  return values;
}

FlagValues agent_values(const accounts::MachineFolder& folder,
                        const accounts::MachineRecord& record) {
  return {{"hostname", record.name},
          {"port", std::to_string(record.machine.port + 1)},
          {"master", join_texts(folder.masters(record), ",")},
          {"credential", "file://" + folder.file("credential.json")},
          {"ssl-cert-file", folder.file("agent/agent.pem")},
          {"ssl-key-file", folder.file("agent/agent.key")},
          // Allow all principals here, because the account check of each request decides who may
          // enter containers.
          {"container-admins", "*"},
          {"authenticate-http-executors", "true"}};
}

}  // namespace

FlagValues store_values(const accounts::MachineFolder& folder,
                        const accounts::MachineRecord& record) {
  if (record.store == accounts::StoreKind::Folder) return {};
  if (record.has_etcd()) {
    return {{"store", "etcd://" + record.etcd_address() + "/meseta"},
            {"store-ca-file", folder.file("master/store-ca.pem")},
            {"store-cert-file", folder.file("master/store.pem")},
            {"store-key-file", folder.file("master/store.key")}};
  }
  FlagValues values{{"store", "file://" + folder.file("master/given-store.url")}};
  for (const std::string name : {"store-ca-file", "store-cert-file", "store-key-file"}) {
    if (folder.has("master/given-" + name)) values[name] = folder.file("master/given-" + name);
  }
  return values;
}

Flag machine_dir_flag() {
  return {.name = "machine-dir",
          .value = "DIR",
          .help =
              "Folder created by 'meseta init' or 'meseta join'. It sets the address, TLS and the "
              "store, and turns on account-based access control.",
          .standard = "none",
          .group = "General"};
}

Result<Flags> with_machine_flags(Flags flags, accounts::Server server) {
  const auto path = flags.get("machine-dir");
  if (!path) return flags;
  const accounts::MachineFolder folder(*path);
  const bool is_master = server == accounts::Server::Master;
  auto record = folder.record();
  if (record && !(is_master ? record->is_master : record->machine.has_agent))
    record = refuse(std::string("the machine has not joined as ") +
                    (is_master ? "a master" : "an agent"));
  if (!record) return refuse("--machine-dir: " + record.error().message);
  // A master must have its recorded address. With an external store, a clone of a master would
  // otherwise join the election under the original's address.
  if (is_master && record->store == accounts::StoreKind::External &&
      !is_own_ip(record->machine.ip)) {
    return refuse("--machine-dir: " + record->machine.ip +
                  " is not an address of this machine; run `meseta join` to see what to do");
  }
  if (is_master) {
    const auto renewed = folder.renew_master(*record, accounts::unix_now());
    if (!renewed) return refuse("--machine-dir: " + renewed.error().message);
  }
  FlagValues values = is_master ? master_values(folder, *record) : agent_values(folder, *record);
  values.insert({{"advertise-ip", record->machine.ip},
                 {"ssl-enabled", "true"},
                 {"ssl-ca-file", folder.file("ca.pem")},
                 {"authenticate-http-readonly", "true"},
                 {"authenticate-http-readwrite", "true"}});
  for (const char* const name :
       {"credentials", "http-credentials", "http-authenticators", "standby", "teams",
        "ssl-verify-server-cert", "ssl-require-client-cert"}) {
    values[name] = "";
  }
  for (const auto& [name, value] : values) {
    if (flags.get(name))
      return refuse("--" + name + ": --machine-dir already sets this flag; omit it");
  }
  values.insert({{"ip", record->machine.ip.starts_with("127.") ? record->machine.ip : "0.0.0.0"},
                 {"work-dir", folder.file(is_master ? "master/work" : "agent/work")}});
  for (const auto& [name, value] : values) {
    if (!value.empty()) TRY(flags.add({.name = name, .value = "TEXT"}, value, "--machine-dir"));
  }
  return flags;
}

void authorize_by_accounts(DaemonOptions& options) {
  if (options.security.machine_folder.empty()) return;
  options.security.accounts =
      std::make_shared<accounts::AccountPolicy>(options.policy.authorization_policy);
  options.policy.authorization_policy = options.security.accounts;
  accounts::defer_to_policy(options.policy.acls);
}

}  // namespace meseta::cli
