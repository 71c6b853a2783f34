#include "model/convert/compose_project.hpp"

#include <algorithm>
#include <cctype>
#include <filesystem>

#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/convert/compose_data.hpp"
#include "model/convert/compose_environment.hpp"
#include "model/convert/compose_health.hpp"
#include "model/convert/compose_networks.hpp"
#include "model/convert/compose_notes.hpp"
#include "model/convert/compose_ports.hpp"
#include "model/convert/compose_rights.hpp"
#include "model/convert/compose_service.hpp"
#include "model/convert/compose_table.hpp"
#include "model/convert/compose_variables.hpp"
#include "services/stack.hpp"
#include "text/shell_word.hpp"

namespace meseta::convert {

namespace {

constexpr std::size_t kPathBytesMax = 4096;

// Returns the size in a volume's `x-meseta` extension, or an empty string if there is no extension.
// Other `x-` keys are for other programs and are ignored, but anything except a valid size under
// `x-meseta` is an obstacle.
std::string size_under_extension(const ForeignValue& extension) {
  if (!extension.given()) return "";
  const std::vector<ForeignValue> entries = extension.entries();
  if (entries.size() == 1 && extension["size"].is_text() &&
      compose_size(extension["size"].peek()).ends_with("MB"))
    return compose_size(extension["size"].text());
  extension.add_problem("expected a size and nothing else, as in x-meseta: {size: 10GB}");
  return "";
}

// Returns true for a label from which Traefik or caddy-docker-proxy would make a route.
bool is_route_label(const std::string& label) {
  const std::string name = label.substr(0, label.find_first_of(".=_"));
  return name == "caddy" || (name == "traefik" && !label.starts_with("traefik.enable=false"));
}

void note_route_labels(const ForeignValue& labels) {
  const auto is_item = [](const ForeignValue& one) { return is_route_label(one.peek()); };
  const auto is_entry = [](const ForeignValue& one) {
    return is_route_label(one.key() + "=" + one.peek());
  };
  if (std::ranges::none_of(labels.items(), is_item) &&
      std::ranges::none_of(labels.entries(), is_entry))
    return;
  labels.skip();
  report(ComposeCase::RoutesByLabels, labels);
}

// Handles one option of a volume in the short syntax, and returns true if the option is `ro`. An
// unsupported option gets the same note as the corresponding key of the long syntax.
bool read_mount_option(const std::string& option, const ForeignValue& from) {
  if (option == "z" || option == "Z") {
    report_as("volumes.bind.selinux", from);
  } else if (option == "nocopy") {
    report_as("volumes.volume.nocopy", from);
  } else if (option.ends_with("shared") || option.ends_with("slave")) {
    report_as("volumes.bind.propagation", from);
  } else if (option != "ro" && option != "rw" && option != "cached" && option != "delegated" &&
             option != "consistent" && !option.ends_with("private")) {
    from.note("the option " + quote_input(option) + " is left out");
  }
  return option == "ro";
}

class ComposeProject {
 public:
  ComposeProject(ForeignValue root, const ForeignFile& file, ComposeVariables& variables)
      : root_(std::move(root)), file_(file), variables_(variables), data_(file.with_project) {}

  Result<StackDraft> convert(const ComposeIdentity& identity) {
    root_["version"].skip();
    name_project(identity);
    stack_.private_network = file_.private_network;
    const std::vector<ForeignValue> all = root_["services"].entries();
    if (all.size() > services::kServicesMax)
      return refuse(file_.name + ": too many services; expected at most 1000");
    std::set<std::string> jobs;
    for (const ForeignValue& service : all) {
      if (service["deploy"]["mode"].is("replicated-job")) jobs.insert(service.key());
      for (const ForeignValue& other : service["depends_on"].entries()) {
        if (other["condition"].is("service_completed_successfully")) jobs.insert(other.key());
      }
    }
    ComposeNetworks networks(root_, name_in_docker(identity.given_name),
                             file_.private_network && file_.with_project);
    for (const ForeignValue& service : all)
      add_service(service, jobs.contains(service.key()), networks);
    data_.write_to(stack_);
    if (file_.with_project && !inactive_services_.empty())
      stack_.project.entries.push_back({.key = "left_out", .value = list_node(inactive_services_)});
    networks.write_to(stack_, file_.text);
    for (const ForeignValue& service : all) {
      ServiceDraft* const draft = stack_.find(service.key());
      if (draft == nullptr) continue;
      add_subpaths(service, *draft);
      add_dependencies(service, *draft);
      TRY(add_environment(service, *draft, networks));
    }
    for (const ForeignValue& volume : root_["volumes"].entries()) {
      volume["driver"].skip_if("local");
      if (volume["external"].is_true() || volume["driver_opts"].given())
        report_as("/volumes.*.external", volume);
    }
    if (!file_.with_project) report(ComposeCase::OlderMaster, root_);
    complete_compose_notes(root_, file_.with_project, stack_);
    return std::move(stack_);
  }

