// PageWriter writes a page of a master in parts, so that the engine can run between the parts.
//
//     engine    --event--event--          --event--event--event--          --event--
//     page                      --part 1--                       --part 2--
//
// Writing a part takes about 30 microseconds, whatever the size of the cluster. A long page is
// therefore not a snapshot of one instant, but each entry was correct when it was written.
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

  // Returns the page, so that the caller can add its steps before the first call of write().
  [[nodiscard]] const Page& page() const { return page_; }

  // Appends the next part, which may be empty, to `text`. Returns HttpPart::Broken if the master
  // has lost the leadership since the page was begun.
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
