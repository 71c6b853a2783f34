#include "planning/calibrate/mock_framework.hpp"

#include <charconv>
#include <variant>

#include "api/record_io.hpp"
#include "backends/linux/io/net/media_types.hpp"
#include "backends/linux/io/os/owner.hpp"

namespace meseta::planning {

namespace {

constexpr std::string_view kHttpLineEnd = "\r\n";
constexpr std::string_view kHttpHeadEnd = "\r\n\r\n";
constexpr std::size_t kEventBytesMax = 64U << 20U;

}  // namespace

MockFramework::MockFramework(MasterConnections& wires, Bodies& bodies, Options options)
    : wires_(wires),
      bodies_(bodies),
      events_(wires.open([this](std::string_view bytes) {
        return stream_header_.empty() ? read_stream_head(bytes) : read_chunk(bytes);
      })),
      calls_(open_for_calls()),
      codec_("", options.encoding) {
  const std::string type(media_type(options.encoding));
  head_ = "POST /api/v1/scheduler HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: " + type +
          "\r\nAccept: " + type + "\r\n";
  // The framework enables checkpointing, so that its tasks survive when their agent disconnects.
  Subscribe call{.info = make_ref(FrameworkInfo{.name = Text("calibration"),
                                                .user = Text(own_user()),
                                                .roles = {Text(kRole)},
                                                .checkpoint = true,
                                                .capabilities = {.reservation_refinement = true}})};
  if (options.suppressed) call.suppressed_roles = call.info->roles;
  wires_.write(events_, request(codec_.write(bodies_.make(std::move(call)))));
}

MockFramework::~MockFramework() {
  wires_.close(events_);
  wires_.close(calls_);
}

MasterConnections::Id MockFramework::open_for_calls() {
  const auto id = wires_.open([this](std::string_view bytes) { return read_response(bytes); });
  wires_.expect_end(id);  // The master closes a connection that has been idle for a few minutes.
  return id;
}

std::string MockFramework::request(const std::string& body) const {
  return head_ + stream_header_ + "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" +
         body;
}

void MockFramework::post(const Body& message) {
  if (message.is<Teardown>()) wires_.expect_end(events_);
  const std::string body = codec_.write(message);
  // The body is empty if the call acknowledges a repeated update that is already acknowledged.
  if (body.empty()) return;
  if (wires_.ended(calls_)) wires_.close(std::exchange(calls_, open_for_calls()));
  wires_.write(calls_, request(body));
  ++unanswered_;
}

std::size_t MockFramework::read_response(std::string_view bytes) {
  const std::size_t end = bytes.find(kHttpHeadEnd);
  if (end == std::string_view::npos) return 0;
  if (!bytes.starts_with("HTTP/1.1 202")) {
    wires_.fail("the master refused a call: " + std::string(bytes.substr(0, 500)));
  }
  --unanswered_;
  return end + kHttpHeadEnd.size();
}

std::size_t MockFramework::read_stream_head(std::string_view bytes) {
  const std::size_t end = bytes.find(kHttpHeadEnd);
  if (end == std::string_view::npos) return 0;
  const std::size_t header = bytes.find("Mesos-Stream-Id:");
  if (header > end) {
    wires_.fail("the master refused a framework: " + std::string(bytes.substr(0, 500)));
    return 0;
  }
  stream_header_ =
      bytes.substr(header, bytes.find(kHttpLineEnd, header) + kHttpLineEnd.size() - header);
  return end + kHttpHeadEnd.size();
}

// Reads one HTTP chunk of the event stream, and returns the number of bytes consumed. Each chunk is
// preceded by a line with its size. The joined chunks contain records, and each record is also
// preceded by a line with its size.
std::size_t MockFramework::read_chunk(std::string_view bytes) {
  const std::size_t line = bytes.find(kHttpLineEnd);
  if (line == std::string_view::npos) return 0;
  std::size_t size = 0;
  std::from_chars(bytes.data(), bytes.data() + line, size, 16);
  const std::size_t whole = line + size + 2 * kHttpLineEnd.size();
  if (bytes.size() < whole) return 0;
  records_ += bytes.substr(line + kHttpLineEnd.size(), size);
  for (;;) {
    const auto record = api::take_record(records_, kEventBytesMax);
    if (!record) wires_.fail("invalid record from the master: " + record.error().message);
    if (!record || !*record) return whole;
    read_event(**record);
  }
}

void MockFramework::read_event(std::string_view record) {
  const auto event = codec_.read(record);
  if (!event) return wires_.fail("invalid event from the master: " + event.error().message);
  if (const auto* const batch = std::get_if<Offers>(&*event)) {
    offers_.insert(offers_.end(), batch->offers.begin(), batch->offers.end());
  } else if (const auto* const update = std::get_if<UpdateForward>(&*event)) {
    const StatusUpdate& status = updates_.emplace_back(update->status);
    if (!is_terminal(status.state) || status.state == TaskState::Killed) return;
    if (status.state == TaskState::Finished) return;
    wires_.fail("a task is " + std::string(to_string(status.state)) + ": " + status.message.str());
  } else if (const auto* const error = std::get_if<FrameworkError>(&*event)) {
    wires_.fail("the master ended a subscription: " + error->message.str());
  } else if (std::holds_alternative<std::monostate>(*event)) {
    ++heartbeats_;
  }
}

}  // namespace meseta::planning
