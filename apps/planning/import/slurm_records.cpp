// This file has the part of SlurmCluster that reads the output of `scontrol show node`,
// `partition`, `reservation` and `config`, with or without --oneliner. One input file can contain
// all of these, followed by tables from `sacctmgr` and `sshare`. Whatever this output lacks is
// taken from slurm.conf.
#include <algorithm>
#include <utility>

#include "engine/resources/text_cursor.hpp"
#include "model/traces/saved_time.hpp"
#include "model/traces/table.hpp"
#include "planning/import/slurm_cluster.hpp"
#include "text/utc_time.hpp"

namespace meseta::planning {

namespace {

class SlurmRecord {
 public:
  SlurmRecord(std::string_view kind, std::size_t line, ClusterSnapshot& snapshot)
      : kind_(kind), line_(line), snapshot_(snapshot) {}

  // Adds the KEY=VALUE words of a row. If a key repeats, the first value wins, because free text
  // such as a node's reason comes last and can contain anything.
  void add(std::string_view row) {
    while (!row.empty()) {
      const std::string_view word = row.substr(0, row.find_first_of(" \t"));
      const std::size_t equals = word.find('=');
      if (equals != std::string_view::npos)
        fields_.emplace(word.substr(0, equals), word.substr(equals + 1));
      row.remove_prefix(std::min(word.size() + 1, row.size()));
    }
  }

  [[nodiscard]] std::string_view kind() const { return kind_; }
  [[nodiscard]] bool has(std::string_view key) const { return fields_.contains(key); }
  // Returns the value of `key`, or an empty string if it is missing.
  [[nodiscard]] std::string text(std::string_view key) const {
    const std::string_view found = has(key) ? fields_.at(key) : "";
    return std::string(found == "(null)" || found == "N/A" ? "" : found);
  }

  [[nodiscard]] SlurmListing listing() const {
    SlurmListing result(std::string(kind_) + " " + quote_input(text(kind_)), snapshot_);
    for (const auto& [key, found] : fields_) result.set(key, found);
    return result;
  }

  void require(std::string_view key) const {
    if (!has(key))
      fail("there is no " + std::string(key) + "; expected the whole output of scontrol");
  }
  template <class T>
  std::optional<T> value(std::string_view key, std::optional<T> (*read)(std::string_view),
                         const char* expected = "an integer") const {
    if (text(key).empty()) return std::nullopt;
    std::optional<T> found = read(text(key));
    if (!found) fail(std::string(key) + " is " + quote_input(text(key)) + "; expected " + expected);
    return found;
  }
  [[nodiscard]] std::vector<std::string> hosts(std::string_view key) const {
    require(key);
    return value(key, slurm_hosts, "hosts such as n[01-04,07]")
        .value_or(std::vector<std::string>());
  }

 private:
  void fail(const std::string& message) const {
    snapshot_.fail("line " + std::to_string(line_) + ": " + quote_input(text(kind_)) + ": " +
                   message);
  }

