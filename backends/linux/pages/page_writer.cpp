#include "backends/linux/pages/page_writer.hpp"

#include <utility>

namespace meseta {

PageWriter::PageWriter(const Master& master, const Chronicle& chronicle, const Clock& clock,
                       const DaemonInfo& info, HttpRequest request, Subject reader)
    : clock_(clock),
      request_(std::move(request)),
      reader_(std::move(reader)),
      epoch_(master.epoch()),
      view_(std::in_place, master, reader_),
      page_{master, chronicle, *view_, reader_, request_, info, json_, steps_} {
  json_.open_object();
}

HttpPart PageWriter::write(std::string& text) {
  const Master& master = page_.master;
  if (!master.leading() || master.epoch() != epoch_) return HttpPart::Broken;
  view_.emplace(master, reader_);  // The ACLs may have changed.
  if (!std::exchange(begun_, true)) steps_.once([this] { json_.close(); });
  return steps_.write_part(clock_, text_, text);
}

}  // namespace meseta
