#include "model/convert/compose_notes.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "model/convert/compose_table.hpp"
#include "model/convert/compose_values.hpp"
#include "text/screen.hpp"

namespace meseta::convert {

namespace {

constexpr std::array kDefinedKinds{"networks", "volumes", "secrets", "configs", "models"};
// The maximum number of items that a service's `warnings` key allows.
constexpr std::size_t kWarningsMax = 16;
// The maximum length of one item in a service's `warnings` key.
constexpr std::size_t kWarningBytesMax = 255;

// Walks through one service or one top-level definition, adds notes for the keys that the converter
// did not read, and collects the warnings.
class UnreadKeyWalk {
 public:
  // `hidden` is the number of characters to remove from the start of each key's path in the
  // warnings that `meseta ps` shows.
  explicit UnreadKeyWalk(std::size_t hidden) : hidden_(hidden) {}

  // Visits `value` and everything below it. `path` is the path of the value as the Compose table
  // writes it, and `row` is the table's row for that path, or null if there is no such row.
  void visit(const ForeignValue& value, const std::string& path, const ComposeRow* row,
             bool is_settled = false) {
    is_settled = is_settled || value.is_read() || value.is_rejected() || note_unread(value, row);
    if (value.is_rejected() && (row == nullptr || !row->is_minor))
      value.warn("is not in effect: the service may fail, or have more rights than the file says");
    for (const std::string& what : value.warnings()) add_warning(value, what);
    for (const ForeignValue& item : value.items()) visit(item, path, row, is_settled);
    for (const ForeignValue& entry : value.entries()) {
      const bool is_name = compose_row_of(path + ".*") != nullptr;
      if (!is_name && is_for_other_programs(entry.key())) continue;
      const std::string inner = (path.empty() ? "" : path + ".") + (is_name ? "*" : entry.key());
      const bool is_plain = is_name || entry.key().find_first_of("./") == std::string::npos;
      const ComposeRow* const own = is_plain ? compose_row_of(inner) : nullptr;
      visit(entry, inner, own == nullptr && is_settled ? row : own, is_settled);
    }
  }

  static bool is_for_other_programs(const std::string& key) {
    return key.starts_with("x-") && key != "x-meseta";
  }

  [[nodiscard]] const std::vector<std::string>& warnings() const { return warnings_; }

 private:
  // Adds the note for a value that the converter did not read. Returns true if nothing more needs
  // to be said about the value, and false if its items and entries need their own notes.
  static bool note_unread(const ForeignValue& value, const ComposeRow* row) {
    if (row == nullptr) {
      if (value.key() == "x-meseta" && !value.entries().empty()) return false;
      value.note("left out: unknown key");
      return true;
    }
    const std::optional<bool> flag = compose_flag(value.peek());
    if (value.is_empty() || flag == row->if_false) return true;
    if (row->meaning != ComposeMeaning::Same) {
      // The converter has already recorded the obstacles that it recognizes. Projects with other
      // values have always been deployable, so such a value only gets a warning.
      const bool refuses = row->meaning == ComposeMeaning::Refused;
      report_meaning(refuses ? ComposeMeaning::MayNotWork : row->meaning, std::string(row->text),
                     value);
      return true;
    }
    if (value.is_text()) value.reject("this value cannot be converted here");
    return value.is_text();
  }

  void add_warning(const ForeignValue& value, const std::string& what) {
    const std::string key = value.path().substr(std::min(hidden_, value.path().size()));
    const std::string line = without_controls((key.empty() ? "it" : key) + " " + what);
    warnings_.push_back(
        line.size() <= kWarningBytesMax ? line : "a key has a warning in `meseta convert`");
  }

  std::size_t hidden_;
  std::vector<std::string> warnings_;
};

// Returns the keys of the top-level definitions of one `kind`, such as `volumes`, that the service
// refers to.
std::set<std::string> names_used(const ForeignValue& service, const std::string& kind) {
  std::set<std::string> names;
  for (const ForeignValue& entry : service[kind].entries()) names.insert(entry.key());
  for (const ForeignValue& item : service[kind].items())
    names.insert(split_text(':', item.is_text() ? item.peek() : item["source"].peek()).front());
  if (kind == "networks" && names.empty() && !service["network_mode"].given())
    names.insert("default");
  return names;
}

// Visits the top-level definitions of one `kind`, and adds the warnings about each definition to
// the services that use it. Definitions that no service uses are skipped, because Compose ignores
// them.
void visit_definitions(const ForeignValue& root, const std::string& kind, StackDraft& stack,
                       std::map<std::string, std::vector<std::string>>& warnings) {
  std::map<std::string, std::vector<std::string>> users;
  for (const ForeignValue& service : root["services"].entries()) {
    if (stack.find(service.key()) == nullptr) continue;
    for (const std::string& name : names_used(service, kind)) users[name].push_back(service.key());
  }
  for (const ForeignValue& definition : root[kind].entries()) {
    if (!users.contains(definition.key())) continue;
    const std::string path = "/" + kind + (kind == "models" ? "" : ".*");
    UnreadKeyWalk walk(0);
    walk.visit(definition, path, compose_row_of(path));
    for (const std::string& user : users.at(definition.key())) {
      std::vector<std::string>& own = warnings[user];
      const std::size_t count = std::min(walk.warnings().size(), kWarningsMax + 1);
      std::copy_n(walk.warnings().begin(), count, std::back_inserter(own));
    }
  }
}

void note_defaults(const ForeignValue& root) {
  std::string topics;
  for (const ComposeRow& row : compose_rows()) {
    if (row.keys.empty() && row.meaning == ComposeMeaning::Differs)
      topics += (topics.empty() ? "" : ", ") + std::string(row.when);
  }
  root.note("some defaults differ from Compose (" + topics +
            "); see docs/reference/compose.md#defaults");
}

}  // namespace

void complete_compose_notes(const ForeignValue& root, bool writes_warnings, StackDraft& stack) {
  std::map<std::string, std::vector<std::string>> warnings;
  for (const ForeignValue& service : root["services"].entries()) {
    UnreadKeyWalk walk(service.path().size() + 1);
    walk.visit(service, "", compose_row_of("image"));
    warnings[service.key()] = walk.warnings();
  }
  for (const char* const kind : kDefinedKinds) visit_definitions(root, kind, stack, warnings);
  for (const ForeignValue& entry : root.entries()) {
    const std::string& key = entry.key();
    if (key == "services" || UnreadKeyWalk::is_for_other_programs(key) ||
        std::ranges::count(kDefinedKinds, key) > 0)
      continue;
    UnreadKeyWalk(0).visit(entry, "/" + key, compose_row_of("/" + key));
  }
  root.skip();
  if (!stack.ids().empty()) note_defaults(root);
  for (auto& [id, lines] : warnings) {
    ServiceDraft* const service = stack.find(id);
    if (!writes_warnings || service == nullptr || lines.empty()) continue;
    if (lines.size() > kWarningsMax) {
      lines.resize(kWarningsMax);
      lines.back() = "`meseta convert` lists more warnings about the Compose file";
    }
    service->set("warnings", list_node(lines), root);
  }
}

}  // namespace meseta::convert
