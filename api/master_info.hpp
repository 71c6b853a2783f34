// MasterInfoBytes is how a master describes itself in ZooKeeper and etcd: as a MasterInfo of Mesos.
#pragma once

#include <string>
#include <string_view>

namespace meseta::api {

struct MasterAddress;

struct MasterInfoBytes {
  std::string json;
  std::string protobuf;
};

[[nodiscard]] MasterInfoBytes master_info(const MasterAddress& master);
// HOST:PORT. Empty if the JSON is not a MasterInfo.
[[nodiscard]] std::string address_in_master_info(std::string_view json);

}  // namespace meseta::api
