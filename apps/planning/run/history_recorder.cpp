#include "planning/run/history_recorder.hpp"

#include <utility>

#include "engine/base/try.hpp"

namespace meseta::planning {

Result<std::unique_ptr<HistoryRecorder>> HistoryRecorder::create(const std::string& path,
                                                                 const HistoryHead& head,
                                                                 std::uint64_t events_max) {
  auto file = OutputFile::create(path);
  TRY(file);
  return std::unique_ptr<HistoryRecorder>(new HistoryRecorder(std::move(*file), head, events_max));
}

void HistoryRecorder::handled(const Handled& what, std::span<const Want> wants) {
  if (!recorder_) return;
  if (what.number >= events_max_) {
    recorder_.reset();
    file_.reset();
    return;
  }
  recorder_->handled(what, wants);
}

Result<bool> HistoryRecorder::finish(const Dispatcher& dispatcher) {
  if (!recorder_) return false;
  recorder_->end(dispatcher);
  recorder_.reset();
  const auto committed = file_->commit();
  TRY(committed);
  return true;
}

}  // namespace meseta::planning
