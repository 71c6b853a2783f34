#include "cli/linux/options/security_flags.hpp"

#include <sys/stat.h>

#include <initializer_list>
#include <sstream>
#include <utility>

#include "backends/linux/accounts/authority.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/flags/json_flag.hpp"
#include "cli/flags/login_source.hpp"
#include "cli/linux/options/store_flags.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

namespace {

using List = std::vector<Flag>;

constexpr const char* kAccess = "Authentication and authorization";

List tls_flags() {
  List flags{{.name = "ssl-enabled", .help = "Use TLS on the ports of masters and agents."},
             {.name = "ssl-cert-file",
              .value = "FILE",
              .help = "Certificate to present, in PEM.",
              .standard = "none"},
             {.name = "ssl-key-file",
              .value = "FILE",
              .help = "Private key for --ssl-cert-file, in PEM. Only its owner may have access."},
             {.name = "ssl-ca-file",
              .value = "FILE",
              .help = "PEM file with the certificate authorities (CA) to trust.",
              .standard = "the CAs of this machine"},
             {.name = "ssl-verify-server-cert",
              .value = std::string(kBool),
              .help = "Verify the server's certificate.",
              .standard = "true"}};
  for (Flag& flag : flags) flag.group = "TLS";
  return flags;
}

// Returns the flags with which a daemon authenticates its clients. `credentials` is the name of the
// flag for the list of credentials, which in Mesos differs between masters and agents. `required`
// holds additional flags that only masters have. `change` says in the help text what operators can
// change.
List authentication_flags(const std::string& credentials, const List& required,
                          const std::string& change) {
  List flags{{.name = credentials,
              .value = std::string(kJson),
              .help = "Principals and secrets with which clients can authenticate.",
              .standard = "none"}};
  flags.insert(flags.end(), required.begin(), required.end());
  flags.push_back({.name = "authenticate-http-readwrite",
                   .help = "Require operators to authenticate before they change " + change + "."});
  flags.push_back({.name = "authenticate-http-readonly",
                   .help = "Require authentication to read state and sandboxes."});
  for (const Flag& flag : exposure_flags()) flags.push_back(flag);
  for (Flag& flag : flags) flag.group = kAccess;
  return flags;
}

Flag credential_flag() {
  return {
      .name = "credential",
      .value = std::string(kJson),
      .help = "Credential to authenticate with: {\"principal\": \"NAME\", \"secret\": \"TEXT\"}.",
      .standard = "none",
      .group = kAccess};
}

Flag client_certificate_flag() {
  return {.name = "ssl-require-client-cert",
          .help = "Require a certificate from clients, issued by a CA in --ssl-ca-file.",
          .group = "TLS"};
}

CommandLine with_flag_lists(CommandLine line, std::initializer_list<List> lists) {
  for (const List& flags : lists) line.flags.insert(line.flags.end(), flags.begin(), flags.end());
  return line;
}

std::unexpected<Refusal> without_credentials(const std::string& flag) {
  return refuse("--" + flag +
                ": no client could authenticate; add --credentials (--http-credentials on an "
                "agent), or a module with --http-authenticators");
}

Result<void> read_principals(const Flags& flags, const std::string& flag, const Security& security,
                             std::set<std::string>& to) {
  const auto names = flags.get(flag);
  if (!names) return {};
  if (!security.can_authenticate()) return without_credentials(flag);
  std::istringstream list(*names + ",");
  for (std::string name; std::getline(list, name, ',');) {
    if (name.empty()) return invalid_value("--" + flag, *names, "principals, as in 'ann,bob'");
    to.insert(name);
  }
  return {};
}

Result<void> read_sites(const Flags& flags, const std::string& flag,
                        bool (*is_valid)(const std::string&), const std::string& example,
                        std::vector<std::string>& to) {
  constexpr std::size_t kSitesMax = 100;
  if (!flags.has(flag)) return {};
  std::istringstream list(*flags.get(flag) + ",");
  for (std::string site; std::getline(list >> std::ws, site, ','); to.push_back(site)) {
    if (site != "*" && !is_valid(site)) return invalid_value("--" + flag, site, example);
    if (to.size() == kSitesMax)
      return refuse("--" + flag + ": too many entries; expected at most " +
                    std::to_string(kSitesMax));
  }
  return {};
}

// Returns true if the server must present a master's certificate. Agents have certificates from the
// same CA, so without this check an agent could pose as a master and obtain the client's secret.
bool requires_master_cert(const Flags& flags) {
  return !login_in(flags).empty() || (flags.has("machine-dir") && flags.has("master"));
}

Result<void> read_admins(const Flags& flags, Security& security) {
  TRY(read_principals(flags, "acl-admins", security, security.acl_admins));
  security.containers.executors = flags.has("executor-containers");
  security.containers.all = flags.get("container-admins") == "*";
  if (security.containers.all) return {};
  return read_principals(flags, "container-admins", security, security.containers.admins);
}

// Fails if other machines can reach the daemon and could change something or read sandboxes without
// authentication, unless --insecure is given.
Result<void> check_exposure(const Flags& flags, const Daemon::Options& options) {
  const Security& security = options.security;
  const bool certified = security.caller.tls && security.caller.tls->options().require_client;
  if (options.ip.starts_with("127.") || certified || flags.has("insecure")) return {};
  std::string missing;
  const auto need = [&](bool given, const char* flag) {
    if (!given) missing += (missing.empty() ? "" : ", ") + std::string(flag);
  };
  if (options.master.empty()) {
    need(security.frameworks, "--authenticate-frameworks");
    need(security.agents, "--authenticate-agents");
  }
  if (options.master.empty() || security.containers.all) {
    need(security.writers, "--authenticate-http-readwrite");
  }
  if (options.agents > 0) need(security.readers, "--authenticate-http-readonly");
  if (missing.empty()) return {};
  return refuse("--ip: '" + options.ip +
                "': other machines could connect without authentication; add " + missing +
                ", or allow that with --insecure");
}

// Warns if the file with the secrets of the flag `name` is readable by all users.
void warn_if_world_readable(const Flags& flags, const std::string& name) {
  std::string path = file_of_json_flag(flags.get(name).value_or(""));
  // The secrets can also be written directly in the configuration file.
  const auto config = flags.get("config");
  if (path.empty() && config && flags.source(name).starts_with(*config + ":")) path = *config;
  struct stat status {};
  if (path.empty() || stat(path.c_str(), &status) != 0 || (status.st_mode & S_IROTH) == 0) return;
  complain("warning: --" + name + ": " + path +
           ": other users can read the secrets; run `chmod o= " + path + "`");
}

// Reads the JSON flag `name` into `to`, if the flag was given. If the flag names a file, `file` is
// set to an object that can reload that file.
template <class T>
Result<void> read_secrets(const Flags& flags, const std::string& name,
                          Result<T> (*parse)(std::string_view), T& to,
                          std::shared_ptr<Reloadable<T>>& file) {
  TRY(read_json_flag(flags, name, parse, to));
  warn_if_world_readable(flags, name);
  const std::string path = file_of_json_flag(flags.get(name).value_or(""));
  if (path.empty()) return {};
  file = std::make_shared<Reloadable<T>>(to, std::vector{path},
                                         [flags, name, parse](const T&) -> Result<T> {
                                           T read;
                                           TRY(read_json_flag(flags, name, parse, read));
                                           return read;
                                         });
  return {};
}

}  // namespace

