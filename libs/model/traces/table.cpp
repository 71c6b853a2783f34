#include "model/traces/table.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta {

namespace {

constexpr std::size_t kNameMax = 255;

constexpr std::string_view kByteOrderMark = "\xef\xbb\xbf";
constexpr std::string_view kSeparators = ",;\t";
constexpr std::string_view kNoValue[] = {"nan", "null", "none", "na", "n/a", "-"};

bool graphic(char c) { return c > ' ' && c < '\x7f' && c != '"'; }

char plain(char c) {
  if ('A' <= c && c <= 'Z') return static_cast<char>(c - 'A' + 'a');
  return c == ' ' || c == '-' ? '_' : c;
}

// Returns true if the point in `number` could be a thousands separator. For example, `4.000` means
// 4 in some locales and 4000 in others.
bool may_group_thousands(std::string_view number) {
  return number.size() > 4 && number[number.size() - 4] == '.';
}

// Returns the separator that occurs most often in `row`.
char separator_of(std::string_view row) {
  const auto count = [&](char c) { return std::count(row.begin(), row.end(), c); };
  return *std::max_element(kSeparators.begin(), kSeparators.end(),
                           [&](char a, char b) { return count(a) < count(b); });
}

std::string joined(std::span<const std::string_view> words) {
  std::string text;
  for (const std::string_view word : words) {
    if (!text.empty()) text += ',';
    text += word;
  }
  return text;
}

}  // namespace

std::string_view trimmed(std::string_view text) {
  while (!text.empty() && is_blank(text.front())) text.remove_prefix(1);
  while (!text.empty() && is_blank(text.back())) text.remove_suffix(1);
  return text;
}

bool same_word(std::string_view a, std::string_view b) {
  return std::equal(a.begin(), a.end(), b.begin(), b.end(),
                    [](char x, char y) { return plain(x) == plain(y); });
}

bool is_total_word(std::string_view word) {
  constexpr std::string_view kWords[] = {"total", "totals", "sum", "grand total", "subtotal"};
  if (word.ends_with(':')) word.remove_suffix(1);
  return std::any_of(std::begin(kWords), std::end(kWords),
                     [&](std::string_view known) { return same_word(word, known); });
}

bool Rows::last() const { return rest_.find_first_not_of(" \t\r\n,;\"") == std::string_view::npos; }

Rows::Rows(std::string_view bytes, std::string_view file) : rest_(bytes), file_(file) {
  if (rest_.starts_with(kByteOrderMark)) rest_.remove_prefix(kByteOrderMark.size());
}

Result<bool> Rows::next() {
  if (rest_.empty()) return false;
  ++number_;
  std::size_t end = 0;
  while (end < rest_.size() && rest_[end] != '\n' && rest_[end] != '\r') ++end;
  row_ = rest_.substr(0, end);
  rest_.remove_prefix(end);
  if (rest_.starts_with('\r')) rest_.remove_prefix(1);
  // A carriage return followed by a line feed is a single line ending.
  if (rest_.starts_with('\n')) rest_.remove_prefix(1);
  return true;
}

std::unexpected<Refusal> Rows::refuse_row(const std::string& message) const {
  return refuse(file_ + ":" + std::to_string(number_) + ": " + message);
}

std::unexpected<Refusal> Rows::refuse_field(std::string_view field,
                                            const std::string& message) const {
  const auto column = field.data() - row_.data() + 1;
  return refuse(file_ + ":" + std::to_string(number_) + ":" + std::to_string(column) + ": " +
                message);
}

Result<std::int64_t> Rows::integer(std::string_view field, std::string_view name, std::int64_t min,
                                   std::int64_t max) const {
  const auto value = read_trace_number(field);
  if (value && value->billionths == 0 && min <= value->whole && value->whole <= max &&
      (value->whole == 0 || !may_group_thousands(field))) {
    return value->whole;
  }
  return refuse_field(field, std::string(name) + " is " + quote_input(field) +
                                 "; expected an integer from " + std::to_string(min) + " to " +
                                 std::to_string(max));
}

