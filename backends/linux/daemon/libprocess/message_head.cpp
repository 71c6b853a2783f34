#include "backends/linux/daemon/libprocess/message_head.hpp"

namespace meseta {

std::optional<MessageHead> MessageHead::of(const HttpRequest& request) {
  constexpr std::string_view kAgent = "libprocess/";
  constexpr std::size_t kNone = std::string_view::npos;
  const std::string_view path = request.path;
  const std::size_t slash = path.find('/', 1);
  // The path of a v0 message ends with the name of a protobuf type, which contains a dot. So a v1
  // API call is never mistaken for a v0 message, whatever its headers are.
  if (path.find('.', slash) == kNone || path.rfind('/') != slash || !path.starts_with('/') ||
      request.method != "POST") {
    return std::nullopt;
  }
  const std::string_view agent = request.header("User-Agent");
  const std::size_t in_agent = agent.find(kAgent);
  const std::string_view from = request.header("Libprocess-From");
  if (from.empty() && in_agent == kNone) return std::nullopt;
  return MessageHead{.receiver = path.substr(1, slash - 1),
                     .name = path.substr(slash + 1),
                     .sender = from.empty() ? agent.substr(in_agent + kAgent.size()) : from,
                     .wants_answer = in_agent == kNone,
                     .legacy_format = request.http_1_0 && from.empty()};
}

// mesos-go closes the connection unless `Keep-Alive` is spelled with exactly this capitalization.
HeadTemplate::HeadTemplate(const Pid& from, const Pid& to)
    : before_name("POST /" + to.id + "/"),
      before_length(" HTTP/1.1\r\nUser-Agent: libprocess/" + from.str() + "\r\nLibprocess-From: " +
                    from.str() + "\r\nConnection: Keep-Alive\r\nHost: " + to.address() +
                    "\r\nContent-Length: ") {}

}  // namespace meseta
