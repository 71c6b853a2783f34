// A MessageHead is what the head of an HTTP request says about a message of the v0 protocol.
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

// Its texts are parts of the request, and are not validated.
struct MessageHead {
  std::string_view receiver;  // An id.
  std::string_view name;
  std::string_view sender;  // A pid.
  bool wants_answer = true;
  bool oldest = false;  // It has the form of libmesos 0.21 and earlier.

  // None: the request is no message. Its path must be decoded.
  [[nodiscard]] static std::optional<MessageHead> of(const HttpRequest& request);
};

// What all heads from one process to another have in common, in a form that each driver takes.
struct HeadTemplate {
  HeadTemplate(const Pid& from, const Pid& to);

  std::string before_name;
  std::string before_length;
  static constexpr std::string_view kEnd = "\r\n\r\n";
};

}  // namespace meseta
