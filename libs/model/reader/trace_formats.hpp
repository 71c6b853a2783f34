// A TraceFormat describes one file format of traces: which fields of a scenario's trace entry the
// format uses, and how its files are converted to nodes and jobs.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "api/meseta/scenario.pb.h"
#include "model/reader/builders.hpp"
#include "model/traces/recording.hpp"
#include "text/file.hpp"

namespace meseta {

// A trace entry of a scenario, together with the context for reading its files.
struct TraceSource {
  const scenario::Trace& from;
  FileReader& files;
  const Building& building;

  // Returns the path of `file` in the trace's `dir`. `dir` is relative to the scenario file, or to
  // the current folder if it was set with --set.
  [[nodiscard]] std::string path_of(const std::string& file) const;
};

struct TraceFormat {
  scenario::Trace::Format id;
  std::string name;
  std::string files;  // The fields that specify the format's files, as a phrase for error messages.
  // The fields of a trace entry that this format accepts, apart from the fields that all formats
  // accept.
  std::vector<std::string_view> fields;
  bool parallel = false;  // True if the format has parallel jobs, whose tasks start together.
  // `nodes` and `jobs` read the nodes and the jobs of a trace. Each returns an empty result if the
  // trace has no such file, or after an error. `nodes` is null if the format has no file of nodes.
  std::vector<TraceNode> (*nodes)(const TraceSource&) = nullptr;
  Recording (*jobs)(const TraceSource&) = nullptr;
  // A phrase for error messages that says where the format's files store priorities. Null if the
  // format has no priorities.
  const char* priorities = nullptr;
};

[[nodiscard]] const std::vector<TraceFormat>& trace_formats();
[[nodiscard]] const TraceFormat& format_of(const scenario::Trace& trace);

}  // namespace meseta
