#include "text/page_values.hpp"

#include <algorithm>
#include <cctype>
#include <sstream>

#include "text/readable.hpp"
#include "text/screen.hpp"
#include "text/table.hpp"
#include "text/terminal.hpp"
#include "text/utc_time.hpp"

namespace meseta {

namespace {

template <class T>
std::optional<T> field_in(Json object, std::string_view key) {
  T value{};
  auto field = key.empty() || key.starts_with('/') ? object.at_pointer(key) : object[key];
  if (std::move(field).get(value) != simdjson::SUCCESS) return std::nullopt;
  return std::optional<T>(std::in_place, value);
}

}  // namespace

std::optional<Json> json_at(Json object, std::string_view key) {
  const auto value = field_in<Json>(object, key);
  return value && value->is_null() ? std::nullopt : value;
}

bool has_list(Json object, std::string_view key) {
  return field_in<simdjson::dom::array>(object, key).has_value();
}

std::string value_text(Json value) {
  return value.is_string() ? text_in(value, "") : simdjson::minify(value);
}

std::string text_in(Json object, std::string_view key) {
  return std::string(field_in<std::string_view>(object, key).value_or(""));
}

double number_in(Json object, std::string_view key) {
  return field_in<double>(object, key).value_or(0);
}

std::optional<std::int64_t> integer_in(Json object, std::string_view key) {
  return field_in<std::int64_t>(object, key);
}

bool is_set(Json object, std::string_view key) {
  return field_in<bool>(object, key).value_or(false);
}

std::vector<Json> list_in(Json object, std::string_view key) {
  const auto list = field_in<simdjson::dom::array>(object, key);
  if (!list) return {};
  return {list->begin(), list->end()};
}

std::vector<std::string> texts_in(Json object, std::string_view key) {
  std::vector<std::string> texts;
  for (const Json item : list_in(object, key)) texts.push_back(text_in(item, ""));
  return texts;
}

std::vector<std::pair<std::string, Json>> members_in(Json object, std::string_view key) {
  std::vector<std::pair<std::string, Json>> members;
  if (const auto inner = field_in<simdjson::dom::object>(object, key)) {
    for (const auto member : *inner) members.emplace_back(member.key, member.value);
  }
  return members;
}

Json object_in(Json object, std::string_view key) {
  return field_in<Json>(object, key).value_or(object);
}

std::string content_key(std::string type) {
  for (char& c : type) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return type;
}

double age_in(Json object, std::string_view key) {
  const double at = number_in(object, key);
  return at == 0 ? -1 : std::max(0.0, static_cast<double>(utc_now()) / 1e9 - at);
}

double sum_over(const std::vector<Json>& objects, std::string_view key, std::string_view resource) {
  double sum = 0;
  for (const Json object : objects) sum += number_in(object_in(object, key), resource);
  return sum;
}

std::string readable_amount(std::string_view resource, double amount) {
  return resource == "mem" || resource == "disk" ? readable_size(amount) : readable_number(amount);
}

std::string share_in(Json object, const std::string& resource) {
  return readable_amount(resource, number_in(object, "/used_resources/" + resource)) + "/" +
         readable_amount(resource, number_in(object, "/resources/" + resource));
}

std::string join_texts(const std::vector<std::string>& texts, std::string_view separator) {
  std::string all;
  for (const std::string& text : texts) all.append(&text == texts.data() ? "" : separator) += text;
  return all;
}

std::string shown_table(TableRows rows, std::size_t left) {
  for (std::vector<std::string>& row : rows) {
    for (std::string& cell : row) {
      const bool plain = std::ranges::all_of(cell, [](char c) { return ' ' <= c && c <= '~'; });
      if (!plain) cell = without_controls(cell);
    }
  }
  return table(rows, left, 0);
}

std::string sorted_table(std::vector<std::string> headings, TableRows rows, std::size_t left) {
  std::sort(rows.begin(), rows.end());
  rows.insert(rows.begin(), std::move(headings));
  return shown_table(std::move(rows), left);
}

std::string shown_json(const std::string& json) {
  if (!terminal().out) return json + "\n";
  std::string shown;
  std::istringstream lines(json);
  for (std::string line; std::getline(lines, line);) shown += without_controls(line) + "\n";
  return shown;
}

}  // namespace meseta
