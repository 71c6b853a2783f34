#include "planning/import/slurm_listing.hpp"

#include <algorithm>
#include <cctype>

#include "engine/base/check.hpp"
#include "model/traces/saved_time.hpp"
#include "model/traces/slurm_words.hpp"
#include "model/traces/table.hpp"

namespace meseta::planning {

namespace {

std::string listing_key(std::string_view name) {
  std::string key;
  for (const char c : name) {
    const auto byte = static_cast<unsigned char>(c);
    if (std::isalnum(byte) != 0) key += static_cast<char>(std::tolower(byte));
  }
  return key == "parname" ? "parentname" : key;
}

// Splits a row into cells. Quotes are supported because a spreadsheet writes them, although Slurm
// does not.
std::vector<std::string> listing_cells(std::string_view row, char separator) {
  std::vector<std::string> cells(1);
  bool in_quotes = false;
  for (const char c : row) {
    if (c == '"') {
      in_quotes = !in_quotes;
    } else if (c == separator && !in_quotes) {
      cells.emplace_back();
    } else {
      cells.back() += c;
    }
  }
  return cells;
}

struct ListingHeadings {
  SlurmListings::Table SlurmListings::*table = nullptr;
  const char* command = "";
  char separator = '|';
  std::vector<std::string> keys;
};

std::optional<ListingHeadings> listing_headings(std::string_view row) {
  const std::size_t first = row.find_first_of("|\t;,");
  const char separator = first == std::string_view::npos ? ' ' : row[first];
  std::vector<std::string> keys = listing_cells(row, separator);
  for (std::string& key : keys) key = listing_key(key);
  const auto has = [&](const char* key) {
    return std::find(keys.begin(), keys.end(), key) != keys.end();
  };
  if (has("jobid") || has("sacctmgr") || has("sshare") || row.find('=') != std::string_view::npos)
    return std::nullopt;
  if (has("account") && has("rawusage"))
    return {{&SlurmListings::shares, "sshare", separator, keys}};
  if (has("account") && has("share"))
    return {{&SlurmListings::associations, "sacctmgr show associations", separator, keys}};
  if (has("name") && has("priority"))
    return {{&SlurmListings::qos, "sacctmgr show qos", separator, keys}};
  if (has("name") && has("timestart"))
    return {{&SlurmListings::reservations, "sacctmgr show reservations", separator, keys}};
  return std::nullopt;
}

}  // namespace

void SlurmListing::set(std::string_view name, std::string_view value) {
  value = trimmed(value);
  values_[listing_key(name)] = value == "(null)" || value == "N/A" ? "" : value;
}

void SlurmListing::add(const SlurmListing& other) {
  for (const auto& [key, value] : other.values_) values_[key] = value;
}

bool SlurmListing::has(std::string_view name) const { return values_.contains(listing_key(name)); }

std::string SlurmListing::text(std::string_view name) const {
  const auto found = values_.find(listing_key(name));
  return found == values_.end() ? "" : found->second;
}

void SlurmListing::fail(std::string_view name, const std::string& expected) const {
  snapshot_->fail(place_ + ": " + std::string(name) + " is " +
                  (has(name) ? quote_input(text(name)) : "missing") + "; expected " + expected);
}

std::optional<std::int64_t> SlurmListing::number(std::string_view name, std::int64_t most) const {
  const std::string digits = text(name);
  if (digits.empty()) return std::nullopt;
  meseta::Rows row(digits, "");
  if (row.next().value_or(false)) {
    if (const auto found = row.integer(row.row(), name, 0, most)) return *found;
  }
  fail(name, "an integer from 0 to " + std::to_string(most));
  return std::nullopt;
}

std::uint32_t SlurmListing::count(std::string_view name, std::uint32_t otherwise) const {
  return static_cast<std::uint32_t>(number(name).value_or(otherwise));
}

std::optional<Duration> SlurmListing::span(std::string_view name) const {
  if (text(name).empty()) return std::nullopt;
  if (const auto found = slurm_seconds(text(name)))
    return seconds(std::min(*found, kTraceSecondsMax));
  fail(name, "a time such as 7-00:00:00");
  return std::nullopt;
}

std::int64_t SlurmListing::timestamp(std::string_view name) const {
  const auto found = saved_time(text(name), date_order_of(text(name)));
  if (!found) fail(name, "a time such as 2030-01-31T22:00:00");
  return found.value_or(0);
}

bool SlurmListing::lists(std::string_view name, std::string_view item) const {
  return std::ranges::any_of(slurm_items(text(name)),
                             [&](const auto& one) { return same_word(one, item); });
}

void SlurmListings::read(meseta::Rows rows, ClusterSnapshot& snapshot) {
  ListingHeadings headings;
  std::vector<SlurmListing>* table = nullptr;
  for (bool more = true; more && !snapshot.error; more = rows.next().value_or(false)) {
    const std::string line = "line " + std::to_string(rows.number());
    if (rows.row().find_first_not_of(" \t|;,-`") == std::string_view::npos) continue;
    if (auto found = listing_headings(rows.row())) {
      headings = *std::move(found);
      Table& known = this->*headings.table;
      table = known ? &*known : &known.emplace();
      if (headings.separator != ' ') continue;
      snapshot.fail(line + ": fixed-width columns cut off values; expected `" + headings.command +
                    "` with -P");
    }
    CHECK(table != nullptr);
    const std::vector<std::string> cells = listing_cells(rows.row(), headings.separator);
    // Slurm's names are in lower case, so only a capitalized word such as `Total` marks a row of
    // sums.
    if (is_total_word(cells[0]) && cells[0][0] >= 'A' && cells[0][0] <= 'Z') {
      snapshot.add_remark("left out rows of totals", cells[0]);
      continue;
    }
    if (cells.size() != headings.keys.size()) {
      snapshot.fail(line + ": the row has " + std::to_string(cells.size()) + " fields; expected " +
                    std::to_string(headings.keys.size()) + ", one for each heading");
      break;
    }
    SlurmListing& row = table->emplace_back(headings.command + (", " + line), snapshot);
    for (std::size_t i = 0; i < cells.size(); ++i) {
      row.set(headings.keys[i], cells[i]);
      if (headings.keys[i] == "account") row.indent = cells[i].find_first_not_of(' ');
    }
  }
}

bool is_slurm_listing_heading(std::string_view row) { return listing_headings(row).has_value(); }

}  // namespace meseta::planning
