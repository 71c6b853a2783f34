// A module of each kind that daemons call. Their parameters say what they do.
#include <sys/resource.h>

#include <csignal>
#include <ctime>
#include <filesystem>
#include <fstream>
#include <stdexcept>

#include "engine/resources/text_form.hpp"
#include "modules/module.hpp"

namespace meseta {
namespace {

class Scripted {
 public:
  explicit Scripted(const ModuleParameters& parameters) {
    for (const auto& [key, value] : parameters) values_.push_back({key, value});
    if (get("does") == "crash") std::raise(SIGSEGV);
  }

 protected:
  [[nodiscard]] std::string get(std::string_view key) const {
    const std::string* const value = find_value(values_, key);
    return value == nullptr ? "" : *value;
  }
  // The content of the file that a parameter names, so that a test can change it.
  [[nodiscard]] std::string read(std::string_view key) const {
    std::string line;
    std::getline(std::ifstream(get(key)), line);
    return line;
  }
  void maybe_throw() const {
    if (get("does") == "throw") throw std::runtime_error("out of order");
  }

 private:
  NamedValues values_;
};

// Denies the requests of the principal `deny` for the action `action`.
class Rules final : public AuthorizationPolicy, Scripted {
 public:
  using Scripted::Scripted;

  [[nodiscard]] Result<bool> permits(const AccessRequest& request) const override {
    if (request.action != get("action")) return true;
    maybe_throw();
    if (get("does") == "read a clock") {
      timespec now{};
      clock_gettime(CLOCK_MONOTONIC, &now);
      return now.tv_nsec / 1000 % 2 == 0;
    }
    return request.principal.value_or("") != get("deny");
  }
};

// Believes the header `X-User`.
class Header final : public HttpAuthenticator, Scripted {
 public:
  using Scripted::Scripted;

  [[nodiscard]] Result<std::optional<std::string>> authenticate(
      const AuthenticationRequest& request) const override {
    maybe_throw();
    const std::string* const user = find_value(request.headers, "x-user");
    if (user == nullptr) return std::nullopt;
    if (*user == "locked") return refuse("the account is locked");
    return *user;
  }
};

// Adds its `mark` everywhere, and then fails if it is told to.
class Marker final : public Hook, Scripted {
 public:
  using Scripted::Scripted;

  Result<void> task_labels(const HookTask& /*task*/, NamedValues& labels) override {
    const std::string* const before = find_value(labels, "marks");
    labels = {{"marks", (before == nullptr ? "" : *before) + get("mark")}};
    return end();
  }
  Result<void> task_resources(const HookTask& /*task*/, Resources& resources) override {
    resources += *parse_resources("mem:1");
    return end();
  }
  Result<void> task_environment(const HookTask& task, NamedValues& variables) override {
    const std::string* const marks = find_value(task.labels, "marks");
    variables.push_back({get("does") == "break" ? "A=B" : "MARKS", marks == nullptr ? "" : *marks});
    return end();
  }
  Result<void> agent_resources(const HookAgent& /*agent*/, Resources& resources) override {
    resources = get("does") == "break" ? Resources() : resources + *parse_resources("marks:1");
    return end();
  }
  Result<void> agent_attributes(const HookAgent& /*agent*/, Attributes& attributes) override {
    attributes.list.push_back(
        {.name = Text(get("does") == "break" ? "" : get("mark")), .text = Text("yes")});
    return end();
  }

 private:
  [[nodiscard]] Result<void> end() const {
    maybe_throw();
    return get("does") == "refuse" ? refuse("no marks today") : Result<void>();
  }
};

// Keeps a file for each container in `folder`, and ends a container whose sandbox has a file `end`.
template <class Interface>
class Keeper : public Interface, protected Scripted {
 public:
  using Scripted::Scripted;

  Result<void> create(const ContainerPlace& container) const final {
    std::ofstream file(get("folder") + "/" + container.id);
    return file ? Result<void>() : refuse("no folder");
  }
  Result<std::optional<std::string>> inspect(const ContainerPlace& container) const final {
    if (!std::filesystem::exists(container.sandbox + "/end")) return std::nullopt;
    return "the sandbox says so";
  }
  Result<void> clean_up(const ContainerPlace& container) const final {
    std::filesystem::remove(get("folder") + "/" + container.id);
    return {};
  }

