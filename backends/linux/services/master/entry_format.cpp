#include "backends/linux/services/master/entry_format.hpp"

#include <zlib.h>

#include <set>
#include <sstream>

namespace meseta {

namespace {

constexpr std::uint32_t kServiceEntryFormat = 1;
constexpr const char* kServiceEntryWord = "meseta-services";

std::string entry_line(const EntryBody& body) {
  const auto sum = crc32_z(0, reinterpret_cast<const Bytef*>(body.bytes.data()), body.bytes.size());
  return kServiceEntryWord + (" " + std::to_string(kServiceEntryFormat)) + " " +
         std::to_string(body.encoding) + (body.sealed ? " sealed " : " plain ") +
         std::to_string(sum) + "\n";
}

}  // namespace

std::string entry_value(const EntryBody& body) { return entry_line(body) + body.bytes; }

Result<EntryBody> entry_body(std::string_view value) {
  const std::string line(value.substr(0, value.find('\n') + 1));
  EntryBody body{std::string(value.substr(line.size()))};
  std::string word;
  std::string kind;
  std::uint32_t format = 0;
  std::istringstream(line) >> word >> format >> body.encoding >> kind;
  body.sealed = kind == "sealed";
  if (word == kServiceEntryWord &&
      (format > kServiceEntryFormat || body.encoding > services::kStateEncoding)) {
    return refuse("was written by a later version; upgrade this master");
  }
  if (line != entry_line(body)) return refuse("is damaged; see `meseta registry restore`");
  return body;
}

std::string namespace_of_entry(std::string_view name) {
  if (!name.starts_with(kNamespaceEntries) && !name.starts_with(kJournalEntries)) return {};
  name.remove_prefix(name.find('/') + 1);
  return std::string(name.substr(0, name.find('/')));
}

std::set<std::string> mark_namespaces_restored(RegistryEntries& entries, bool resumes) {
  std::set<std::string> names;
  for (const auto& [name, value] : entries) {
    if (name.starts_with(kNamespaceEntries)) names.insert(namespace_of_entry(name));
  }
  names.erase("");
  for (const std::string& name : names) {
    entries[std::string(kNamespaceEntries) + name + kRestoredEntry] =
        entry_value({resumes ? kResumesAtOnce : ""});
  }
  return names;
}

}  // namespace meseta
