#include "planning/sweep/program_id.hpp"

#include <link.h>

#include <cstring>
#include <span>
#include <string_view>

namespace meseta::planning {

namespace {

// Returns the GNU build id in a segment of ELF notes, or an empty string if there is none. Each
// note consists of a header, its owner's name and its content. The name and the content are each
// padded to a multiple of four bytes.
std::string build_id_in(std::string_view notes) {
  const auto padded = [](std::size_t bytes) { return (bytes + 3) / 4 * 4; };
  ElfW(Nhdr) header;
  while (notes.size() >= sizeof header) {
    std::memcpy(&header, notes.data(), sizeof header);
    const std::size_t content = sizeof header + padded(header.n_namesz);
    const std::size_t end = content + padded(header.n_descsz);
    if (end > notes.size()) break;
    if (header.n_type == NT_GNU_BUILD_ID && notes.substr(sizeof header).starts_with("GNU"))
      return std::string(notes.substr(content, header.n_descsz));
    notes.remove_prefix(end);
  }
  return "";
}

}  // namespace

std::string program_id() {
  std::string id;
  const auto look_at_first = [](dl_phdr_info* program, std::size_t /*size*/, void* result) {
    std::string& found = *static_cast<std::string*>(result);
    for (const auto& segment : std::span(program->dlpi_phdr, program->dlpi_phnum)) {
      if (segment.p_type != PT_NOTE || !found.empty()) continue;
      // NOLINTNEXTLINE(performance-no-int-to-ptr)
      const auto* const notes = reinterpret_cast<const char*>(program->dlpi_addr + segment.p_vaddr);
      found = build_id_in({notes, segment.p_memsz});
    }
    return 1;  // Stop after the first object, which is the program. The others are libraries.
  };
  dl_iterate_phdr(look_at_first, &id);
  return id;
}

}  // namespace meseta::planning