CommandLine with_client_security(CommandLine line) {
  line.flags.push_back(
      {.name = "config",
       .value = "FILE",
       .help =
           "YAML file that sets --master, --request-timeout, --credential and the --ssl-* flags.",
       .standard = "none"});
  return with_store_flags(with_flag_lists(std::move(line), {{credential_flag()}, tls_flags()}));
}

CommandLine with_agent_security(CommandLine line) {
  return with_flag_lists(
      std::move(line), {{credential_flag()},
                        tls_flags(),
                        authentication_flags("http-credentials", {}, "containers or the log level"),
                        {client_certificate_flag()}});
}

CommandLine with_container_access(CommandLine line) {
  const List flags{
      {.name = "container-admins",
       .value = "NAMES",
       .help = "Principals that may run programs through the agent's operator API, as 'meseta "
               "exec' does, separated by commas. '*' means every client. By default they can run "
               "programs as root.",
       .standard = "none, but '*' for 'meseta local' without authentication and authorization",
       .group = kAccess},
      {.name = "executor-containers",
       .help = "Let custom executors launch and use containers that are nested in their own.",
       .group = kAccess}};
  return with_flag_lists(std::move(line), {flags});
}

CommandLine with_master_security(CommandLine line) {
  const List required{
      {.name = "authenticate-frameworks", .help = "Require frameworks to authenticate."},
      {.name = "authenticate-agents", .help = "Require agents to authenticate."},
      {.name = "acl-admins",
       .value = "NAMES",
       .help = "Principals that may replace the ACLs at run time, separated by commas.",
       .standard = "none"},
  };
  return with_flag_lists(std::move(line), {authentication_flags("credentials", required,
                                                                "the cluster or the log level"),
                                           tls_flags(),
                                           {client_certificate_flag()}});
}

