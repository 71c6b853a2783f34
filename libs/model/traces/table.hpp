// table.hpp reads rows and CSV files, and reports errors as `FILE:ROW:COLUMN: what is wrong; what
// is expected`. Rows and columns count from 1, columns in bytes.
//
// Files are read as people, spreadsheets and scripts write them, if their meaning is clear.
//
// Everything refers to the given bytes. They must outlive the objects here.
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

// Ten years: the longest trace.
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

// The text without blanks at both ends.
[[nodiscard]] std::string_view trimmed(std::string_view text);
// Whether two words are the same, whatever their case. Blanks, `-` and `_` are the same.
[[nodiscard]] bool same_word(std::string_view a, std::string_view b);
// Whether a spreadsheet could name its row of sums so: `Total`, `Sum:` and the like.
[[nodiscard]] bool is_total_word(std::string_view word);

// So many rows of text can come before a table.
inline constexpr std::size_t kTitleRowsMax = 10;

// The lines of a text. They end with a line feed, a carriage return or both. The last one needs no
// end. A byte-order mark is skipped.
class Rows {
 public:
  Rows(std::string_view bytes, std::string_view file);

  // Goes to the next row. False at the end.
  [[nodiscard]] Result<bool> next();

  [[nodiscard]] std::string_view row() const { return row_; }
  [[nodiscard]] std::size_t number() const { return number_; }
  // Whether only blanks and separators follow this row.
  [[nodiscard]] bool last() const;

  // An error about the whole row, or about `field`, which must be a part of the row.
  [[nodiscard]] tl::unexpected<Refusal> refuse_row(const std::string& message) const;
  [[nodiscard]] tl::unexpected<Refusal> refuse_field(std::string_view field,
                                                     const std::string& message) const;

  // The field as an integer in [min, max]. `12.0` is an integer, `4.000` is not clear.
  [[nodiscard]] Result<std::int64_t> integer(std::string_view field, std::string_view name,
                                             std::int64_t min, std::int64_t max) const;
  // The field as a number in [min, max].
  [[nodiscard]] Result<TraceNumber> decimal(std::string_view field, std::string_view name,
                                            std::int64_t min, std::int64_t max) const;

 private:
  std::string_view rest_;
  std::string file_;
  std::string_view row_;
  std::size_t number_ = 0;
};

// A CSV file. Its first row names the columns, in any order. Unknown columns and empty rows are
// ignored. The separator is a comma, a semicolon or a tab. Fields can be in quotes, and in blanks.
// Titles above the names and a last row of sums are left out, with a warning.
class Csv {
 public:
  // `columns` are the names of the columns to read. Their indices are the arguments of all
  // functions below. The file must have the first `required` of them. Others can be missing.
  [[nodiscard]] static Result<Csv> open(std::string_view bytes, std::string_view file,
                                        std::span<const std::string_view> columns,
                                        std::size_t required = SIZE_MAX);

  // The same for a file that has exactly these columns, in this order, and at least one row. Its
  // first row has names only if none of its fields is a number.
  [[nodiscard]] static Result<Csv> open_by_position(std::string_view bytes, std::string_view file,
                                                    std::span<const std::string_view> columns);

  // Goes to the next row, which must have one field for each column. False at the end.
  [[nodiscard]] Result<bool> next();

  [[nodiscard]] bool has(std::size_t column) const { return places_[column] != kMissing; }
  // Empty if the column is missing.
  [[nodiscard]] std::string_view field(std::size_t column) const {
    return has(column) ? fields_[places_[column]] : std::string_view();
  }
  // Whether the field has no value: it is empty or a word such as `NaN`, `null` or `none`.
  [[nodiscard]] bool blank(std::size_t column) const;
  [[nodiscard]] Result<std::int64_t> integer(std::size_t column, std::int64_t min,
                                             std::int64_t max) const {
    return rows_.integer(field(column), columns_[column], min, max);
  }
  [[nodiscard]] Result<TraceNumber> decimal(std::size_t column, std::int64_t min,
                                            std::int64_t max) const {
    return rows_.decimal(field(column), columns_[column], min, max);
  }
  // The field as a name of 1 to 255 printable ASCII characters without spaces.
  [[nodiscard]] Result<std::string> name(std::size_t column) const;
  [[nodiscard]] tl::unexpected<Refusal> refuse_field(std::size_t column,
                                                     const std::string& message) const {
    return rows_.refuse_field(field(column), std::string(columns_[column]) + " " + message);
  }
  [[nodiscard]] tl::unexpected<Refusal> refuse_row(const std::string& message) const {
    return rows_.refuse_row(message);
  }
  [[nodiscard]] std::size_t row_number() const { return rows_.number(); }
  // Complete at the end of the file.
  [[nodiscard]] const std::vector<std::string>& warnings() const { return warnings_; }

 private:
  static constexpr std::size_t kMissing = SIZE_MAX;

  Csv(Rows rows, std::span<const std::string_view> columns) : rows_(rows), columns_(columns) {}

  // Goes to the next row that is not empty, and splits it.
  [[nodiscard]] Result<bool> next_fields();
  [[nodiscard]] Result<void> split();
  [[nodiscard]] Result<std::string_view> take_field(std::string_view& rest) const;
  [[nodiscard]] Result<void> find_columns(std::size_t required);
  // Goes to the first row that `begins` accepts, if that is near.
  template <class Begins>
  void skip_titles(Begins begins);
  [[nodiscard]] bool skips_total();
  void warn(const std::string& what);

  Rows rows_;
  std::span<const std::string_view> columns_;
  char separator_ = '\0';                 // Unknown before the first row.
  std::size_t width_ = 0;                 // Number of fields in the first row.
  std::vector<std::size_t> places_;       // Index of each column among the fields, or kMissing.
  std::vector<std::string_view> fields_;  // Of the current row.
  std::string_view row_before_;           // Empty at the first row of data.
  std::vector<std::string> warnings_;
};

}  // namespace meseta
