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

// Splits the text into lower-case words. Camel case such as `PricePerHour` is split too.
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

// Returns the first word of `text` that occurs in `list`, or an empty string. Each word in `list`
// must have a space on both sides.
std::string listed_word(std::string_view text, std::string_view list) {
  for (const std::string& word : price_words(text)) {
    if (list.find(' ' + word + ' ') != std::string_view::npos) return word;
  }
  return "";
}

// Returns the length in hours of the period that the text names, or 0 if it names none.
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

// Returns the number in a price cell. Returns an empty string if the cell contains anything besides
// the number, a currency and a period.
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

// Returns the number's decimal mark, `.` or `,`. Returns 0 if the number does not reveal the mark,
// as with `12` or `1,234`.
char decimal_mark_of(std::string_view number) {
  const std::size_t first = number.find_first_of(".,");
  const std::size_t last = number.find_last_of(".,");
  if (first == std::string_view::npos) return 0;
  if (first != last && number[first] == number[last]) return number[last] == '.' ? ',' : '.';
  const bool may_group =
      first == last && first >= 1 && first <= 3 && number[0] != '0' && number.size() == last + 4;
  return may_group ? '\0' : number[last];
}

// Parses a number whose decimal mark is `mark`. A point, comma, space or apostrophe may precede
// each group of three digits.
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

bool mentions_spot(std::string_view text) {
  return !listed_word(text, " spot preemptible ").empty();
}

// Returns the detail that a column with this heading holds, if any. A heading with further words,
// such as `CPU model` or `GPU memory`, does not match.
std::optional<PriceTable::Detail> detail_in(std::string_view heading) {
  using enum PriceTable::Detail;
  constexpr std::string_view kFillers =
      " v instance count number of max maximum limit size in per node b gi mi gb mb gib mib ";
  std::string rest;
  for (const std::string& word : price_words(heading)) {
    if (listed_word(word, kFillers).empty()) rest += word;
  }
  for (const auto& [detail, words] :
       {std::pair{Cpus, " cpu cpus vcpu vcpus cores cpucores "},
        {Memory, " memory mem ram "},
        {Gpus, " gpu gpus "},
        {Pods, " pod pods "},
        {Architecture, " arch architecture cpuarch cpuarchitecture "},
        {Capacity, " capacity capacitytype lifecycle market purchaseoption "}}) {
    if (!listed_word(rest, words).empty()) return detail;
  }
  return std::nullopt;
}

// Returns the number in a cell such as `16 GiB`, in thousandths. Returns 0 if there is no number,
// or if its decimal mark is ambiguous.
std::int64_t size_milli(std::string_view cell, const std::string& decimal_marks) {
  constexpr std::int64_t kSizeMax = 100'000'000;
  cell = cell.substr(0, cell.find_last_of(kPriceDigits) + 1);
  cell = price_number(cell);
  char mark = decimal_mark_of(cell);
  if (mark == 0 && decimal_marks.size() == 1) mark = decimal_marks[0];
  if (mark == 0 && cell.find_first_of(".,") != std::string_view::npos) return 0;
  const auto number = grouped_number(cell, mark);
  return !number || number->whole > kSizeMax
             ? 0
             : number->whole * 1000 + number->billionths / 1'000'000;
}

// Returns the size in MiB of the unit that the text names, or 0 if it names none. GB is read as
// GiB, because vendors use it that way.
std::int64_t unit_mebibytes(std::string_view text) {
  if (!listed_word(text, " m mi mb mib ").empty()) return 1;
  if (!listed_word(text, " t ti tb tib ").empty()) return 1 << 20;
  return listed_word(text, " g gi gb gib ").empty() ? 0 : 1024;
}