 private:
  // Chooses the namespace and fills in the `project` key. COMPOSE_PROJECT_NAME takes precedence
  // over the file's `name`. Meseta 0.3.0 had the opposite order, so its choice of namespace is
  // recorded too if it differs.
  void name_project(const ComposeIdentity& identity) {
    legacy_namespace_ = to_valid_name(root_["name"].text(identity.legacy_name));
    const std::string own =
        identity.given_name.empty() ? root_["name"].text() : identity.given_name;
    const std::string written =
        own.empty() ? std::filesystem::path(file_.folder).filename().string() : own;
    const std::string name = to_valid_name(written);
    // Unicode can encode `é` as one character, or as `e` followed by an accent. to_valid_name()
    // keeps the `e` only in the second form, so the same name can result in two different projects.
    if (file_.namespace_name.empty() &&
        std::ranges::any_of(written, [](unsigned char c) { return c > 127; })) {
      root_["name"].note(quote_input(written) + " becomes " + quote_input(name) +
                         ", but other systems may encode its characters differently, which gives a "
                         "different project name; write `name: " +
                         name + "`");
    }
    stack_.namespace_name =
        own.empty() && !file_.default_namespace.empty() ? file_.default_namespace : name;
    const bool has_moved =
        file_.namespace_name.empty() && to_valid_name(stack_.namespace_name) != legacy_namespace_;
    if (!file_.with_project) return;
    stack_.project = map_node({{"name", name},
                               {"from_folder", own.empty() ? "true" : ""},
                               {"names_namespace", file_.namespace_name.empty() ? "" : "true"},
                               {"outline", own.empty() ? identity.outline : ""},
                               {"file", std::filesystem::path(file_.name).filename().string() +
                                            (file_.single_file ? kSingleFileSuffix : "")},
                               {"earlier_namespace", has_moved ? legacy_namespace_ : ""}});
  }

  // Returns the project name that Docker would use as the prefix of the project's network names.
  [[nodiscard]] std::string name_in_docker(const std::string& given_name) const {
    for (const std::string& name : {file_.namespace_name, given_name, root_["name"].peek()}) {
      if (!name.empty()) return name;
    }
    return std::filesystem::path(file_.folder).filename();
  }

  [[nodiscard]] std::string path_in_result(const std::string& path) const {
    if (path.starts_with('/')) return path;
    if (path.starts_with('~')) return variables_.find("HOME").value_or("") + path.substr(1);
    return (std::filesystem::path(file_.folder) / path)
        .lexically_normal()
        .lexically_proximate(file_.result_folder);
  }

  [[nodiscard]] bool is_in_active_profile(const ForeignValue& from) const {
    const std::vector<std::string> own = from["profiles"].texts();
    std::vector<std::string> active =
        split_text(',', variables_.find("COMPOSE_PROFILES").value_or(""));
    for (std::string& name : active) {
      name.erase(name.find_last_not_of(" \t") + 1);
      name.erase(0, name.find_first_not_of(" \t"));
    }
    return own.empty() || std::ranges::count(active, "*") > 0 ||
           std::find_first_of(own.begin(), own.end(), active.begin(), active.end()) != own.end();
  }

