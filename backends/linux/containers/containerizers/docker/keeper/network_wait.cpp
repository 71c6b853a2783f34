#include "backends/linux/containers/containerizers/docker/keeper/network_wait.hpp"

#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <filesystem>

#include "backends/linux/containers/containerizers/docker/json_object.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/json_edits.hpp"
#include "backends/linux/containers/init/program.hpp"
#include "engine/base/try.hpp"

namespace meseta::docker {

namespace {

constexpr const char* kWaitingProgram = "/.meseta-await-network";

std::vector<JsonValue> words_in(const JsonValue* settings, const char* name) {
  const JsonValue* const list = settings == nullptr ? nullptr : settings->find(name);
  return list == nullptr ? std::vector<JsonValue>() : list->items;
}

}  // namespace

// The command is chosen by Docker's rule: if the request has its own entrypoint, the image's
// command is not used.
Result<std::string> with_network_wait(const std::string& request, DockerEngine& engine) {
  auto body = parse_json(request);
  TRY(body);
  const auto answer = engine.request("GET", "/images/" + value_at(*body, "Image") + "/json");
  TRY(answer);
  if (!answer->good() && answer->status != 404) return refuse(answer->message());
  const auto image = parse_json(answer->body);
  TRY(image);
  const JsonValue* const usual = image->find("Config");
  const bool has_own = body->find("Entrypoint") != nullptr;
  std::vector<JsonValue> words = words_in(has_own ? &*body : usual, "Entrypoint");
  if (words.size() == 1 && words.front().text.empty()) words.clear();
  std::vector<JsonValue> command = words_in(&*body, "Cmd");
  if (command.empty() && !has_own) command = words_in(usual, "Cmd");
  words.insert(words.begin(), {json_string(kWaitingProgram), json_string(kAwaitNetwork)});
  member_of(*body, "Entrypoint", JsonValue::Kind::Array).items = std::move(words);
  member_of(*body, "Cmd", JsonValue::Kind::Array).items = std::move(command);
  std::error_code error;
  JsonObject mount;
  mount.set_text("Type", "bind");
  mount.set_text("Source", std::filesystem::read_symlink("/proc/self/exe", error).string());
  mount.set_text("Target", kWaitingProgram);
  mount.set("ReadOnly", "true");
  JsonValue& host = member_of(*body, "HostConfig", JsonValue::Kind::Object);
  member_of(host, "Mounts", JsonValue::Kind::Array).items.push_back(*parse_json(mount.text()));
  return compact(*body);
}

int await_network(char** command) {
  constexpr int kBySignal = 128;
  constexpr int kNotFound = 127;
  constexpr int kNotRunnable = 126;
  constexpr useconds_t kPauseMax = 200'000;
  // Install handlers, because the first process of a container receives only the signals that it
  // handles.
  for (const int number : {SIGTERM, SIGINT, SIGQUIT})
    std::signal(number, [](int received) { _exit(kBySignal + received); });
  for (useconds_t pause = 1'000;
       init::text_of("/proc/net/route").find("eth0\t00000000\t") == std::string::npos;
       pause = std::min(pause + pause / 8, kPauseMax)) {
    usleep(pause);
  }
  if (*command == nullptr) {
    std::fputs("the image has no command\n", stderr);
    return kNotFound;
  }
  execvp(*command, command);
  const int reason = errno;
  std::fprintf(stderr, "%s: %s\n", *command, strerror(reason));
  return reason == ENOENT ? kNotFound : kNotRunnable;
}

}  // namespace meseta::docker
