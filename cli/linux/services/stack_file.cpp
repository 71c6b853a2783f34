#include "cli/linux/services/stack_file.hpp"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <set>

#include "backends/linux/services/listing_text.hpp"
#include "engine/base/try.hpp"
#include "model/reader/reader.hpp"

namespace meseta::cli {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t kEmbeddedSizeMax = 32'768;  // It travels in an environment variable.
constexpr std::size_t kTemplateSizeMax = 1U << 20U;

// Sets the text, without the byte order mark of some editors.
Result<void> read_source(services::NamedText& named, const fs::path& folder, std::size_t size_max) {
  const std::string path = (folder / std::exchange(named.source, "")).lexically_normal();
  std::ifstream file(path, std::ios::binary);
  std::string text(size_max + 1, '\0');
  file.read(text.data(), static_cast<std::streamsize>(text.size()));
  if (!file.is_open() || file.bad()) return refuse(path + ": " + strerror(errno));
  text.resize(static_cast<std::size_t>(file.gcount()));
  if (text.size() > size_max) {
    return refuse(path + ": too large; expected at most " + std::to_string(size_max) + " bytes");
  }
  if (text.find('\0') != std::string::npos) {
    return refuse(path + ": has a zero byte; expected a text in UTF-8");
  }
  named.text = text.starts_with("\xEF\xBB\xBF") ? text.substr(3) : text;
  return {};
}

// `command: ./backup.sh` means the file next to the services file, if there is one.
void add_own_script(services::TaskSpec& task, const fs::path& folder) {
  if (!task.image.empty() || !task.command.starts_with("./")) return;
  const std::string name = task.command.substr(2, task.command.find_first_of(" \t\n;&|<>") - 2);
  const auto has_name = [&](const services::NamedText& file) { return file.name == name; };
  std::error_code ignored;
  if (name.find('/') == std::string::npos && fs::is_regular_file(folder / name, ignored) &&
      task.uris.empty() && std::none_of(task.files.begin(), task.files.end(), has_name)) {
    task.files.push_back({.name = name, .source = name});
  }
}

Result<void> complete_task(services::TaskSpec& task, const fs::path& folder) {
  task.simulated = {};
  for (services::NamedText& secret : task.environment) {
    if (secret.source.empty()) continue;
    TRY(read_source(secret, folder, kEmbeddedSizeMax));
    if (secret.text.ends_with('\n')) {
      secret.text.resize(secret.text.size() - (secret.text.ends_with("\r\n") ? 2 : 1));
    }
  }
  add_own_script(task, folder);
  for (services::NamedText& file : task.files) {
    if (const auto read = read_source(file, folder, kEmbeddedSizeMax); !read) {
      return refuse(read.error().message + "; other files can be fetched by uris");
    }
    const std::string_view first = std::string_view(file.text).substr(0, file.text.find('\n'));
    if (first.starts_with("#!") && first.ends_with('\r')) {
      return refuse(file.name + ": the script has the line ends of Windows; expected line feeds");
    }
  }
  for (services::Volume& volume : task.volumes) {
    volume.host = (folder / volume.host).lexically_normal();
  }
  return {};
}

Result<void> complete_listings(std::vector<services::Listing>& listings, const fs::path& file) {
  const fs::path folder = file.parent_path();
  std::set<std::string> taken{file};
  for (const services::Listing& listing : listings) {
    taken.insert((folder / listing.file.source).lexically_normal());
  }
  for (services::Listing& listing : listings) {
    const std::string source = listing.file.source;
    TRY(read_source(listing.file, folder, kTemplateSizeMax));
    const auto text = listing_text(listing.file.text, {});
    if (!text) return refuse(source + ": " + text.error().message);
    listing.file.name = (folder / listing.file.name).lexically_normal();
    listing.folder = folder;
    if (taken.insert(listing.file.name).second) continue;
    return refuse(listing.file.name + " would be overwritten; expected a file of its own");
  }
  return {};
}

}  // namespace

Result<services::Stack> read_stack(const std::string& path,
                                   const std::vector<std::string>& overrides) {
  const auto scenario = read_scenario(path, overrides);
  TRY(scenario);
  if (scenario->frameworks.empty() || !scenario->frameworks.back().runs_services()) {
    return refuse(path + ": no services and no jobs; expected for example " +
                  "`services: [{name: web, image: nginx}]`");
  }
  services::Stack stack = scenario->frameworks.back().changes.front().stack;
  std::error_code ignored;
  const fs::path file = fs::absolute(path, ignored).lexically_normal();
  for (services::ServiceSpec& service : stack.services) {
    if (const auto done = complete_task(service.task, file.parent_path()); !done) {
      return refuse(path + ": " + service.name + ": " + done.error().message);
    }
  }
  if (!stack.listings) return stack;
  if (const auto done = complete_listings(*stack.listings, file); !done) {
    return refuse(path + ": listings: " + done.error().message);
  }
  return stack;
}

std::string origin_of_stack(const std::string& path) {
  std::error_code ignored;
  const std::string file = fs::absolute(path, ignored).lexically_normal();
  const bool is_stream =
      file == "/dev/stdin" || file.starts_with("/dev/fd/") || file.starts_with("/proc/");
  return is_stream ? "" : file;
}

}  // namespace meseta::cli
