#include "backends/linux/containers/fetch/hadoop_source.hpp"

#include <poll.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <vector>

#include "backends/linux/containers/fetch/shown_text.hpp"
#include "backends/linux/io/os/pointers.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

// The exit code for a program that could not be started, as in a shell.
constexpr int kNotStarted = 127;

// Replaces this process with `hadoop fs -cat URI`. With `-cat`, the data pass through the fetcher,
// so the size limit applies and `hadoop` itself writes no file.
[[noreturn]] void exec_hadoop(const std::string& uri, const FetchArguments& arguments, int output,
                              int errors) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  std::vector<std::string> words{arguments.hadoop, "fs", "-cat", uri};
  std::vector<std::string> variables = arguments.hadoop_variables;
  std::vector<char*> own = pointers(variables);
  // Replace the environment first, because execvp() looks up the program in its PATH.
  environ = own.data();
  if (arguments.report >= 0) close(arguments.report);
  if (dup2(output, STDOUT_FILENO) >= 0 && dup2(errors, STDERR_FILENO) >= 0)
    execvp(words.front().c_str(), pointers(words).data());
  dprintf(errors, "cannot run %s: %s; see the agent's --hadoop-home", words.front().c_str(),
          strerror(errno));
  _exit(kNotStarted);
}

Result<void> copy_hadoop_output(int input, const FetchLimits& limits, NewFile& file) {
  const auto patience = static_cast<int>(std::min<std::int64_t>(limits.stall_seconds_max, 86'400));
  std::vector<char> data(1 << 16);
  for (;;) {
    pollfd ready{input, POLLIN, 0};
    if (poll(&ready, 1, patience * 1'000) == 0)
      return refuse("hadoop has sent nothing for " + std::to_string(patience) + " s");
    const ssize_t size = read(input, data.data(), data.size());
    if (size < 0) return refuse(strerror(errno));
    if (size == 0) return {};
    TRY(file.write({data.data(), static_cast<std::size_t>(size)}));
  }
}

// Returns the line of hadoop's stderr that gives the cause of a failure: the last line before a
// stack trace, after any warnings from libraries. The line is withheld if the URI has a secret,
// because the line may repeat the URI.
std::string cause_in(int errors, const std::string& uri) {
  std::string text(8'000, '\0');
  const off_t start = std::max<off_t>(lseek(errors, 0, SEEK_END) - std::ssize(text), 0);
  text.resize(static_cast<std::size_t>(
      std::max<ssize_t>(pread(errors, text.data(), text.size(), start), 0)));
  text.erase(std::min(text.find("\n\tat "), text.find_last_not_of('\n') + 1));
  text.erase(0, text.rfind('\n') + 1);
  if (masked_uri(uri) != uri)
    return "its error message is hidden because the URI contains a secret";
  return text;
}

}  // namespace

bool is_for_hadoop(std::string_view uri) {
  constexpr std::array kSchemes{"hdfs://", "hftp://", "s3://", "s3a://", "s3n://"};
  return std::ranges::any_of(kSchemes, [&](const char* one) { return uri.starts_with(one); });
}

Result<void> copy_with_hadoop(const std::string& uri, const FetchArguments& arguments,
                              NewFile& file) {
  std::array<int, 2> ends{};
  const Descriptor errors(memfd_create("hadoop", MFD_CLOEXEC));
  if (errors.get() < 0 || pipe2(ends.data(), O_CLOEXEC) != 0) return refuse(strerror(errno));
  const Descriptor input(ends[0]);
  const pid_t child = fork();
  if (child == 0) exec_hadoop(uri, arguments, ends[1], errors.get());
  const int error = errno;
  close(ends[1]);
  if (child < 0) return refuse(strerror(error));
  const auto taken = copy_hadoop_output(input.get(), arguments.limits, file);
  if (!taken) kill(child, SIGKILL);
  int status = 0;
  waitpid(child, &status, 0);
  TRY(taken);
  if (status == 0) return {};
  return refuse("hadoop failed: " + cause_in(errors.get(), uri));
}

}  // namespace meseta
