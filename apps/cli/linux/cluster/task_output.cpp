#include "cli/linux/cluster/task_output.hpp"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <thread>

#include "api/codec/ids.hpp"
#include "backends/linux/io/os/file_name.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/json_value.hpp"

namespace meseta::cli {

Result<HttpResponse> TaskOutput::ask(const std::string& file) const {
  auto answer = ask(framework_, file);
  if (!answer || answer->status != 404) return answer;
  // An agent of the previous release may know the framework by an id in the older format, so try
  // that id too.
  auto earlier = ask(api::earlier_framework_id(framework_), file);
  return earlier && earlier->status == 404 ? answer : earlier;
}

Result<HttpResponse> TaskOutput::ask(const std::string& framework, const std::string& file) const {
  const auto at = [&](const std::string& folder) {
    return agent_.ask({.method = "GET",
                       .path = "/files/read",
                       .query = "path=/frameworks/" + percent_encoded(framework) + "/executors/" +
                                percent_encoded(executor_) + "/runs/latest/" + folder + file});
  };
  if (!member_.empty()) {
    // The task id is encoded twice: once to form the name of its folder on the agent, and once for
    // the URL.
    auto own = at("tasks/" + percent_encoded(encoded_file_name(member_)) + "/");
    if (!own || own->status != 404) return own;
  }
  return at("");
}

Result<TaskOutput::Part> TaskOutput::read(File file, const std::string& range) const {
  const auto part = ask((file == File::Stdout ? "stdout&" : "stderr&") + range);
  status_ = part ? part->status : 0;
  TRY(part);
  if (part->status != 200) return refuse(part->body.substr(0, part->body.find('\n')));
  const auto answer = parse_json(part->body);
  const JsonValue* const data = answer ? answer->find("data") : nullptr;
  const JsonValue* const offset = answer ? answer->find("offset") : nullptr;
  if (data == nullptr || offset == nullptr)
    return refuse("invalid response from the agent: no data or offset");
  const auto number = [](const JsonValue& value) {
    return std::clamp<std::int64_t>(std::strtoll(value.text.c_str(), nullptr, 10), 0, INT64_MAX);
  };
  const auto place = [&](const JsonValue& value) {
    return static_cast<std::size_t>(std::min(number(value), INT64_MAX - (1 << 30)));
  };
  Part read{.offset = place(*offset), .data = data->text};
  const JsonValue* const times = answer->find("times");
  const JsonValue* const size = answer->find("size");
  if (times == nullptr || size == nullptr) return read;
  read.size = place(*size);
  for (const JsonValue& mark : times->items) {
    if (mark.items.size() == 2)
      read.times.push_back({number(mark.items[0]), number(mark.items[1])});
  }
  return read;
}

Result<void> TaskOutput::print(File file, std::FILE* to) {
  std::size_t& printed = printed_[file == File::Stdout ? 0 : 1];
  for (;;) {
    const auto part = read(file, "offset=" + std::to_string(printed));
    TRY(part);
    if (part->data.empty() && part->offset >= printed) return {};
    // The task has truncated the file, for example with `> stdout`, so start again from the
    // beginning.
    if (part->data.empty()) {
      printed = 0;
      continue;
    }
    std::fwrite(part->data.data(), 1, part->data.size(), to);
    std::fflush(to);
    // Continue from the offset in the response. It can be later than the requested offset, because
    // the agent may have discarded the beginning of a long output.
    printed = part->offset + part->data.size();
  }
}

Result<void> TaskOutput::skip_to_tail(File file, std::size_t lines) {
  const auto end = read(file, "offset=-1");
  TRY(end);
  const auto from = start_of_tail(file, lines, end->offset);
  TRY(from);
  printed_[file == File::Stdout ? 0 : 1] = *from;
  return {};
}

Result<std::size_t> TaskOutput::start_of_tail(File file, std::size_t lines, std::size_t end) const {
  constexpr std::size_t kStep = 32'768;
  std::size_t from = end;
  while (from > 0 && lines > 0) {
    const std::size_t length = std::min(from, kStep);
    const auto part =
        read(file, "offset=" + std::to_string(from - length) + "&length=" + std::to_string(length));
    TRY(part);
    if (part->offset >= from) break;  // Stop if the agent has discarded all output before `from`.
    for (from = std::min(from, part->offset + part->data.size()); from > part->offset; --from) {
      const bool begins_line = from < end && part->data[from - part->offset - 1] == '\n';
      if (begins_line && --lines == 0) break;
    }
  }
  return from;
}

void TaskOutput::follow(const std::atomic<bool>& ended) {
  follow_until([&] { return ended.load(); });
}

void TaskOutput::follow_executor(const std::string& agent_path, Duration patience) {
  const auto end = std::chrono::steady_clock::now() + std::chrono::nanoseconds(patience.ns);
  follow_until([&] {
    const auto containers = agent_.ask({.method = "GET", .path = agent_path + "/containers"});
    return !containers || containers->body.find(json_quoted(framework_)) == std::string::npos ||
           std::chrono::steady_clock::now() > end;
  });
}

// Polls both files and prints new output until `ended` returns true. Each request opens a
// connection to the agent, so a task that has written nothing recently is polled less often.
void TaskOutput::follow_until(const std::function<bool()>& ended) {
  constexpr std::chrono::milliseconds kTick(50);
  constexpr std::uint64_t kQuietTicks = 8;
  for (std::uint64_t since_output = 0;; ++since_output) {
    const bool last = ended();
    if (last || since_output < kQuietTicks || since_output % kQuietTicks == 0) {
      const auto before = printed_;
      static_cast<void>(print(File::Stdout, stdout));
      static_cast<void>(print(File::Stderr, stderr));
      if (printed_ != before) since_output = 0;
    }
    if (last) return;
    std::this_thread::sleep_for(kTick);
  }
}

}  // namespace meseta::cli
