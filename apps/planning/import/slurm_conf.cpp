#include "planning/import/slurm_conf.hpp"

#include <algorithm>
#include <cctype>
#include <optional>
#include <utility>

#include "engine/resources/text_cursor.hpp"
#include "model/traces/slurm_words.hpp"
#include "model/traces/table.hpp"

namespace meseta::planning {

namespace {

using ConfPairs = std::vector<std::pair<std::string_view, std::string_view>>;

bool is_conf_word(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::ranges::any_of(words, [&](std::string_view one) { return same_word(word, one); });
}

std::string_view without_conf_comment(std::string_view row) {
  for (std::size_t at = row.find('#'); at != std::string_view::npos; at = row.find('#', at + 1)) {
    if (at == 0 || row[at - 1] != '\\') return trimmed(row.substr(0, at));
  }
  return trimmed(row);
}

// Splits a line into KEY=VALUE pairs. Returns nullopt if the line has a word without `=`, or an
// unclosed quote.
std::optional<ConfPairs> conf_pairs(std::string_view line) {
  ConfPairs pairs;
  while (!line.empty()) {
    const std::size_t equals = line.find('=');
    const std::string_view key = trimmed(line.substr(0, equals));
    const auto is_letter = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_'; };
    if (equals == std::string_view::npos || key.empty() || !std::ranges::all_of(key, is_letter))
      return std::nullopt;
    line = trimmed(line.substr(equals + 1));
    const std::size_t quotes = line.starts_with('"') ? 1 : 0;
    const std::size_t end = line.find_first_of(quotes > 0 ? "\"" : " \t", quotes);
    if (quotes > 0 && end == std::string_view::npos) return std::nullopt;
    pairs.emplace_back(key, line.substr(0, end).substr(quotes));
    line = end == std::string_view::npos ? "" : trimmed(line.substr(end + 1));
  }
  return pairs;
}

// Returns true if the text is slurm.conf rather than output of `scontrol`. `scontrol` prints spaces
// around the `=` of a setting, and has totals that slurm.conf lacks.
bool is_slurm_conf(std::string_view text) {
  if (text.find("CPUTot=") != std::string_view::npos ||
      text.find("TotalNodes=") != std::string_view::npos) {
    return false;
  }
  for (meseta::Rows rows(text, ""); rows.next().value_or(false);) {
    const std::string_view row = without_conf_comment(rows.row());
    const std::size_t equals = row.find('=');
    if (equals == std::string_view::npos) continue;
    const std::string_view key = row.substr(0, equals);
    if (is_conf_word(key, {"ClusterName", "SlurmctldHost", "ControlMachine", "SchedulerType",
                           "SchedulerParameters", "SelectType", "PriorityType"})) {
      return true;
    }
    // An included file may contain nothing but nodes or partitions.
    if (!is_conf_word(key, {"NodeName", "PartitionName"})) continue;
    for (const auto& [name, value] : conf_pairs(row).value_or(ConfPairs())) {
      if (is_conf_word(name, {"CPUs", "Procs", "Sockets", "SocketsPerBoard", "Default"}))
        return true;
    }
  }
  return false;
}

// Parses a time in the form `M`, `M:S`, `H:M:S`, `D-H`, `D-H:M` or `D-H:M:S`, and returns it in
// seconds.
std::optional<std::int64_t> conf_seconds(std::string text) {
  const auto colons = std::ranges::count(text, ':');
  const bool has_days = text.find('-') != std::string::npos;
  if (colons == 0) text += ":0";
  if (has_days && colons < 2) text += ":0";
  return slurm_seconds(text);
}

std::string conf_upper(std::string text) {
  for (char& c : text) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
  return text;
}

// Stores a value from slurm.conf in `to`, converted to the form that `scontrol` prints.
void set_conf_value(SlurmListing& to, std::string_view key, std::string_view value) {
  to.set(key, same_word(value, "INFINITE") ? "UNLIMITED" : value);
  if (is_conf_word(key, {"PriorityMaxAge", "PriorityDecayHalfLife", "PriorityCalcPeriod"})) {
    const auto seconds = conf_seconds(std::string(value));
    if (!seconds) return to.fail(key, "minutes, or a time such as 7-0 or 12:00:00");
    // Slurm rounds these times up to whole minutes.
    to.set(key, std::to_string((*seconds + 59) / 60) + ":00");
  } else if (is_conf_word(key, {"PriorityFlags", "SelectTypeParameters"})) {
    to.set(key, conf_upper(std::string(value)));
  } else if (same_word(key, "PriorityFavorSmall") && is_conf_word(value, {"true", "up", "1"})) {
    to.set(key, "yes");
  } else if (same_word(key, "AccountingStorageEnforce")) {
    if (to.lists(key, "safe") || to.lists(key, "all") || to.lists(key, "2")) to.set(key, "limits");
    if (value == "0") to.set(key, "none");
  } else if (same_word(key, "Priority")) {
    to.set("PriorityTier", value);
    to.set("PriorityJobFactor", value);
  }
  for (const auto& [older, present] :
       {std::pair{"Shared", "OverSubscribe"}, {"Procs", "CPUs"}, {"Feature", "Features"}}) {
    if (same_word(key, older)) to.set(present, value);
  }
}

}  // namespace

bool SlurmConf::read(std::string_view text) {
  if (!is_slurm_conf(text)) return false;
  std::string line;
  std::size_t first = 0;
  for (meseta::Rows rows(text, ""); !into_.error && rows.next().value_or(false);) {
    if (line.empty()) first = rows.number();
    line += without_conf_comment(rows.row());
    if (!line.ends_with('\\')) {
      read_line(std::exchange(line, ""), first);
    } else {
      line.pop_back();
    }
  }
  read_line(trimmed(line), first);
  return true;
}

void SlurmConf::read_line(std::string_view line, std::size_t number) {
  const std::string_view word = line.substr(0, line.find_first_of(" \t="));
  if (line.empty()) return;
  if (same_word(word, "Include")) {
    return into_.add_loss(
        "files that slurm.conf includes are read only if they are also given as sources",
        std::string(trimmed(line.substr(word.size()))), {Errs::Either});
  }
  const std::string place = "line " + std::to_string(number);
  const auto pairs = conf_pairs(line);
  if (!pairs) {
    // The message does not show the line, because the line can contain a password.
    return into_.fail(place +
                      " is not a slurm.conf setting; expected KEY=VALUE with quotes around a value "
                      "that contains spaces, or a comment after '#'");
  }
  const bool of_nodes = same_word(word, "NodeName");
  const bool of_partition = same_word(word, "PartitionName");
  SlurmListing listing("slurm.conf, " + place, into_);
  if (of_nodes || of_partition) listing.add(of_nodes ? node_defaults_ : partition_defaults_);
  for (const auto& [key, value] : *pairs) set_conf_value(listing, key, value);
  const std::string name = listing.text(word);
  if ((of_nodes || of_partition) && same_word(name, "DEFAULT")) {
    (of_nodes ? node_defaults_ : partition_defaults_) = listing;
  } else if (of_nodes || of_partition) {
    (of_nodes ? nodes_ : partitions_).push_back(listing);
  } else if (same_word(word, "NodeSet")) {
    node_sets_.insert_or_assign(name, listing);
  } else if (same_word(word, "DownNodes")) {
    into_.add_loss("left out DownNodes in slurm.conf", name, {Errs::Optimistic});
  } else {
    settings_.add(listing);
    has_settings_ = true;
  }
}

SlurmListing SlurmConf::settings() const {
  SlurmListing listing = settings_;
  if (!listing.has("AccountingStorageEnforce")) listing.set("AccountingStorageEnforce", "none");
  // Multifactor is the default since Slurm 23.11. Without weights, it orders jobs in the same way
  // as the older default.
  if (!listing.has("PriorityType")) listing.set("PriorityType", "priority/multifactor");
  return listing;
}

std::vector<std::string> SlurmConf::hosts(const SlurmListing& line, std::string_view key) const {
  const auto expanded = [](const SlurmListing& of, std::string_view list) {
    const auto found = slurm_hosts(of.text(list));
    if (!found) of.fail(list, "hosts such as n[01-04,07]");
    return found.value_or(std::vector<std::string>());
  };
  std::vector<std::string> all;
  const auto append = [&](const std::vector<std::string>& more) {
    all.insert(all.end(), more.begin(), more.end());
  };
  for (const std::string& name : expanded(line, key)) {
    const auto set = node_sets_.find(name);
    if (set == node_sets_.end()) {
      all.push_back(same_word(name, "ALL") ? "ALL" : name);
      continue;
    }
    append(expanded(set->second, "Nodes"));
    for (const SlurmListing& nodes : nodes_) {
      if (nodes.lists("Features", set->second.text("Feature"))) append(expanded(nodes, "NodeName"));
    }
  }
  return all;
}

}  // namespace meseta::planning
