// meseta-archive writes the folder of a volume to stdout as a tar, or fills it from stdin.
//
//     meseta-archive pack   [--move | --live] [--folders] [--parent PID] FOLDER
//     meseta-archive unpack [--move] [--folders] [--bytes-max N] [--parent PID]
//                           [--from PATH] [--into NAME] [--keep OTHER_FOLDER] FOLDER
//     meseta-archive survey
//
// `survey` unpacks nothing. It prints the ArchiveContents of the archive on stdin.
//
// The program is killed when the thread that started it ends. That thread belongs to the process
// PID. Exit status 1 means a failure, whose reason is one line on stderr. Exit status 2 means that
// the arguments are wrong.
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include <charconv>
#include <csignal>
#include <cstdio>
#include <optional>
#include <string_view>
#include <vector>

#include "backends/linux/containers/archive/archive_survey.hpp"
#include "backends/linux/containers/archive/folder_transfer.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

struct TransferArguments {
  bool packs = false;
  FolderTransfer transfer;
  pid_t parent = 0;
};

template <class Number>
bool read_number(std::string_view text, Number& number) {
  const auto [end, error] = std::from_chars(text.begin(), text.end(), number);
  return error == std::errc() && end == text.end();
}

std::optional<TransferArguments> read_arguments(const std::vector<std::string_view>& words) {
  if (words.size() < 2 || (words[0] != "pack" && words[0] != "unpack")) return std::nullopt;
  TransferArguments given;
  given.packs = words[0] == "pack";
  FolderTransfer& transfer = given.transfer;
  transfer.folder = words.back();
  for (std::size_t i = 1; i + 1 < words.size(); ++i) {
    const bool has_value = i + 2 < words.size();
    if (words[i] == "--move") {
      transfer.rules.is_move = true;
    } else if (words[i] == "--folders") {
      transfer.rules.has_folders = true;
    } else if (words[i] == "--live" && given.packs) {
      transfer.is_live = true;
    } else if (words[i] == "--bytes-max" && has_value && !given.packs) {
      if (!read_number(words[++i], transfer.bytes_max)) return std::nullopt;
    } else if (words[i] == "--from" && has_value && !given.packs) {
      transfer.from = words[++i];
    } else if (words[i] == "--into" && has_value && !given.packs) {
      transfer.into = words[++i];
    } else if (words[i] == "--keep" && has_value && !given.packs) {
      transfer.kept_folder = words[++i];
    } else if (words[i] != "--parent" || !has_value || !read_number(words[++i], given.parent)) {
      return std::nullopt;
    }
  }
  if (transfer.is_live && transfer.rules.is_move) return std::nullopt;
  const bool is_name =
      !transfer.into.starts_with('.') && transfer.into.find('/') == std::string::npos;
  if (!transfer.into.empty() && !(is_name && transfer.rules.has_folders)) return std::nullopt;
  return given;
}

Result<void> print_survey() {
  const auto contents = survey_archive();
  TRY(contents);
  const std::string text = contents->to_text();
  if (std::fwrite(text.data(), 1, text.size(), stdout) == text.size() && std::fflush(stdout) == 0)
    return {};
  return refuse("cannot write the summary of the archive's contents");
}

void prepare_process() {
  closefrom(STDERR_FILENO + 1);
  umask(077);
  // With SIGXFSZ ignored, a file that exceeds the size limit causes a write error, which is
  // reported with the name of the file.
  std::signal(SIGXFSZ, SIG_IGN);
  if (rlimit files{}; getrlimit(RLIMIT_NOFILE, &files) == 0) {
    files.rlim_cur = files.rlim_max;
    setrlimit(RLIMIT_NOFILE, &files);
  }
}

}  // namespace

}  // namespace meseta

int main(int count, char** words) {
  const auto given = meseta::read_arguments({words + 1, words + count});
  const bool surveys = count == 2 && std::string_view(words[1]) == "survey";
  if (!given && !surveys) {
    std::fputs("meseta-archive is started by an agent; use `meseta data`\n", stderr);
    return 2;
  }
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  // Exit if the parent ended before PR_SET_PDEATHSIG took effect.
  if (given && given->parent != 0 && getppid() != given->parent) return 1;
  meseta::prepare_process();
  const auto done = !given         ? meseta::print_survey()
                    : given->packs ? given->transfer.pack()
                                   : given->transfer.unpack();
  if (!done) std::fprintf(stderr, "%s\n", done.error().message.c_str());
  // _exit() skips the checks that sanitizers run at exit. They need /proc, which is not visible
  // after the chroot.
  _exit(done ? 0 : 1);
}
