#include "cli/module/module_project.hpp"

#include <boost/algorithm/string/replace.hpp>
#include <map>
#include <set>
#include <string_view>

#include "cli/flags/flags.hpp"
#include "modules/loader/manifest.hpp"

namespace meseta {

// Returns the contents of the files in modules/templates, keyed by `KIND/FILE`. In each file,
// @NAME@ is a placeholder for the module's name.
const std::map<std::string_view, std::string_view>& module_templates();

namespace cli {

namespace {

constexpr std::string_view kCommonFolder = "common";

std::string_view kind_of_template(std::string_view path) { return path.substr(0, path.find('/')); }

std::set<std::string_view> template_kinds() {
  std::set<std::string_view> kinds;
  for (const auto& [path, text] : module_templates()) kinds.insert(kind_of_template(path));
  kinds.erase(kCommonFolder);
  return kinds;
}

}  // namespace

std::string module_kinds() {
  std::string text;
  const std::set<std::string_view> kinds = template_kinds();
  for (const std::string_view kind : kinds) {
    text.append(text.empty() ? "" : kind == *kinds.rbegin() ? " or " : ", ").append(kind);
  }
  return text;
}

Result<std::vector<ProjectFile>> module_project(const std::string& kind, const std::string& name) {
  if (!template_kinds().contains(kind)) return invalid_value("KIND", kind, module_kinds());
  if (!is_module_name(name)) {
    return invalid_value("NAME", name, "letters, digits and '_', such as by_priority");
  }
  std::vector<ProjectFile> files;
  for (const auto& [path, text] : module_templates()) {
    const std::string_view folder = kind_of_template(path);
    if (folder != kind && folder != kCommonFolder) continue;
    std::string file(path.substr(folder.size() + 1));
    if (file.ends_with(".in")) file.erase(file.rfind('.'));
    if (file == "module.cpp") file = name + ".cpp";
    files.push_back({file, boost::replace_all_copy(std::string(text), "@NAME@", name)});
  }
  return files;
}

}  // namespace cli

}  // namespace meseta