 protected:
  [[nodiscard]] Result<ContainerSetup> setup(const NewContainer& container) const {
    maybe_throw();
    if (find_value(container.labels, "refuse") != nullptr) return refuse("the label says so");
    ContainerSetup made{.environment = {{"MEM", std::to_string(container.mem_bytes)}},
                        .limits = {{RLIMIT_NOFILE, 77, 77}},
                        .inspect_interval = milliseconds(20)};
    if (const std::string* const target = find_value(container.labels, "mount")) {
      made.mounts = {{.source = get("folder"), .target = *target, .read_only = true}};
      made.cgroups = {{"pids", "pids.max", "33"}};
      made.hostname = "kept";
      made.no_new_privileges = true;
    }
    return made;
  }
};

class KeepingIsolator final : public Keeper<IsolatorModule> {
 public:
  using Keeper::Keeper;

  [[nodiscard]] Result<ContainerSetup> prepare(const NewContainer& container) const override {
    return setup(container);
  }
};

// Runs the tasks that name an image, with that name in a variable.
class Wrapper final : public Keeper<ContainerizerModule> {
 public:
  using Keeper::Keeper;

  [[nodiscard]] Result<std::optional<Launch>> prepare(
      const NewContainer& container) const override {
    auto made = setup(container);
    if (!made) return std::unexpected(made.error());
    if (container.image.empty()) return std::nullopt;
    Launch launch{{get("does") == "search" ? "env" : "/usr/bin/env", "IMAGE=" + container.image},
                  *std::move(made)};
    for (const auto& [name, value] : container.environment)
      launch.command.emplace_back("GIVEN_").append(name).append("=").append(value);
    std::string& volumes = launch.command.emplace_back("VOLUMES=");
    for (const ContainerMount& volume : container.volumes) {
      volumes += volume.source + ":" + volume.target + (volume.read_only ? ":ro " : ":rw ");
    }
    launch.command.insert(launch.command.end(), container.command.begin(), container.command.end());
    return launch;
  }
};

// Lends what `file` says.
class Lender final : public ResourceEstimator, Scripted {
 public:
  using Scripted::Scripted;

  [[nodiscard]] Result<Quantities> estimate(const AgentLoad& /*load*/) override {
    maybe_throw();
    return parse_resources(read("file")).transform([](const Resources& all) {
      return all.scalars();
    });
  }
};

// Evicts the tasks whose ids are in `file`, once they use memory.
class Evictor final : public QosController, Scripted {
 public:
  using Scripted::Scripted;

  [[nodiscard]] Result<std::vector<Eviction>> evictions(const AgentLoad& load) override {
    maybe_throw();
    std::vector<Eviction> all;
    for (const AgentLoad::Container& each : load.containers) {
      const bool listed = read("file").find(each.task) != std::string::npos;
      if (listed && each.mem_bytes > 0) all.push_back({each.id, "it is listed"});
    }
    return all;
  }
};

// A secret is the words of its request.
class Safe final : public SecretResolver, Scripted {
 public:
  using Scripted::Scripted;

  [[nodiscard]] Result<std::string> resolve(const SecretRequest& request) const override {
    maybe_throw();
    if (get("does") == "break") return std::string(kSecretBytesMax + 1, 'a');
    return request.role + " " + request.name + " " + request.key + (request.as_text ? " text" : "");
  }
};

template <class Interface, class Sample>
Result<std::unique_ptr<Interface>> make(const ModuleParameters& parameters) {
  return std::make_unique<Sample>(parameters);
}

}  // namespace

#define SAMPLE(name, Interface, Sample)                                        \
  MESETA_MODULE(name, Interface, (make<Interface, Sample>), .author = "Tests", \
                .description = #Sample)
SAMPLE(rules, AuthorizationPolicy, Rules);
SAMPLE(header, HttpAuthenticator, Header);
SAMPLE(second_header, HttpAuthenticator, Header);
SAMPLE(marker, Hook, Marker);
SAMPLE(second_marker, Hook, Marker);
SAMPLE(third_marker, Hook, Marker);
SAMPLE(keeper, IsolatorModule, KeepingIsolator);
SAMPLE(wrapper, ContainerizerModule, Wrapper);
SAMPLE(lender, ResourceEstimator, Lender);
SAMPLE(evictor, QosController, Evictor);
SAMPLE(safe, SecretResolver, Safe);

}  // namespace meseta
