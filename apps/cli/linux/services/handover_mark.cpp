#include "cli/linux/services/handover_mark.hpp"

#include <unistd.h>

#include <sstream>

#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "backends/linux/services/folder/state_folder.hpp"
#include "engine/base/try.hpp"
#include "model/scenario/forms.hpp"

namespace meseta::cli {

Result<std::optional<HandoverMark>> read_handover_mark(const std::string& folder) {
  const std::optional<std::string> text = read_file(folder + "/namespace");
  if (!text) {
    if (access((folder + kLeavingState).c_str(), F_OK) != 0) return std::nullopt;
    return refuse("the handover of " + folder + " is unfinished; run `meseta handover` again");
  }
  // Opening the folder checks that only this user can write to it. This matters because the mark
  // decides where credentials and secrets are sent.
  TRY(StateFolder::open(folder));
  HandoverMark mark;
  std::istringstream lines(*text);
  std::getline(std::getline(lines, mark.space), mark.masters);
  if (is_name(mark.space) && !mark.masters.empty()) return mark;
  return refuse(
      folder + "/namespace: expected a namespace on the first line, and its masters on the second");
}

Result<void> write_handover_mark(const std::string& folder, const HandoverMark& mark) {
  return write_durably(folder + "/namespace", mark.space + "\n" + mark.masters + "\n");
}

}  // namespace meseta::cli