  std::string_view kind_;  // The record's first key, such as `NodeName`.
  std::size_t line_;
  ClusterSnapshot& snapshot_;
  std::map<std::string_view, std::string_view> fields_;
};

SlurmNodes nodes_of_record(const SlurmRecord& record) {
  record.require("CPUTot");
  record.require("RealMemory");
  const std::int64_t mem = record.value("RealMemory", slurm_memory).value_or(0);
  std::string devices = record.text("GresUsed");
  if (devices.empty() && record.text("CfgTRES").find("gres/") != std::string::npos)
    devices = record.text("AllocTRES");
  return {
      .names = record.hosts("NodeName"),
      .state = record.text("State"),
      .cpus = record.value(record.has("CPUEfctv") ? "CPUEfctv" : "CPUTot", slurm_count).value_or(0),
      .mem_milli = mem - std::min(mem, record.value("MemSpecLimit", slurm_memory).value_or(0)),
      .gres = record.text("Gres"),
      .partitions = slurm_items(record.text("Partitions")),
      .features = slurm_items(record.text("AvailableFeatures")),
      .used_cpus = record.value("CPUAlloc", slurm_count),
      .used_mem_milli = record.value("AllocMem", slurm_memory),
      .used_gres = devices,
      .threads = record.value("ThreadsPerCore", slurm_count).value_or(1),
      .instance_type = record.text("InstanceType")};
}

SlurmNodes nodes_of_conf(const SlurmConf& conf, const SlurmListing& line) {
  constexpr std::int64_t kPartsMax = 10'000;
  const auto parts = [&](std::string_view key) { return line.number(key, kPartsMax).value_or(1); };
  const bool has_boards = line.has("SocketsPerBoard");
  const std::int64_t boards = has_boards ? parts("Boards") : 1;
  const std::int64_t sockets = boards * parts(has_boards ? "SocketsPerBoard" : "Sockets");
  const std::int64_t threads = parts("ThreadsPerCore");
  const std::int64_t cpus =
      line.number("CPUs", 1'000'000).value_or(sockets * parts("CoresPerSocket") * threads);
  if (cpus > 1'000'000) line.fail("CPUs", "at most 1000000 in all sockets");
  if (!line.has("RealMemory"))
    line.fail("RealMemory",
              "the memory in MiB; alternatively, add the output of `scontrol show node`");
  const std::int64_t mem = line.number("RealMemory", 1'000'000'000).value_or(0);
  const bool unknown = line.lists("State", "UNKNOWN") || line.lists("State", "CLOUD");
  std::int64_t set_aside = line.count("CoreSpecCount", 0) * threads;
  if (line.has("CpuSpecList")) {
    const auto listed = slurm_hosts("cpu[" + line.text("CpuSpecList") + "]");
    if (!listed) line.fail("CpuSpecList", "CPU numbers such as 0-3,8");
    set_aside = listed ? std::ssize(*listed) : 0;
  }
  return {.names = conf.hosts(line, "NodeName"),
          .state = unknown ? "" : line.text("State"),
          .cpus = std::clamp<std::int64_t>(cpus - set_aside, 0, 1'000'000),
          .mem_milli = (mem - std::min(mem, line.number("MemSpecLimit").value_or(0))) * 1000,
          .gres = line.text("Gres"),
          .features = slurm_items(line.text("Features")),
          .threads = threads};
}

// Fills `to` from a partition's settings. A setting that `listing` lacks takes Slurm's default.
void describe_partition(const SlurmListing& listing, const std::vector<std::string>& nodes,
                        SlurmPartition& to) {
  static constexpr std::pair<std::string_view, std::string_view> kWithoutLimits[] = {
      {"AllowGroups", "ALL"},
      {"AllowAccounts", "ALL"},
      {"AllowQos", "ALL"},
      {"DenyAccounts", ""},
      {"DenyQos", ""},
      {"QoS", ""},
      {"RootOnly", "NO"},
      {"ReqResv", "NO"},
      {"ExclusiveUser", "NO"},
      {"MaxNodes", "UNLIMITED"},
      {"SelectTypeParameters", "NONE"},
      {"MaxCPUsPerNode", "UNLIMITED"},
      {"MaxCPUsPerSocket", "UNLIMITED"},
      {"MaxMemPerNode", "UNLIMITED"},
      {"MaxMemPerCPU", "UNLIMITED"}};
  const auto differs = [&](std::string_view key, std::string_view usual) {
    return !listing.text(key).empty() && !same_word(listing.text(key), usual);
  };
  to.nodes.insert(nodes.begin(), nodes.end());
  to.described = true;
  to.has_time_limit = differs("MaxTime", "UNLIMITED");
  to.limited = differs("MinNodes", "0") && differs("MinNodes", "1");
  to.up = !differs("State", "UP");
  to.exclusive = listing.lists("OverSubscribe", "EXCLUSIVE");
  to.oversubscribes =
      (!to.exclusive && differs("OverSubscribe", "NO")) || differs("PreemptMode", "OFF");
  for (const auto& [key, usual] : kWithoutLimits) to.limited = to.limited || differs(key, usual);
}

}  // namespace

bool SlurmCluster::read_records(std::string_view text) {
  std::optional<SlurmRecord> record;
  const auto close = [&] {
    if (!record) return;
    record->require("State");
    const std::string name = record->text(record->kind());
    if (record->kind() == "NodeName") return add(nodes_of_record(*record));
    if (record->kind() == "PartitionName") {
      listings_.partitions.insert_or_assign(name, record->listing());
      return describe_partition(record->listing(), record->hosts("Nodes"), partitions_[name]);
    }
    listings_.present_reservations.push_back(record->listing());
    has_reservation_list_ = true;
    const std::string flags = record->text("Flags");
    reservations_[name] = {.nodes = record->hosts("Nodes"),
                           .active = record->text("State") == "ACTIVE",
                           .partial = record->has("CoreIDs"),
                           .flexible = flags.find("FLEX") != std::string::npos ||
                                       flags.find("ANY_NODES") != std::string::npos};
  };
  bool has_other_rows = false;
  for (meseta::Rows rows(text, ""); !into_.error && rows.next().value_or(false);) {
    const std::string_view row = trimmed(rows.row());
    const std::string_view key = row.substr(0, row.find('='));
    if (row == "No reservations in the system") has_reservation_list_ = has_other_rows = true;
    if (key.ends_with(' ')) {
      config_.set(key, row.substr(key.size() + 1));
      has_other_rows = has_other_rows || key.starts_with("AccountingStorage") ||
                       key.starts_with("SelectType") || key.starts_with("Priority");
    } else if (row.starts_with("Configuration data as of ")) {
      listed_at_ = saved_time(row.substr(row.rfind(' ') + 1), DateOrder::Unknown).value_or(0);
      if (listed_at_ > 0) into_.date = utc_text(listed_at_ * 1'000'000'000).substr(0, 10);
    } else if (key == row && is_slurm_listing_heading(row)) {
      listings_.read(rows, into_);
      has_other_rows = true;
      break;
    }
    if (key == "JobId" || key.starts_with("JOBID")) {
      into_.fail("line " + std::to_string(rows.number()) +
                 ": this line starts a list of jobs; expected squeue output in a separate file");
      return true;
    }
    // A `NodeName` row with `CoreIDs` starts no new record. It lists the cores that a reservation
    // has on that node.
    if (key == "PartitionName" || key == "ReservationName" ||
        (key == "NodeName" && row.find(" CoreIDs=") == std::string_view::npos)) {
      close();
      record.emplace(key, rows.number(), into_);
    }
    if (record) record->add(row);
  }
  close();
  return record || has_other_rows;
}

void SlurmCluster::apply_conf() {
  if (conf_.has_settings() && !config_.has("PriorityType")) config_ = conf_.settings();
  if (nodes_.empty()) {
    for (const SlurmListing& line : conf_.nodes()) {
      // Skip future nodes. They do not exist yet, and Slurm's commands do not list them either.
      if (!line.lists("State", "FUTURE")) add(nodes_of_conf(conf_, line));
    }
  }
  for (const SlurmListing& line : conf_.partitions()) {
    const std::string name = line.text("PartitionName");
    if (listings_.partitions.try_emplace(name, line).second)
      describe_partition(line, conf_.hosts(line, "Nodes"), partitions_[name]);
  }
}

}  // namespace meseta::planning
