#include "backends/linux/containers/launcher/check_output.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <optional>
#include <set>
#include <sstream>
#include <string_view>

#include "api/plain_secrets.hpp"
#include "api/refill.hpp"
#include "backends/linux/containers/common/helper_variables.hpp"
#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/secrets/container_secrets.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "services/instance.hpp"
#include "text/screen.hpp"

namespace meseta {

namespace {

constexpr std::size_t kCheckLineBytesMax = 200;
// The minimum length of a fragment of a secret that is hidden. A shorter fragment, such as `}`,
// reveals nothing.
constexpr std::size_t kSecretPartMin = 4;
constexpr std::int64_t kSecretFilesBytesMax = 1 << 20;
constexpr std::string_view kCheckSpaces = " \t\r\n";

std::string_view without_outer_spaces(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(kCheckSpaces), text.size()));
  return text.substr(0, text.find_last_not_of(kCheckSpaces) + 1);
}

// Marks in `hidden` the bytes of `output` that belong to `secret`. The output can be truncated, so
// it may begin or end in the middle of the secret.
void mark_secret(std::string_view output, std::string_view secret, std::vector<bool>& hidden) {
  if (secret.empty()) return;
  const auto hide = [&](std::size_t at, std::size_t size) {
    std::fill_n(hidden.begin() + static_cast<std::ptrdiff_t>(at), size, true);
  };
  for (std::size_t at = 0; (at = output.find(secret, at)) != std::string_view::npos; ++at)
    hide(at, secret.size());
  if (output.size() >= kCheckLineBytesMax && secret.find(output) != std::string_view::npos)
    hide(0, output.size());
  for (std::size_t size = kSecretPartMin; size <= std::min(output.size(), secret.size()); ++size) {
    if (secret.ends_with(output.substr(0, size))) hide(0, size);
    if (output.ends_with(secret.substr(0, size))) hide(output.size() - size, size);
  }
}

std::vector<bool> secret_places(std::string_view output, const std::vector<std::string>& secrets) {
  std::vector<bool> hidden(output.size());
  for (const std::string& secret : secrets) {
    const std::string_view whole = without_outer_spaces(secret);
    mark_secret(output, whole, hidden);
    if (whole.find('\n') == std::string_view::npos) continue;
    std::istringstream lines(secret);
    for (std::string line; std::getline(lines, line);) {
      const std::string_view part = without_outer_spaces(line);
      if (part.size() >= kSecretPartMin) mark_secret(output, part, hidden);
    }
  }
  return hidden;
}

// Adds the values of the secret variables `names` to `values`, by reading them from the environment
// of the container's meseta-init. The task itself has no value for a secret reference, or for an
// inline secret after the agent has restarted. Returns false if a variable is not found.
bool add_resolved_secrets(const InitFolder& init, std::set<std::string> names,
                          std::vector<std::string>& values) {
  if (names.empty()) return true;
  const std::string path = "/proc/" + std::to_string(init.pid().value_or(0)) + "/environ";
  std::istringstream text(read_file(path).value_or(""));
  std::vector<std::string> variables;
  for (std::string variable; std::getline(text, variable, '\0');) variables.push_back(variable);
  for (const std::string& variable : unwrapped_variables(std::move(variables))) {
    const std::size_t end = variable.find('=');
    if (names.erase(variable.substr(0, end)) > 0) values.push_back(variable.substr(end + 1));
  }
  return names.empty();
}

bool add_secret_files(const std::string& folder, std::vector<std::string>& values) {
  if (folder.empty()) return true;
  struct stat own {};
  // Check the owner, because another user can have created a folder of this name if the container
  // has just ended.
  if (lstat(folder.c_str(), &own) != 0 || own.st_uid != geteuid()) return false;
  std::int64_t left = kSecretFilesBytesMax;
  visit_tree(folder, {.found = [&](int above, const char* name, const struct stat& about) {
               if (!S_ISREG(about.st_mode) || left < 0 || (left -= about.st_size) < 0) return;
               const Descriptor file(openat(above, name, O_RDONLY | O_NOFOLLOW | O_CLOEXEC));
               std::string& text = values.emplace_back(about.st_size, '\0');
               if (read(file.get(), text.data(), text.size()) != about.st_size) left = -1;
             }});
  return left >= 0;
}

// Adds to `values` each fragment of `output` that also occurs in the sensitive command `argv`,
// because any part of such a command can be the secret.
void add_pieces_of_command(const std::vector<std::string>& argv, std::string_view output,
                           std::vector<std::string>& values) {
  std::set<std::string_view> pieces;
  for (const std::string_view word : argv) {
    for (std::size_t at = 0; at + kSecretPartMin <= word.size(); ++at)
      pieces.insert(word.substr(at, kSecretPartMin));
  }
  for (std::size_t at = 0; at + kSecretPartMin <= output.size() && !pieces.empty(); ++at) {
    if (pieces.erase(output.substr(at, kSecretPartMin)) > 0)
      values.emplace_back(output.substr(at, kSecretPartMin));
  }
}

}  // namespace

bool is_service_instance(const TaskInfo& task) {
  if (services::launch_number_of(task.name) == 0) return false;
  const auto command = api::command_of(task);
  const auto has = [&](const std::string& name) {
    return command->secrets.contains(name) ||
           std::ranges::any_of(command->environment,
                               [&](const std::string& one) { return one.starts_with(name + "="); });
  };
  return command && has("SERVICE_NAME") && has("SERVICE_VERSION") && has("SERVICE_HOST");
}

std::string check_output_line(CheckKind kind, const std::string& output,
                              const std::vector<std::string>& secrets) {
  const std::vector<bool> hidden = secret_places(output, secrets);
  std::string line;
  for (std::size_t i = 0; i < output.size(); ++i) {
    if (hidden[i]) {
      if (i == 0 || !hidden[i - 1]) line += "***";
    } else if (kCheckSpaces.find(output[i]) == std::string_view::npos) {
      line += output[i];
    } else if (!line.ends_with(' ')) {
      line += ' ';
    }
  }
  line = without_controls(without_outer_spaces(line));
  if (line.size() <= kCheckLineBytesMax) return line;
  const bool keeps_end = kind == CheckKind::Command;
  std::size_t cut = keeps_end ? line.size() - kCheckLineBytesMax : kCheckLineBytesMax;
  while ((static_cast<unsigned char>(line[cut]) & 0xC0U) == 0x80U) keeps_end ? ++cut : --cut;
  return keeps_end ? "..." + line.substr(cut) : line.substr(0, cut) + "...";
}

std::string check_output_of(const TaskInfo& task, const std::string& folder,
                            const std::string& output) {
  const auto command = output.empty() ? std::nullopt : api::command_of(task);
  if (!command) return "";
  std::vector<std::string> values;
  std::set<std::string> unknown = api::plain_secret_names(task.payload);
  for (const auto& [name, secret] : command->secrets) {
    if (secret.value.empty() && !name.starts_with(api::kFileVariable)) unknown.insert(name);
    values.push_back(secret.value);
  }
  const InitFolder init(folder);
  if (!add_resolved_secrets(init, std::move(unknown), values) ||
      !add_secret_files(init.plan().secrets, values)) {
    return "";
  }
  add_pieces_of_command(command->secret_health_argv, output, values);
  add_pieces_of_command(secret_health_argv(folder), output, values);
  return check_output_line(task.supervision->health.kind, output, values);
}

}  // namespace meseta
