#include "model/convert/compose_project.hpp"

#include <algorithm>
#include <cctype>
#include <filesystem>

#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/convert/compose_data.hpp"
#include "model/convert/compose_service.hpp"
#include "model/convert/compose_variables.hpp"
#include "services/stack.hpp"
#include "text/shell_word.hpp"

namespace meseta::convert {

namespace {

struct ComposeSetting {
  std::string value;
  ForeignValue from;
};
using ComposeEnvironment = std::map<std::string, ComposeSetting>;

// `MY_DB` for `my-db`, as `uses` names its variables.
std::string prefix_of_used(std::string name) {
  for (char& c : name) c = c == '-' ? '_' : static_cast<char>(std::toupper(c));
  return name;
}

// As in `redis://db/0` and `db:5432`, or alone in a variable such as `PGHOST`.
bool names_host(const std::string& variable, const std::string& value, const std::string& host) {
  for (const char* const word :
       {"HOST", "HOSTS", "HOSTNAME", "SERVER", "ADDR", "ADDRESS", "URL", "URI"}) {
    if (value == host && variable.ends_with(word)) return true;
  }
  const auto is_inner = [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '_' || c == '.';
  };
  const std::string text = "  " + value + "  ";
  for (std::size_t at = text.find(host, 2); at != std::string::npos; at = text.find(host, at + 1)) {
    const std::size_t end = at + host.size();
    if (end + 2 > text.size() || is_inner(text[at - 1]) || is_inner(text[end])) continue;
    const bool in_url = text[at - 1] == '@' || text.compare(at - 2, 2, "//") == 0;
    if (text[end] == ':' ? '0' <= text[end + 1] && text[end + 1] <= '9'
                         : in_url && text[end] != '@')
      return true;
  }
  return false;
}

bool checks_host(const ForeignValue& service, const std::string& host) {
  const ForeignValue test = service["healthcheck"]["test"];
  std::string line = " " + test.peek();
  for (const ForeignValue& word : test.items()) line += " " + word.peek();
  return names_host("", line, host) || (line + " ").find(" -h " + host + " ") != std::string::npos;
}

// Each line is `NAME=value`, as it stands.
Result<ComposeVariables::Values> raw_variables(const std::string& text) {
  ComposeVariables::Values values;
  for (std::string line : parts_between('\n', text)) {
    if (line.ends_with('\r')) line.pop_back();
    const std::size_t equals = line.find('=');
    if (equals != std::string::npos && !line.starts_with('#'))
      values[line.substr(0, equals)] = line.substr(equals + 1);
  }
  return values;
}

// Other extensions are for other programs, but a key under this one must not be ignored.
std::string size_under_extension(const ForeignValue& extension) {
  if (!extension.given()) return "";
  const std::vector<ForeignValue> entries = extension.entries();
  if (entries.size() == 1 && extension["size"].is_text() &&
      compose_size(extension["size"].peek()).ends_with("MB"))
    return compose_size(extension["size"].text());
  extension.obstruct("expected a size and nothing else, as in x-meseta: {size: 10GB}");
  return "";
}

class ComposeProject {
 public:
  ComposeProject(ForeignValue root, const ForeignFile& file, ComposeVariables& variables)
      : root_(std::move(root)), file_(file), variables_(variables), data_(file.with_project) {}

  // `given_name` is COMPOSE_PROJECT_NAME, as the user has set it.
  Result<StackDraft> convert(const std::string& given_name, const std::string& outline) {
    root_["version"].skip();
    name_project(given_name, outline);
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
    for (const ForeignValue& service : all) add_service(service, jobs.contains(service.key()));
    data_.write_to(stack_);
    if (file_.with_project && !left_out_.empty())
      stack_.project.entries.push_back({.key = "left_out", .value = list_node(left_out_)});
    for (const ForeignValue& service : all) {
      ServiceDraft* const draft = stack_.find(service.key());
      if (draft == nullptr) continue;
      add_names(service, *draft);
      add_dependencies(service, *draft);
      TRY(add_environment(service, *draft));
    }
    if (file_.private_network) {
      if (root_["networks"].entries().size() > 1)
        root_["networks"].note("become one network, in which all services reach each other");
      root_["networks"].skip();
    }
    for (const ForeignValue& volume : root_["volumes"].entries()) {
      if (volume.entries().empty()) volume.skip();
      volume["driver"].skip_if("local");
      if (volume["external"].is_true() || volume["driver_opts"].given()) {
        volume.obstruct(
            "its files are elsewhere, and the service would start without them; mount them on the "
            "agents, and name that absolute path");
      }
    }
    return std::move(stack_);
  }

