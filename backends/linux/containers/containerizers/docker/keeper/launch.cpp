#include "backends/linux/containers/containerizers/docker/keeper/launch.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <utility>
#include <vector>

#include "backends/linux/containers/common/hidden_words.hpp"
#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/container_user.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/folder_filling.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/gpu_request.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/image_pull.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/json_edits.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/log_limit.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/network_wait.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/parameter_files.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/private_images.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/sandbox_access.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/volume_creation.hpp"
#include "backends/linux/containers/containerizers/docker/keeper_protocol.hpp"
#include "backends/linux/containers/init/duty.hpp"
#include "backends/linux/containers/init/fetcher.hpp"
#include "backends/linux/containers/init/persistent_volumes.hpp"
#include "backends/linux/containers/init/program.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"

namespace meseta::docker {

namespace {

// The maximum length of an error in the report, in bytes. The report must be short, because the
// agent reads it in one piece.
constexpr std::size_t kFailureMax = 400;
// The maximum size of the stored result of `docker inspect`, which becomes part of a status update.
constexpr std::size_t kInspectionBytesMax = 256U << 10U;
// How long to wait for the answer to a request that a stop signal has cancelled. The agent waits a
// little longer before it kills this process.
constexpr Duration kAnswerAfterSignal = seconds(2);
constexpr const char* kKilledBeforeStart = "killed before the program ran";

// Returns the container's IP address in its first network, or an empty string if it uses the host's
// address.
std::string address_of(const DockerEngine::Answer& state) {
  const auto parsed = parse_json(state.body);
  const JsonValue* const settings = parsed ? parsed->find("NetworkSettings") : nullptr;
  const JsonValue* const networks = settings == nullptr ? nullptr : settings->find("Networks");
  if (networks == nullptr) return {};
  const JsonValue* const first = networks->find(value_at(*parsed, "HostConfig.NetworkMode"));
  if (first != nullptr) return value_at(*first, "IPAddress");
  for (const JsonValue& network : networks->items) {
    if (std::string address = value_at(network, "IPAddress"); !address.empty()) return address;
  }
  return {};
}

void clear_texts(JsonValue& value) {
  if (value.kind == JsonValue::Kind::String) value.text.clear();
  for (JsonValue& item : value.items) clear_texts(item);
}

// Removes the values that can be secret from `value`, a part of the result of `docker inspect` that
// has the key `name`. These are the values of environment variables, a sensitive command, and the
// options of log and volume drivers. Driver options can contain passwords, including passwords from
// the engine's own configuration.
void clear_secrets(JsonValue& value, const std::string& name) {
  for (std::size_t i = 0; i < value.items.size(); ++i) {
    JsonValue& item = value.items[i];
    const std::string key = i < value.keys.size() ? value.keys[i] : "";
    if (name == "Env") {
      const std::size_t equals = item.text.find('=');
      if (equals != std::string::npos) item.text.resize(equals + 1);
    } else if ((name == "LogConfig" && key == "Config") ||
               (name == "DriverConfig" && key == "Options") ||
               ((key == "Args" || key == "Cmd") &&
                getenv(keeper_protocol::kSecretCommandVariable) != nullptr)) {
      clear_texts(item);
    } else {
      clear_secrets(item, key);
    }
  }
}

// Stores the result of `docker inspect` at `path`, without secrets. Failures are ignored, because
// the task can run without this file.
void write_inspection(const std::string& path, const DockerEngine::Answer& state) {
  auto parsed = parse_json(state.body);
  if (!parsed) return;
  clear_secrets(*parsed, "");
  const std::string text = json_array({compact(*parsed)});
  if (text.size() <= kInspectionBytesMax) static_cast<void>(init::write_file(path, text));
}

// Creates the folder `path` in the sandbox of the task's executor (common/sandbox.hpp), writable
// for the tasks of all users. Symbolic links are not followed, because a task can have planted a
// link there, and no world-writable folder may appear at the link's target. If this function fails,
// the Docker engine creates the folder or reports the error.
void make_shared_folder(const std::filesystem::path& path) {
  constexpr int kNoLink = O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC;
  const mode_t mask = umask(0);
  Descriptor folder(open("../..", kNoLink));
  for (const std::filesystem::path& part : path.relative_path()) {
    mkdirat(folder.get(), part.c_str(), 0777);
    folder = Descriptor(openat(folder.get(), part.c_str(), kNoLink));
  }
  umask(mask);
}

// Returns true if the container drops any capability. With Docker's default capabilities, root can
// access the sandbox without being granted access.
bool drops_capabilities(const DockerEngine::Answer& state) {
  const auto parsed = parse_json(state.body);
  const JsonValue* const host = parsed ? parsed->find("HostConfig") : nullptr;
  const JsonValue* const dropped = host == nullptr ? nullptr : host->find("CapDrop");
  return dropped != nullptr && !dropped->items.empty();
}

// Prepares the container's persistent volumes for `user`. Returns an error if a Docker parameter
// mounts a path inside a persistent volume, which only the sources in `container.volumes` may do.
Result<void> prepare_volumes(const ContainerPlan& plan, const KeeperArguments& orders,
                             const init::Ids& user) {
  for (const PlannedVolume& volume : plan.volumes) {
    for (const std::string& path : orders.all(keeper_protocol::kFolder)) {
      const std::string source = std::filesystem::path(path + "/").lexically_normal();
      if (!source.starts_with(volume.target + "/")) continue;
      return refuse(
          volume.error("a Docker parameter uses it as a mount source; declare this mount in "
                       "container.volumes instead"));
    }
    const std::string why = init::prepare_volume(plan, volume, user, AT_FDCWD);
    if (!why.empty()) return refuse(why);
  }
  return {};
}

void warn(const std::string& text) { std::fprintf(stderr, "WARNING: %s\n", text.c_str()); }

// Prints the Docker engine's warnings, for example that the image is for another platform or that
// the kernel does not support a limit. Warnings about the swap limit are skipped, because the agent
// sets that limit and the task did not ask for it.
void show_warnings(const DockerEngine::Answer& answer) {
  const auto parsed = parse_json(answer.body);
  const JsonValue* const warnings = parsed ? parsed->find("Warnings") : nullptr;
  if (warnings == nullptr) return;
  for (const JsonValue& warning : warnings->items) {
    if (warning.text.find("swap limit") == std::string::npos) warn(warning.text);
  }
}

// Returns the words of the task's sensitive command. Each word is also returned in the escaped form
// in which the Docker engine would quote it.
std::vector<std::string> secret_words() {
  const char* const command = getenv(keeper_protocol::kSecretCommandVariable);
  const auto parsed = parse_json(command == nullptr ? "[]" : command);
  std::vector<std::string> words;
  if (!parsed) return words;
  for (const JsonValue& word : parsed->items) {
    const std::string quoted = json_quoted(word.text);
    words.push_back(quoted.substr(1, quoted.size() - 2));
    words.push_back(word.text);
  }
  return words;
}

// Returns the error of a failed request, with the words of a sensitive command hidden. The engine's
// message may quote the command, and is written to disk.
std::unexpected<Refusal> failure_of(const Result<DockerEngine::Answer>& answer) {
  return refuse(hide_words(answer ? answer->message() : answer.error().message, secret_words()));
}

}  // namespace

Result<void> run_timed_step(const char* step, const std::function<Result<void>()>& work,
                            std::string& report) {
  const auto begun = std::chrono::steady_clock::now();
  auto done = work();
  const auto took = std::chrono::duration_cast<std::chrono::microseconds>(
      std::chrono::steady_clock::now() - begun);
  report += std::string(step) + " " + std::to_string(took.count());
  if (!done) {
    const std::string& why = done.error().message;
    report += " " + why.substr(0, std::min(why.find('\n'), kFailureMax));
  }
  report += "\n";
  return done;
}

Result<void> Launch::run_step(const char* step, Result<void> (Launch::*work)()) {
  const auto unless_ended = [&]() -> Result<void> {
    auto done = (this->*work)();
    stopped_ = stopped_ || (!done && engine_.wait_limit().cancelled());
    if (stopped_) return refuse(kKilledBeforeStart);
    return done;
  };
  return run_timed_step(step, unless_ended, report_);
}

Result<Launched> Launch::run() {
  const auto taken = run_steps();
  if (denied_) report_ += std::string(init_protocol::kDenied) + " 0\n";
  TRY(taken);
  return std::move(container_);
}

Result<void> Launch::run_steps() {
  TRY(run_step("fetch", &Launch::fetch));
  if (always_pulls() || lacks_access()) {
    TRY(run_step("pull", &Launch::pull));
  }
  const std::size_t before = report_.size();
  TRY(run_step("mount", &Launch::create));
  if (image_missing_) {
    report_.resize(before);
    TRY(run_step("pull", &Launch::pull));
    TRY(run_step("mount", &Launch::create));
  }
  image_hold_ = Descriptor();
  return run_step("run", &Launch::start);
}

// Fetches the task's files. The fetcher runs on the host, as the task's user.
Result<void> Launch::fetch() {
  if (plan_.fetch_command.empty()) return {};
  const init::Fetcher program;
  const pid_t fetcher = fork();
  if (fetcher < 0) return refuse(std::string("cannot start the fetcher: ") + std::strerror(errno));
  if (fetcher == 0) {
    setpgid(0, 0);
    program.exec(plan_, owner_);
  }
  int status = 0;
  while (waitpid(fetcher, &status, WNOHANG) == 0) {
    const int signal = sigwaitinfo(&signals_, nullptr);
    if (signal != SIGTERM && signal != SIGQUIT) continue;
    stopped_ = true;
    kill(fetcher, SIGKILL);
  }
  if (status != 0) return refuse(program.failure(status));
  return {};
}

Result<void> Launch::pull() {
  const auto pulled =
      pull_image(plan_,
                 {.forced = always_pulls(),
                  .platform = platform_query(),
                  .folder = orders_.last(keeper_protocol::kImages),
                  .unused_registry = orders_.last(keeper_protocol::kRegistry),
                  .free_milli = std::atoll(orders_.last(keeper_protocol::kFreeMilli).c_str())},
                 owner_, engine_, image_hold_);
  denied_ = failed_as(pulled, ErrorKind::Denied);
  if (!pulled) return refuse(pulled.error().message);
  return {};
}

// Returns true if the image must be pulled to prove that this framework may use it. This includes a
// missing image, because another framework's private pull can add that image at any moment.
bool Launch::lacks_access() const {
  const PrivateImages images(plan_.docker, engine_);
  if (!images.has_private_pulls()) return false;
  const auto access = images.access().value_or(PrivateImages::Access::Denied);
  if (access == PrivateImages::Access::Missing)
    return orders_.last(keeper_protocol::kPull) != "never";
  return access == PrivateImages::Access::Denied;
}

bool Launch::always_pulls() const {
  const std::string pulls = orders_.last(keeper_protocol::kPull);
  return pulls.empty() ? plan_.docker.force_pull : pulls == "always";
}

// Waits for the answer to `call`. If the wait is cancelled, the Docker engine still completes the
// request. So this function waits a little longer, in order that the container's removal comes
// after the request.
Result<DockerEngine::Answer> Launch::complete(HttpCall& call) {
  // The request has not been sent yet.
  if (engine_.wait_limit().cancelled()) return refuse(kKilledBeforeStart);
  auto answer = engine_.finish(call);
  if (!answer && engine_.wait_limit().cancelled()) {
    static_cast<void>(engine_.with_wait_limit({.timeout = kAnswerAfterSignal}).finish(call));
  }
  return answer;
}

std::string Launch::platform_query() const {
  const std::string platform = orders_.last(keeper_protocol::kPlatform);
  return platform.empty() ? "" : "&platform=" + percent_encoded(platform);
}

Result<void> Launch::prepare() {
  if (plan_.docker.request.empty()) return refuse(orders_.last(keeper_protocol::kRefusal));
  for (const std::string& need : orders_.all(keeper_protocol::kVersion)) {
    const auto known = engine_.require_version(std::atoi(need.c_str()));
    if (known) continue;
    return refuse("parameter '" + need.substr(need.find(' ') + 1) + "': " + known.error().message);
  }
  const TaskUser user(owner_, engine_.wait_limit());
  for (const std::string& path : orders_.all(keeper_protocol::kFolder)) TRY(user.make_folder(path));
  for (const std::string& path : orders_.all(keeper_protocol::kSharedFolder))
    make_shared_folder(path);
  TRY(create_volumes(plan_.docker.request, engine_));
  // Prepare the volumes for root first, because the engine may check their sources when it creates
  // the container, before the container's user is known.
  TRY(prepare_volumes(plan_, orders_, {.uid = 0}));
  auto request = with_parameter_files(plan_.docker.request, orders_, user);
  TRY(request);
  request = with_gpus(*request, plan_, engine_);
  TRY(request);
  request = with_log_limit(*request, engine_);
  TRY(request);
  request_ = *std::move(request);
  return {};
}

Result<void> Launch::create() {
  const ContainerPlan::Docker& docker = plan_.docker;
  if (request_.empty()) TRY(prepare());
  created_ = !plan_.local_volumes.empty();
  TRY(fill_data_folders(plan_, request_, engine_));
  const bool awaits = !orders_.last(keeper_protocol::kAwaitsNetwork).empty();
  const Result<std::string> request = awaits ? with_network_wait(request_, engine_) : request_;
  TRY(request);
  auto call =
      engine_.begin("POST", "/containers/create?name=" + docker.name + platform_query(), *request);
  TRY(call);
  const auto answer = complete(*call);
  created_ = !answer || answer->good();
  // The first attempt to create the container also shows whether the engine has the image.
  const std::string why = answer && answer->status == 404 ? answer->message() : "";
  const bool missing = why.find("o such image") != std::string::npos ||
                       why.find("specified platform") != std::string::npos;
  const bool pulls = orders_.last(keeper_protocol::kPull) != "never";
  if (missing && pulls && !std::exchange(image_missing_, true)) return {};
  if (!answer || !answer->good()) return failure_of(answer);
  const auto is_removed = uncover_data();
  TRY(is_removed);
  if (*is_removed) return create();
  container_.id = answer->value("Id");
  // The file is not synced, because the container would not survive a crash of the machine anyway.
  std::ofstream(docker.record + keeper_protocol::kIdFile) << container_.id;
  // Reserve disk space for the files that are written later, because the container may fill the
  // disk right after its start.
  for (const char* const file : {"", keeper_protocol::kOomFile}) {
    std::ofstream(docker.record + file + init_protocol::kDraftSuffix) << ' ';
  }
  show_warnings(*answer);
  TRY(join_networks());
  return grant_user_access();
}

// Returns true if a volume that the image declares covers a service's data. The container is then
// removed, and the request is corrected for a second attempt. This is checked after the container
// was created, because only then are the image's volumes known for certain.
Result<bool> Launch::uncover_data() {
  const std::vector<std::string> targets = orders_.all(keeper_protocol::kPersistentMount);
  if (targets.empty() || !image_volumes_.empty()) return false;
  const auto state = engine_.request("GET", "/containers/" + plan_.docker.name + "/json");
  if (!state || !state->good()) return failure_of(state);
  TRY(image_volumes_.find(state->body, request_, targets, plan_, engine_));
  if (image_volumes_.empty()) return false;
  const auto removed = engine_.remove(plan_.docker.name);
  if (!removed || !removed->good()) return failure_of(removed);
  auto request = image_volumes_.add_to(request_, plan_, engine_);
  TRY(request);
  request_ = *std::move(request);
  return true;
}

// Connects the container to its additional networks. Before version 1.44 of the Docker API, a
// container can be created with only one network.
Result<void> Launch::join_networks() {
  for (const std::string& network : orders_.all(keeper_protocol::kNetwork)) {
    const std::size_t space = network.find(' ');
    const auto joined =
        engine_.request("POST", "/networks/" + network.substr(0, space) + "/connect",
                        json_object({{"Container", json_quoted(container_.id)},
                                     {"EndpointConfig", network.substr(space + 1)}}));
    if (!joined || !joined->good()) return failure_of(joined);
  }
  return {};
}

// Gives the container's user access to the sandbox and the volumes. That user can come from the
// image, so it is read from the created container.
Result<void> Launch::grant_user_access() {
  const auto state = engine_.request("GET", "/containers/" + plan_.docker.name + "/json");
  if (!state || !state->good()) return failure_of(state);
  pulled_images_of(plan_.docker, engine_).note_used(state->value("Image"));
  const auto user = find_user(state->value("Config.User"), container_.id, engine_);
  TRY(user);
  const std::string field = orders_.last(keeper_protocol::kNeedsRoot);
  if (user->uid != 0 && !field.empty()) {
    return refuse(field +
                  ": Docker grants capabilities only to root, but the container runs as user " +
                  std::to_string(user->uid) + "; use the Mesos containerizer");
  }
  TRY(prepare_volumes(plan_, orders_, *user));
  if (user->uid == 0 && !drops_capabilities(*state)) return {};
  auto opened = grant_sandbox_access(*user, owner_.uid);
  if (opened || geteuid() == 0) return opened;
  // This is only a warning, because not all file systems support ACLs, and not all tasks need
  // access to the sandbox.
  warn(opened.error().message);
  return {};
}

Result<void> Launch::start() {
  const std::string path = "/containers/" + container_.id;
  auto output = engine_.begin("POST", path + "/attach?stream=1&stdout=1&stderr=1");
  TRY(output);
  // Wait until the output is attached. Otherwise the container's first output could be lost.
  while (output->status() == 0) {
    TRY(engine_.advance(*output));
  }
  if (output->status() / 100 != 2) return failure_of(engine_.finish(*output));
  container_.output = *std::move(output);
  auto call = engine_.begin("POST", path + "/start");
  TRY(call);
  const auto started = complete(*call);
  if (!started || !started->good()) return failure_of(started);
  return inspect();
}

// Reads the pid and the address of the started container, and records them in the file `docker`.
// Without them, the container can be neither watched nor checked.
Result<void> Launch::inspect() {
  const auto state = engine_.request("GET", "/containers/" + container_.id + "/json");
  if (!state || !state->good()) return failure_of(state);
  container_.pid = std::atoi(state->value("State.Pid").c_str());
  TRY(image_volumes_.check(container_.pid));
  container_.terminal = state->value("Config.Tty") == "true";
  container_.stop_signal = state->value("Config.StopSignal");
  const std::string record = std::to_string(container_.pid) + " " + address_of(*state);
  write_inspection(plan_.docker.record + keeper_protocol::kInspectionFile, *state);
  // A failed write fails the launch, because the next agent process would keep waiting for this
  // file.
  if (init::write_file(plan_.docker.record, record)) return {};
  return refuse(plan_.docker.record + ": cannot be written");
}

}  // namespace meseta::docker
