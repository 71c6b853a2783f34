#include "cli/module/module_commands.hpp"

#include <filesystem>

#include "cli/flags/exit_status.hpp"
#include "cli/flags/module_flags.hpp"
#include "cli/module/module_project.hpp"
#include "modules/loader/modules.hpp"
#include "text/output_file.hpp"
#include "text/table.hpp"

namespace meseta::cli {

namespace {

int list_modules(const Flags& /*flags*/) {
  Modules& modules = process_modules();
  std::vector<std::vector<std::string>> rows{
      {"NAME", "KIND", "BUILT WITH", "AUTHOR", "DESCRIPTION"}};
  for (const auto& [name, loaded] : modules.all()) {
    if (const auto checked = modules.check(name); !checked)
      return bad_input(checked.error().message);
    const ModuleHead& head = *loaded.head;
    rows.push_back({name, head.kind, head.program_version, head.author, head.description});
  }
  if (rows.size() == 1)
    return print_out("No modules. Use --modules or --modules-dir to load some.\n", Met);
  return print_out(table(rows, rows.front().size(), 0), Met);
}

int new_module(const Flags& flags) {
  const std::string& name = flags.command().front();
  const auto files = module_project(flags.argument(), name);
  if (!files) return bad_input(files.error().message);
  std::error_code error;
  if (std::filesystem::exists(std::filesystem::symlink_status(name, error))) {
    return bad_input("'" + name + "' already exists; choose another NAME");
  }
  if (const auto created = make_folder(name); !created) return bad_input(created.error().message);
  for (const ProjectFile& file : *files) {
    if (const auto written = write_file(name + "/" + file.name, file.text); !written) {
      std::filesystem::remove_all(name, error);
      return bad_input(written.error().message);
    }
  }
  return print_out("Created the project " + name + ". Build and test it:\n\n    cd " + name +
                       "\n    cmake -B build && cmake --build build && ctest --test-dir build\n",
                   Met);
}

}  // namespace

Command module_list_command() {
  static const CommandLine kLine =
      with_module_flags({.command = "module",
                         .summary = "Load and list modules, or create a new one.",
                         .about = "The exit status is 2 if a module cannot be loaded or created."});
  return {Purpose::Simulate, &kLine, list_modules};
}

Command module_new_command() {
  static const CommandLine kLine{
      .command = "module new",
      .argument = "KIND NAME",
      .summary = "Create the folder NAME with a module project and its test.",
      .about = "KIND is " + module_kinds() + ". The project needs CMake and an installed Meseta."};
  return {Purpose::Simulate, &kLine, new_module};
}

}  // namespace meseta::cli