struct PriceHeadings {
  std::map<PriceTable::Detail, std::string_view> details;
  // The heading of the spot prices, if the table also has a column of regular prices.
  std::string_view spot_price;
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
    if (const auto detail = detail_in(heading)) {
      // Prefer a column of vCPUs to a column of cores, because Kubernetes can count one core as two
      // CPUs.
      if (!found.details.contains(*detail) || has(" v vcpu vcpus "))
        found.details[*detail] = heading;
      continue;
    }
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

// Finds the row with the column headings. Title rows may come before that row.
Result<PriceHeadings> find_price_headings(meseta::Rows& rows, const std::string& file) {
  constexpr std::size_t kTitleRowsMax = 20;
  while (rows.number() <= kTitleRowsMax && rows.next().value_or(false)) {
    PriceHeadings found = price_headings(rows.row());
    if (found.prices.empty() || found.names.empty()) continue;
    const auto spot = std::ranges::find_if(found.prices, mentions_spot);
    if (spot != found.prices.end() && !std::ranges::all_of(found.prices, mentions_spot)) {
      found.spot_price = *spot;
      std::erase_if(found.prices, mentions_spot);
    }
    // Several price columns are allowed only if they give the price for different periods.
    for (std::size_t i = 1; i < found.prices.size(); ++i) {
      const std::int64_t hours = period_hours(found.prices[i]);
      if (hours != 0 && hours != period_hours(found.prices[0])) continue;
      return rows.refuse_row(quote_input(found.prices[0]) + " and " + quote_input(found.prices[i]) +
                             " both have prices; expected only one price column");
    }
    return found;
  }
  return refuse(file +
                ": there is no header row; expected one such as `instance type,price per hour`");
}

}  // namespace

Result<PriceTable> PriceTable::read(std::string_view text, const std::string& file) {
  meseta::Rows rows(text, file);
  const auto headings = find_price_headings(rows, file);
  TRY(headings);
  std::vector<std::string_view> columns = {headings->prices.front()};
  if (!headings->spot_price.empty()) columns.push_back(headings->spot_price);
  const std::size_t first_detail = columns.size();
  for (const auto& [detail, heading] : headings->details) columns.push_back(heading);
  const std::size_t first_note = columns.size();
  columns.insert(columns.end(), headings->notes.begin(), headings->notes.end());
  const std::size_t first_name = columns.size();
  columns.insert(columns.end(), headings->names.begin(), headings->names.end());
  // Title rows and footnotes become empty lines, so that all rows keep their line numbers.
  std::string body(rows.number() - 1, '\n');
  do {
    body.append(rows.row().find_first_of(",;\t") == std::string_view::npos ? "" : rows.row()) +=
        '\n';
  } while (rows.next().value_or(false));
  auto csv = Csv::open(body, file, columns);
  TRY(csv);
  PriceTable table;
  table.file_ = file;
  if (headings->details.contains(Detail::Memory))
    table.memory_heading_ = headings->details.at(Detail::Memory);
  for (;;) {
    const auto more = csv->next();
    TRY(more);
    if (!*more) return table;
    for (std::size_t price = 0; price < first_detail; ++price) {
      if (csv->blank(price)) continue;
      Entry entry{csv->row_number(), std::string(csv->field(price)), std::string(columns[price])};
      std::size_t at = first_detail;
      for (const auto& [detail, heading] : headings->details)
        entry.details[detail] = csv->field(at++);
      for (at = first_note; at < first_name; ++at) entry.notes.append(" ") += csv->field(at);
      entry.spot = price > 0 || mentions_spot(entry.details[Detail::Capacity]);
      table.has_spot_prices_ = table.has_spot_prices_ || entry.spot;
      const char mark = decimal_mark_of(price_number(entry.cell));
      if (mark != 0 && table.decimal_marks_.find(mark) == std::string::npos)
        table.decimal_marks_ += mark;
      for (; at < columns.size(); ++at, ++entry.name_column) {
        entry.name = csv->field(at);
        if (!csv->blank(at)) table.entries_.emplace(content_key(entry.name), entry);
      }
    }
  }
}

