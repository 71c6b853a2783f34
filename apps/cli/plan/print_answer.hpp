// print_answer() outputs the result of a `meseta plan` subcommand.
#pragma once

#include "engine/base/result.hpp"
#include "planning/answers/answer.hpp"

namespace meseta::cli {

// Prints the answer or the error, writes the files of `--out`, and returns the exit status.
[[nodiscard]] int print_answer(const Result<planning::RenderedAnswer>& answer);

}  // namespace meseta::cli
