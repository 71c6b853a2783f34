#include "backends/linux/containers/containerizers/docker/keeper/private_images.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <functional>
#include <system_error>

#include "backends/linux/containers/init/duty.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/try.hpp"

namespace meseta::docker {

namespace {

constexpr const char* kAllFrameworks = "all";
constexpr const char* kOpenPulls = "/pulls";

// Returns the hexadecimal digits of the image's id, or an empty string if the id is not a SHA-256
// digest. The result is therefore safe to use as a file name.
std::string image_id_in(const JsonValue& image) {
  const std::string id = value_at(image, "Id");
  const std::string digits = id.substr(id.find(':') + 1);
  return is_image_digest("sha256:" + digits) ? digits : "";
}

// Returns the name under which the Docker engine stores `image`. The engine drops the tag from a
// name that also has a digest.
std::string name_in_engine(ImageReference image) {
  if (!image.digest.empty()) image.tag.clear();
  return to_string(image);
}

bool has_entry(const std::string& path) { return ::access(path.c_str(), F_OK) == 0; }

// Writes a record file and syncs it to disk, because the Docker engine's images survive a crash of
// the machine and their records must survive too.
Result<void> write_record(const std::string& root, const std::string& path,
                          const std::string& text) {
  const std::string folder = path.substr(0, path.rfind('/'));
  mkdir(root.c_str(), 0700);
  mkdir(folder.c_str(), 0700);
  const bool is_written = has_entry(path) || init::write_file(path, text) || has_entry(path);
  if (!is_written) return refuse(path + ": cannot be written");
  for (const std::string& one : {path, folder, root, root + "/.."}) {
    const Descriptor file(open(one.c_str(), O_RDONLY | O_CLOEXEC));
    if (file.get() >= 0 && fsync(file.get()) != 0) return refuse(one + ": " + strerror(errno));
  }
  return {};
}

}  // namespace

// `container.record` is WORK/meta/FRAMEWORK/TASK/docker (see TaskFolder), which gives the framework
// and the agent's folder.
PrivateImages::PrivateImages(const ContainerPlan::Docker& container, DockerEngine& engine)
    : name_(container.image), engine_(engine) {
  const auto framework = std::filesystem::path(container.record).parent_path().parent_path();
  framework_ = framework.filename();
  folder_ = framework.parent_path().parent_path() / "private-images";
}

bool PrivateImages::has_private_pulls() const { return has_entry(folder_); }

Result<PrivateImages::Inspected> PrivateImages::inspect() const {
  const auto answer = engine_.request("GET", "/images/" + name_ + "/json");
  TRY(answer);
  const auto json = parse_json(answer->body);
  if (!answer->good() || !json) return Inspected();
  Inspected image{.id = image_id_in(*json), .names = {}};
  for (const char* const key : {"RepoTags", "RepoDigests"}) {
    const JsonValue* const names = json->find(key);
    for (std::size_t i = 0; names != nullptr && i < names->items.size(); ++i) {
      if (const auto name = parse_image_reference(names->items[i].text, kDockerHub))
        image.names.insert(name_in_engine(*name));
    }
  }
  return image;
}

// Returns true if `image` came, or may have come, from a private pull. A finishing pull creates the
// image's folder before it removes its file in `pulls`. So `pulls` is read first, and a concurrent
// pull cannot be missed.
bool PrivateImages::is_restricted(const Inspected& image) const {
  std::error_code error;
  for (std::filesystem::directory_iterator pull(folder_ + kOpenPulls, error), end;
       !error && pull != end; pull.increment(error)) {
    if (wrote_pull_ && pull->path() == pull_) continue;
    std::ifstream file(pull->path());
    std::string line;
    if (!std::getline(file, line) || !image.names.contains(line)) continue;
    bool was_there = false;
    while (!was_there && std::getline(file, line)) was_there = line == image.id;
    if (!was_there) return true;
  }
  return has_entry(folder_ + "/" + image.id);
}

Result<PrivateImages::Access> PrivateImages::access() const {
  const auto image = inspect();
  TRY(image);
  if (image->id.empty()) return Access::Missing;
  const std::string grants = folder_ + "/" + image->id + "/";
  const bool is_open = !is_restricted(*image) || has_entry(grants + framework_) ||
                       has_entry(grants + kAllFrameworks);
  return is_open ? Access::Allowed : Access::Denied;
}

Result<void> PrivateImages::begin_private_pull(const ImageReference& image) {
  const auto answer = engine_.request("GET", "/images/json");
  TRY(answer);
  const std::string name = name_in_engine(image);
  std::string text = name + "\n";
  if (const auto all = parse_json(answer->body)) {
    for (const JsonValue& one : all->items)
      text += *ids_before_pull_.insert(image_id_in(one)).first + "\n";
  }
  pull_ = folder_ + kOpenPulls + "/" + framework_ + "." +
          std::to_string(std::hash<std::string>()(name));
  wrote_pull_ = !has_entry(pull_);
  return write_record(folder_, pull_, text);
}

Result<void> PrivateImages::note_pulled() const {
  if (!has_private_pulls()) return {};
  const auto image = inspect();
  TRY(image);
  if (image->id.empty()) return {};
  const bool is_private = !pull_.empty();
  if (is_restricted(*image) || (is_private && !ids_before_pull_.contains(image->id))) {
    TRY(write_record(
        folder_, folder_ + "/" + image->id + "/" + (is_private ? framework_ : kAllFrameworks), ""));
  }
  if (is_private) unlink(pull_.c_str());
  return {};
}

void PrivateImages::note_failed() const {
  if (wrote_pull_) unlink(pull_.c_str());
}

}  // namespace meseta::docker
