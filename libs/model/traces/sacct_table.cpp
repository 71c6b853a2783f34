// This file reads the tables that sacct prints. Their columns either have a separator, or have
// fixed widths that a row of dashes below the headings shows.
#include <algorithm>
#include <initializer_list>
#include <map>
#include <utility>

#include "engine/base/try.hpp"
#include "model/traces/sacct_row.hpp"
#include "model/traces/table.hpp"

namespace meseta {

namespace {

class SacctTable {
 public:
  using enum SacctFields::Column;

  SacctTable(std::string_view bytes, std::string_view file) : rows_(bytes, file) {}

  // Advances to the row of column headings and detects the separator. Returns false if there are no
  // headings. Some rows, such as a title or the command, may come before the headings.
  bool find_headings() {
    constexpr std::size_t kTitleRowsMax = 20;
    while (rows_.number() < kTitleRowsMax && rows_.next().value_or(false)) {
      for (const char separator : {'|', '\t', ';', ',', ' '}) {
        separator_ = separator;
        if (separator == ' ' && !find_widths()) continue;
        name_columns();
        if (has({JobId, JobIdRaw}) && has({Submit, Start, Elapsed, AllocCpus, NCpus, AllocTres}))
          return true;
      }
    }
    return false;
  }

  Result<SacctRows> read() {
    if (!has({Submit}) || !has({Start}) || !has({End, Elapsed, ElapsedRaw}) ||
        !has({AllocTres, ReqTres, AllocCpus, NCpus, ReqCpus})) {
      return rows_.refuse_row(
          "a column is missing; expected at least the columns of `sacct -P -o "
          "JobID,Submit,Start,End,AllocTRES`");
    }
    result_.has_constraints = has({Constraints});
    const std::string_view headings = rows_.row();
    detect_spreadsheet_changes();
    for (;;) {
      const auto more = rows_.next();
      TRY(more);
      if (!*more) return std::move(result_);
      const bool empty = rows_.row().find_first_not_of("-|,;\t ") == std::string_view::npos;
      if (!empty && rows_.row() != headings) TRY(add_row());
    }
  }

 private:
  static constexpr std::size_t kSurplusMax = 32;

  // For each free-text column, such as JobName, the number of extra cells that it takes up because
  // its text contains the separator.
  using Surplus = std::map<std::size_t, std::size_t>;
  struct Readings {
    Surplus surplus;
    std::vector<SacctRow> rows;
    int steps_left = 10'000;
  };

  [[nodiscard]] bool has(std::initializer_list<SacctFields::Column> any) const {
    return std::find_first_of(columns_.begin(), columns_.end(), any.begin(), any.end()) !=
           columns_.end();
  }

  // Scans the rows to detect how a spreadsheet has changed the file: the order of day and month,
  // missing seconds, and job ids written as decimals. An id such as `15.0` normally means a job
  // step. If no id is a plain integer, it means job 15.
  void detect_spreadsheet_changes() {
    const Rows begin = rows_;
    bool year_first = false;
    while ((decimal_ids_ || (!year_first && dates_ == DateOrder::Unknown)) &&
           rows_.next().value_or(false)) {
      split(rows_.row());
      if (cells_.size() != columns_.size()) continue;
      for (std::size_t i = 0; i < cells_.size(); ++i) {
        const std::string_view text = content(cells_[i]);
        const SacctFields::Column column = columns_[i];
        if ((column == JobId || column == JobIdRaw) && read_number(text)) decimal_ids_ = false;
        if (column != Submit && column != End) continue;
        year_first = year_first || read_number(text.substr(0, 4));
        if (dates_ == DateOrder::Unknown) dates_ = date_order_of(text);
        if (std::count(text.begin(), text.end(), ':') == 1) result_.lacks_seconds = true;
      }
    }
    rows_ = begin;
  }

  bool find_widths() {
    Rows next = rows_;
    const std::string_view dashes = next.next().value_or(false) ? next.row() : "";
    ends_.clear();
    if (dashes.find_first_not_of("- ") != std::string_view::npos) return false;
    for (std::size_t at = dashes.find('-'); at < dashes.size(); at = dashes.find('-', at)) {
      at = std::min(dashes.find(' ', at), dashes.size());
      ends_.push_back(at);
    }
    return !ends_.empty();
  }

