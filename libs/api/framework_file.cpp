#include "api/framework_file.hpp"

#include <utility>

#include "api/codec/framework.hpp"

namespace meseta::api {

std::string write_framework(const FrameworkInfo& info) {
  mesos::v1::FrameworkInfo message;
  if (info.payload.empty() || !message.ParseFromString(info.payload.str())) return {};
  message.set_user(info.user.str());
  if (!info.principal.empty()) message.set_principal(info.principal.str());
  message.clear_offer_filters();
  return message.SerializeAsString();
}

Ref<FrameworkInfo> read_framework(const std::string& text) {
  mesos::v1::FrameworkInfo message;
  if (text.empty() || !message.ParseFromString(text)) return nullptr;
  auto info = framework_info(message, {});
  return info ? make_ref(*std::move(info)) : nullptr;
}

}  // namespace meseta::api
