#include "backends/linux/containers/containerizers/docker/keeper/image_pull.hpp"

#include <fcntl.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <functional>
#include <string>
#include <utility>

#include "backends/linux/containers/containerizers/docker/image.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/image_load.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/login.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/private_images.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/try.hpp"

namespace meseta::docker {

namespace {

constexpr int kPullAttemptsMax = 4;
constexpr Duration kPullLockPause = milliseconds(50);
constexpr int kPullLockPausesMax = 100;

// Phrases in an error message that indicate a transient error. Docker and Podman report the cause
// of an error only as text.
constexpr std::array kTransientPhrases{
    "toomanyrequests",   "Too Many Requests",     "HTTP 429",
    "HTTP 408",          "Request Timeout",       "Bad Gateway",
    "Gateway Time",      "Internal Server Error", " EOF",
    "broken pipe",       "i/o timeout",           "Service Unavailable",
    "connection reset",  "connection refused",    "Client.Timeout",
    "handshake timeout", "stream error",          "server misbehaving",
    "Temporary failure", "too many requests"};

constexpr std::array kDenialPhrases{"no basic auth credentials",
                                    "authorization failed",
                                    "authentication required",
                                    "unauthorized",
                                    "401 Unauthorized",
                                    "403 Forbidden",
                                    "access denied",
                                    "denied: ",
                                    ": denied"};

struct PullOutcome {
  std::string error;  // The Docker engine's error message, or empty if the pull succeeded.
  bool engine_retried = false;  // True if the Docker engine has already retried by itself.

