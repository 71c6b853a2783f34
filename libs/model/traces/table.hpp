// The classes in this file read lines of text and CSV files. They report errors as
// `FILE:ROW:COLUMN: what is wrong; what is expected`. Rows and columns count from 1, and columns
// count bytes.
//
// They accept the variations that people, spreadsheets and scripts produce, as long as the meaning
// is clear.
//
// The objects do not copy the bytes that they are given, so the bytes must outlive the objects.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/traces/trace_number.hpp"

namespace meseta {

// The maximum length of a trace, which is ten years.
inline constexpr std::int64_t kTraceSecondsMax = 315'360'000;

[[deprecated("use quoted of engine/resources/text_cursor.hpp")]] inline std::string excerpt(
    std::string_view text) {
  return quote_input(text);
}
[[deprecated(
    "use read_number of engine/resources/text_cursor.hpp")]] inline std::optional<std::int64_t>
parse_digits(std::string_view text) {
  const auto number = text.size() > 18 ? std::nullopt : read_number(text);
  return number ? std::optional(static_cast<std::int64_t>(*number)) : std::nullopt;
}

// Returns `text` without the whitespace at its start and end.
[[nodiscard]] std::string_view trimmed(std::string_view text);
// Returns true if two words are equal, ignoring case and treating space, `-` and `_` as the same
// character.
[[nodiscard]] bool same_word(std::string_view a, std::string_view b);
// Returns true if `word` is a label that a spreadsheet uses for a row of totals, such as `Total` or
// `Sum:`.
[[nodiscard]] bool is_total_word(std::string_view word);

// The maximum number of title rows that may come before a table.
inline constexpr std::size_t kTitleRowsMax = 10;

// Rows iterates over the lines of a text. A line ends with a line feed, a carriage return or both,
// and the last line needs no line ending. A byte-order mark is skipped.
class Rows {
 public:
  Rows(std::string_view bytes, std::string_view file);

  // Advances to the next row. Returns false at the end of the text.
  [[nodiscard]] Result<bool> next();

  [[nodiscard]] std::string_view row() const { return row_; }
  [[nodiscard]] std::size_t number() const { return number_; }
  // Returns true if only whitespace, separators and quotes follow the current row.
  [[nodiscard]] bool last() const;

  // These functions return an error about the whole current row, or about `field`. `field` must be
  // a view into the current row.
  [[nodiscard]] std::unexpected<Refusal> refuse_row(const std::string& message) const;
  [[nodiscard]] std::unexpected<Refusal> refuse_field(std::string_view field,
                                                      const std::string& message) const;

  // Parses `field` as an integer in [min, max]. `12.0` is accepted, but `4.000` is refused because
  // it could mean 4 or 4000.
  [[nodiscard]] Result<std::int64_t> integer(std::string_view field, std::string_view name,
                                             std::int64_t min, std::int64_t max) const;
  // Parses `field` as a decimal number in [min, max].
  [[nodiscard]] Result<TraceNumber> decimal(std::string_view field, std::string_view name,
                                            std::int64_t min, std::int64_t max) const;

 private:
  std::string_view rest_;
  std::string file_;
  std::string_view row_;
  std::size_t number_ = 0;
};

// Csv reads a CSV file whose first row names the columns, in any order. Unknown columns and empty
// rows are ignored. The separator is a comma, a semicolon or a tab. Fields can be quoted and can be
// surrounded by whitespace. Title rows above the column names and a final row of totals are skipped
// with a warning.
class Csv {
 public:
  // Opens a CSV file that has a header row. `columns` lists the names of the columns to read, and
  // the other functions identify a column by its index in this list. The file must have the first
  // `required` columns of the list, and may lack the others.
  [[nodiscard]] static Result<Csv> open(std::string_view bytes, std::string_view file,
                                        std::span<const std::string_view> columns,
                                        std::size_t required = SIZE_MAX);

  // Opens a CSV file that has exactly these `columns`, in this order, and at least one row of data.
  // A header row is optional: the first row is taken as a header only if none of its fields is a
  // number.
  [[nodiscard]] static Result<Csv> open_by_position(std::string_view bytes, std::string_view file,
                                                    std::span<const std::string_view> columns);

  // Advances to the next row, which must have one field for each column of the file. Returns false
  // at the end of the file.
  [[nodiscard]] Result<bool> next();

  [[nodiscard]] bool has(std::size_t column) const { return places_[column] != kMissing; }
  // Returns the text of `column` in the current row, or an empty string if the file lacks that
  // column.
  [[nodiscard]] std::string_view field(std::size_t column) const {
    return has(column) ? fields_[places_[column]] : std::string_view();
  }
  // Returns true if the field has no value: it is empty, or is a word such as `NaN`, `null` or
  // `none`.
  [[nodiscard]] bool blank(std::size_t column) const;
  [[nodiscard]] Result<std::int64_t> integer(std::size_t column, std::int64_t min,
                                             std::int64_t max) const {
    return rows_.integer(field(column), columns_[column], min, max);
  }
  [[nodiscard]] Result<TraceNumber> decimal(std::size_t column, std::int64_t min,
                                            std::int64_t max) const {
    return rows_.decimal(field(column), columns_[column], min, max);
  }
  // Returns the field as a name. Fails unless it has 1 to 255 printable ASCII characters and no
  // spaces.
  [[nodiscard]] Result<std::string> name(std::size_t column) const;
  [[nodiscard]] std::unexpected<Refusal> refuse_field(std::size_t column,
                                                      const std::string& message) const {
    return rows_.refuse_field(field(column), std::string(columns_[column]) + " " + message);
  }
  [[nodiscard]] std::unexpected<Refusal> refuse_row(const std::string& message) const {
    return rows_.refuse_row(message);
  }
  [[nodiscard]] std::size_t row_number() const { return rows_.number(); }
  // Returns the warnings so far. The list is complete once next() has reached the end of the file.
  [[nodiscard]] const std::vector<std::string>& warnings() const { return warnings_; }

 private:
  static constexpr std::size_t kMissing = SIZE_MAX;

  Csv(Rows rows, std::span<const std::string_view> columns) : rows_(rows), columns_(columns) {}

  // Advances to the next non-empty row and splits it into `fields_`. Returns false at the end of
  // the file.
  [[nodiscard]] Result<bool> next_fields();
  [[nodiscard]] Result<void> split();
  [[nodiscard]] Result<std::string_view> take_field(std::string_view& rest) const;
  [[nodiscard]] Result<void> find_columns(std::size_t required);
  // Skips title rows: advances to the first row for which `begins` returns true, if it is at most
  // kTitleRowsMax rows ahead. Otherwise stays at the current row.
  template <class Begins>
  void skip_titles(Begins begins);
  [[nodiscard]] bool skips_total();
  void warn(const std::string& what);

  Rows rows_;
  std::span<const std::string_view> columns_;
  char separator_ = '\0';  // The field separator, or '\0' if it has not been detected yet.
  std::size_t width_ = 0;  // The number of fields that each row must have.
  // The position in a row of each column in `columns_`, or kMissing if the file lacks the column.
  std::vector<std::size_t> places_;
  std::vector<std::string_view> fields_;  // The fields of the current row.
  // The text of the previous data row. Empty while the first data row is being read.
  std::string_view row_before_;
  std::vector<std::string> warnings_;
};

}  // namespace meseta
