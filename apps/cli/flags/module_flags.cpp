#include "cli/flags/module_flags.hpp"

#include <utility>

#include "cli/flags/flag_text.hpp"
#include "cli/flags/json_flag.hpp"
#include "engine/base/try.hpp"
#include "modules/loader/modules.hpp"

namespace meseta::cli {

namespace {

Result<std::vector<std::string>> manifests_in(const std::string& folder) {
  auto files = setting_files(folder);
  if (!files) {
    return refuse(quoted_value("--modules-dir", folder) + ": " + files.error().message +
                  "; expected a folder of JSON files");
  }
  for (std::string& file : *files) file.insert(0, "file://");
  return files;
}

Result<void> load_libraries(const Flags& flags) {
  const auto list = flags.get("modules");
  const auto folder = flags.get("modules-dir");
  if (!list && !folder) return {};
  if (list && folder)
    return refuse("--modules: cannot be combined with --modules-dir; specify only one of them");
  const std::string flag = list ? "modules" : "modules-dir";
  const auto values = list ? std::vector{*list} : manifests_in(*folder);
  TRY(values);
  std::vector<LibraryRequest> libraries;
  for (const std::string& value : *values) {
    const auto json = json_of_flag(flag, value);
    TRY(json);
    std::vector<LibraryRequest> more;
    TRY(store(*json, parse_manifest(json->text), more));
    libraries.insert(libraries.end(), more.begin(), more.end());
  }
  if (auto loaded = process_modules().load(libraries); !loaded) {
    return refuse("--" + flag + ": " + loaded.error().message);
  }
  planning::add_module_argument("--" + flag, list ? *list : *folder);
  return {};
}

}  // namespace

CommandLine with_module_flags(CommandLine line, const std::string& group) {
  line.flags.push_back({.name = "modules",
                        .value = std::string(kJson),
                        .help = "Libraries and the modules to load from them.",
                        .standard = "none",
                        .group = group});
  line.flags.push_back(
      {.name = "modules-dir",
       .value = "DIR",
       .help = "Folder of files in the --modules format, which are read in order of file name.",
       .standard = "none",
       .group = group});
  return line;
}

CommandLine with_authorizer_flag(CommandLine line, const std::string& group) {
  line.flags.push_back({.name = "authorizer",
                        .value = "NAME",
                        .help = "Module that must permit each request, in addition to the ACLs.",
                        .alias = "authorizers",
                        .standard = "local, which uses only the ACLs",
                        .group = group});
  return with_module_flags(std::move(line), group);
}

Result<void> load_modules(const Flags& flags) {
  TRY(load_libraries(flags));
  const auto authorizer = flags.get("authorizer");
  if (!authorizer) return {};
  if (auto selected = process_modules().select_authorizer(*authorizer); !selected) {
    return refuse("--authorizer: " + selected.error().message);
  }
  planning::add_module_argument("--authorizer", *authorizer);
  return {};
}

}  // namespace meseta::cli
