// ArchiveContents describes what `meseta-archive survey` found in an archive. `meseta data import`
// uses it to decide how large the new volume must be, and where to put the files.
#pragma once

#include <charconv>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace meseta {

struct ArchiveContents {
  // A volume size, in bytes, that is large enough to import the archive.
  std::uint64_t bytes = 0;
  bool is_export = false;  // True if Meseta wrote the archive.
  // The path of the first entry, if that entry is a folder that contains all other entries.
  // Otherwise it is empty.
  std::string top = {};
  // If the archive has the layout NAME/data/... of a volume with folders, this is the set of all
  // NAMEs. It has no value for any other layout.
  std::optional<std::set<std::string>> folders = {};

  // Serializes the struct for from_text(). Each field ends with a zero byte, which no path
  // contains.
  [[nodiscard]] std::string to_text() const {
    std::string text = std::to_string(bytes) + '\0' + (is_export ? "export" : "") + '\0' + top +
                       '\0' + (folders ? "folders" : "") + '\0';
    for (const std::string& name : folders.value_or(std::set<std::string>())) text += name + '\0';
    return text;
  }

  // Parses the output of to_text(). Returns nothing if `text` has another format.
  [[nodiscard]] static std::optional<ArchiveContents> from_text(std::string_view text) {
    std::vector<std::string> fields;
    for (std::size_t end = text.find('\0'); end != std::string_view::npos; end = text.find('\0')) {
      fields.emplace_back(text.substr(0, end));
      text.remove_prefix(end + 1);
    }
    if (fields.size() < 4 || !text.empty()) return std::nullopt;
    ArchiveContents contents{.is_export = !fields[1].empty(), .top = fields[2]};
    const std::string_view size = fields[0];
    if (std::from_chars(size.begin(), size.end(), contents.bytes).ec != std::errc())
      return std::nullopt;
    if (!fields[3].empty()) contents.folders.emplace(fields.begin() + 4, fields.end());
    return contents;
  }
};

}  // namespace meseta
