#include "backends/linux/containers/containerizers/docker/keeper/sandbox_return.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <filesystem>
#include <system_error>

#include "backends/linux/containers/containerizers/docker/json_object.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "engine/base/try.hpp"

namespace meseta::docker {

namespace {

constexpr const char* kInnerProgram = "/.meseta/program";
constexpr const char* kInnerSandbox = "/.meseta/sandbox";
// The path at which a file of the agent is mounted in the helper container. The agent's uid is read
// from this file, because a rootless engine maps that uid to another number.
constexpr const char* kInnerRecord = "/.meseta/record";

bool has_closed_folder(const std::string& sandbox) {
  bool closed = false;
  const auto look = [&](int folder, const char* name, const struct stat& about) {
    if (closed || !S_ISDIR(about.st_mode)) return;
    closed = faccessat(folder, name, R_OK | W_OK | X_OK, 0) != 0 ||
             ((about.st_mode & S_ISVTX) != 0 && about.st_uid != geteuid());
  };
  visit_tree(sandbox, {.found = look});
  return closed;
}

std::string reclaim_request(const ContainerPlan::Docker& container, const std::string& program,
                            const std::string& sandbox) {
  JsonObject host;
  const auto bind = [&](const std::string& source, const char* target) {
    JsonObject mount;
    mount.set_text("Type", "bind");
    mount.set_text("Source", source);
    mount.set_text("Target", target);
    mount.set("ReadOnly", source == sandbox ? "false" : "true");
    mount.put("BindOptions", "NonRecursive", "true");
    host.add("Mounts", mount.text());
  };
  bind(program, kInnerProgram);
  bind(sandbox, kInnerSandbox);
  bind(container.record, kInnerRecord);
  host.set_text("NetworkMode", "none");
  host.set_texts("CapDrop", {"ALL"});
  host.set_texts("CapAdd", {"CHOWN", "DAC_OVERRIDE"});
  JsonObject body;
  body.set("HostConfig", host.text());
  body.set_text("Image", container.image);
  body.set_text("User", "0:0");
  body.set_texts("Entrypoint", {kInnerProgram});
  body.set_texts("Cmd", {kReclaimFolders});
  body.put("Healthcheck", "Test", R"(["NONE"])");
  const auto first = parse_json(container.request);
  const JsonValue* const labels = first ? first->find("Labels") : nullptr;
  for (std::size_t i = 0; labels != nullptr && i < labels->keys.size(); ++i) {
    if (!labels->keys[i].starts_with("meseta.")) continue;
    body.put("Labels", labels->keys[i], json_quoted(labels->items[i].text));
  }
  return body.text();
}

}  // namespace

Result<void> reclaim_sandbox(const ContainerPlan::Docker& container, const std::string& program,
                             DockerEngine engine) {
  std::error_code error;
  const std::string sandbox = std::filesystem::current_path(error);
  if (geteuid() == 0 || !has_closed_folder(sandbox)) return {};
  const auto post = [&](const std::string& path, const std::string& body = "") -> Result<void> {
    const auto answer = engine.request("POST", "/containers/" + path, body);
    TRY(answer);
    return answer->good() ? Result<void>() : refuse(answer->message());
  };
  TRY(post("create?name=" + container.name, reclaim_request(container, program, sandbox)));
  TRY(post(container.name + "/start"));
  return post(container.name + "/wait");
}

int reclaim_folders() {
  struct stat agent {};
  if (stat(kInnerRecord, &agent) != 0) return 1;
  const auto give = [&](int folder, const char* name, const struct stat& about) {
    if (!S_ISDIR(about.st_mode)) return;
    static_cast<void>(fchownat(folder, name, agent.st_uid, agent.st_gid, AT_SYMLINK_NOFOLLOW));
  };
  visit_tree(kInnerSandbox, {.found = give});
  return 0;
}

}  // namespace meseta::docker
