// EtcdAnswer is the JSON that a server of etcd has returned, or what its failure means.
#pragma once

#include <cstdint>
#include <string>

#include "engine/base/result.hpp"

namespace meseta {

struct EtcdFailure {
  enum class Kind : std::uint8_t {
    Unavailable,  // The call may have been applied. Another server, or a later call, may succeed.
    Full,         // The write that fills the store can be applied all the same.
    // These calls were not applied.
    NeedsLogin,
    HasNoLogins,
    Denied,
    Refused,
  };
  Kind kind = Kind::Unavailable;
  std::string message;
  bool answered = true;  // By any server.
};

using EtcdAnswer = tl::expected<std::string, EtcdFailure>;

[[nodiscard]] EtcdAnswer etcd_answer(unsigned status, std::string body);
// `why` is an error of the connection.
[[nodiscard]] EtcdAnswer no_etcd_answer(std::string why);

}  // namespace meseta
