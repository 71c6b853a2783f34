// EtcdAnswer is the result of a call to etcd: either the JSON that the server returned, or a
// classified failure.
#pragma once

#include <cstdint>
#include <string>

#include "engine/base/result.hpp"

namespace meseta {

struct EtcdFailure {
  enum class Kind : std::uint8_t {
    Unavailable,  // The call may have been applied. Another server, or a later call, may succeed.
    // The database is full. The write that filled it may have been applied despite this error.
    Full,
    // With the following kinds, the call was certainly not applied.
    NeedsLogin,
    HasNoLogins,
    Denied,
    Refused,
  };
  Kind kind = Kind::Unavailable;
  std::string message;
  // True if some server sent a response. False if only network errors or timeouts occurred.
  bool answered = true;
};

using EtcdAnswer = std::expected<std::string, EtcdFailure>;

[[nodiscard]] EtcdAnswer etcd_answer(unsigned status, std::string body);
// Returns the failure for a call that got no response. `why` is the connection's error message.
[[nodiscard]] EtcdAnswer no_etcd_answer(std::string why);

}  // namespace meseta
