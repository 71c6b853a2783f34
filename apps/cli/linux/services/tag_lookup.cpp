#include "cli/linux/services/tag_lookup.hpp"

#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <thread>
#include <vector>

#include "backends/linux/containers/common/image_reference.hpp"
#include "backends/linux/io/os/spawn.hpp"
#include "cli/flags/init_path.hpp"
#include "cli/linux/services/user_logins.hpp"
#include "engine/base/number_text.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

namespace {

constexpr std::chrono::milliseconds kLookupPoll{5};
// The maximum number of bytes that are read from the output of meseta-pull.
constexpr std::size_t kLookupAnswerMax = 1'000;

Result<int> start_lookup(const std::string& image, const std::string& registry, int output) {
  if (output < 0) return refuse(strerror(errno));
  std::vector<std::string> variables;
  for (char** each = environ; *each != nullptr; ++each) variables.emplace_back(*each);
  if (std::getenv("DOCKER_AUTH_CONFIG") == nullptr) {
    variables.push_back("DOCKER_AUTH_CONFIG=" + docker_config_of_user());
  }
  Spawn spawn;
  spawn.use_default_signals();
  posix_spawn_file_actions_adddup2(spawn.actions(), output, STDOUT_FILENO);
  const std::string program = std::filesystem::path(path_of_init()).replace_filename("meseta-pull");
  return spawn.run({program, "--resolve", "--registry", registry, "--", image},
                   std::move(variables));
}

}  // namespace

TagLookup::TagLookup(const std::string& image, const std::string& registry)
    : output_(memfd_create("digest", MFD_CLOEXEC)),
      process_(start_lookup(image, registry, output_.get())) {}

Result<std::string> TagLookup::finish(Duration timeout) const {
  TRY(process_);
  for (; waitpid(*process_, nullptr, WNOHANG) == 0; std::this_thread::sleep_for(kLookupPoll)) {
    if (age() < timeout) continue;
    ::kill(*process_, SIGKILL);
    waitpid(*process_, nullptr, 0);
    return refuse("no answer within " + print_duration(timeout.ns));
  }
  std::string answer(kLookupAnswerMax, '\0');
  const ssize_t size = pread(output_.get(), answer.data(), answer.size(), 0);
  answer.resize(static_cast<std::size_t>(std::max<ssize_t>(size, 0)));
  if (is_image_digest(answer)) return answer;
  // The error from meseta-pull can mention the agent flag --docker-config. Replace it with the file
  // that applies to a user.
  constexpr std::string_view kAgentFlag = "--docker-config";
  if (const std::size_t at = answer.find(kAgentFlag); at != std::string::npos) {
    answer.replace(at, kAgentFlag.size(), "~/.docker/config.json");
  }
  return refuse(answer.empty() ? "meseta-pull failed" : answer);
}

}  // namespace meseta::cli