  void add_service(const ForeignValue& from, bool job, const ComposeNetworks& networks) {
    if (!is_in_active_profile(from)) {
      inactive_services_.push_back(to_valid_name(from.key()));
      return from.leave_out("none of its profiles is in COMPOSE_PROFILES");
    }
    if (from["extends"].given())
      from["extends"].add_problem(
          "the file cannot be deployed on its own, because it uses `extends`");
    if (from["provider"].given()) report_as("provider", from["provider"]);
    if (!from["image"].given() && !from["build"].given()) return from.leave_out("it has no image");
    ServiceDraft to(stack_.unused_name(from.key()), job, file_.private_network);
    if (!to.set("image", text_node(from["image"].text(legacy_namespace_ + "-" + to.name())), from))
      return from.skip();
    if (to.name() != from.key()) report(ComposeCase::Renamed, from, {to.name()});
    if (job && !from["deploy"]["mode"].is("replicated-job")) report(ComposeCase::BecomesJob, from);
    if (!from["image"].given()) block_build(from["build"], to.name());
    const NewerKeys newer(to, file_.with_project);
    convert_compose_service(from, to, newer);
    // Convert `network_mode` before `sysctls`. If the mode forbids a sysctl, the sysctl is then
    // left out instead of the mode.
    convert_compose_ports(from, networks.is_internal_only(from), to);
    convert_compose_rights(from, to, newer);
    convert_compose_resolver(from, newer);
    for (const ForeignValue& space : from["x-meseta"]["calls"].items())
      newer.append("calls", space.text(), space);
    from["x-meseta"]["calls"].skip();
    checks_[from.key()] = convert_compose_health(from, to, newer);
    convert_compose_restart(from, to, newer);
    note_route_labels(from["labels"]);
    note_route_labels(from["deploy"]["labels"]);
    if (from["volumes_from"].given()) report_as("volumes_from", from["volumes_from"]);
    for (const ForeignValue& volume : from["volumes"].items()) add_volume(volume, from, to);
    hosts_[from.key()] = from.key();
    for (const char* const key : {"container_name", "hostname"}) {
      if (!from[key].peek().empty()) hosts_.emplace(from[key].peek(), from.key());
    }
    stack_.add(from.key(), std::move(to));
  }

  static void block_build(const ForeignValue& build, const std::string& name) {
    std::string command = "docker build -t REGISTRY/" + name;
    const std::filesystem::path context = build.text(build["context"].text("."));
    if (build["dockerfile"].given())
      command += " -f " + shell_word((context / build["dockerfile"].text()).string());
    if (build["target"].given()) command += " --target " + shell_word(build["target"].text());
    command += " " + shell_word(context.string()) + " && docker push REGISTRY/" + name;
    report(ComposeCase::NoImage, build, {command, "REGISTRY/" + name});
  }

  // If `path` is inside the project's folder, returns it as a relative path such as `./x`.
  // Otherwise returns an empty string.
  [[nodiscard]] std::string as_relative(const std::string& path) const {
    const std::string inner =
        std::filesystem::path(path).lexically_normal().lexically_relative(file_.folder);
    return file_.folder == "/" || inner.empty() || inner.starts_with("..") ? "" : "./" + inner;
  }

  void add_host_path(ComposeData::Use use, ServiceDraft& to) {
    const std::string path = path_in_result(use.source);
    to.append("volumes", text_node(path + ":" + use.target + (use.read_only ? ":ro" : "")),
              use.from);
    const std::string relative = as_relative(path);
    if (!relative.empty()) report(ComposeCase::HostPath, use.from, {relative});
    if (path.ends_with("/docker.sock")) report(ComposeCase::DockerSocket, use.from);
    const bool is_file = file_.is_file && file_.is_file(path);
    // Record the folder's relative path. If an earlier deployment made a volume for that relative
    // path, the folder then remains that volume.
    use.source = is_file ? std::filesystem::path(path).lexically_normal().string() : relative;
    if (!use.source.empty()) data_.describe(use, to, is_file);
  }

