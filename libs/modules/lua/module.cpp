// This file defines the module `meseta_lua`, which runs an allocation policy that is written in
// Lua, and reads the module's parameters.
#include "modules/module.hpp"

#include <cerrno>
#include <charconv>
#include <cstring>
#include <filesystem>
#include <fstream>

#include "engine/base/try.hpp"
#include "modules/lua/script_policy.hpp"

namespace meseta::lua {

namespace {

constexpr std::size_t kScriptBytesMax = 1U << 20U;

Result<void> read_limit(const ModuleParameter& parameter, std::uint64_t min, std::uint64_t max,
                        std::uint64_t& limit) {
  const std::string& text = parameter.value;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), limit);
  if (error == std::errc() && end == text.data() + text.size() && min <= limit && limit <= max) {
    return {};
  }
  return refuse(parameter.key + " is '" + text + "'; expected " + std::to_string(min) + " to " +
                std::to_string(max));
}

Result<std::string> read_script(const std::string& path) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(path, error)) {
    return refuse(path + ": " + (error ? error.message() : "not a file") +
                  "; expected a Lua script");
  }
  const std::uintmax_t size = std::filesystem::file_size(path, error);
  if (size > kScriptBytesMax)
    return refuse(path + ": the script is too large; expected at most 1 MiB");
  std::string text(size, '\0');
  std::ifstream file(path, std::ios::binary);
  if (!file.read(text.data(), static_cast<std::streamsize>(size))) {
    return refuse(path + ": cannot read the script (" + std::strerror(errno) + ")");
  }
  return text;
}

Result<std::unique_ptr<AllocationPolicy>> create(const ModuleParameters& parameters) {
  std::string path;
  ScriptLimits limits;
  for (const ModuleParameter& parameter : parameters) {
    Result<void> read;
    if (parameter.key == "script") {
      path = parameter.value;
    } else if (parameter.key == "instructions_max") {
      read = read_limit(parameter, 100, 100'000'000, limits.instructions_max);
    } else if (parameter.key == "memory_bytes_max") {
      read = read_limit(parameter, 1U << 18U, 1U << 30U, limits.memory_bytes_max);
    } else if (parameter.key == "ranks_max") {
      read = read_limit(parameter, 0, 1U << 24U, limits.ranks_max);
    } else {
      read = refuse("unknown parameter '" + parameter.key +
                    "'; expected script, instructions_max, memory_bytes_max or ranks_max");
    }
    TRY(read);
  }
  if (path.empty()) return refuse("missing parameter 'script'; expected the path of a Lua script");
  const auto text = read_script(path);
  TRY(text);
  return make_script_policy(path, *text, limits);
}

}  // namespace

MESETA_MODULE(meseta_lua, AllocationPolicy, create, .author = "Meseta",
              .description = "Runs an allocation policy that is written in Lua.");

}  // namespace meseta::lua
