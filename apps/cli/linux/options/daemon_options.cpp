// This file defines the flags that every daemon has. A flag has the same name as in Mesos if it has
// the same meaning.
#include "cli/flags/json_flag.hpp"
#include "cli/linux/options/option_flags.hpp"
#include "engine/authorizer/acls_json.hpp"
#include "engine/authorizer/old_acl_fields.hpp"
#include "engine/authorizer/validation.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/json_value.hpp"
#include "model/scenario/forms.hpp"

namespace meseta::cli {

namespace {

// Converts a Mesos DomainInfo to REGION/ZONE, or returns an empty string if it is invalid. For
// example, `{"fault_domain": {"region": {"name": "eu"}, "zone": {"name": "a"}}}` becomes `eu/a`.
std::string domain_of_json(const std::string& text) {
  const auto json = parse_json(text);
  const JsonValue* const fault = json ? json->find("fault_domain") : nullptr;
  std::string domain;
  for (const char* const part : {"region", "zone"}) {
    const JsonValue* const place = fault == nullptr ? nullptr : fault->find(part);
    const JsonValue* const name = place == nullptr ? nullptr : place->find("name");
    if (name == nullptr || name->text.find('/') != std::string::npos) return {};
    domain += (domain.empty() ? "" : "/") + name->text;
  }
  return domain;
}

Result<void> read_domain(const std::string& text, Daemon::Options& to) {
  const std::string domain = text.starts_with('{') ? domain_of_json(text) : text;
  if (!is_domain(domain)) return invalid_value("--domain", text, "REGION/ZONE, such as eu/a");
  to.domain = Text(domain);
  to.policy.allocator.region = Text(domain.substr(0, domain.find('/')));
  return {};
}

Result<void> read_logging_level(const std::string& text, Daemon::Options& to) {
  const auto level = log_level_named(text);
  if (!level) {
    return invalid_value("--logging-level", text, "debug, info, warning, error or off");
  }
  to.log_level = *level;
  return {};
}

Result<void> read_acls(const std::string& value, Daemon::Options& to) {
  const auto json = json_of_flag("acls", value);
  TRY(json);
  warn_of(*json, old_acl_fields(json->text));
  TRY(store(*json, parse_acls_json(json->text), to.policy.acls));
  const auto valid = validate_acls(to.policy.acls, to.policy.acl_limits);
  return valid ? Result<void>() : refuse(json->describe(valid.error().message));
}

std::string& work_folder(Daemon::Options& o) { return o.work; }
std::int64_t& disk_reserve(Daemon::Options& o) { return o.disk_reserve_bytes; }

}  // namespace

OptionFlags daemon_options() {
  const OptionFlags general{
      text_flag({.name = "work-dir",
                 .value = "DIR",
                 .help = "Folder for persistent state and sandboxes."},
                work_folder),
      bytes_flag("disk-reserve",
                 "Disk space that the daemon reserves for its own records, so that it keeps "
                 "working when the disk is full. At most 1/16 of the disk.",
                 disk_reserve, {0, 1U << 30U}),
      parsed_flag(
          {.name = "domain",
           .value = "REGION/ZONE",
           .help = "Region and zone of the daemon. A Mesos DomainInfo in JSON is also accepted.",
           .standard = "none"},
          read_domain, [](const Daemon::Options& o) { return o.domain.str(); }),
      parsed_flag({.name = "logging-level",
                   .value = "LEVEL",
                   .help = "Log level for stderr: debug, info, warning, error or off.",
                   .alias = "log-level"},
                  read_logging_level,
                  [](const Daemon::Options& o) { return std::string(to_string(o.log_level)); }),
  };
  const OptionFlag acls{{.name = "acls",
                         .value = std::string(kJson),
                         .help = "Access control lists.",
                         .standard = "allow everything"},
                        read_acls,
                        show_nothing};
  return joined({in_group("General", general), network_options(),
                 in_group("Authentication and authorization", {acls}), v0_options(),
                 daemon_module_options()});
}

}  // namespace meseta::cli
