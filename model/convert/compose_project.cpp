#include "model/convert/compose_project.hpp"

#include <algorithm>
#include <cctype>
#include <filesystem>

#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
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

class ComposeProject {
 public:
  ComposeProject(ForeignValue root, const ForeignFile& file, ComposeVariables& variables)
      : root_(std::move(root)), file_(file), variables_(variables) {}

  Result<StackDraft> convert() {
    root_["version"].skip();
    stack_.space =
        label_like(root_["name"].text(variables_.find("COMPOSE_PROJECT_NAME").value_or("")));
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
    }
    return std::move(stack_);
  }

 private:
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
    if (!is_in_active_profile(from))
      return from.leave_out("none of its profiles is in COMPOSE_PROFILES");
    if (from["extends"].given())
      from["extends"].obstruct("convert the output of `docker compose config`");
    if (!from["image"].given() && !from["build"].given()) return from.leave_out("it has no image");
    ServiceDraft to(stack_.free_name(from.key()), job, file_.private_network);
    if (!to.set("image", text_node(from["image"].text(stack_.space + "-" + to.name())), from))
      return from.skip();
    if (to.name() != from.key()) from.note("has the name " + to.name());
    if (from["build"].given()) note_build(from, to.name());
    convert_compose_service(from, to);
    for (const ForeignValue& volume : from["volumes"].items()) add_volume(volume, to);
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
    }
    for (const ForeignValue& link : from["links"].items()) {
      const std::vector<std::string> parts = parts_between(':', link.peek());
      ServiceDraft* const other = stack_.find(parts.front());
      if (other != nullptr && parts.size() > 1) add_alias(parts.back(), link, *other);
    }
  }

  void add_data(const std::string& source, const std::string& target, const ForeignValue& from,
                ServiceDraft& to) {
    if (to.has("data")) {
      return from.obstruct("a service has one volume of data, so " + target +
                           " would be lost with each instance; put both into one folder");
    }
    if (!to.set("data", map_node({{"path", target}, {"size", "1GB"}}), from)) return;
    from.note("each instance gets an empty volume of 1GB; set `data.size` before the first start");
    const auto [owner, first] = volume_owners_.emplace(source, to.name());
    if (!first) from.obstruct("cannot be shared with " + owner->second + "; make that a sidecar");
  }

  // Docker makes a folder that is missing, so that is one for data.
  void add_bind(const std::string& source, const std::string& target, bool read_only,
                const ForeignValue& from, ServiceDraft& to) {
    const std::string both = path_in_result(source) + ":" + target;
    if (!source.starts_with('/') && !source.starts_with('~')) {
      const std::string path = (std::filesystem::path(file_.folder) / source).lexically_normal();
      const PathContent content = file_.content_of(path);
      if (content == PathContent::Nothing && !read_only) return add_data(path, target, from, to);
      if (content == PathContent::Mountable) {
        if (to.append("mounts", text_node(both), from) && !read_only) from.note("is read-only");
        return;
      }
      from.obstruct(source +
                    " is empty, or above 250 files or 1MB; put it into the image, or name "
                    "an absolute path that each agent has");
    }
    to.append("volumes", text_node(both + (read_only ? ":ro" : "")), from);
  }

  void add_volume(const ForeignValue& from, ServiceDraft& to) {
    std::vector<std::string> parts = parts_between(':', from.text());
    const bool binds = from["type"].is("bind");
    if (from["type"].is("tmpfs")) {
      const std::string size = compose_size(from["tmpfs"]["size"].text());
      to.append("tmpfs", text_node(from["target"].text() + (size.empty() ? "" : ":" + size)), from);
      return;
    }
    if (!from.is_text()) {
      if (!binds && !from["type"].is("volume")) return;
      parts = {from["source"].text(), from["target"].text(),
               from["read_only"].is_true() ? "ro" : "rw"};
    }
    if (parts.size() == 1 || parts[0].empty()) return from.leave_out("the volume has no name");
    if (parts.size() > 3 || !parts[1].starts_with('/'))
      return from.obstruct("expected SOURCE:/TARGET");
    const bool is_path = binds || parts[0].find_first_of("./~") == 0;
    bool read_only = false;
    for (const std::string& option : parts_between(',', parts.size() == 3 ? parts[2] : "rw")) {
      if (option == "ro" && is_path) {
        read_only = true;
      } else if (option != "rw") {
        from.note("the option " + quote_input(option) + " is left out");
      }
    }
    is_path ? add_bind(parts[0], parts[1], read_only, from, to)
            : add_data(parts[0], parts[1], from, to);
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
  std::map<std::string, std::string> hosts_;          // The service for each host name.
  std::set<std::string> names_;                       // In the private network.
  std::map<std::string, std::string> volume_owners_;  // The first service of each named volume.
};

}  // namespace

Result<StackDraft> convert_compose(YamlNode& root, const ForeignFile& file, ForeignNotes& notes) {
  const std::filesystem::path folder = file.folder;
  ComposeVariables variables(file.variables, notes);
  const auto defaults =
      variables.parse(file.files.read(folder / ".env").value_or(""), folder / ".env");
  TRY(defaults);
  variables.add(*defaults);
  const ForeignValue whole(root, notes);
  variables.add({{"COMPOSE_PROJECT_NAME",
                  whole["name"].text(file.default_space.empty() ? folder.filename().string()
                                                                : file.default_space)}});
  TRY(variables.interpolate(root, {.file = file.name}));
  if (whole["include"].given())
    whole["include"].obstruct("convert the output of `docker compose config`");
  for (const char* const ending : {".override.yaml", ".override.yml"}) {
    const std::string other = std::filesystem::path(file.name).stem().string() + ending;
    if (file.files.read(folder / other))
      whole["version"].obstruct(other +
                                " is left out: convert the output of `docker compose config`");
  }
  return ComposeProject(whole, file, variables).convert();
}

}  // namespace meseta::convert