  // Splits `row` into `cells_`. Cells can be quoted, because a spreadsheet writes quotes although
  // sacct does not.
  void split(std::string_view row) {
    cells_.clear();
    for (std::size_t at = 0; separator_ == ' ' ? cells_.size() < ends_.size() : at <= row.size();) {
      const std::string_view rest = row.substr(std::min(at, row.size()));
      const std::size_t quote =
          trimmed(rest.substr(0, 2)).starts_with('"') ? rest.find('"', rest.find('"') + 1) + 1 : 0;
      const std::size_t size = separator_ == ' '
                                   ? ends_[cells_.size()] - at
                                   : std::min(rest.find(separator_, quote), rest.size());
      cells_.push_back(rest.substr(0, size));
      at += size + 1;
    }
  }

  static std::string_view content(std::string_view cell) {
    cell = trimmed(cell);
    const bool in_quotes = cell.size() > 1 && cell.starts_with('"') && cell.ends_with('"');
    return in_quotes ? trimmed(cell.substr(1, cell.size() - 2)) : cell;
  }

  void name_columns() {
    constexpr std::array<std::string_view, 8> kFree = {
        "JobName", "Constraints",  "SubmitLine",    "WorkDir",
        "Comment", "AdminComment", "SystemComment", "Extra"};
    const auto& names = SacctFields::kNames;
    split(rows_.row());
    columns_.clear();
    free_text_columns_.clear();
    for (const std::string_view cell : cells_) {
      const auto same = [&](std::string_view name) { return same_word(name, content(cell)); };
      if (free_text_columns_.size() < kFree.size() && std::any_of(kFree.begin(), kFree.end(), same))
        free_text_columns_.push_back(columns_.size());
      columns_.push_back(static_cast<SacctFields::Column>(
          std::find_if(names.begin(), names.end(), same) - names.begin()));
    }
  }

  [[nodiscard]] SacctFields fields(const Surplus& surplus) const {
    SacctFields row_fields{.dates = dates_};
    for (std::size_t i = 0, cell = 0; i < columns_.size() && cell < cells_.size(); ++i, ++cell) {
      const char* const begin = cells_[cell].data();
      if (surplus.contains(i)) cell += surplus.at(i);
      if (columns_[i] == Count) continue;
      row_fields.texts[columns_[i]] = content({begin, cells_[cell].data() + cells_[cell].size()});
    }
    for (const auto column : {JobId, JobIdRaw, ElapsedRaw, TimelimitRaw, AllocCpus, NCpus, ReqCpus,
                              AllocNodes, NNodes}) {
      std::string_view& text = row_fields.texts[column];
      if (!text.ends_with(".0") || (column <= JobIdRaw && !decimal_ids_)) continue;
      if (read_number(text.substr(0, text.size() - 2))) text.remove_suffix(2);
    }
    return row_fields;
  }

  // Tries all ways to distribute `left` extra cells among the free-text columns
  // `free_text_columns_[text]` and later. Adds each distinct valid row to `found`.
  void find_readings(std::size_t text, std::size_t left, Readings& found) const {
    if (--found.steps_left < 0) return;
    if (left == 0) {
      auto row = sacct_row(fields(found.surplus));
      if (row && (found.rows.empty() || found.rows.back() != *row))
        found.rows.push_back(*std::move(row));
    }
    if (left == 0 || text == free_text_columns_.size()) return;
    const std::size_t first = free_text_columns_[text] + (cells_.size() - columns_.size() - left);
    for (std::size_t more = 0; more <= left && found.steps_left >= 0; ++more) {
      // Assume that a free text contains the separator only inside, and not at its start or end.
      if (more > 0 && (cells_[first].empty() || cells_[first + more].empty())) continue;
      found.surplus[free_text_columns_[text]] = more;
      find_readings(text + 1, left - more, found);
    }
    found.surplus.erase(free_text_columns_[text]);
  }

  // Parses a row that has a different number of cells than there are columns. Extra cells occur
  // because sacct does not escape the separator in free texts. The row is accepted only if it has
  // exactly one valid reading.
  [[nodiscard]] Result<SacctRow> row_of_other_width() const {
    Readings found;
    if (columns_.size() < cells_.size() && cells_.size() <= columns_.size() + kSurplusMax) {
      find_readings(0, cells_.size() - columns_.size(), found);
    }
    if (found.rows.size() == 1 && found.steps_left >= 0) return std::move(found.rows.front());
    return refuse("the row has " + std::to_string(cells_.size()) + " fields; expected " +
                  std::to_string(columns_.size()));
  }

