#include "backends/linux/containers/containerizers/docker/keeper/image_load.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <utility>

#include "engine/base/try.hpp"

namespace meseta::docker {

namespace {

// Uploads an image archive to the Docker engine. The body of the answer is checked too, because the
// engine reports some errors in its last line despite the status 200.
Result<void> upload_archive(Descriptor archive, std::uint64_t bytes, DockerEngine& engine) {
  auto call = engine.upload("/images/load?quiet=1", std::move(archive), bytes);
  TRY(call);
  const auto answer = engine.finish(*call);
  TRY(answer);
  if (!answer->good()) return refuse(answer->message());
  for (const JsonValue& line : JsonLines().read(answer->body)) {
    if (const std::string why = value_at(line, "error"); !why.empty()) return refuse(why);
  }
  return {};
}

}  // namespace

Result<bool> load_image(const std::string& folder, const std::string& name, DockerEngine& engine) {
  if (folder.empty() || ("/" + name + "/").find("/../") != std::string::npos) return false;
  for (const std::string& place : {name, name + ".tar"}) {
    const std::string path = folder + "/" + place;
    Descriptor archive(open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC));
    struct stat about {};
    if (fstat(archive.get(), &about) != 0 || !S_ISREG(about.st_mode)) continue;
    const auto loaded =
        upload_archive(std::move(archive), static_cast<std::uint64_t>(about.st_size), engine);
    if (!loaded) return refuse("Docker cannot load " + path + ": " + loaded.error().message);
    const auto known = engine.request("GET", "/images/" + name + "/json");
    TRY(known);
    if (known->good()) return true;
  }
  return false;
}

}  // namespace meseta::docker