PriceTable::Type PriceTable::type_of(Entry entry) const {
  // More memory per CPU than this means that the unit was read wrongly.
  constexpr std::int64_t kMebibytesPerCpuMax = 256 << 10;
  constexpr std::int64_t kTypeCpusMilliMax = 2'000'000;
  const auto size = [&](Detail detail) {
    return size_milli(entry.details[detail], decimal_marks_);
  };
  std::int64_t unit = unit_mebibytes(entry.details[Detail::Memory]);
  if (unit == 0) unit = unit_mebibytes(memory_heading_);
  Type type{
      .name = entry.name,
      .cpus = size(Detail::Cpus),
      .mem = size(Detail::Memory) * (unit == 0 ? 1024 : unit),
      .pods = std::min<std::int64_t>(size(Detail::Pods) / 1000, 1'000'000),
      .has_gpus = entry.details[Detail::Gpus].find_first_of("123456789") != std::string::npos};
  if (type.cpus > kTypeCpusMilliMax || type.mem > type.cpus * kMebibytesPerCpuMax) type.mem = 0;
  const std::string named = content_key(entry.details[Detail::Architecture]);
  for (const auto& [part, name] : {std::pair{"x86", "amd64"},
                                   {"x64", "amd64"},
                                   {"amd", "amd64"},
                                   {"arm", "arm64"},
                                   {"aarch", "arm64"},
                                   {"ppc", "ppc64le"},
                                   {"s390", "s390x"},
                                   {"riscv", "riscv64"}}) {
    if (named.find(part) != std::string::npos) type.architecture = name;
  }
  return type;
}

std::map<std::string, PriceTable::Type> PriceTable::types(
    const std::set<std::string>& known) const {
  std::size_t column = 0;
  for (const std::string& name : known) {
    if (const auto entry = entries_.find(name); entry != entries_.end())
      column = entry->second.name_column;
  }
  std::map<std::string, Type> found;
  for (const auto& [name, entry] : entries_) {
    const bool sized =
        entry.details.contains(Detail::Cpus) && entry.details.contains(Detail::Memory);
    if (sized && entry.name_column == column && listed_word(name, " total subtotal sum ").empty() &&
        !found.contains(name))
      found[name] = type_of(entry);
  }
  return found;
}

Result<PriceTable::Price> PriceTable::price_of(const Entry& entry) const {
  const auto expected = [&](const char* what) {
    return refuse(file_ + ":" + std::to_string(entry.row) + ": the price is " +
                  quote_input(entry.cell) + "; expected " + what);
  };
  std::int64_t hours = period_hours(entry.cell);
  if (hours == 0) hours = period_hours(entry.notes);
  if (hours == 0)
    return expected("a price with a period, as in 0.38/h or in the heading `price per month`");
  const std::string_view digits = price_number(entry.cell);
  char mark = decimal_mark_of(digits);
  if (mark == 0 && decimal_marks_.size() == 1) mark = decimal_marks_[0];
  if (const std::size_t at = digits.find_first_of(".,");
      mark == 0 && at != std::string_view::npos) {
    if (hours != 1 || digits[at] == ',')
      return expected("an unambiguous number, such as 1234 or 1.2340");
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
               currency.empty() ? named_currency(entry.notes) : currency, entry.spot};
}

Result<std::optional<PriceTable::Price>> PriceTable::find(const std::vector<std::string>& names,
                                                          bool spot) const {
  std::optional<Price> found;
  for (const std::string& name : names) {
    const auto [first, last] = entries_.equal_range(content_key(name));
    auto own = std::find_if(first, last, [&](const auto& one) { return one.second.spot == spot; });
    if (own == last) own = first;
    for (auto at = own; at != last; ++at) {
      if (at->second.spot != own->second.spot) continue;
      const auto price = price_of(at->second);
      TRY(price);
      if (found && found->monthly != price->monthly) {
        return refuse(file_ + ":" + std::to_string(at->second.row) + ": " + quote_input(name) +
                      " has a different price in row " + std::to_string(own->second.row) +
                      "; expected one price");
      }
      found = *price;
    }
    if (found) break;
  }
  return found;
}

}  // namespace meseta::planning