Result<Caller> caller_of(const Flags& flags) {
  Caller caller;
  TRY(read_secrets(flags, "credential", authorization_of, caller.authorization,
                   caller.credential_file));
  if (!flags.has("ssl-enabled")) {
    // An explicit --ssl-enabled=false overrides the configuration for one command, so the other TLS
    // flags may remain set. --ssl-require-client-cert is still refused, so that a daemon that
    // requires client certificates never runs without TLS by mistake.
    const bool off = flags.get("ssl-enabled").has_value();
    for (const char* const name : {"ssl-require-client-cert", "ssl-cert-file", "ssl-key-file",
                                   "ssl-ca-file", "ssl-verify-server-cert"}) {
      if (flags.has(name)) return refuse("--" + std::string(name) + " needs --ssl-enabled");
      if (off) break;
    }
    return caller;
  }
  if (flags.has("ssl-require-client-cert") && !flags.get("ssl-ca-file")) {
    return refuse(
        "--ssl-require-client-cert: any certificate from a public CA would be accepted; add "
        "--ssl-ca-file with the CA of your clients");
  }
  const std::string verify = flags.get("ssl-verify-server-cert").value_or("true");
  if (verify != "true" && verify != "false") {
    return invalid_value("--ssl-verify-server-cert", verify, "true or false");
  }
  auto tls = Tls::load(
      {.certificate = flags.get("ssl-cert-file").value_or(""),
       .key = flags.get("ssl-key-file").value_or(""),
       .authorities = flags.get("ssl-ca-file").value_or(""),
       .verify_server = verify == "true",
       .require_client = flags.has("ssl-require-client-cert"),
       .server_name = requires_master_cert(flags) ? accounts::kMasterCertificateName : ""});
  if (!tls) return refuse("--ssl-enabled: " + tls.error().message);
  caller.tls = *std::move(tls);
  if (const auto validity = caller.tls->validity(); validity && !validity->problem().empty()) {
    complain("warning: --ssl-cert-file: " + caller.tls->options().certificate + ": " +
             validity->problem());
  }
  return caller;
}

Result<void> read_security(const Flags& flags, Daemon::Options& options) {
  Security& security = options.security;
  for (const char* const name : {"credentials", "http-credentials"}) {
    TRY(read_secrets(flags, name, Credentials::parse, security.credentials,
                     security.credentials_file));
  }
  security.machine_folder = flags.get("machine-dir").value_or("");
  security.frameworks = flags.has("authenticate-frameworks");
  security.agents = flags.has("authenticate-agents");
  security.readers = flags.has("authenticate-http-readonly");
  security.writers = flags.has("authenticate-http-readwrite");
  for (const char* const name : {"authenticate-frameworks", "authenticate-agents",
                                 "authenticate-http-readonly", "authenticate-http-readwrite"}) {
    if (flags.has(name) && !security.can_authenticate()) return without_credentials(name);
  }
  TRY(read_admins(flags, security));
  TRY(read_known_sites(flags, security.sites));
  auto caller = caller_of(flags);
  TRY(caller);
  if (caller->tls && caller->tls->options().certificate.empty()) {
    return refuse("--ssl-enabled needs --ssl-cert-file and --ssl-key-file");
  }
  security.caller = *std::move(caller);
  return check_exposure(flags, options);
}

std::vector<Flag> exposure_flags() {
  List flags;
  flags.push_back({.name = "insecure", .help = "Allow remote access without authentication."});
  flags.push_back(
      {.name = "allowed-hosts",
       .value = "NAMES",
       .help =
           "Hostnames that clients may use to reach this process, besides its hostname, localhost "
           "and IP addresses. At most 100, separated by commas. '*' means every name.",
       .standard = "none on loopback without TLS, else '*'"});
  flags.push_back({.name = "allowed-origins",
                   .value = "URLS",
                   .help = "Web sites that may read endpoints with JSONP, besides this process and "
                           "its masters. At most 100, separated by commas. '*' means every site.",
                   .standard = "none"});
  return flags;
}

Result<void> read_known_sites(const Flags& flags, KnownSites& sites) {
  TRY(read_sites(flags, "allowed-hosts", is_host_name, "a name without a port", sites.hosts));
  TRY(read_sites(flags, "allowed-origins", is_origin,
                 "an origin such as https://tools.example:8443", sites.origins));
  return {};
}

}  // namespace meseta::cli
