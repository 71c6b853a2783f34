// This file reads the JSON output of sacct. It converts each job into the fields of a table row,
// which sacct_row() then parses.
#include <algorithm>
#include <bit>
#include <charconv>

#include "model/traces/sacct_row.hpp"
#include "model/traces/trace_json.hpp"

namespace meseta {

namespace {

// Returns the text of a value. Since Slurm 23.02, many numbers are wrapped in objects, and states
// are lists, of which the first item is returned. Returns an empty string for an unset or infinite
// number.
std::string_view sacct_scalar(const JsonPart& value) {
  if (value.kind == JsonPart::Kind::Array) return value.items.empty() ? "" : value.items[0].text;
  if (value.kind != JsonPart::Kind::Object) return value.text;
  return value["set"].text == "false" || value["infinite"].text == "true" ? ""
                                                                          : value["number"].text;
}

// Returns the text of a value, or "None" if it is unknown. Slurm also writes an unknown value as 0,
// 4294967294 or 4294967295.
std::string_view sacct_text_or_none(const JsonPart& value) {
  const std::string_view text = sacct_scalar(value);
  return text.empty() || text == "0" || text == "4294967294" || text == "4294967295" ? "None"
                                                                                     : text;
}

std::string sacct_tres_text(const JsonPart& list) {
  std::string text;
  for (const JsonPart& one : list.items) {
    text += one["type"].text;
    if (!one["name"].text.empty()) text.append("/") += one["name"].text;
    text.append("=").append(sacct_scalar(one["count"])) += ',';
  }
  return text;
}

std::string sacct_id_text(const JsonPart& job) {
  const JsonPart& array = job["array"];
  const std::string first(sacct_text_or_none(array["job_id"]));
  const std::string own(sacct_scalar(array["task_id"]));
  std::string waiting(array["task"].text);
  if (waiting.starts_with("0x")) {
    int count = 0;
    for (const char& digit : waiting) {
      unsigned bits = 0;
      std::from_chars(&digit, &digit + 1, bits, 16);
      count += std::popcount(bits);
    }
    waiting = count == 0 ? "" : "1-" + std::to_string(count);
  }
  if (first != "None" && !waiting.empty()) return first + "_[" + waiting + "]";
  if (first != "None" && !own.empty()) return first + "_" + own;
  const std::string whole(sacct_text_or_none(job["het"]["job_id"]));
  if (whole != "None") return whole + "+" + std::string(sacct_scalar(job["het"]["job_offset"]));
  return std::string(job["job_id"].text);
}

Result<SacctRow> sacct_row_of(const JsonPart& job) {
  using enum SacctFields::Column;
  const std::string id = sacct_id_text(job);
  const std::string allocated = sacct_tres_text(job["tres"]["allocated"]);
  const std::string requested = sacct_tres_text(job["tres"]["requested"]);
  const JsonPart& time = job["time"];
  SacctFields fields;
  auto& to = fields.texts;
  to[JobId] = id;
  to[Cluster] = job["cluster"].text;
  to[User] = job["user"].text;
  to[Account] = job["account"].text;
  to[Partition] = job["partition"].text;
  to[QosName] = job["qos"].text;
  to[Constraints] = job["constraints"].text;
  to[Reservation] = sacct_text_or_none(job["reservation"]["name"]);
  to[State] = sacct_scalar(job["state"]["current"]);
  to[Submit] = sacct_text_or_none(time["submission"]);
  to[Eligible] = sacct_text_or_none(time["eligible"]);
  to[Start] = sacct_text_or_none(time["start"]);
  to[End] = sacct_text_or_none(time["end"]);
  to[ElapsedRaw] = sacct_scalar(time["elapsed"]);
  to[TimelimitRaw] = sacct_text_or_none(time["limit"]);
  to[AllocTres] = allocated;
  to[ReqTres] = requested;
  return sacct_row(fields);
}

}  // namespace

Result<SacctRows> read_sacct_json(std::string_view bytes, std::string_view file) {
  SacctRows parsed;
  TraceJson json(bytes, file);
  const auto add = [&](const std::string& /*key*/, std::string_view text) {
    auto row = sacct_row_of(json.record(text));
    row ? parsed.rows.push_back(*std::move(row)) : json.refuse_record(row.error().message);
  };
  bytes.remove_prefix(std::min(bytes.find_first_of("[{"), bytes.size()));
  if (bytes.starts_with('[')) {
    json.each_in(bytes, '[', "the file", add);
  } else {
    json.each_in(bytes, '{', "the file", [&](const std::string& key, std::string_view text) {
      if (key == "jobs") json.each_in(text, '[', "jobs", add);
    });
  }
  if (json.error()) return std::unexpected(*json.error());
  return parsed;
}

}  // namespace meseta