 private:
  // 0.3.0 let the file's name come before the variable.
  void name_project(const std::string& given_name, const std::string& outline) {
    earlier_space_ =
        label_like(root_["name"].text(variables_.find("COMPOSE_PROJECT_NAME").value_or("")));
    const std::string own = given_name.empty() ? root_["name"].text() : given_name;
    const std::string name =
        label_like(own.empty() ? std::filesystem::path(file_.folder).filename().string() : own);
    stack_.space = own.empty() && !file_.default_space.empty() ? file_.default_space : name;
    const bool has_moved = file_.space.empty() && label_like(stack_.space) != earlier_space_;
    if (!file_.with_project) return;
    stack_.project = map_node({{"name", name},
                               {"from_folder", own.empty() ? "true" : ""},
                               {"names_namespace", file_.space.empty() ? "" : "true"},
                               {"outline", own.empty() ? outline : ""},
                               {"file", std::filesystem::path(file_.name).filename()},
                               {"earlier_namespace", has_moved ? earlier_space_ : ""}});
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
    const std::vector<std::string> active =
        parts_between(',', variables_.find("COMPOSE_PROFILES").value_or(""));
    return own.empty() || active.front() == "*" ||
           std::find_first_of(own.begin(), own.end(), active.begin(), active.end()) != own.end();
  }

  void add_service(const ForeignValue& from, bool job) {
    if (!is_in_active_profile(from)) {
      left_out_.push_back(label_like(from.key()));
      return from.leave_out("none of its profiles is in COMPOSE_PROFILES");
    }
    if (from["extends"].given())
      from["extends"].obstruct("convert the output of `docker compose config`");
    if (!from["image"].given() && !from["build"].given()) return from.leave_out("it has no image");
    ServiceDraft to(stack_.free_name(from.key()), job, file_.private_network);
    if (!to.set("image", text_node(from["image"].text(earlier_space_ + "-" + to.name())), from))
      return from.skip();
    if (to.name() != from.key()) from.note("has the name " + to.name());
    if (from["build"].given()) note_build(from, to.name());
    convert_compose_service(from, to);
    if (from["volumes_from"].given()) from["volumes_from"].obstruct("name the volumes in both");
    for (const ForeignValue& volume : from["volumes"].items()) add_volume(volume, from, to);
    hosts_[from.key()] = from.key();
    names_.insert(to.name());
    for (const char* const key : {"container_name", "hostname"}) {
      if (!from[key].peek().empty()) hosts_.emplace(from[key].peek(), from.key());
    }
    stack_.add(from.key(), std::move(to));
  }

  static void note_build(const ForeignValue& from, const std::string& name) {
    const ForeignValue build = from["build"];
    if (from["image"].given()) return build.leave_out("the image must be in its registry");
    std::string command = "docker build -t REGISTRY/" + name;
    const std::filesystem::path context = build.text(build["context"].text("."));
    if (build["dockerfile"].given())
      command += " -f " + shell_word((context / build["dockerfile"].text()).string());
    if (build["target"].given()) command += " --target " + shell_word(build["target"].text());
    build.obstruct("nothing is built; run `" + command + " " + shell_word(context.string()) +
                   " && docker push REGISTRY/" + name + "`, and add `image: REGISTRY/" + name +
                   "`");
  }

  void add_alias(const std::string& name, const ForeignValue& from, ServiceDraft& to) {
    if (name.empty() || !to.is_private() || to.is_job()) return;
    from.skip();
    if (names_.insert(name).second) {
      to.append("aliases", text_node(name), from);
    } else if (name != to.name() && hosts_[name] != to.name()) {
      from.note(quote_input(name) + " leads only to the first service with that name");
    }
    hosts_[name] = to.name();
  }