Result<TraceNumber> Rows::decimal(std::string_view field, std::string_view name, std::int64_t min,
                                  std::int64_t max) const {
  const auto value = read_trace_number(field);
  if (value && min <= value->whole && value->whole <= max &&
      (value->whole != min || value->billionths >= 0)) {
    return *value;
  }
  return refuse_field(field, std::string(name) + " is " + quote_input(field) +
                                 "; expected a number from " + std::to_string(min) + " to " +
                                 std::to_string(max));
}

void Csv::warn(const std::string& what) { warnings_.push_back(refuse_row(what).error().message); }

template <class Begins>
void Csv::skip_titles(Begins begins) {
  if (begins(*this)) return;
  Csv ahead = *this;
  ahead.warn("the text above the table is left out");
  for (std::size_t titles = 0; titles < kTitleRowsMax; ++titles) {
    // Detect the separator again for each row, because a title row need not contain it.
    ahead.separator_ = '\0';
    if (!ahead.next_fields().value_or(false)) break;
    if (!begins(ahead)) continue;
    *this = ahead;
    break;
  }
}

// Returns true if the current row is a final row of totals that must be skipped. A task can be
// named `sum`, so the label alone is not enough: the rest of the row must look like totals too.
bool Csv::skips_total() {
  const std::string_view before = std::exchange(row_before_, rows_.row());
  if (!rows_.last() || before.empty()) return false;
  const auto is_text = [](std::string_view field) {
    return !field.empty() && !read_trace_number(field);
  };
  const auto label = std::find_if(fields_.begin(), fields_.end(), is_text);
  if (label == fields_.end() || !is_total_word(*label)) return false;
  const bool sums = label->front() <= 'Z' && before.find(*label) == std::string_view::npos &&
                    std::none_of(label + 1, fields_.end(), is_text);
  warn("the last row, " + quote_input(*label) +
       (sums ? ", is a totals row; it is left out"
             : ", counts as data; remove it if it is a totals row"));
  return sums;
}

Result<Csv> Csv::open(std::string_view bytes, std::string_view file,
                      std::span<const std::string_view> columns, std::size_t required) {
  Csv csv(Rows(bytes, file), columns);
  const auto wanted = columns.first(std::min(required, columns.size()));
  const auto more = csv.next_fields();
  TRY(more);
  if (!*more) {
    return refuse(std::string(file) +
                  ":1: the file is empty; expected a first row with the columns " + joined(wanted));
  }
  csv.skip_titles([&](const Csv& at) {
    return std::all_of(wanted.begin(), wanted.end(), [&](std::string_view column) {
      return std::any_of(at.fields_.begin(), at.fields_.end(),
                         [&](std::string_view field) { return same_word(field, column); });
    });
  });
  TRY(csv.find_columns(wanted.size()));
  csv.width_ = csv.fields_.size();
  return csv;
}

Result<Csv> Csv::open_by_position(std::string_view bytes, std::string_view file,
                                  std::span<const std::string_view> columns) {
  Csv csv(Rows(bytes, file), columns);
  csv.width_ = columns.size();
  for (std::size_t i = 0; i < columns.size(); ++i) csv.places_.push_back(i);
  const auto is_number = [](std::string_view field) {
    return read_trace_number(field).has_value();
  };
  for (std::size_t texts = 0;; ++texts) {
    Csv ahead = csv;
    const auto more = ahead.next_fields();
    TRY(more);
    if (!*more) {
      return refuse(std::string(file) + ":1: the file has no data; expected rows with " +
                    joined(columns));
    }
    const auto& fields = ahead.fields_;
    if (texts == kTitleRowsMax || std::any_of(fields.begin(), fields.end(), is_number)) return csv;
    const bool names = fields.size() >= columns.size() && !fields[columns.size() - 1].empty();
    csv = ahead;
    if (names) continue;
    csv.separator_ = '\0';
    if (csv.warnings_.empty()) csv.warn("the text above the table is left out");
  }
}

