// This file finds and parses the usage files that make up a UsageRecord.
#include <algorithm>
#include <filesystem>

#include "engine/base/try.hpp"
#include "model/traces/table.hpp"
#include "model/traces/trace_json.hpp"
#include "model/traces/usage_record.hpp"
#include "text/utc_time.hpp"

namespace meseta {

namespace {

class UsageLines {
 public:
  UsageLines(TraceJson& json, std::string_view name, std::vector<UsageFile>& files)
      : json_(json), name_(name), files_(files), known_(files.size()) {}

  // Adds one line of a usage file. Unknown line types and fields are ignored, so that a later
  // release can add new ones.
  void add(const JsonPart& line) {
    const std::string_view type = json_.text(line, "type");
    if (type == kUsageFormat) return begin(line);
    if (files_.size() == known_) return json_.refuse_member(line, "type", "meseta-usage");
    UsageFile& file = files_.back();
    if (type == "agent") file.agents.push_back(agent(line));
    if (type == "task") file.tasks.push_back(task(line));
    if (type == "agent_end") {
      file.agent_ends.push_back(
          {.agent = text(line, "agent"), .at = time(line, "at"), .position = file.agents.size()});
    } else if (type == "task_end") {
      file.task_ends.push_back({text(line, "framework"), text(line, "task"), text(line, "agent"),
                                time(line, "at"), fate(text(line, "state")), file.tasks.size()});
    } else if (type == "mark") {
      file.complete_marks.push_back(std::max(time(line, "at"), file.complete_marks.back()));
      file.waiting = count(line, "waiting");
    } else if (type == "gap" && line["from"].given()) {
      const Time from = time(line, "from");
      file.gaps.push_back(
          {from, std::max(time(line, "to"), from), count(line, "events"), text(line, "why")});
    }
  }

 private:
  void begin(const JsonPart& line) {
    if (count(line, "version") != kUsageVersion) {
      json_.refuse_member(line, "version", "1; other versions require a later release of Meseta");
    }
    files_.push_back({.name = std::string(name_),
                      .cluster = std::string(line["cluster"].text),
                      .complete_marks = {time(line, "at")}});
  }

  UsageAgent agent(const JsonPart& line) {
    UsageAgent entry{.id = text(line, "agent"),
                     .hostname = std::string(line["hostname"].text),
                     .domain = std::string(line["domain"].text),
                     .resources = amounts(line, "resources"),
                     .start = time(line, "start")};
    for (const JsonPart& role : line["reserved"].items) {
      entry.reserved.emplace(role.key, amounts(line["reserved"], role.key));
    }
    for (const JsonPart& one : line["attributes"].items)
      entry.attributes.emplace(one.key, one.text);
    return entry;
  }

  UsageTask task(const JsonPart& line) {
    UsageTask entry{.framework = text(line, "framework"),
                    .id = text(line, "task"),
                    .agent = text(line, "agent"),
                    .framework_name = std::string(line["framework_name"].text),
                    .role = text(line, "role"),
                    .principal = std::string(line["principal"].text),
                    .resources = amounts(line, "resources"),
                    .start = time(line, "start"),
                    .reported_by_agent = line["found"].text == "true",
                    .executor = line["executor"].text == "true"};
    if (line["wanted"].given()) entry.wanted_since = std::min(time(line, "wanted"), entry.start);
    if (line["priority"].given()) {
      entry.priority =
          static_cast<Priority>(json_.integer(line, "priority", kPriorityMin, kPriorityMax));
    }
    return entry;
  }

  static UsageTask::Fate fate(std::string_view state) {
    using enum UsageTask::Fate;
    if (state == "TASK_FINISHED") return Finished;
    if (state == "TASK_FAILED") return Failed;
    if (state == "TASK_GONE" || state == "TASK_LOST" || state == "TASK_DROPPED") return Gone;
    return state == "TASK_UNREACHABLE" ? Unreachable : Ended;
  }