  [[nodiscard]] bool is_transient() const {
    const auto mentions = [&](const char* words) { return error.find(words) != std::string::npos; };
    return !engine_retried &&
           std::any_of(kTransientPhrases.begin(), kTransientPhrases.end(), mentions);
  }
  [[nodiscard]] bool is_denial() const {
    const auto mentions = [&](const char* words) { return error.find(words) != std::string::npos; };
    return error.find("permission denied") == std::string::npos &&
           (error == "denied" ||
            std::any_of(kDenialPhrases.begin(), kDenialPhrases.end(), mentions));
  }
};

Result<void> pause_pull(Duration span, const DockerEngine& engine) {
  const WaitLimit limit{.timeout = span, .cancel = engine.wait_limit().cancel};
  auto waited = limit.await(-1, 0);
  return limit.cancelled() ? std::move(waited) : Result<void>();
}

// Waits until no other container of this agent is pulling `image`, and returns a descriptor that
// holds the lock for that image until it is closed. After a long wait, no lock is kept and an empty
// descriptor is returned. Otherwise, if the registry is down, the timeouts of all waiting pulls
// would add up.
Result<Descriptor> lock_image_pull(const ContainerPlan::Docker& docker, const std::string& image,
                                   bool forced, const DockerEngine& engine) {
  // The lock file is in the agent's work folder, three levels above the TaskFolder.
  const std::string path =
      docker.record.substr(0, docker.record.rfind('/')) + "/../../../pulls.lock";
  Descriptor file(open(path.c_str(), O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600));
  struct flock range {};
  range.l_type = F_WRLCK;
  range.l_whence = SEEK_SET;
  range.l_start = static_cast<off_t>(std::hash<std::string>()(image) >> 2U);
  range.l_len = 1;
  int pauses = 0;
  while (fcntl(file.get(), F_OFD_SETLK, &range) != 0 && errno == EAGAIN) {
    // A forced pull contacts the registry anyway, so it stops waiting. By now the engine has the
    // manifest, and only needs to compare its digest.
    if (++pauses > kPullLockPausesMax && forced) break;
    TRY(pause_pull(kPullLockPause, engine));
  }
  return pauses > kPullLockPausesMax ? Descriptor() : std::move(file);
}

// Makes one attempt to pull an image. A failed pull is reported in the PullOutcome, and an error is
// returned only if the Docker engine does not answer. The engine stops a pull when the connection
// is closed.
Result<PullOutcome> pull_once(const std::string& target, const std::string& login,
                              DockerEngine& engine) {
  auto call = engine.begin("POST", target, "", login);
  TRY(call);
  JsonLines progress;
  PullOutcome end;
  while (!call->done()) {
    // A pull can wait a long time for other pulls, so it has no timeout as long as the engine
    // answers a ping.
    while (!engine.wait_limit().await(call->descriptor(), call->events())) {
      TRY(engine.request("GET", "/_ping"));
    }
    TRY(engine.advance(*call));
    // With an error status, the body is one error message, which is read after the loop.
    if (call->status() != 200) continue;
    for (const JsonValue& line : progress.read(call->take())) {
      end.engine_retried = end.engine_retried || value_at(line, "status").starts_with("Retrying");
      end.error = value_at(line, "errorDetail.message");
      if (end.error.empty()) end.error = value_at(line, "error");
      if (!end.error.empty()) return end;
    }
  }
  if (call->status() / 100 == 2) return end;
  return engine.finish(*call).transform(
      [](const auto& answer) { return PullOutcome{answer.message()}; });
}

Result<PullOutcome> pull_with_retries(const std::string& target, const std::string& login,
                                      DockerEngine& engine) {
  for (int attempts = 1;; ++attempts) {
    auto end = pull_once(target, login, engine);
    if (!end || !end->is_transient() || attempts == kPullAttemptsMax) return end;
    TRY(pause_pull(milliseconds(250 << attempts), engine));
  }
}

// Returns true if the login for `image` would be sent to a registry mirror. The Docker engine sends
// the login for Docker Hub to each of its mirrors too.
Result<bool> would_leak_to_mirror(const ImageReference& image, DockerEngine& engine) {
  if (image.registry != kDockerHub) return false;
  const auto info = engine.request("GET", "/info");
  TRY(info);
  const auto json = parse_json(info->body);
  if (!info->good() || !json) return refuse("the Docker engine does not report its mirrors");
  const JsonValue* const config = json->find("RegistryConfig");
  const JsonValue* const mirrors = config == nullptr ? nullptr : config->find("Mirrors");
  return mirrors != nullptr && !mirrors->items.empty();
}

// Asks the registry whether `login` may pull a private image to which this framework has no access
// yet. This is needed because Docker answers a pull by digest from its local images without asking
// the registry. Podman always asks the registry, and does not support this request.
Result<PullOutcome> confirm_access(const std::string& name, const std::string& login,
                                   const PrivateImages& records, DockerEngine& engine) {
  if (!records.has_private_pulls()) return PullOutcome();
  const auto access = records.access();
  TRY(access);
  if (*access != PrivateImages::Access::Denied) return PullOutcome();
  const auto version = engine.request("GET", "/version");
  TRY(version);
  if (version->body.find("Podman Engine") != std::string::npos) return PullOutcome();
  auto call = engine.begin("GET", "/distribution/" + name + "/json", "", login);
  TRY(call);
  const auto answer = engine.finish(*call);
  TRY(answer);
  if (answer->good()) return PullOutcome();
  return PullOutcome{"the registry does not provide the image: " + answer->message()};
}

struct PullLogin {
  RegistryLogin login;
  // True if the task has a private login that is not used, because Docker would send it to a
  // mirror.
  bool is_withheld = false;
};

// Returns the login to pass to the Docker engine, which is normally `login`. If Docker would send a
// private login to a mirror, the login from the sandbox or the agent's login is returned instead.
Result<PullLogin> login_for_engine(RegistryLogin login, const ImageReference& image,
                                   ContainerPlan plan, const init::Ids& owner,
                                   DockerEngine& engine) {
  const auto is_withheld = login.is_private ? would_leak_to_mirror(image, engine) : false;
  TRY(is_withheld);
  if (!*is_withheld) return PullLogin{std::move(login)};
  plan.secrets.clear();
  auto other = login_for(image.registry, plan, owner, engine.wait_limit());
  TRY(other);
  return PullLogin{other->is_private ? RegistryLogin() : *std::move(other), true};
}

// Pulls the image from its registry, and records which frameworks may use it. If the pull fails,
// `notes` is appended to the engine's error message.
ErrorOr<void> pull_from_registry(const std::string& name, const ImageReference& image,
                                 const PullLogin& chosen, const PullOptions& wish,
                                 std::string notes, PrivateImages& records, DockerEngine& engine) {
  const auto& [login, is_withheld] = chosen;
  if (is_withheld) {
    notes +=
        "; the login was not used, because Docker would send it to its registry-mirrors; use "
        "another registry, or the mesos containerizer";
  }
  if (login.is_private) TRY(records.begin_private_pull(image));
  const std::string header = login_header(login, image.registry);
  const auto pulled = pull_with_retries(pull_target(image) + wish.platform, header, engine);
  TRY(pulled);
  const bool is_unproven = pulled->error.empty() && !image.digest.empty();
  // The engine may have answered a pull by digest from its cache. Such an answer must not give all
  // frameworks access to an image that only this framework may use.
  if (is_unproven && !login.is_private && records.has_private_pulls()) {
    const auto access = records.access();
    TRY(access);
    if (*access == PrivateImages::Access::Allowed) return {};
  }
  const auto end = is_unproven ? confirm_access(name, header, records, engine) : pulled;
  TRY(end);
  if (end->error.empty()) {
    TRY(records.note_pulled());
    return {};
  }
  records.note_failed();
  if (!wish.unused_registry.empty() && parse_image_reference(name, wish.unused_registry) != image)
    notes += "; Docker does not use --docker-registry, so include the registry in the image name";
  return refuse_as(end->is_denial() && !is_withheld ? ErrorKind::Denied : ErrorKind::Other,
                   "image " + name + ": " + end->error + notes);
}

}  // namespace

// `container.record` is WORK/meta/FRAMEWORK/TASK/docker (see TaskFolder), so the agent's folder is
// three levels above the task's folder.
PulledImages pulled_images_of(const ContainerPlan::Docker& container, DockerEngine& engine) {
  return {container.record.substr(0, container.record.rfind('/')) + "/../../..", engine};
}

ErrorOr<void> pull_image(const ContainerPlan& plan, const PullOptions& wish, const init::Ids& owner,
                         DockerEngine& engine, Descriptor& hold) {
  const std::string& name = plan.docker.image;
  const auto image = parse_image_reference(name, kDockerHub);
  TRY(image);
  const auto login = login_for(image->registry, plan, owner, engine.wait_limit());
  TRY(login);
  const auto turn = lock_image_pull(plan.docker, to_string(*image), wish.forced, engine);
  TRY(turn);
  PrivateImages records(plan.docker, engine);
  std::string not_loaded;
  // Another container may have pulled the image while this one was waiting for the lock.
  if (!wish.forced && wish.platform.empty()) {
    const auto access = records.access();
    TRY(access);
    if (*access == PrivateImages::Access::Allowed) return {};
    const auto is_loaded = load_image(wish.folder, name, engine);
    if (is_loaded.value_or(false)) {
      TRY(records.note_pulled());
      return {};
    }
    // A failed load is not fatal, because the archive may be meant for the containerizer `mesos`,
    // which reads more formats.
    if (!is_loaded) not_loaded = "; " + is_loaded.error().message;
  }
  const auto chosen = login_for_engine(*login, *image, plan, owner, engine);
  TRY(chosen);
  const PulledImages own = pulled_images_of(plan.docker, engine);
  own.make_room(wish.free_milli);
  const auto before = own.list();
  const auto pull = [&] {
    return pull_from_registry(name, *image, *chosen, wish, not_loaded, records, engine);
  };
  auto pulled = pull();
  const bool lacks_space =
      !pulled && pulled.error().message.find("no space left") != std::string::npos;
  if (lacks_space && own.make_room(PulledImages::kAll)) pulled = pull();
  if (pulled) hold = own.note_pulled(name, before);
  return pulled;
}

}  // namespace meseta::docker
