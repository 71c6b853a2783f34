#include "backends/linux/daemon/pages/page_writer.hpp"

#include <utility>

namespace meseta {

PageWriter::PageWriter(const Master& master, const MasterHistory& master_history,
                       const Clock& clock, const DaemonInfo& info, HttpRequest request,
                       Subject reader)
    : clock_(clock),
      request_(std::move(request)),
      reader_(std::move(reader)),
      epoch_(master.epoch()),
      state_(std::in_place, master, master_history, info, reader_),
      page_{master,   master_history, *state_, state_->view(), reader_,
            request_, info,           json_,   steps_} {
  json_.open_object();
}

HttpPart PageWriter::write(std::string& text) {
  const Master& master = page_.master;
  if (!master.leading() || master.epoch() != epoch_) return HttpPart::Broken;
  // Recreate the reader for each part, because the ACLs may have changed.
  state_.emplace(master, page_.master_history, page_.info, reader_);
  if (!std::exchange(begun_, true)) steps_.once([this] { json_.close(); });
  return steps_.write_part(clock_, text_, text);
}

}  // namespace meseta
