// A master info is how a master describes itself in ZooKeeper and etcd: MasterInfo of Mesos as
// JSON.
#pragma once

#include <string>
#include <string_view>

namespace meseta::api {

struct MasterAddress;

[[nodiscard]] std::string master_info(const MasterAddress& master);
// As libmesos before 0.23 reads it. Empty if the JSON is not a MasterInfo.
[[nodiscard]] std::string master_info_as_protobuf(const std::string& json);
// HOST:PORT. Empty if the JSON is not a MasterInfo.
[[nodiscard]] std::string address_in_master_info(std::string_view json);

}  // namespace meseta::api
