// ArchiveContents are what `meseta-archive survey` has found in an archive. `meseta data import`
// decides by them how large the new volume must be, and where the files go.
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
  // An import of the archive stays within the limits of a volume of this size.
  std::uint64_t bytes = 0;
  bool is_export = false;  // Meseta has written the archive.
  // The path of the first entry, if that is a folder that has all other entries.
  std::string top = {};
  // The names of the folders, if the archive has the form NAME/data/... of a volume with folders.
  std::optional<std::set<std::string>> folders = {};

  // Each field ends with a zero byte, which no path contains.
  [[nodiscard]] std::string to_text() const {
    std::string text = std::to_string(bytes) + '\0' + (is_export ? "export" : "") + '\0' + top +
                       '\0' + (folders ? "folders" : "") + '\0';
    for (const std::string& name : folders.value_or(std::set<std::string>())) text += name + '\0';
    return text;
  }

  // Returns nothing if to_text() has not written the text.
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