  void add_names(const ForeignValue& from, ServiceDraft& to) {
    if (!file_.private_network) return;
    if (from.key() != to.name()) add_alias(from.key(), from["image"], to);
    for (const char* const key : {"container_name", "hostname"})
      add_alias(from[key].peek(), from[key], to);
    for (const ForeignValue& item : from["networks"].items()) item.skip();
    for (const ForeignValue& network : from["networks"].entries()) {
      for (const ForeignValue& alias : network["aliases"].items())
        add_alias(alias.peek(), alias, to);
      const std::string& address = network["ipv4_address"].peek();
      if (!address.empty() && file_.text.find(address) != file_.text.rfind(address))
        network["ipv4_address"].obstruct("no address is fixed; use the name " + to.name() +
                                         " for it");
    }
    if (!from["hostname"].peek().empty() && !to.is_job())
      from["hostname"].note("leads to the service, but an instance calls itself " + to.name() +
                            "-N");
    if (!to.has_one_instance() && checks_host(from, from.key()))
      from["healthcheck"].obstruct("its name leads only to healthy instances; check localhost");
    for (const ForeignValue& link : from["links"].items()) {
      const std::vector<std::string> parts = parts_between(':', link.peek());
      ServiceDraft* const other = stack_.find(parts.front());
      if (other != nullptr && parts.size() > 1) add_alias(parts.back(), link, *other);
    }
  }

  // Returns the path as `./x` if it lies in the folder of the project, or else nothing.
  [[nodiscard]] std::string as_relative(const std::string& path) const {
    const std::string inner =
        std::filesystem::path(path).lexically_normal().lexically_relative(file_.folder);
    return file_.folder == "/" || inner.empty() || inner.starts_with("..") ? "" : "./" + inner;
  }

  void add_path_of_agent(ComposeData::Use use, ServiceDraft& to) {
    const std::string path = path_in_result(use.source);
    to.append("volumes", text_node(path + ":" + use.target + (use.read_only ? ":ro" : "")),
              use.from);
    const std::string relative = as_relative(path);
    if (!relative.empty())
      use.from.note("is a path of the agents; " + relative +
                    " would be sent along, or be a volume");
    const bool is_file = file_.is_file && file_.is_file(path);
    // If the same folder has been a volume under its relative path, it stays one.
    use.source = is_file ? std::filesystem::path(path).lexically_normal().string() : relative;
    if (!use.source.empty()) data_.describe(use, to, is_file);
  }

  // Docker makes a folder that is missing, so that is one for data.
  void add_bind(ComposeData::Use use, ServiceDraft& to) {
    // `docker compose config` makes all paths absolute.
    const bool is_piped =
        file_.name == "-" && use.source.starts_with('/') && !as_relative(use.source).empty();
    if (is_piped) use.source = as_relative(use.source);
    if (use.source.starts_with('/') || use.source.starts_with('~'))
      return add_path_of_agent(std::move(use), to);
    const std::string both = path_in_result(use.source) + ":" + use.target;
    const std::string path = (std::filesystem::path(file_.folder) / use.source).lexically_normal();
    const PathContent content = file_.content_of(path);
    use.source = "./" + std::filesystem::path(use.source + "/").lexically_normal().string();
    if (content == PathContent::Placeholders && file_.with_project) use.copy = both;
    if (content == PathContent::Nothing || !use.copy.empty()) return data_.add(std::move(use));
    if (content == PathContent::TooLarge) {
      const std::string shown = use.source.substr(0, use.source.size() - 1);
      data_.obstruct_unless_deployed(
          use,
          shown +
              " has over 250 files or 1MB; put it into the image, or name an absolute "
              "path that each agent has",
          to, stack_);
      if (!file_.asks_cluster)
        to.append("volumes", text_node(both + (use.read_only ? ":ro" : "")), use.from);
      return;
    }
    if (file_.files.read(path).value_or("").find("resolver 127.0.0.11") != std::string::npos) {
      use.from.obstruct(
          "names are in /etc/hosts, and no server is at 127.0.0.11; their addresses never "
          "change, so write them into proxy_pass without a variable");
    }
    if (to.append("mounts", text_node(both), use.from) && !use.read_only)
      use.from.note("is read-only, unless it is a volume in the cluster already");
    if (is_piped || !file_.is_file || !file_.is_file(path)) data_.describe(use, to);
  }