Result<void> Csv::find_columns(std::size_t required) {
  const auto expected = [&] { return "; expected " + joined(columns_.first(required)); };
  for (std::size_t i = 0; i < columns_.size(); ++i) {
    const std::string_view column = columns_[i];
    const auto is_column = [&](std::string_view field) { return same_word(field, column); };
    const auto found = std::find_if(fields_.begin(), fields_.end(), is_column);
    if (found == fields_.end()) {
      if (i < required) {
        return rows_.refuse_row("there is no column '" + std::string(column) + "'" + expected());
      }
      places_.push_back(kMissing);
      continue;
    }
    if (std::any_of(found + 1, fields_.end(), is_column)) {
      return rows_.refuse_row("two columns have the name '" + std::string(column) + "'" +
                              expected());
    }
    places_.push_back(static_cast<std::size_t>(found - fields_.begin()));
  }
  return {};
}

Result<bool> Csv::next() {
  auto more = next_fields();
  if (!more || !*more) return more;
  if (skips_total()) return false;
  // Spreadsheets add empty columns at the end.
  while (fields_.size() > width_ && fields_.back().empty()) fields_.pop_back();
  if (fields_.size() != width_) {
    return rows_.refuse_row("the row has " + std::to_string(fields_.size()) + " fields; expected " +
                            std::to_string(width_) + ", one for each column");
  }
  return true;
}

Result<bool> Csv::next_fields() {
  for (;;) {
    auto more = rows_.next();
    if (!more || !*more) return more;
    const std::string_view row = rows_.row();
    // A line such as `sep=;` declares the separator for spreadsheets.
    if (separator_ == '\0' && row.size() == 5 && same_word(row.substr(0, 4), "sep=")) {
      separator_ = row[4];
      continue;
    }
    if (trimmed(row).empty()) continue;
    if (separator_ == '\0') separator_ = separator_of(row);
    TRY(split());
    const auto empty = [](std::string_view field) { return field.empty(); };
    if (!std::all_of(fields_.begin(), fields_.end(), empty)) return true;
  }
}

bool Csv::blank(std::size_t column) const {
  const std::string_view text = field(column);
  return text.empty() || std::any_of(std::begin(kNoValue), std::end(kNoValue),
                                     [&](std::string_view word) { return same_word(text, word); });
}

Result<std::string> Csv::name(std::size_t column) const {
  const std::string_view text = field(column);
  if (text.empty() || text.size() > kNameMax || !std::all_of(text.begin(), text.end(), graphic)) {
    return refuse_field(column,
                        "is " + quote_input(text) +
                            "; expected 1 to 255 printable ASCII characters without spaces");
  }
  return std::string(text);
}

Result<void> Csv::split() {
  fields_.clear();
  std::string_view rest = rows_.row();
  for (;;) {
    const auto field = take_field(rest);
    TRY(field);
    fields_.push_back(*field);
    if (rest.empty()) return {};
    rest.remove_prefix(1);
  }
}

// Removes the next field from `rest`, up to but not including the separator, and returns the field
// without its enclosing quotes. A doubled quote inside a quoted field is not unescaped.
Result<std::string_view> Csv::take_field(std::string_view& rest) const {
  std::size_t end = std::min(rest.find(separator_), rest.size());
  std::string_view field = trimmed(rest.substr(0, end));
  if (field.starts_with('"')) {
    const std::string_view row = rest.substr(static_cast<std::size_t>(field.data() - rest.data()));
    std::size_t close = row.find('"', 1);
    while (row.substr(std::min(close, row.size())).starts_with("\"\""))
      close = row.find('"', close + 2);
    if (close == std::string_view::npos) {
      return rows_.refuse_field(field,
                                "a quote is not closed; expected the whole field in one row");
    }
    end = static_cast<std::size_t>(field.data() - rest.data()) + close + 1;
    field = row.substr(1, close - 1);
    const std::size_t next = std::min(rest.find(separator_, end), rest.size());
    if (!trimmed(rest.substr(end, next - end)).empty()) {
      return rows_.refuse_field(field, "text follows a quoted field; expected the separator '" +
                                           std::string(1, separator_) + "'");
    }
    end = next;
  }
  rest.remove_prefix(end);
  return trimmed(field);
}

}  // namespace meseta
