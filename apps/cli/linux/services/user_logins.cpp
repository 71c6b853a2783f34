#include "cli/linux/services/user_logins.hpp"

#include <cstdlib>
#include <map>
#include <set>
#include <utility>

#include "backends/linux/containers/common/credential_helper.hpp"
#include "backends/linux/containers/common/image_reference.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/services/image_choices.hpp"
#include "engine/base/try.hpp"
#include "services/reconcile/instance_launch.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

constexpr const char* kSendsLogins = "with-registry-auth";
constexpr const char* kForgetsLogins = "forget-registry-auth";
// How long a Docker credential helper may run. It is generous because the user may have to unlock a
// keychain.
constexpr int kUserHelperSecondsMax = 60;

// Returns, for each image registry, the names of the services that use an image from it. `usual` is
// the registry for image names that include none.
std::map<std::string, std::set<std::string>> users_of_registries(const services::Stack& stack,
                                                                 const std::string& usual) {
  std::map<std::string, std::set<std::string>> users;
  for (const services::ServiceSpec& spec : stack.services) {
    const auto add = [&](const std::string& name) {
      if (const auto image = parse_image_reference(name, usual))
        users[image->registry].insert(spec.name);
    };
    add(spec.task.image);
    for (const services::Companion* const one : services::companions_of(spec.task)) add(one->image);
  }
  return users;
}

Result<void> add_user_logins(const Flags& flags, RequestedChange& asked) {
  const auto usual = default_registry_in(flags);
  TRY(usual);
  const std::string config = docker_config_of_user();
  const auto users = users_of_registries(asked.change.stack, *usual);
  if (users.empty()) complain("warning: --with-registry-auth: the file names no image");
  for (const auto& [registry, names] : users) {
    const auto configured = find_login(config, registry);
    if (!configured) return refuse("--with-registry-auth: " + configured.error().message);
    const auto kept = ask_credential_helper(*configured, registry, kUserHelperSecondsMax);
    if (!kept) complain(without_controls("warning: --with-registry-auth: " + kept.error().message));
    if (RegistryLogin login = kept.value_or(*configured); !login.empty()) {
      if (is_loopback_registry(registry)) {
        complain("warning: --with-registry-auth: each agent sends the login for " + registry +
                 " to that port on its own machine");
      }
      asked.logins.push_back({registry, std::move(login), {names.begin(), names.end()}});
      continue;
    }
    complain("warning: --with-registry-auth: found no login for " + registry +
             ", so none is sent; if its images are private, run `docker login" +
             (registry == kDockerHub ? "" : " " + registry) + "`");
  }
  return {};
}

}  // namespace

std::string docker_config_of_user() {
  if (const char* const text = std::getenv("DOCKER_AUTH_CONFIG")) return text;
  for (const auto& [variable, file] :
       {std::pair{"DOCKER_CONFIG", "/config.json"}, {"HOME", "/.docker/config.json"}}) {
    const char* const folder = std::getenv(variable);
    if (folder != nullptr && *folder != '\0')
      return read_file(std::string(folder) + file).value_or("");
  }
  return "";
}

CommandLine with_login_flags(CommandLine line) {
  line.flags.push_back(
      {.name = kSendsLogins,
       .help = "Store your Docker logins in the namespace, for the registries that the file's "
               "images come from, so that agents can pull private images."});
  line.flags.push_back(
      {.name = kForgetsLogins, .help = "Remove the stored logins of the file's services."});
  return line;
}

Result<void> check_no_login_flags(const Flags& flags) {
  for (const std::string name : {kSendsLogins, kForgetsLogins}) {
    if (!flags.has(name)) continue;
    return refuse("--" + name +
                  " needs a namespace, because a state folder stores no logins; name one with "
                  "--namespace, or give the agents --docker-config");
  }
  return {};
}

Result<void> choose_logins(const Flags& flags, SchedulerLink& link, RequestedChange& asked) {
  const bool sends = flags.has(kSendsLogins);
  const bool forgets = flags.has(kForgetsLogins);
  if (!sends && !forgets) return {};
  if (sends && forgets)
    return refuse("expected either --with-registry-auth or --forget-registry-auth, not both");
  const auto preview = link.preview(asked);
  TRY(preview);
  if (!preview->accepts_logins) {
    return refuse("the master is too old for --" +
                  std::string(sends ? kSendsLogins : kForgetsLogins) +
                  "; upgrade it, or give the agents --docker-config");
  }
  asked.forgets_logins = forgets;
  return sends ? add_user_logins(flags, asked) : Result<void>();
}

}  // namespace meseta::cli
