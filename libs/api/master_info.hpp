// A master info is the description that a master publishes in ZooKeeper or etcd. It is a Mesos
// MasterInfo message in JSON.
#pragma once

#include <string>
#include <string_view>

namespace meseta::api {

struct MasterAddress;

[[nodiscard]] std::string master_info(const MasterAddress& master);
// Converts a master info from JSON to protobuf, which libmesos before 0.23 reads. Returns an empty
// string if `json` is not a MasterInfo.
[[nodiscard]] std::string master_info_as_protobuf(const std::string& json);
// Returns the master's address as HOST:PORT, or an empty string if `json` is not a MasterInfo.
[[nodiscard]] std::string address_in_master_info(std::string_view json);

}  // namespace meseta::api
