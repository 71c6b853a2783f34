// HistoryRecorder is an observer that writes the events of a run to a history file, unless the run
// has too many events.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "engine/loop/recorder.hpp"
#include "text/output_file.hpp"

namespace meseta::planning {

class HistoryRecorder final : public Observer {
 public:
  static constexpr std::uint64_t kUnbounded = UINT64_MAX;

  // Creates a recorder that writes to `path`. If the run has `events_max` or more events, no file
  // is produced.
  [[nodiscard]] static Result<std::unique_ptr<HistoryRecorder>> create(const std::string& path,
                                                                       const HistoryHead& head,
                                                                       std::uint64_t events_max);

  void handled(const Handled& what, std::span<const Want> wants) override;

  // Returns true if a write has failed. No file is produced in that case.
  [[nodiscard]] bool failed() const { return file_ && file_->failed(); }

  // Appends the digest of the run and completes the file. Returns false if no file was produced
  // because the run had too many events.
  [[nodiscard]] Result<bool> finish(const Dispatcher& dispatcher);

 private:
  HistoryRecorder(std::unique_ptr<OutputFile> file, const HistoryHead& head,
                  std::uint64_t events_max)
      : file_(std::move(file)), recorder_(std::in_place, *file_, head), events_max_(events_max) {}

  std::unique_ptr<OutputFile> file_;
  // The recorder that writes to file_. It has no value once the recording has ended.
  std::optional<Recorder> recorder_;
  std::uint64_t events_max_;
};

}  // namespace meseta::planning
