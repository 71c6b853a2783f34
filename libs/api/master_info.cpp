#include "api/master_info.hpp"

#include "api/codec/descriptions.hpp"
#include "api/json/json.hpp"

namespace meseta::api {

std::string master_info(const MasterAddress& master) {
  mesos::v1::MasterInfo info;
  write_master(master, info);
  return to_json(info);
}

std::string master_info_as_protobuf(const std::string& json) {
  mesos::v1::MasterInfo info;
  return from_json(json, info) ? info.SerializeAsString() : "";
}

std::string address_in_master_info(std::string_view json) {
  mesos::v1::MasterInfo info;
  if (!from_json(json, info)) return "";
  const std::string& host = info.has_hostname() ? info.hostname() : info.address().ip();
  return host + ":" + std::to_string(info.port());
}

}  // namespace meseta::api
