#include "planning/import/price_table.hpp"

#include <algorithm>
#include <cctype>
#include <utility>

#include "engine/base/int128.hpp"
#include "engine/base/try.hpp"
#include "model/scenario/cluster.hpp"
#include "model/scenario/price.hpp"
#include "model/traces/table.hpp"
#include "text/page_values.hpp"

namespace meseta::planning {

namespace {

constexpr std::string_view kPriceDigits = "0123456789";
constexpr std::pair<std::string_view, std::int64_t> kPricePeriods[] = {
    {" h hr hrs hour hours hourly ", 1},
    {" day daily ", 24},
    {" mo month monthly ", kPriceHours},
    {" yr year yearly annual annually ", 12 * kPriceHours}};
constexpr std::string_view kCurrencyCodes =
    " usd eur gbp chf jpy cny inr cad aud nzd sgd hkd sek nok dkk pln czk brl mxn krw zar ";

// In lower case, also of `PricePerHour`.
std::vector<std::string> price_words(std::string_view text) {
  std::vector<std::string> words;
  int last = ' ';
  for (const char byte : text) {
    const int c = static_cast<unsigned char>(byte);
    const int before = std::exchange(last, c);
    if (std::isalpha(c) == 0) continue;
    if (std::isalpha(before) == 0 || (std::islower(before) != 0 && std::isupper(c) != 0))
      words.emplace_back();
    words.back() += static_cast<char>(std::tolower(c));
  }
  return words;
}

// The first word of the text that is in `list` between blanks, or an empty one.
std::string listed_word(std::string_view text, std::string_view list) {
  for (const std::string& word : price_words(text)) {
    if (list.find(' ' + word + ' ') != std::string_view::npos) return word;
  }
  return "";
}

// 0 if the text names no period.
std::int64_t period_hours(std::string_view text) {
  for (const auto& [words, hours] : kPricePeriods) {
    if (!listed_word(text, words).empty()) return hours;
  }
  return 0;
}

std::string named_currency(std::string_view text) {
  std::string code = listed_word(text, kCurrencyCodes);
  for (char& c : code) c = static_cast<char>(std::toupper(c));
  for (const auto& [sign, name] : {std::pair{"$", "$"}, {"€", "EUR"}, {"£", "GBP"}}) {
    if (code.empty() && text.find(sign) != std::string_view::npos) code = name;
  }
  return code;
}

// Empty if the rest of the cell is more than a currency and a period.
std::string_view price_number(std::string_view cell) {
  const std::size_t first = cell.find_first_of("0123456789.,");
  const std::size_t last = cell.find_last_of(kPriceDigits);
  if (last == std::string_view::npos) return "";
  const std::string rest =
      std::string(cell.substr(0, first)).append(" ").append(cell.substr(last + 1));
  for (const std::string& word : price_words(rest)) {
    if (period_hours(word) == 0 && named_currency(word).empty() &&
        listed_word(word, " per a an us ").empty())
      return "";
  }
  const bool is_plain =
      rest.find_first_of("-(%<>") == std::string::npos && rest.find("−") == std::string::npos;
  return is_plain ? cell.substr(first, last + 1 - first) : "";
}

// `.` or `,`. 0 for `12` and `1,234`, which do not tell.
char decimal_mark_of(std::string_view number) {
  const std::size_t first = number.find_first_of(".,");
  const std::size_t last = number.find_last_of(".,");
  if (first == std::string_view::npos) return 0;
  if (first != last && number[first] == number[last]) return number[last] == '.' ? ',' : '.';
  const bool may_group =
      first == last && first >= 1 && first <= 3 && number[0] != '0' && number.size() == last + 4;
  return may_group ? '\0' : number[last];
}

// Points, commas, blanks and apostrophes can stand before groups of three digits.
std::optional<TraceNumber> grouped_number(std::string_view number, char mark) {
  std::string plain;
  for (std::size_t at = 0; at < number.size(); ++at) {
    const char c = number[at];
    if (c == mark) return read_trace_number(("0" + plain + ".").append(number.substr(at + 1)));
    if (static_cast<unsigned char>(c) < 128 &&
        std::string_view(".,' ").find(c) == std::string_view::npos) {
      plain += c;
      continue;
    }
    const std::string_view group = number.substr(number.find_first_of(kPriceDigits, at));
    if (std::min(group.find_first_not_of(kPriceDigits), group.size()) != 3) return std::nullopt;
  }
  return read_trace_number(plain);
}

struct PriceHeadings {
  std::vector<std::string_view> prices;
  std::vector<std::string_view> names;
  std::vector<std::string_view> notes;
};

PriceHeadings price_headings(std::string_view row) {
  PriceHeadings found;
  const char separator = std::max({',', ';', '\t'}, [&](char a, char b) {
    return std::ranges::count(row, a) < std::ranges::count(row, b);
  });
  for (std::size_t at = 0, end = 0; at < row.size(); at = ++end) {
    for (bool in_quotes = false; end < row.size() && (in_quotes || row[end] != separator); ++end) {
      in_quotes = in_quotes != (row[end] == '"');
    }
    std::string_view heading = trimmed(row.substr(at, end - at));
    if (heading.size() > 1 && heading.starts_with('"'))
      heading = trimmed(heading.substr(1, heading.size() - 2));
    const auto has = [&](std::string_view list) { return !listed_word(heading, list).empty(); };
    if (has(" total count hours description ")) continue;
    if (has(" price cost rate demand ") || period_hours(heading) != 0 ||
        !named_currency(heading).empty()) {
      found.prices.push_back(heading);
    } else if (has(" type instance class node name host hostname agent machine sku size flavor ")) {
      found.names.push_back(heading);
    } else if (has(" unit per period currency ")) {
      found.notes.push_back(heading);
    }
  }
  return found;
}

// A title can come first.
Result<PriceHeadings> find_price_headings(meseta::Rows& rows, const std::string& file) {
  constexpr std::size_t kTitleRowsMax = 20;
  while (rows.number() <= kTitleRowsMax && rows.next().value_or(false)) {
    PriceHeadings found = price_headings(rows.row());
    if (found.prices.empty() || found.names.empty()) continue;
    // The same price can be there for several periods.
    for (std::size_t i = 1; i < found.prices.size(); ++i) {
      const std::int64_t hours = period_hours(found.prices[i]);
      if (hours != 0 && hours != period_hours(found.prices[0])) continue;
      return rows.refuse_row(quote_input(found.prices[0]) + " and " + quote_input(found.prices[i]) +
                             " both have prices; expected one such column");
    }
    return found;
  }
  return refuse(file +
                ": no row names the columns; expected one such as `instance type,price per hour`");
}

}  // namespace

Result<PriceTable> PriceTable::read(std::string_view text, const std::string& file) {
  meseta::Rows rows(text, file);
  const auto headings = find_price_headings(rows, file);
  TRY(headings);
  std::vector<std::string_view> columns = {headings->prices.front()};
  columns.insert(columns.end(), headings->notes.begin(), headings->notes.end());
  const std::size_t first_name = columns.size();
  columns.insert(columns.end(), headings->names.begin(), headings->names.end());
  std::string body(rows.number() - 1, '\n');  // Rows keep their numbers. Footnotes become empty.
  do {
    body.append(rows.row().find_first_of(",;\t") == std::string_view::npos ? "" : rows.row()) +=
        '\n';
  } while (rows.next().value_or(false));
  auto csv = Csv::open(body, file, columns);
  TRY(csv);
  PriceTable table;
  table.file_ = file;
  for (;;) {
    const auto more = csv->next();
    TRY(more);
    if (!*more) return table;
    if (csv->blank(0)) continue;
    Entry entry{csv->row_number(), std::string(csv->field(0)), std::string(columns[0])};
    for (std::size_t i = 1; i < first_name; ++i) entry.notes.append(" ") += csv->field(i);
    const char mark = decimal_mark_of(price_number(entry.cell));
    if (mark != 0 && table.decimal_marks_.find(mark) == std::string::npos)
      table.decimal_marks_ += mark;
    for (std::size_t i = first_name; i < columns.size(); ++i) {
      if (!csv->blank(i)) table.entries_.emplace(content_key(std::string(csv->field(i))), entry);
    }
  }
}

Result<PriceTable::Price> PriceTable::price_of(const Entry& entry) const {
  const auto expected = [&](const char* what) {
    return refuse(file_ + ":" + std::to_string(entry.row) + ": the price is " +
                  quote_input(entry.cell) + "; expected " + what);
  };
  std::int64_t hours = period_hours(entry.cell);
  if (hours == 0) hours = period_hours(entry.notes);
  if (hours == 0)
    return expected("its period too, as in 0.38/h or in the heading `price per month`");
  const std::string_view digits = price_number(entry.cell);
  char mark = decimal_mark_of(digits);
  if (mark == 0 && decimal_marks_.size() == 1) mark = decimal_marks_[0];
  if (const std::size_t at = digits.find_first_of(".,");
      mark == 0 && at != std::string_view::npos) {
    if (hours != 1 || digits[at] == ',')
      return expected("a number that can be read in one way, such as 1234 or 1.2340");
    mark = '.';
  }
  const auto number = grouped_number(digits, mark);
  if (!number) return expected("a number such as 0.38");
  const Int128 monthly =
      ((Int128{number->whole} * 1'000'000'000 + number->billionths) * kPriceHours / hours + 500) /
      1000;
  if (monthly > kPriceMax) return expected("at most 10,000,000 a month");
  const std::string currency = named_currency(entry.cell);
  return Price{static_cast<std::int64_t>(monthly),
               currency.empty() ? named_currency(entry.notes) : currency};
}

Result<std::optional<PriceTable::Price>> PriceTable::find(
    const std::vector<std::string>& names) const {
  std::optional<Price> found;
  for (const std::string& name : names) {
    const auto [first, last] = entries_.equal_range(content_key(name));
    for (auto at = first; at != last; ++at) {
      const auto price = price_of(at->second);
      TRY(price);
      if (found && found->monthly != price->monthly) {
        return refuse(file_ + ":" + std::to_string(at->second.row) + ": " + quote_input(name) +
                      " has another price in row " + std::to_string(first->second.row) +
                      "; expected one price");
      }
      found = *price;
    }
    if (found) break;
  }
  return found;
}

}  // namespace meseta::planning