  // Without a name it lasts as long as its container, and shows the files of the image.
  static void add_anonymous(const std::string& target, const ForeignValue& from,
                            const ForeignValue& service) {
    for (const ForeignValue& other : service["volumes"].items()) {
      const std::vector<std::string> parts = parts_between(':', other.peek());
      const std::string above = parts.size() > 1 ? parts[1] : other["target"].peek();
      if (above.empty() || !target.starts_with(above + "/")) continue;
      return from.obstruct("the volume at " + above + " would hide it; give it a name");
    }
    from.leave_out("the volume has no name, so its files are lost with each instance");
  }

  void add_volume(const ForeignValue& from, const ForeignValue& service, ServiceDraft& to) {
    std::vector<std::string> parts = parts_between(':', from.text());
    const bool binds = from["type"].is("bind");
    if (from["type"].is("tmpfs")) {
      const std::string size = compose_size(from["tmpfs"]["size"].text());
      to.append("tmpfs", text_node(from["target"].text() + (size.empty() ? "" : ":" + size)), from);
      return;
    }
    if (!from.is_text()) {
      if (!binds && !from["type"].is("volume")) return;
      from["bind"]["create_host_path"].skip();
      parts = {from["source"].text(), from["target"].text(),
               from["read_only"].is_true() ? "ro" : "rw"};
    }
    if (parts.size() == 1 || parts[0].empty())
      return add_anonymous(parts[parts.size() == 1 ? 0 : 1], from, service);
    if (parts.size() > 3 || !parts[1].starts_with('/'))
      return from.obstruct("expected SOURCE:/TARGET");
    ComposeData::Use use{service.key(), parts[0], parts[1], false, from};
    if (const std::string name = root_["volumes"][parts[0]]["name"].text();
        !name.empty() && std::isalnum(static_cast<unsigned char>(name.front())) != 0)
      use.name = name;
    use.size =
        size_under_extension(from["x-meseta"].otherwise(root_["volumes"][parts[0]]["x-meseta"]));
    for (const std::string& option : parts_between(',', parts.size() == 3 ? parts[2] : "rw")) {
      use.read_only = use.read_only || option == "ro";
      if (option != "ro" && option != "rw")
        from.note("the option " + quote_input(option) + " is left out");
    }
    binds || parts[0].find_first_of("./~") == 0 ? add_bind(std::move(use), to)
                                                : data_.add(std::move(use));
  }

  // Compose waits only for the start. The health of that service may need this one.
  bool may_wait_for_health(const std::string& id, const ForeignValue& service,
                           const ForeignValue& from) {
    const ServiceDraft* const other = stack_.find(id);
    if (other == nullptr || other->is_job() || !other->has("health")) return true;
    const bool is_checked = checks_host(root_["services"][id], service.key());
    from.note(is_checked ? "left out: the health check of " + quote_input(id) + " needs it"
                         : "waits until " + quote_input(id) + " is healthy, not only started");
    return !is_checked;
  }

  void add_dependencies(const ForeignValue& from, ServiceDraft& to) {
    std::vector<ForeignValue> all = from["depends_on"].entries();
    for (const char* const key : {"depends_on", "links"}) {
      for (const ForeignValue& item : from[key].items()) all.push_back(item);
    }
    for (const ForeignValue& one : all) {
      const std::string id = one.key().empty() ? parts_between(':', one.text()).front() : one.key();
      one.skip();
      const bool uses = !file_.private_network;
      if (!uses && !one["condition"].is("service_healthy") && !may_wait_for_health(id, from, one))
        continue;
      if (!stack_.let_wait(to, id, uses, one) || !uses || stack_.find(id)->is_job()) continue;
      one.note(quote_input(id) + " is no host name; its address is " + address_of(id));
    }
  }

  std::string address_of(const std::string& id) {
    const ServiceDraft& service = *stack_.find(id);
    const std::string prefix = "$" + prefix_of_used(service.name());
    return prefix + "_HOST" + (service.has("ports") ? ":" + prefix + "_PORT" : "");
  }

  Result<void> read_env_file(const ForeignValue& from, ComposeEnvironment& all) {
    const std::string path =
        (std::filesystem::path(file_.folder) / from.text(from["path"].text())).lexically_normal();
    const bool required = !from["required"].given() || from["required"].is_true();
    const auto text = file_.files.read(path);
    if (!text && required) from.obstruct(text.error().message);
    const auto values = from["format"].is("raw") ? raw_variables(text.value_or(""))
                                                 : variables_.parse(text.value_or(""), path);
    TRY(values);
    for (const auto& [name, value] : *values)
      all.insert_or_assign(name, ComposeSetting{value, from});
    if (!values->empty())
      from.note("its values are now in `environment`; move passwords to `secrets`");
    return {};
  }

