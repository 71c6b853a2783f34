#include "api/codec/message.hpp"

#include "api/json/json.hpp"

namespace meseta::api {

Result<void> parse(std::string_view body, Encoding encoding, google::protobuf::Message& to) {
  if (encoding == Encoding::Json) return from_json(body, to);
  if (!to.ParsePartialFromArray(body.data(), static_cast<int>(body.size()))) {
    return refuse("invalid protobuf: expected a " + to.GetTypeName());
  }
  return check_required(to);
}

std::string serialize(const google::protobuf::Message& message, Encoding encoding) {
  return encoding == Encoding::Json ? to_json(message) : message.SerializeAsString();
}

std::string serialize_for_readers(const google::protobuf::Message& message, Encoding encoding) {
  return encoding == Encoding::Json ? to_standard_json(message)
                                    : message.SerializePartialAsString();
}

}  // namespace meseta::api
