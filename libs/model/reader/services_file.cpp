#include "model/reader/services_file.hpp"

#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/reader/scenario_tree.hpp"
#include "model/scenario/forms.hpp"

namespace meseta {

namespace {

// These limits apply to a services file that is not trusted.
constexpr std::size_t kUntrustedBytesMax = 1U << 20U;
constexpr std::size_t kUntrustedOverrideWorkMax = 32U << 20U;
constexpr std::size_t kUntrustedResourcesBytesMax = 512;
constexpr std::size_t kUntrustedPatternBytesMax = 65'536;

Result<void> check_untrusted_size(const ServicesFile& file) {
  std::size_t bytes = file.text.size();
  for (const std::string& one : file.overrides) bytes += one.size();
  if (bytes <= kUntrustedBytesMax) return {};
  return refuse(file.name + ": the text and its overrides have " + std::to_string(bytes) +
                " bytes; expected at most " + std::to_string(kUntrustedBytesMax) +
                ", or several files");
}

// Limits the size of the resources and regular expressions in an untrusted file, because they take
// much longer to parse than other texts of the same size.
void check_costly_texts(const YamlNode& map, std::size_t& pattern_bytes, Findings& findings) {
  for (const YamlEntry& entry : map.entries) {
    if (entry.key == "resources" && entry.value.text.size() > kUntrustedResourcesBytesMax) {
      findings.refuse(entry.place, "resources is too long; expected at most " +
                                       std::to_string(kUntrustedResourcesBytesMax) + " bytes");
    }
    for (const YamlNode& item : entry.value.items) {
      check_costly_texts(item, pattern_bytes, findings);
      if (entry.key != "constraints" || item.text.find('~') == std::string::npos) continue;
      pattern_bytes += item.text.size();
      if (pattern_bytes <= kUntrustedPatternBytesMax) continue;
      return findings.refuse(
          item.place, "too many constraints have regular expressions; expected at most " +
                          std::to_string(kUntrustedPatternBytesMax) + " bytes of them in a file");
    }
  }
}

bool is_simulation_only(const YamlEntry& entry) {
  for (const char* const key :
       {"name", "namespace", "services", "jobs", "listings", "private_network", "project"}) {
    if (entry.key == key) return false;
  }
  return scenario::Scenario::descriptor()->FindFieldByName(entry.key) != nullptr;
}

}  // namespace

Result<void> check_namespace(const std::string& name) {
  if (is_dns_label(name)) return {};
  return refuse("the namespace is " + quote_input(name) +
                "; expected a name such as shop, of at most 63 lower-case letters, digits and '-', "
                "beginning and ending with a letter or digit");
}

Result<services::Stack> parse_stack(const ServicesFile& file) {
  std::vector<std::string> ignored;
  return parse_stack(file, ignored);
}

Result<services::Stack> parse_stack(const ServicesFile& file, std::vector<std::string>& ignored) {
  if (!file.trusted) TRY(check_untrusted_size(file));
  const Sources sources{.file = file.name, .overrides = file.overrides};
  auto root = stack_tree(file.text, sources, file.trusted ? SIZE_MAX : kUntrustedOverrideWorkMax);
  TRY(root);
  for (const YamlEntry& entry : root->entries) {
    // Report only keys that the user wrote. The defaults that stack_tree() adds can be recognized
    // by their position, which is the very start of the file.
    if (is_simulation_only(entry) && entry.value.place != TextPlace()) ignored.push_back(entry.key);
  }
  std::erase_if(root->entries, is_simulation_only);
  Findings findings(sources);
  std::size_t pattern_bytes = 0;
  if (!file.trusted) check_costly_texts(*root, pattern_bytes, findings);
  Places places;
  scenario::Scenario message;
  // Mark the required key `name` as set, because only a simulation needs a name.
  places.set(message, "name", {});
  if (!findings.any()) read_message(*root, message, places, findings);
  if (findings.any()) return std::unexpected(*findings.error());
  if (message.services().empty() && message.jobs().empty() && !file.allows_no_services) {
    return refuse(file.name + ": the file has no services or jobs; expected at least one, as in " +
                  "`services: [{name: web, image: nginx}]`");
  }
  const bool has_none = file.namespace_name.empty() && message.namespace_().empty();
  if (const std::string& space = has_none ? file.default_namespace : file.namespace_name;
      !space.empty()) {
    TRY(check_namespace(space));
    message.set_namespace_(space);
  }
  services::Stack stack = build_stack(message, {places, findings});
  if (findings.any()) return std::unexpected(*findings.error());
  return stack;
}

}  // namespace meseta
