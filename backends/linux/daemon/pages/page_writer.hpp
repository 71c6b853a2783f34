// PageWriter writes a page of a master in parts, and the engine runs between them.
//
//     engine    --event--event--          --event--event--event--          --event--
//     page                      --part 1--                       --part 2--
//
// A part takes 30 microseconds, for any size of cluster. So a long page does not show one
// moment, but each line was true when it was written.
#pragma once

#include <optional>
#include <string>

#include "backends/linux/daemon/pages/page.hpp"
#include "engine/ports/clock.hpp"

namespace meseta {

class PageWriter {
 public:
  // The master must be the leader. All arguments must outlive the last call of write().
  PageWriter(const Master& master, const MasterHistory& master_history, const Clock& clock,
             const DaemonInfo& info, HttpRequest request, Subject reader);
  PageWriter(const PageWriter&) = delete;
  PageWriter& operator=(const PageWriter&) = delete;

  // For adding its steps, before the first part.
  [[nodiscard]] const Page& page() const { return page_; }

  // Appends the next part, which may be empty. It is Broken if the master is no longer the leader.
  HttpPart write(std::string& text);

 private:
  const Clock& clock_;
  HttpRequest request_;
  Subject reader_;
  Epoch epoch_;
  std::string text_;
  JsonWriter json_{text_};
  Steps steps_;
  std::optional<MasterReader> state_;
  Page page_;
  bool begun_ = false;
};

}  // namespace meseta
