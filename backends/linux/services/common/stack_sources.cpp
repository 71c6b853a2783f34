#include "backends/linux/services/common/stack_sources.hpp"

#include <algorithm>
#include <cerrno>
#include <climits>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <set>
#include <utility>

#include "backends/linux/containers/common/mounts.hpp"
#include "backends/linux/services/common/listing_text.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

// The maximum size of a secret, script or template. It is small because the text is passed to the
// task in an environment variable.
constexpr std::size_t kEmbeddedSizeMax = 32'768;
constexpr std::size_t kListingTemplateSizeMax = 1U << 20U;
// The maximum total size of all source files. A file is counted each time that it is named.
constexpr std::size_t kSourcesSizeMax = 64U << 20U;

std::string source_path(const std::string& folder, const std::string& path) {
  return (std::filesystem::path(folder) / path).lexically_normal();
}

// Returns the name of the script that the command runs, such as `backup.sh` for `./backup.sh
// --all`. Returns an empty string if the command does not start with such a script.
std::string script_of(const std::string& command) {
  if (!command.starts_with("./")) return {};
  const std::string name = command.substr(2, command.find_first_of(" \t\n;&|<>") - 2);
  return name.find('/') == std::string::npos ? name : "";
}

class SourceReader {
 public:
  explicit SourceReader(StackSources sources) : sources_(std::move(sources)) {}

  // Reads the file `named.source` into `named.text`, and removes the byte order mark that some
  // editors add.
  Result<void> read(services::NamedText& named, std::size_t size_max) {
    const std::string path = source_path(sources_.folder, named.source);
    const auto found = sources_.text_of(std::exchange(named.source, ""), size_max);
    TRY(found);
    const std::string& text = *found;
    if (text.size() > size_max) {
      return refuse(path + ": too large; expected at most " + std::to_string(size_max) + " bytes");
    }
    if (text.find('\0') != std::string::npos) {
      return refuse(path + ": contains a zero byte; expected UTF-8 text");
    }
    TRY(count(text.size() + path.size()));
    named.text = text.starts_with("\xEF\xBB\xBF") ? text.substr(3) : text;
    return {};
  }

  Result<void> complete(services::TaskSpec& task) {
    task.simulated = {};
    TRY(read_secrets(task.environment));
    if (task.image.empty()) {
      add_script(task.arguments.empty() ? task.command : task.arguments.front(), task);
    }
    for (auto* const companions : {&task.before, &task.sidecars}) {
      for (services::Companion& companion : *companions) {
        TRY(read_secrets(companion.environment));
        if (companion.image.empty()) add_script(companion.command, task);
      }
    }
    for (services::NamedText& file : task.files) TRY(read_file(file));
    for (services::Template& one : task.templates) TRY(read_template(one));
    TRY(read_mounts(task.container.mounts));
    for (services::Volume& volume : task.volumes) {
      volume.host = source_path(sources_.folder, volume.host);
      TRY(count(volume.host.size()));
      if (volume.host.starts_with('/')) continue;
      return refuse("the volume '" + volume.host +
                    "' is a relative path without a base folder; expected an absolute path");
    }
    return {};
  }

 private:
  Result<void> count(std::size_t bytes) {
    size_ += bytes;
    if (size_ <= kSourcesSizeMax) return {};
    return refuse("the files of all services are too large; expected at most 64 MB in total");
  }

  Result<void> read_secrets(std::vector<services::NamedText>& environment) {
    for (services::NamedText& variable : environment) {
      if (variable.source.empty()) continue;
      TRY(read(variable, kEmbeddedSizeMax));
      variable.secret = true;
      std::string& text = variable.text;
      if (text.ends_with('\n')) text.resize(text.size() - (text.ends_with("\r\n") ? 2 : 1));
    }
    return {};
  }

  Result<void> read_mounts(std::vector<services::ContainerSettings::Mount>& mounts) {
    std::size_t files = 0;
    std::size_t bytes = 0;
    for (services::ContainerSettings::Mount& mount : mounts) {
      const std::string source = std::exchange(mount.source, "");
      std::vector<std::string> names;
      if (!sources_.has_file(source)) names = sources_.files_in(source);
      if (names.empty()) names.emplace_back();
      for (const std::string& name : names) {
        auto text = sources_.text_of(name.empty() ? source : source + "/" + name, kMountedBytesMax);
        if (!text)
          return refuse(text.error().message + "; expected a file, or a folder with files");
        bytes += text->size() + name.size();
        if (++files > kMountedFilesMax || bytes > kMountedBytesMax) {
          return refuse(source +
                        ": the mounted files exceed the limit; expected at most 250 files and 1MB "
                        "per service; put the rest into the service's image");
        }
        mount.files.push_back({.name = name, .text = *std::move(text)});
      }
    }
    return count(bytes);
  }

  // If the command starts with a script such as `./backup.sh`, and a file with that name is next to
  // the services file, adds the file to the task.
  void add_script(const std::string& command, services::TaskSpec& task) const {
    const std::string name = script_of(command);
    const auto is_file = [&](const services::NamedText& file) { return file.name == name; };
    const auto is_template = [&](const services::Template& one) { return is_file(one.file); };
    if (name.empty() || !task.uris.empty() ||
        std::any_of(task.files.begin(), task.files.end(), is_file) ||
        std::any_of(task.templates.begin(), task.templates.end(), is_template)) {
      return;
    }
    if (sources_.has_file(name)) task.files.push_back({.name = name, .source = name});
  }

