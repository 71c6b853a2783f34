// TraceFormat is a row in the table of formats: which fields of a trace it uses, and how its files
// become nodes and jobs.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "api/meseta/scenario.pb.h"
#include "model/reader/builders.hpp"
#include "model/traces/recording.hpp"
#include "text/file.hpp"

namespace meseta {

// A trace of the scenario, whose files are being read.
struct TraceSource {
  const scenario::Trace& from;
  FileReader& files;
  const Building& building;

  // `dir` is relative to the scenario file. If it comes from --set, it is relative to the current
  // folder.
  [[nodiscard]] std::string path_of(const std::string& file) const;
};

struct TraceFormat {
  scenario::Trace::Format id;
  std::string name;
  std::string files;                     // The fields that name its files, for errors.
  std::vector<std::string_view> fields;  // All that only some formats have.
  bool parallel = false;                 // The tasks of a job start together.
  // Both are empty if the trace has no such file, and after an error.
  std::vector<TraceNode> (*nodes)(const TraceSource&) = nullptr;  // Null: the format has none.
  Recording (*jobs)(const TraceSource&) = nullptr;
  const char* priorities = nullptr;  // Where its files have them, for errors. Null: they have none.
};

[[nodiscard]] const std::vector<TraceFormat>& trace_formats();
[[nodiscard]] const TraceFormat& format_of(const scenario::Trace& trace);

}  // namespace meseta
