#include "backends/linux/containers/containerizers/docker/pulled_images.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <tuple>
#include <vector>

#include "backends/linux/containers/common/image_reference.hpp"
#include "backends/linux/io/os/disk_capacity.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "backends/linux/io/os/read_file.hpp"

namespace meseta::docker {

namespace {

// Returns the hexadecimal digits of the image id `id`, or an empty string if the id is not a
// SHA-256 digest. The result is therefore safe to use as a file name.
std::string digits_of_image(const std::string& id) {
  const std::string digits = id.substr(id.find(':') + 1);
  return is_image_digest("sha256:" + digits) ? digits : "";
}

// Returns the image name `name` as a normalized line without a digest. The Docker engine can spell
// a name differently from the task, and its tags contain no digest.
std::string line_of_tag(const std::string& name) {
  auto image = parse_image_reference(name, kDockerHub);
  if (image) image->digest.clear();
  return (image ? to_string(*image) : name) + "\n";
}

}  // namespace

std::optional<std::string> PulledImages::list() const {
  auto answer = engine_.request("GET", "/images/json");
  return answer && answer->good() ? std::optional(std::move(answer->body)) : std::nullopt;
}

Descriptor PulledImages::note_pulled(const std::string& name,
                                     const std::optional<std::string>& before) const {
  const auto answer = engine_.request("GET", "/images/" + name + "/json");
  const std::string id = answer && answer->good() ? digits_of_image(answer->value("Id")) : "";
  if (id.empty() || !before) return Descriptor();
  if (before->find(id) != std::string::npos && access((folder_ + "/" + id).c_str(), F_OK) != 0)
    return Descriptor();
  mkdir(folder_.c_str(), 0700);
  Descriptor file(
      open((folder_ + "/" + id).c_str(), O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0600));
  flock(file.get(), LOCK_SH);
  const std::string line = line_of_tag(name);
  return write(file.get(), line.data(), line.size()) < 0 ? Descriptor() : std::move(file);
}

void PulledImages::note_used(const std::string& id) const {
  const std::string digits = digits_of_image(id);
  if (!digits.empty()) utimensat(AT_FDCWD, (folder_ + "/" + digits).c_str(), nullptr, 0);
}

bool PulledImages::remove(const std::string& id) const {
  const std::string path = folder_ + "/" + id;
  const Descriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (flock(file.get(), LOCK_EX | LOCK_NB) != 0) return false;
  const auto answer = engine_.request("GET", "/images/" + id + "/json");
  if (answer && answer->status == 404) ::unlink(path.c_str());
  if (!answer || !answer->good()) return false;
  const JsonValue image = parse_json(answer->body).value_or(JsonValue());
  const JsonValue* const tags = image.find("RepoTags");
  if (image.find("Id") == nullptr) return false;
  const std::string own = "\n" + read_file(path).value_or("");
  std::vector<std::string> names;
  for (std::size_t i = 0; tags != nullptr && i < tags->items.size(); ++i) {
    names.push_back(tags->items[i].text);
    if (own.find("\n" + line_of_tag(names.back())) == std::string::npos) return false;
  }
  // The engine removes an image by its id only if the image has at most one tag, so the other tags
  // must be removed first. The engine would remove those tags even from an image that is in use, so
  // check that no container uses the image.
  if (names.size() > 1) {
    const auto users =
        engine_.request("GET", "/containers/json?all=1&filters=" +
                                   percent_encoded(R"({"ancestor":[")" + id + "\"]}"));
    if (!users || !users->good() || !users->body.starts_with("[]")) return false;
  }
  if (!names.empty()) names.pop_back();
  names.push_back(id);
  for (const std::string& name : names) {
    const auto removed = engine_.request("DELETE", "/images/" + name);
    if (!removed || !removed->good()) return false;
  }
  ::unlink(path.c_str());
  return true;
}

bool PulledImages::make_room(std::int64_t free_milli) const {
  std::vector<std::tuple<std::int64_t, std::int64_t, std::string>> by_use;
  for_each_entry(folder_, [&](const std::string& path) {
    struct stat about {};
    const std::string id = digits_of_image(path.substr(path.rfind('/') + 1));
    if (!id.empty() && stat(path.c_str(), &about) == 0)
      by_use.emplace_back(about.st_mtim.tv_sec, about.st_mtim.tv_nsec, id);
  });
  if (by_use.empty()) return false;
  std::ranges::sort(by_use);
  const auto info = engine_.request("GET", "/info");
  if (!info) return false;
  const std::string root = info->value("DockerRootDir");
  bool has_removed = false;
  for (const auto& [seconds, nanoseconds, id] : by_use) {
    const auto used_milli =
        static_cast<std::int64_t>(1'000 * DiskCapacity::of(root).used_fraction());
    if (free_milli < kAll && 1'000 - used_milli >= free_milli) break;
    has_removed = remove(id) || has_removed;
  }
  return has_removed;
}

}  // namespace meseta::docker
