#include "cli/linux/machine/machine_files.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <cstring>

#include "backends/linux/accounts/machine_marks.hpp"
#include "backends/linux/accounts/token.hpp"
#include "backends/linux/containers/containerizers/containerizers.hpp"
#include "backends/linux/containers/containerizers/isolation.hpp"
#include "backends/linux/io/coordination/store_url.hpp"
#include "backends/linux/io/net/http_client.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "cli/flags/flag_text.hpp"
#include "cli/flags/init_path.hpp"
#include "cli/linux/machine/machine_plan.hpp"
#include "cli/linux/machine/private_range.hpp"
#include "cli/linux/options/store_flags.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"
#include "text/file.hpp"
#include "text/utc_time.hpp"

namespace meseta::cli {

namespace {

using accounts::MachineFolder;
using accounts::MachineRecord;

constexpr const char* kTaskLimits = "cgroups/cpu,cgroups/mem,cgroups/pids";
constexpr const char* kEngineSocket = "/var/run/docker.sock";

Result<void> write_once(const MachineFolder& folder, const std::string& name,
                        const std::string& text) {
  return folder.has(name) ? Result<void>() : folder.write(name, text);
}

// Creates the key and the certificate of a certificate authority, unless the certificate exists.
// The certificate is written last, so a key left by an interrupted run is never used.
Result<void> make_authority(const MachineFolder& folder, const std::string& purpose,
                            const std::string& certificate, const std::string& key) {
  if (folder.has(certificate)) return {};
  const auto authority = accounts::Authority::make(purpose);
  TRY(folder.write(key, authority.key));
  return folder.write(certificate, authority.certificate, true);
}

Result<std::string> given_store_url(const Flags& flags) {
  auto text = flag_text("store", flags.get("store").value_or(""));
  TRY(text);
  text->erase(text->find_last_not_of(" \r\n") + 1);
  const auto url = parse_store_url(*text);
  if (!url) return refuse("--store: " + url.error().message);
  TRY(store_access(flags, *url));
  return text;
}

Result<void> save_given_store(const Flags& flags, const MachineFolder& folder) {
  if (folder.has("master/given-store.url")) return {};
  const auto url = given_store_url(flags);
  TRY(url);
  for (const std::string name : {"store-ca-file", "store-cert-file", "store-key-file"}) {
    if (!flags.has(name)) continue;
    const auto text = DiskFiles().read(*flags.get(name));
    TRY(text);
    TRY(folder.write("master/given-" + name, *text));
  }
  return folder.write("master/given-store.url", *url);
}

std::string setting_line(const std::string& key, const std::string& value) {
  return key + ": " + json_quoted(value) + "\n";
}

// Returns the socket path of the local Docker engine, or an empty string if no engine answers or
// this installation cannot use Docker.
std::string socket_of_engine() {
  const char* const named = std::getenv("DOCKER_HOST");
  std::string socket = named != nullptr && std::string_view(named).starts_with("unix://")
                           ? std::string(named).substr(std::strlen("unix://"))
                           : kEngineSocket;
  const auto engine = HttpClient::create("unix://" + socket, {}, {.answer = seconds(2)});
  if (!engine || !Containerizers::check_programs("docker", path_of_init())) return "";
  const auto answer = engine->ask({.method = "GET", .path = "/_ping"});
  return answer && answer->status == 200 ? socket : "";
}

std::string settings_of(const std::string& daemon, const MachineFolder& folder,
                        const MachineRecord& record) {
  return "# Flags for the " + daemon + "; see `meseta help " + daemon + " --all`. Restart the " +
         daemon + " after a change.\n" + setting_line("machine_dir", folder.path()) +
         (record.has_units ? setting_line("log_dir", "/var/log/meseta/" + daemon) : "");
}

std::string agent_settings(const Flags& flags, const MachineFolder& folder,
                           const MachineRecord& record) {
  std::string text = settings_of("agent", folder, record);
  for (const std::string name : {"attributes", "resources"}) {
    if (flags.has(name)) text += setting_line(name, *flags.get(name));
  }
  if (const std::string socket = socket_of_engine(); !socket.empty())
    text += setting_line("containerizers", "docker,mesos") + setting_line("docker_socket", socket);
  if (geteuid() == 0 && Isolation::make(kTaskLimits, {.on_request = "none"}))
    text += setting_line("isolation", kTaskLimits);
  return text;
}

}  // namespace

Result<void> make_machine_folders(const MachineFolder& folder, const MachineRecord& record) {
  // The agent's folder has mode 0755 because tasks of other users must be able to pass through it.
  for (const auto& [name, mode] :
       {std::pair<const char*, mode_t>{"agent", 0755}, {"master", 0700}}) {
    const std::string path = folder.file(name);
    if (mode == 0700 && !record.is_master) continue;
    if ((mkdir(path.c_str(), mode) != 0 && errno != EEXIST) || chmod(path.c_str(), mode) != 0)
      return refuse(path + ": " + strerror(errno));
  }
  return {};
}

Result<void> make_cluster_keys(const Flags& flags, const MachineFolder& folder,
                               const MachineRecord& record) {
  if (record.store == accounts::StoreKind::External) TRY(save_given_store(flags, folder));
  TRY(make_authority(folder, "cluster", "ca.pem", "master/ca.key"));
  if (record.has_etcd())
    TRY(make_authority(folder, "store", "master/store-ca.pem", "master/store-ca.key"));
  const auto given = flags.get("secrets-key");
  const Result<std::string> key =
      given ? DiskFiles().read(*given)
            : accounts::new_token_secret() + accounts::new_token_secret() + "\n";
  TRY(key);
  return write_once(folder, "master/secrets.key", *key);
}

Result<void> write_daemon_settings(const Flags& flags, const MachineFolder& folder,
                                   const MachineRecord& record, const std::string& private_range) {
  if (record.is_master) {
    TRY(write_once(folder, "master/master.yaml",
                   settings_of("master", folder, record) + private_range_setting(private_range)));
  }
  if (!record.machine.has_agent || folder.has("agent/agent.yaml")) return {};
  return folder.write("agent/agent.yaml", agent_settings(flags, folder, record));
}

Result<std::string> repair_authorities(const MachineFolder& folder,
                                       const std::function<void()>& before) {
  std::string text;
  for (const auto& [purpose, certificate, key] :
       {std::array{"cluster", "ca.pem", "master/ca.key"},
        std::array{"store", "master/store-ca.pem", "master/store-ca.key"}}) {
    const auto secret = folder.read(key);
    if (!secret ||
        accounts::is_valid_at(folder.read(certificate).value_or(""), accounts::unix_now()))
      continue;
    const auto authority = accounts::Authority::with_key(purpose, *secret);
    TRY(authority);
    before();
    TRY(folder.write(certificate, authority->certificate, true));
    text += folder.file(certificate) +
            " was not valid at the current time, and has been replaced. Copy it to the other "
            "machines that have it.\n";
  }
  return text.empty() ? text : text + "Earlier tokens no longer work.\n";
}

bool has_own_work_folder(const MachineFolder& folder) {
  const std::string settings = folder.read("agent/agent.yaml").value_or("");
  return settings.find("work_dir") != std::string::npos ||
         settings.find("work-dir") != std::string::npos;
}

Result<void> check_same_files(const Flags& flags, const MachineFolder& folder) {
  const auto settings = folder.read("agent/agent.yaml");
  for (const std::string name : {"attributes", "resources"}) {
    if (!settings || !flags.has(name) ||
        settings->find(setting_line(name, *flags.get(name))) != std::string::npos) {
      continue;
    }
    return refuse("--" + name + ": the agent is already set up with different values; edit " +
                  folder.file("agent/agent.yaml"));
  }
  if (const auto key = folder.read("master/secrets.key");
      key && flags.has("secrets-key") &&
      DiskFiles().read(flags.get("secrets-key").value_or("")).value_or("") != *key) {
    return refuse("--secrets-key: the master already has a different key; see " +
                  folder.file("master/secrets.key"));
  }
  const auto kept = folder.read("master/given-store.url");
  if (!kept || !flags.has("store") || given_store_url(flags).value_or("") == *kept) return {};
  return refuse("--store: the master already uses a different store; see " +
                folder.file("master/given-store.url"));
}

std::string etcd_settings(const MachineFolder& folder, const MachineRecord& record,
                          const EtcdStart& start) {
  const std::string tls =
      json_object({{"cert-file", json_quoted(folder.file("master/store.pem"))},
                   {"key-file", json_quoted(folder.file("master/store.key"))},
                   {"trusted-ca-file", json_quoted(folder.file("master/store-ca.pem"))},
                   {"client-cert-auth", "true"}});
  const std::string own = record.machine.peer_url();
  const std::string cluster = accounts::hash_of(folder.read("master/store-ca.pem").value_or(""));
  return setting_line("name", record.name) + setting_line("data-dir", folder.file("master/etcd")) +
         setting_line("listen-client-urls", "https://" + record.etcd_address()) +
         setting_line("advertise-client-urls", "https://" + record.etcd_address()) +
         setting_line("listen-peer-urls",
                      "https://" + listening_ip(record) + own.substr(own.rfind(':'))) +
         setting_line("initial-advertise-peer-urls", own) +
         setting_line("initial-cluster",
                      start.members.empty() ? record.name + "=" + own : start.members) +
         setting_line("initial-cluster-state", start.is_new ? "new" : "existing") +
         setting_line("initial-cluster-token", cluster) +
         setting_line("auto-compaction-mode", "periodic") +
         setting_line("auto-compaction-retention", "1h") + setting_line("logger", "zap") +
         setting_line("log-level", "warn") + "log-outputs: [stderr]\npre-vote: true\n" +
         "enable-grpc-gateway: true\nclient-transport-security: " + tls +
         "\npeer-transport-security: " + tls +
         (start.is_forced ? "\nforce-new-cluster: true\n" : "\n");
}

std::string remove_machine_files(const MachineFolder& folder, KeptMachineFiles keeps) {
  std::string kept = folder.file("master-until-" + utc_text(utc_now()));
  if (!keeps.master || rename(folder.file("master").c_str(), kept.c_str()) != 0) kept.clear();
  if (!keeps.master) remove_tree(folder.file("master"));
  for (const char* const mark : accounts::kMachineMarks) ::unlink(folder.file(mark).c_str());
  // Delete the record, machine.json, after the other data files, so that `meseta leave` can finish
  // an interrupted removal.
  for (const std::string name :
       {"agent/agent.yaml", "agent/agent.key", "agent/agent.pem", "agent/notice.json", "ca.pem",
        "credential.json", "agent.log", "master.log", "etcd.log", "pid", "machine.json", "lock"}) {
    if (keeps.agent_settings && name == "agent/agent.yaml") continue;
    for (const char* const suffix : {".1", ".new", ".private", ".private.new", ""})
      ::unlink(folder.file(name + suffix).c_str());
  }
  rmdir(folder.file("agent").c_str());
  rmdir(folder.path().c_str());
  return kept;
}

}  // namespace meseta::cli