  // Converts a bind mount. A relative source that has files is copied into the container. A source
  // that is missing or empty becomes a folder in a persistent volume, because Docker would create
  // the folder and the service probably stores data there.
  void add_bind(ComposeData::Use use, ServiceDraft& to) {
    // A file on standard input probably comes from `docker compose config`, which makes all paths
    // absolute. Make the paths inside the project relative again.
    const bool is_piped =
        file_.name == "-" && use.source.starts_with('/') && !as_relative(use.source).empty();
    if (is_piped) use.source = as_relative(use.source);
    if (use.source.starts_with('/') || use.source.starts_with('~'))
      return add_host_path(std::move(use), to);
    const std::string both = path_in_result(use.source) + ":" + use.target;
    const std::string path = (std::filesystem::path(file_.folder) / use.source).lexically_normal();
    const PathContent content = file_.content_of(path);
    use.source = "./" + std::filesystem::path(use.source + "/").lexically_normal().string();
    if (content == PathContent::Placeholders && file_.with_project) use.copy = both;
    if (content == PathContent::Nothing || !use.copy.empty()) return data_.add(std::move(use));
    if (content == PathContent::TooLarge) {
      const std::string shown = use.source.substr(0, use.source.size() - 1);
      data_.block_unless_deployed(use, text_of(ComposeCase::TooManyFiles, {shown}), to, stack_);
      if (!file_.asks_cluster)
        to.append("volumes", text_node(both + (use.read_only ? ":ro" : "")), use.from);
      return;
    }
    if (file_.files.read(path).value_or("").find("resolver 127.0.0.11") != std::string::npos)
      report(ComposeCase::DockerResolver, use.from);
    if (to.append("mounts", text_node(both), use.from) && !use.read_only)
      report(ComposeCase::FilesAreCopied, use.from);
    if (is_piped || !file_.is_file || !file_.is_file(path)) data_.describe(use, to);
  }

  // Reports an anonymous volume, which is not converted. In Docker, such a volume lasts as long as
  // its container and starts with the image's files. It is an obstacle only if it lies below
  // another volume, which would then hide those files.
  void report_anonymous_volume(const std::string& target, const ForeignValue& from,
                               const ForeignValue& service) {
    const auto [targets, is_new] = mount_targets_.try_emplace(service.key());
    for (const ForeignValue& other :
         is_new ? service["volumes"].items() : std::vector<ForeignValue>()) {
      const std::vector<std::string> parts = split_text(':', other.peek());
      targets->second.insert(parts.size() > 1 ? parts[1] : other["target"].peek());
    }
    for (std::size_t end = target.find('/', 1); end < kPathBytesMax;
         end = target.find('/', end + 1)) {
      const std::string above = target.substr(0, end);
      if (targets->second.contains(above)) return report(ComposeCase::HiddenVolume, from, {above});
    }
    from.skip();
    report(is_switched_on(service["read_only"]) ? ComposeCase::AnonymousVolumeIsReadOnly
                                                : ComposeCase::AnonymousVolume,
           from);
  }

  void add_volume(const ForeignValue& from, const ForeignValue& service, ServiceDraft& to) {
    std::vector<std::string> parts = split_text(':', from.text());
    const bool binds = from["type"].is("bind");
    if (from["type"].is("tmpfs")) return convert_compose_tmpfs_mount(from, to);
    if (!from.is_text()) {
      if (!binds && !from["type"].is("volume")) {
        from.skip();
        return report(ComposeCase::OtherMount, from);
      }
      for (const char* const usual : {"private", "rprivate"})
        from["bind"]["propagation"].skip_if(usual);
      from["bind"]["recursive"].skip_if("enabled");
      parts = {from["source"].text(), from["target"].text(),
               is_switched_on(from["read_only"]) ? "ro" : "rw"};
    }
    if (parts.size() == 1 || parts[0].empty())
      return report_anonymous_volume(parts[parts.size() == 1 ? 0 : 1], from, service);
    if (parts.size() > 3 || !parts[1].starts_with('/'))
      return from.add_problem("expected SOURCE:/TARGET");
    ComposeData::Use use{service.key(), parts[0], parts[1], false, from};
    if (const std::string name = root_["volumes"][parts[0]]["name"].text();
        !name.empty() && std::isalnum(static_cast<unsigned char>(name.front())) != 0)
      use.name = name;
    use.size =
        size_under_extension(from["x-meseta"].otherwise(root_["volumes"][parts[0]]["x-meseta"]));
    for (const std::string& option : split_text(',', parts.size() == 3 ? parts[2] : "rw"))
      use.read_only = read_mount_option(option, from) || use.read_only;
    binds || parts[0].find_first_of("./~") == 0 ? add_bind(std::move(use), to)
                                                : data_.add(std::move(use));
  }

  // Converts the `volume.subpath` of each volume. Call this after the `data` of all services has
  // been written, because each key of `subpaths` must be a path in `data`.
  void add_subpaths(const ForeignValue& from, ServiceDraft& to) const {
    for (const ForeignValue& volume : from["volumes"].items()) {
      const ForeignValue part = volume["volume"]["subpath"];
      if (volume.is_read() || part.text().empty()) continue;
      const std::string key = "subpaths." + volume["target"].peek();
      if (!NewerKeys(to, file_.with_project).set(key, text_node(part.text()), part))
        part.note("the whole volume is mounted instead");
    }
  }

