// answer.hpp is the older path of planning/answers/answer.hpp, with the function that prints an
// answer.
#pragma once

#include <functional>
#include <utility>

#include "cli/flags/exit_status.hpp"
#include "cli/plan/print_answer.hpp"
#include "cli/plan/question_flags.hpp"
#include "planning/answers/answer.hpp"

namespace meseta::planning {

[[nodiscard]] inline int deliver(const Question& question, Answer answer,
                                 const std::function<void(JsonWriter&)>& figures) {
  return cli::print_answer(render_answer(question, std::move(answer), figures));
}

}  // namespace meseta::planning
