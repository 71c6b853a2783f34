#include "services/report/agent_remarks.hpp"

namespace meseta::services {

namespace {

constexpr std::size_t kWarningSizeMax = 1'000;

}  // namespace

// The first byte encodes the cause, and the remaining bytes are the warning.
Text encode_remarks(std::string_view warning, std::string_view cause) {
  char mark = cause == kImageCause ? 'i' : cause == kFilesCause ? 'f' : '-';
  if (cause == kLoginCause) mark = 'l';
  return Text(mark + std::string(warning.substr(0, kWarningSizeMax)));
}

AgentRemarks remarks_in(const StatusUpdate& status) {
  if (!status.details || status.details->data.empty()) return {};
  const std::string_view data = status.details->data.view();
  AgentRemarks remarks{.warning = std::string(data.substr(1)), .cause = std::nullopt};
  if (data.front() == 'i') remarks.cause = LaunchFailure::Image;
  if (data.front() == 'f') remarks.cause = LaunchFailure::Files;
  if (data.front() == 'l') remarks.cause = LaunchFailure::Login;
  return remarks;
}

}  // namespace meseta::services
