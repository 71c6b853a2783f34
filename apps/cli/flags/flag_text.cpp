#include "cli/flags/flag_text.hpp"

#include <algorithm>
#include <filesystem>
#include <string_view>

#include "text/file.hpp"
#include "text/text_encoding.hpp"

namespace meseta::cli {

Result<std::string> flag_text(const std::string& name, const std::string& value) {
  constexpr std::string_view kFile = "file://";
  if (!value.starts_with(kFile)) return utf8_text(value);
  auto text = DiskFiles().read(value.substr(kFile.size()));
  if (!text) return refuse("--" + name + ": " + text.error().message);
  text->erase(text->find_last_not_of(" \t\r\n") + 1);
  return unquoted(*std::move(text));
}

std::string unquoted(std::string text) {
  if (text.size() < 2 || (text.front() != '"' && text.front() != '\'')) return text;
  if (text.find(text.front(), 1) != text.size() - 1) return text;
  return text.substr(1, text.size() - 2);
}

std::string bool_text(const std::string& text) {
  return text == "1" ? "true" : text == "0" ? "false" : text;
}

Result<std::vector<std::string>> setting_files(const std::string& folder) {
  std::vector<std::string> files;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end;
       entry.increment(error)) {
    std::error_code unknown;
    const bool hidden = entry->path().filename().string().starts_with('.');
    if (!hidden && !entry->is_directory(unknown)) files.push_back(entry->path().string());
  }
  if (error) return refuse(error.message());
  std::sort(files.begin(), files.end());
  return files;
}

}  // namespace meseta::cli
