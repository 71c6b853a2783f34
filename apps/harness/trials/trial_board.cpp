#include "harness/trials/trial_board.hpp"

#include <sys/mman.h>

#include <cerrno>
#include <cstring>
#include <new>
#include <string>

#include "engine/event/decoder.hpp"
#include "engine/event/encoder.hpp"

namespace meseta::harness {

namespace {

// Calls `visit` with all fields of the outcome. Structured bindings are used so that this stops
// compiling when a field is added to TrialOutcome or Finding.
template <class Visit>
void visit_outcome(TrialOutcome& outcome, Visit visit) {
  auto& [error, findings, struck, output, tasks, events, simulated, took, idle, gave_up, declined,
         availability, outage] = outcome;
  std::uint64_t found = findings.size();
  visit(error, found, struck, output, tasks, events, simulated, took, idle, gave_up, declined,
        availability, outage);
  findings.resize(found);
  for (auto& [rule, warning, what, task, count, story, docs, repair] : findings) {
    visit(rule, warning, what, task, count, story, docs, repair);
  }
}

std::string encoded_outcome(TrialOutcome outcome) {
  std::string bytes;
  Encoder encoder(bytes);
  visit_outcome(outcome, [&](const auto&... values) { (encoder.encode(values), ...); });
  return bytes;
}

}  // namespace

Result<std::shared_ptr<TrialBoard>> TrialBoard::make() {
  void* const memory = mmap(nullptr, sizeof(TrialBoard), PROT_READ | PROT_WRITE,
                            MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (memory == MAP_FAILED) {
    return refuse(std::string("cannot allocate memory for a trial: ") + std::strerror(errno));
  }
  return std::shared_ptr<TrialBoard>(new (memory) TrialBoard,
                                     [](TrialBoard* board) { munmap(board, sizeof(TrialBoard)); });
}

void TrialBoard::report(const TrialOutcome& outcome) {
  std::string bytes = encoded_outcome(outcome);
  if (bytes.size() > bytes_.size()) bytes = encoded_outcome({.error = "the findings are too long"});
  size_ = 0;
  size_ = bytes.copy(bytes_.data(), bytes.size());
}

std::optional<TrialOutcome> TrialBoard::reported() const {
  TrialOutcome outcome;
  Decoder decoder;
  decoder.feed({bytes_.data(), size_});
  visit_outcome(outcome, [&](auto&... values) { (decoder.decode(values), ...); });
  if (!decoder.done()) return std::nullopt;
  return outcome;
}

}  // namespace meseta::harness