  UsageAmounts amounts(const JsonPart& line, std::string_view key) {
    const JsonPart& all = line[key];
    if (all.kind != JsonPart::Kind::Object) json_.refuse_member(line, key, "an object of amounts");
    UsageAmounts parsed;
    for (const JsonPart& one : all.items) {
      const TraceNumber amount = json_.number(all, one.key, 0, INT64_MAX / 2000);
      parsed.emplace_back(one.key, amount.whole * 1000 + amount.billionths / 1'000'000);
    }
    return parsed;
  }

  std::string text(const JsonPart& line, std::string_view key) {
    return std::string(json_.text(line, key));
  }

  std::uint64_t count(const JsonPart& line, std::string_view key) {
    return static_cast<std::uint64_t>(json_.integer(line, key, 0, INT64_MAX));
  }

  Time time(const JsonPart& line, std::string_view key) {
    const TraceNumber number = json_.number(line, key, 0, UINT32_MAX);
    return Time{} + seconds(number.whole) + nanoseconds(number.billionths);
  }

  TraceJson& json_;
  std::string_view name_;
  std::vector<UsageFile>& files_;
  std::size_t known_;
};

}  // namespace

std::string usage_file_name(Time begin) {
  std::string stamp = utc_text(begin.ns);
  std::erase_if(stamp, [](char c) { return c == '-' || c == ':' || c == 'Z'; });
  const std::string micros = std::to_string(1'000'000 + begin.ns / 1000 % 1'000'000).substr(1);
  return "usage-" + stamp + "." + micros + "Z.jsonl";
}

bool is_usage_file_name(std::string_view name) {
  return name.starts_with("usage-") && name.ends_with("Z.jsonl");
}

Result<std::vector<std::string>> with_usage_files(std::vector<std::string> paths) {
  std::vector<std::string> files;
  for (std::string& path : paths) {
    std::error_code error;
    if (!std::filesystem::is_directory(path, error)) {
      files.push_back(std::move(path));
      continue;
    }
    const std::size_t before = files.size();
    for (std::filesystem::directory_iterator at(path, error), end; !error && at != end;
         at.increment(error)) {
      const std::filesystem::path& file = at->path();
      const auto name = file.extension() == ".gz" ? file.stem() : file.filename();
      // Skip empty files. A file is empty if a master has just created it, or crashed right after
      // creating it.
      std::error_code ignored;
      if (is_usage_file_name(name.string()) && at->file_size(ignored) > 0) files.push_back(file);
    }
    if (error) return refuse("cannot read '" + path + "': " + error.message());
    if (files.size() == before) {
      return refuse("'" + path +
                    "' is a folder without usage-*.jsonl files; expected a file, or the "
                    "--usage-dir of a master");
    }
  }
  return files;
}

bool is_usage_file(std::string_view bytes) {
  constexpr std::size_t kHeadBytesMax = 300;
  const std::string_view head = trimmed(bytes.substr(0, kHeadBytesMax));
  const std::string_view line = head.substr(0, head.find('}'));
  return line.find('"' + std::string(kUsageFormat) + '"') != std::string_view::npos &&
         line.find("\"type\"") != std::string_view::npos;
}

Result<void> read_usage_files(std::string_view bytes, std::string_view name,
                              std::vector<UsageFile>& to) {
  if (!is_usage_file(bytes)) {
    return refuse(std::string(name) +
                  ": unknown content; expected a file from a master's --usage-dir");
  }
  const std::size_t last = bytes.find_last_of("\r\n") + 1;
  if (last > 0 && bytes.substr(last).find_first_of(std::string_view("{\0", 2)) == 0) {
    TraceJson tail(bytes.substr(last), name);
    tail.each_record([](const JsonPart&) {});
    if (tail.error()) bytes = bytes.substr(0, last);
  }
  TraceJson json(bytes, name);
  UsageLines lines(json, name, to);
  json.each_record([&](const JsonPart& line) { lines.add(line); });
  if (json.error()) return std::unexpected(*json.error());
  return {};
}

}  // namespace meseta