  void read_variables(const ForeignValue& from, ComposeEnvironment& all) const {
    const auto set = [&](const std::string& name, std::optional<std::string> value,
                         const ForeignValue& at) {
      if (!value) value = variables_.find(name);
      if (!value) return at.leave_out("the variable " + name + " is not set");
      at.skip();
      all.insert_or_assign(name, ComposeSetting{*value, at});
    };
    for (const ForeignValue& entry : from.entries()) {
      if (entry.is_text()) set(entry.key(), entry.text(), entry);
      if (!entry.given()) set(entry.key(), std::nullopt, entry);
    }
    for (const ForeignValue& item : from.items()) {
      if (!item.is_text()) continue;
      const std::string text = item.text();
      const std::size_t equals = text.find('=');
      set(text.substr(0, equals),
          equals == std::string::npos ? std::nullopt : std::optional(text.substr(equals + 1)),
          item);
    }
  }

  void add_granted_file(const std::string& kind, const ForeignValue& from, ServiceDraft& to) const {
    const std::string name = from.text(from["source"].text());
    const std::string source = root_[kind][name]["file"].text();
    if (source.empty()) return from.obstruct(quote_input(name) + " has no file; give it one");
    const std::string target =
        std::filesystem::path(kind == "secrets" ? "/run/secrets" : "/") / from["target"].text(name);
    to.append(kind == "secrets" ? "secret_files" : "mounts",
              text_node(path_in_result(source) + ":" + target), from);
  }

  // A variable that `uses` sets is dropped, as its text would hide the address.
  void follow_addresses(ComposeEnvironment& all, ServiceDraft& to) {
    std::vector<std::string> replaced;
    for (const auto& [name, setting] : all) {
      for (const auto& [host, id] : hosts_) {
        if (!names_host(name, setting.value, host)) continue;
        const ServiceDraft& other = *stack_.find(id);
        const bool used =
            &other != &to && !other.is_job() && stack_.let_wait(to, id, true, setting.from);
        const std::string prefix = prefix_of_used(other.name());
        if (used && name == prefix + "_HOST" && setting.value == host) {
          replaced.push_back(name);
          if (other.has("ports")) replaced.push_back(prefix + "_PORT");
          setting.from.note("is set by `uses`; the address is " + address_of(id));
        } else {
          setting.from.note(name + " names " + quote_input(host) + ", which is no host name" +
                            (used ? "; set it in `command` from " + address_of(id) : ""));
        }
      }
    }
    for (const std::string& name : replaced) all.erase(name);
  }

  Result<void> add_environment(const ForeignValue& from, ServiceDraft& to) {
    ComposeEnvironment all;
    if (from["env_file"].is_text()) TRY(read_env_file(from["env_file"], all));
    for (const ForeignValue& item : from["env_file"].items()) TRY(read_env_file(item, all));
    read_variables(from["environment"], all);
    for (const char* const kind : {"secrets", "configs"}) {
      for (const ForeignValue& item : from[kind].items()) add_granted_file(kind, item, to);
    }
    if (!file_.private_network) follow_addresses(all, to);
    for (const auto& [name, setting] : all) to.set_variable(name, setting.value, setting.from);
    return {};
  }

  ForeignValue root_;
  const ForeignFile& file_;
  ComposeVariables& variables_;
  StackDraft stack_;
  std::map<std::string, std::string> hosts_;  // The service for each host name.
  std::set<std::string> names_;               // In the private network.
  ComposeData data_;
  std::string earlier_space_;          // The namespace that 0.3.0 would choose.
  std::vector<std::string> left_out_;  // The services whose profiles are not active.
};

}  // namespace

Result<StackDraft> convert_compose_project(const ForeignValue& root, const ForeignFile& file,
                                           ComposeVariables& variables,
                                           const ComposeIdentity& identity) {
  return ComposeProject(root, file, variables).convert(identity.given_name, identity.outline);
}

}  // namespace meseta::convert
