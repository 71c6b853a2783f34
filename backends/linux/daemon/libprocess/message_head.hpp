// A MessageHead holds the sender, receiver and name of a v0 message, as read from the request line
// and headers of an HTTP request.
//
//     POST /master/mesos.scheduler.Call HTTP/1.1
//     User-Agent: libprocess/scheduler(1)@10.0.0.7:40000     libmesos
//     Libprocess-From: scheduler(1)@10.0.0.7:40000           all but libmesos 0.21 and earlier
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "backends/linux/daemon/libprocess/pid.hpp"
#include "backends/linux/io/net/http_message.hpp"

namespace meseta {

// The string views point into the request, and their contents are not validated.
struct MessageHead {
  std::string_view receiver;  // The id of the receiving process, such as `master`.
  std::string_view name;
  std::string_view sender;  // The pid of the sender, in the form ID@IP:PORT.
  bool wants_answer = true;
  bool legacy_format = false;  // True if the request has the format of libmesos 0.21 and earlier.

  // Returns the head of the v0 message in `request`, or nullopt if the request is not a v0 message.
  // The path of the request must already be decoded.
  [[nodiscard]] static std::optional<MessageHead> of(const HttpRequest& request);
};

// The constant parts of the HTTP head of every message from one process to another, in a format
// that all drivers accept.
struct HeadTemplate {
  HeadTemplate(const Pid& from, const Pid& to);

  std::string before_name;
  std::string before_length;
  static constexpr std::string_view kEnd = "\r\n\r\n";
};

}  // namespace meseta
