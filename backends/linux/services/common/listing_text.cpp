#include "backends/linux/services/common/listing_text.hpp"

#include <algorithm>
#include <cctype>
#include <kainjow/mustache.hpp>
#include <set>

#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "services/network/address_book.hpp"

namespace meseta {

namespace {

namespace mustache = kainjow::mustache;

std::string sanitized(std::string text) {
  const auto is_special = [](unsigned char c) {
    return std::isalnum(c) == 0 && c != '.' && c != '-' && c != ':';
  };
  std::replace_if(text.begin(), text.end(), is_special, '_');
  return text;
}

mustache::data listed_instance(const services::Address& instance) {
  mustache::data data;
  data.set("task", instance.task);
  data.set("version", std::to_string(instance.version));
  data.set("index", std::to_string(instance.index));
  data.set("hostname", sanitized(instance.hostname));
  data.set("address", sanitized(instance.address));
  mustache::data named;
  for (std::size_t i = 0; i < instance.ports.size(); ++i) {
    const std::string number = std::to_string(instance.ports[i].host);
    if (i == 0) data.set("port", number);
    data.set("port" + std::to_string(i), number);
    if (!instance.ports[i].name.empty()) named.set(instance.ports[i].name, number);
  }
  data.set("ports", named);
  return data;
}

using TemplatePart = mustache::component<std::string>;

constexpr std::uint64_t kFilledBytesMax = 64U << 20U;
// The estimated size of one filled value. It is added for each part, so it also limits the number
// of steps in filling a template.
constexpr std::uint64_t kTemplatePartBytes = 16;
constexpr int kSectionDepthMax = 8;

Result<TemplatePart> template_parts(const std::string& pattern) {
  mustache::context<std::string> values;
  mustache::context_internal<std::string> context(values);
  TemplatePart root;
  std::string error;
  const mustache::parser<std::string> parser(pattern, context, root, error);
  if (!error.empty()) return refuse(error);
  return root;
}

// Returns an estimate of the size of `part` after filling, and adds the services that `part` names
// to `values`.
std::uint64_t prepare_filling(const TemplatePart& part, const services::Addresses& addresses,
                              mustache::data& values) {
  std::uint64_t bytes = kTemplatePartBytes + part.text.size() + part.tag.name.size();
  for (const TemplatePart& child : part.children)
    bytes += prepare_filling(child, addresses, values);
  const auto found = addresses.find(part.tag.name.substr(0, part.tag.name.find('.')));
  if (found == addresses.end()) return bytes;
  const auto& [name, listed] = *found;
  if (values.get(name) == nullptr) {
    mustache::data instances(mustache::data::type::list);
    for (const services::Address& instance : listed) instances.push_back(listed_instance(instance));
    values.set(name, instances);
  }
  return std::min(bytes * std::max<std::uint64_t>(listed.size(), 1), kFilledBytesMax);
}

bool is_value_of_instance(const std::string& name) {
  return name == "task" || name == "version" || name == "index" || name == "hostname" ||
         name == "address" || name == "ports" || name.starts_with("ports.") ||
         (name.starts_with("port") && name.find_first_not_of("0123456789", 4) == std::string::npos);
}

Result<void> collect_sections(const TemplatePart& section, int depth, bool in_service,
                              std::set<std::string>& names) {
  using Tag = mustache::tag_type;
  if (depth > kSectionDepthMax) {
    return refuse("the sections are nested too deeply; expected at most 8 levels");
  }
  for (const TemplatePart& part : section.children) {
    const std::string& name = part.tag.name;
    const Tag type = part.tag.type;
    if (type == Tag::text || type == Tag::comment || type == Tag::set_delimiter) continue;
    const bool is_value = in_service && (is_value_of_instance(name) || section.tag.name == "ports");
    const bool is_service =
        part.tag.is_section_begin() && !name.empty() &&
        name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string::npos;
    if (type == Tag::partial || (!is_value && !is_service)) {
      return refuse(
          "the tag " + quote_input(name) +
          " is not valid in this position; expected tags as in {{#db}}{{address}}:{{port}}{{/db}}");
    }
    if (!is_value) names.insert(name);
    if (!part.tag.is_section_begin()) continue;
    TRY(collect_sections(part, depth + 1, in_service || type == Tag::section_begin, names));
  }
  return {};
}

}  // namespace

Result<std::vector<std::string>> services_in_template(const std::string& pattern) {
  const auto root = template_parts(pattern);
  TRY(root);
  std::set<std::string> names;
  TRY(collect_sections(*root, 0, false, names));
  return std::vector(names.begin(), names.end());
}

Result<std::string> listing_text(const std::string& pattern, const services::State& state) {
  services::Addresses addresses;
  for (const services::Service& service : state.services) {
    addresses[service.name] = services::listed_addresses(service);
  }
  return filled_text(pattern, addresses);
}

Result<std::string> filled_text(const std::string& pattern, const services::Addresses& addresses) {
  const auto root = template_parts(pattern);
  TRY(root);
  mustache::data all;
  if (prepare_filling(*root, addresses, all) >= kFilledBytesMax) {
    return refuse("the rendered text would be too large; expected fewer nested sections");
  }
  mustache::mustache parsed(pattern);
  std::string text = parsed.render(all);
  if (!parsed.is_valid()) return refuse(parsed.error_message());
  return text;
}

}  // namespace meseta