  [[nodiscard]] Result<SacctRow> row_of_cells() const {
    return cells_.size() == columns_.size() ? sacct_row(fields({})) : row_of_other_width();
  }

  // Returns true if the current line has a job id. Every real row has an id, even if the row is
  // truncated, but a line of a script in SubmitLine does not.
  [[nodiscard]] bool has_id() const {
    const std::string_view id = fields({}).id();
    return cells_.size() > 1 && id.find_first_of("0123456789") == 0 &&
           id.find(' ') == std::string_view::npos;
  }

  // Tries to complete the current row by appending the following lines. sacct does not escape line
  // breaks in free texts, such as the SubmitLine of `sbatch --wrap`. Returns true if the joined row
  // can be parsed. Otherwise returns false and does not consume the lines.
  bool join_lines() {
    constexpr std::size_t kLinesMax = 1000;
    if (separator_ == ' ' || free_text_columns_.empty() ||
        cells_.size() <= free_text_columns_.front())
      return false;
    const Rows first = rows_;
    std::size_t cells = cells_.size();
    for (std::size_t lines = 1; lines < kLinesMax && cells <= columns_.size() + kSurplusMax &&
                                rows_.next().value_or(false);
         ++lines) {
      const std::string_view line = rows_.row();
      split(line);
      if (cells_.size() >= columns_.size() && has_id()) break;
      cells += cells_.size() - 1;
      if (cells_.size() == 1 || cells < columns_.size()) continue;
      split({first.row().data(), line.data() + line.size()});
      if (fields({}).is_step() || row_of_cells()) return true;
    }
    rows_ = first;
    return false;
  }

  // Returns true if the current line is only a part of a multi-line free text in the first or last
  // column. Such a line can be skipped, because a single other line has all the other columns.
  [[nodiscard]] bool is_line_of_outer_text() const {
    if (free_text_columns_.empty() || cells_.size() >= columns_.size()) return false;
    const bool first = free_text_columns_.front() == 0 && columns_.front() == Count;
    const bool last = free_text_columns_.back() + 1 == columns_.size() && columns_.back() == Count;
    return (first || last) && !has_id();
  }

  Result<void> add_row() {
    split(rows_.row());
    if (is_line_of_outer_text()) return {};
    while (cells_.size() > columns_.size() && trimmed(cells_.back()).empty() && separator_ != '|') {
      cells_.pop_back();
    }
    const SacctFields plain = fields({});
    if (plain.is_step()) {
      if (cells_.size() < columns_.size()) join_lines();
      return {};
    }
    for (const auto column : {JobId, Partition, Constraints, Reservation, AllocTres, ReqTres}) {
      const std::string_view text = plain.texts[column];
      if (separator_ != ' ' || !text.ends_with('+')) continue;
      const std::string name(SacctFields::kNames[column]);
      return rows_.refuse_field(text, name + " is cut off at " + quote_input(text) +
                                          "; expected `sacct -P`, or a width as in " + name +
                                          "%100");
    }
    auto row = cells_.size() == columns_.size() ? sacct_row(plain) : row_of_other_width();
    if (!row && join_lines()) row = row_of_cells();
    if (row) {
      if (row->id.find('.') == std::string::npos) result_.rows.push_back(*std::move(row));
    } else if (result_.unreadable++ == 0) {
      result_.first_error = rows_.refuse_row(row.error().message).error().message;
    }
    return {};
  }

  Rows rows_;
  char separator_ = '|';  // The column separator. A space means that the columns have fixed widths.
  // The position at which each column ends, if the columns have fixed widths.
  std::vector<std::size_t> ends_;
  // The meaning of each column of the table. The value Count marks a column that is ignored.
  std::vector<SacctFields::Column> columns_;
  // The indices of the free-text columns, whose values can contain the separator.
  std::vector<std::size_t> free_text_columns_;
  std::vector<std::string_view> cells_;
  SacctRows result_;
  bool decimal_ids_ = true;
  DateOrder dates_ = DateOrder::Unknown;
};

}  // namespace

bool is_sacct_table(std::string_view bytes) { return SacctTable(bytes, "").find_headings(); }

Result<SacctRows> read_sacct_table(std::string_view bytes, std::string_view file) {
  SacctTable table(bytes, file);
  if (table.find_headings()) return table.read();
  return refuse(std::string(file) +
                ":1: there are no headings such as JobID and Submit; expected the output of sacct, "
                "without --noheader");
}

}  // namespace meseta