  Result<void> read_file(services::NamedText& file) {
    if (const auto done = read(file, kEmbeddedSizeMax); !done) {
      return refuse(done.error().message + "; other files can be fetched with `uris`");
    }
    const std::string_view first = std::string_view(file.text).substr(0, file.text.find('\n'));
    if (!first.starts_with("#!") || !first.ends_with('\r')) return {};
    return refuse(file.name + ": the script has Windows line endings; expected line feeds");
  }

  Result<void> read_template(services::Template& one) {
    const std::string source = one.file.source;
    TRY(read(one.file, kEmbeddedSizeMax));
    if (!named_.contains(source)) {
      auto names = services_in_template(one.file.text);
      if (!names) return refuse(source + ": " + names.error().message);
      named_[source] = *std::move(names);
    }
    one.services = named_[source];
    return {};
  }

  StackSources sources_;
  std::size_t size_ = 0;
  // A cache of the services that each template names, keyed by the template's path.
  std::map<std::string, std::vector<std::string>> named_;
};

}  // namespace

StackSources sources_on_disk(const std::string& folder, SourceTexts& record) {
  const auto text_of = [folder, &record](const std::string& source,
                                         std::size_t size_max) -> Result<std::string> {
    if (record.contains(source)) return record[source];
    const std::string path = source_path(folder, source);
    std::ifstream file(path, std::ios::binary);
    std::string text(size_max + 1, '\0');
    file.read(text.data(), static_cast<std::streamsize>(text.size()));
    if (!file.is_open() || file.bad()) return refuse(path + ": " + strerror(errno));
    text.resize(static_cast<std::size_t>(file.gcount()));
    return record[source] = text;
  };
  const auto has_file = [folder](const std::string& source) {
    std::error_code ignored;
    return std::filesystem::is_regular_file(source_path(folder, source), ignored);
  };
  const auto files_in = [folder](const std::string& source) {
    namespace fs = std::filesystem;
    const fs::path top = source_path(folder, source);
    std::set<std::string> names;
    std::error_code error;
    for (fs::recursive_directory_iterator next(top, fs::directory_options::follow_directory_symlink,
                                               error);
         !error && next != end(next) && names.size() <= kMountedFilesMax; next.increment(error)) {
      std::error_code ignored;
      if (next->is_regular_file(ignored)) names.insert(next->path().lexically_relative(top));
    }
    // If the folder cannot be listed completely, return no files, which causes an error. Mounting
    // only part of a folder would do more harm.
    if (error) names.clear();
    return std::vector<std::string>(names.begin(), names.end());
  };
  return {.text_of = text_of, .folder = folder, .has_file = has_file, .files_in = files_in};
}

StackSources sources_among(const SourceTexts& texts, const std::string& folder) {
  const auto has_file = [&texts](const std::string& source) { return texts.contains(source); };
  const auto text_of = [&texts](const std::string& source, std::size_t) -> Result<std::string> {
    if (texts.contains(source)) return texts.at(source);
    return refuse(source + ": the request does not include this file");
  };
  const auto files_in = [&texts](const std::string& source) {
    const std::string prefix = source + "/";
    std::vector<std::string> names;
    for (auto next = texts.lower_bound(prefix);
         next != texts.end() && next->first.starts_with(prefix) && names.size() <= kMountedFilesMax;
         ++next) {
      const std::string name = next->first.substr(prefix.size());
      if (is_plain_path(name)) names.push_back(name);
    }
    return names;
  };
  return {.text_of = text_of, .folder = folder, .has_file = has_file, .files_in = files_in};
}

Result<void> load_service_sources(services::Stack& stack, const StackSources& sources) {
  if (sources.folder.size() > PATH_MAX) return refuse("the folder path is too long");
  SourceReader reader(sources);
  for (services::ServiceSpec& service : stack.services) {
    const auto done = reader.complete(service.task);
    if (!done) return refuse(service.name + ": " + done.error().message);
  }
  return {};
}

Result<void> load_listing_templates(services::Stack& stack, const std::string& file) {
  if (!stack.listings) return {};
  const std::string folder = std::filesystem::path(file).parent_path();
  SourceTexts texts;
  SourceReader reader(sources_on_disk(folder, texts));
  std::set<std::string> taken{file};
  for (const services::Listing& listing : *stack.listings) {
    taken.insert(source_path(folder, listing.file.source));
  }
  for (services::Listing& listing : *stack.listings) {
    const std::string source = listing.file.source;
    TRY(reader.read(listing.file, kListingTemplateSizeMax));
    const auto text = listing_text(listing.file.text, {});
    if (!text) return refuse(source + ": " + text.error().message);
    listing.file.name = source_path(folder, listing.file.name);
    listing.folder = folder;
    if (taken.insert(listing.file.name).second) continue;
    return refuse(listing.file.name +
                  " would be overwritten; expected a separate output file for each listing");
  }
  return {};
}

}  // namespace meseta
