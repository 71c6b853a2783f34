#include "cli/linux/cluster/task_output.hpp"

#include <chrono>
#include <cstdlib>
#include <thread>

#include "api/codec/ids.hpp"
#include "backends/linux/os/file_name.hpp"
#include "backends/linux/os/percent.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/json_value.hpp"

namespace meseta::cli {

Result<HttpResponse> TaskOutput::ask(const std::string& file) const {
  auto answer = ask(framework_, file);
  if (!answer || answer->status != 404) return answer;
  // An agent of the previous release may know it by another id.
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
    // Encoded twice: the name of the folder is encoded itself.
    auto own = at("tasks/" + percent_encoded(encoded_file_name(member_)) + "/");
    if (!own || own->status != 404) return own;
  }
  return at("");
}

Result<void> TaskOutput::print(File file, std::FILE* to) {
  const bool out = file == File::Stdout;
  std::size_t& printed = printed_[out ? 0 : 1];
  for (;;) {
    const auto part = ask((out ? "stdout" : "stderr") + ("&offset=" + std::to_string(printed)));
    TRY(part);
    if (part->status != 200) return refuse(part->body.substr(0, part->body.find('\n')));
    const auto answer = parse_json(part->body);
    const JsonValue* const data = answer ? answer->find("data") : nullptr;
    const JsonValue* const offset = answer ? answer->find("offset") : nullptr;
    if (data == nullptr || offset == nullptr)
      return refuse("invalid answer from the agent: no data or offset");
    const std::size_t begin = std::strtoull(offset->text.c_str(), nullptr, 10);
    if (data->text.empty() && begin >= printed) return {};
    if (data->text.empty()) {  // The task has emptied the file, for example by `> stdout`.
      printed = 0;
      continue;
    }
    std::fwrite(data->text.data(), 1, data->text.size(), to);
    std::fflush(to);
    // The agent may have removed the beginning of a long output.
    printed = begin + data->text.size();
  }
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

void TaskOutput::follow_until(const std::function<bool()>& ended) {
  for (bool last = false; !last;) {
    last = ended();
    static_cast<void>(print(File::Stdout, stdout));
    static_cast<void>(print(File::Stderr, stderr));
    if (!last) std::this_thread::sleep_for(std::chrono::milliseconds(50));
  }
}

}  // namespace meseta::cli
