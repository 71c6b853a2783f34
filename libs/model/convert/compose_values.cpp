#include "model/convert/compose_values.hpp"

#include <cctype>
#include <utility>

namespace meseta::convert {

namespace {

bool reject_for_older_master(const ForeignValue& from) {
  from.reject("this key needs masters of version 0.4.0 or later");
  return false;
}

}  // namespace

std::string lower_case(std::string text) {
  for (char& c : text) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return text;
}

std::optional<bool> compose_flag(const std::string& text) {
  const std::string word = text.size() <= sizeof("false") ? lower_case(text) : "";
  if (word == "true" || word == "yes" || word == "y" || word == "on") return true;
  if (word == "false" || word == "no" || word == "n" || word == "off") return false;
  return std::nullopt;
}

bool is_switched_on(const ForeignValue& from) {
  const std::optional<bool> flag = compose_flag(from.peek());
  if (flag) from.skip();
  return flag.value_or(false);
}

std::string compose_cpus(std::string text) {
  if (text.find('.') == std::string::npos) return text;
  if (text.starts_with('.')) text.insert(0, "0");
  text = text.substr(0, text.find('.') + 4);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return text;
}

std::vector<ForeignValue> text_or_items(const ForeignValue& from) {
  return from.peek().empty() ? from.items() : std::vector{from};
}

ForeignValue first_given(const ForeignValue& first, const ForeignValue& second) {
  if (first.given()) second.skip();
  return first.otherwise(second);
}

bool NewerKeys::set(const std::string& path, YamlNode value, const ForeignValue& from) const {
  return are_supported_ ? service_.set(path, std::move(value), from)
                        : reject_for_older_master(from);
}

bool NewerKeys::append(const std::string& key, const std::string& item,
                       const ForeignValue& from) const {
  return are_supported_ ? service_.append(key, text_node(item), from)
                        : reject_for_older_master(from);
}

}  // namespace meseta::convert