  // Handles a dependency of `service` on the service `id` for which Compose waits only until `id`
  // has started, whereas Meseta waits until `id` is healthy. Adds a note about the difference.
  // Returns false if the health check of `id` connects to `service`, because waiting would then
  // never end.
  bool may_wait_for_health(const std::string& id, const ForeignValue& service,
                           const ForeignValue& from) {
    const ServiceDraft* const other = stack_.find(id);
    if (other == nullptr) return true;
    if (other->is_job()) report(ComposeCase::WaitsForJob, from, {quote_input(id)});
    if (checks_.at(id) != ComposeCheck::FromFile) return true;
    const bool is_checked = checks_host(root_["services"][id], service.key());
    report(is_checked ? ComposeCase::CheckNeedsDependent : ComposeCase::WaitsForHealth, from,
           {quote_input(id)});
    return !is_checked;
  }

  void add_dependencies(const ForeignValue& from, ServiceDraft& to) {
    std::vector<ForeignValue> all = from["depends_on"].entries();
    for (const char* const key : {"depends_on", "links"}) {
      for (const ForeignValue& item : from[key].items()) all.push_back(item);
    }
    std::set<std::string> seen;
    for (const ForeignValue& one : all) {
      const std::string id = one.key().empty() ? split_text(':', one.text()).front() : one.key();
      const std::string condition = one["condition"].text("service_started");
      const bool uses = !file_.private_network;
      const bool needs_start = !uses && condition == "service_started";
      if (!seen.insert(id).second || (needs_start && !may_wait_for_health(id, from, one)) ||
          !stack_.add_dependency(to, id, uses, one))
        continue;
      const ServiceDraft& other = *stack_.find(id);
      if (needs_start && checks_.at(id) == ComposeCheck::FromImage)
        to.await_only_start(other.name());
      if (uses && !other.is_job())
        one.note(quote_input(id) + " does not resolve as a host name; its address is " +
                 address_in_variables(other));
    }
  }

  void add_granted_file(const std::string& kind, const ForeignValue& from, ServiceDraft& to) const {
    const std::string name = from.text(from["source"].text());
    const std::string source = root_[kind][name]["file"].text();
    if (source.empty()) {
      root_[kind][name].skip();
      return report_as("/secrets.*.environment", from);
    }
    const std::string target =
        std::filesystem::path(kind == "secrets" ? "/run/secrets" : "/") / from["target"].text(name);
    to.append(kind == "secrets" ? "secret_files" : "mounts",
              text_node(path_in_result(source) + ":" + target), from);
  }

  Result<void> add_environment(const ForeignValue& from, ServiceDraft& to,
                               ComposeNetworks& networks) {
    auto all = read_compose_environment(from, file_, variables_);
    TRY(all);
    for (const char* const kind : {"secrets", "configs"}) {
      for (const ForeignValue& item : from[kind].items()) add_granted_file(kind, item, to);
    }
    if (!file_.private_network) follow_addresses(hosts_, *all, to, stack_);
    for (const auto& [name, setting] : *all) {
      to.set_variable(name, setting.value, setting.from);
      networks.add_names_in(setting.value, setting.from, stack_);
    }
    mark_env_file_values(from, *all, variables_.sensitive(), file_, to);
    return {};
  }

  ForeignValue root_;
  const ForeignFile& file_;
  ComposeVariables& variables_;
  StackDraft stack_;
  // The id of the service that each host name refers to.
  std::map<std::string, std::string> hosts_;
  // The kind of health check of each converted service, keyed by the service's id.
  std::map<std::string, ComposeCheck> checks_;
  // The container paths at which each service mounts volumes, keyed by the service's id.
  std::map<std::string, std::set<std::string>> mount_targets_;
  ComposeData data_;
  std::string legacy_namespace_;  // The namespace that Meseta 0.3.0 would choose for the project.
  std::vector<std::string> inactive_services_;  // The services whose profiles are not active.
};

}  // namespace

Result<StackDraft> convert_compose_project(const ForeignValue& root, const ForeignFile& file,
                                           ComposeVariables& variables,
                                           const ComposeIdentity& identity) {
  return ComposeProject(root, file, variables).convert(identity);
}

}  // namespace meseta::convert
