#include "cli/plan/print_answer.hpp"

#include "cli/flags/exit_status.hpp"
#include "text/output_file.hpp"

namespace meseta::cli {

int print_answer(const Result<planning::RenderedAnswer>& answer) {
  if (!answer) return bad_input(answer.error().message);
  // Print the answer first, so that the result of a long search is not lost if a file cannot be
  // written.
  const int status = print_out(answer->output, answer->status);
  if (!answer->folder) return status;
  Result<void> written = make_folder(*answer->folder);
  if (written) written = write_file(*answer->folder + "/answer.json", answer->json);
  if (written) written = write_file(*answer->folder + "/report.html", answer->page);
  return written ? status : bad_input(written.error().message);
}

}  // namespace meseta::cli
