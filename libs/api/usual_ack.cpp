#include "api/usual_ack.hpp"

#include <simdjson.h>

#include "api/codec/ids.hpp"
#include "engine/resources/json_value.hpp"
#include "text/base64.hpp"

namespace meseta::api {

namespace {

using JsonMember = simdjson::simdjson_result<simdjson::dom::element>;

bool has_members(const JsonMember& value, std::size_t count) {
  simdjson::dom::object object;
  return value.get(object) == simdjson::SUCCESS && object.size() == count;
}

std::optional<std::string_view> string_in(const JsonMember& value) {
  std::string_view text;
  return value.get(text) == simdjson::SUCCESS ? std::optional(text) : std::nullopt;
}

std::optional<std::string_view> id_string_in(const JsonMember& id) {
  return has_members(id, 1) ? string_in(id["value"]) : std::nullopt;
}

}  // namespace

std::optional<SchedulerCall> read_ack_fast(std::string_view json) {
  constexpr std::size_t kBytesMax = 1'024;
  if (json.size() > kBytesMax || json.find("ACKNOWLEDGE\"") == json.npos) return std::nullopt;
  thread_local simdjson::dom::parser parser;
  const JsonMember call = parser.parse(json.data(), json.size());
  const JsonMember ack = call["acknowledge"];
  if (!has_members(call, 3) || !has_members(ack, 3)) return std::nullopt;
  if (string_in(call["type"]) != "ACKNOWLEDGE") return std::nullopt;
  const auto framework = id_string_in(call["framework_id"]);
  const auto agent = id_string_in(ack["agent_id"]);
  const auto task = id_string_in(ack["task_id"]);
  const auto base64 = string_in(ack["uuid"]);
  if (!framework || !agent || !task || !base64) return std::nullopt;
  const auto id = uuid(from_base64(*base64).value_or(""));
  if (!id) return std::nullopt;
  SchedulerCall read;
  read.framework = framework_id(*framework);
  read.has_framework = true;
  read.content = Ack{agent_id(*agent), Text(*task), *id};
  return read;
}

std::string write_ack_fast(const AckTexts& ack) {
  constexpr std::size_t kUsualBytes = 256;
  std::string json;
  json.reserve(kUsualBytes);
  append_json_quoted(json += R"({"framework_id":{"value":)", ack.framework);
  append_json_quoted(json += R"(},"type":"ACKNOWLEDGE","acknowledge":{"agent_id":{"value":)",
                     ack.agent);
  append_json_quoted(json += R"(},"task_id":{"value":)", ack.task);
  json.append(R"(},"uuid":")").append(to_base64(ack.uuid)).append(R"("}})");
  return json;
}

}  // namespace meseta::api
