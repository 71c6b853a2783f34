#include "api/agent_client.hpp"

#include "api/codec/message.hpp"
#include "api/codec/process_io.hpp"
#include "engine/base/try.hpp"

namespace meseta::api {

namespace {

using SessionCall = mesos::v1::agent::Call;

}  // namespace

std::string session_call(const ContainerPath& container, const SessionCommand& command) {
  SessionCall call;
  call.set_type(SessionCall::LAUNCH_NESTED_CONTAINER_SESSION);
  auto& session = *call.mutable_launch_nested_container_session();
  write(container, *session.mutable_container_id());
  mesos::v1::CommandInfo& to = *session.mutable_command();
  to.set_shell(false);
  to.set_value(command.argv.front());
  for (const std::string& word : command.argv) to.add_arguments(word);
  if (!command.user.empty()) to.set_user(command.user);
  if (command.terminal) {
    session.mutable_container()->set_type(mesos::v1::ContainerInfo::MESOS);
    write(*command.terminal, *session.mutable_container()->mutable_tty_info());
  }
  if (!command.terminal_type.empty()) {
    auto& variable = *to.mutable_environment()->add_variables();
    variable.set_name("TERM");
    variable.set_value(command.terminal_type);
  }
  return call.SerializeAsString();
}

Result<ProcessIo> read_output_record(std::string_view record) {
  mesos::v1::agent::ProcessIO from;
  return parse(record, Encoding::Protobuf, from).and_then([&] { return process_io(from); });
}

std::string first_input_record(const ContainerPath& container) {
  SessionCall call;
  call.set_type(SessionCall::ATTACH_CONTAINER_INPUT);
  call.mutable_attach_container_input()->set_type(SessionCall::AttachContainerInput::CONTAINER_ID);
  write(container, *call.mutable_attach_container_input()->mutable_container_id());
  return call.SerializeAsString();
}

std::string input_record(const ProcessIo& io) {
  SessionCall call;
  call.set_type(SessionCall::ATTACH_CONTAINER_INPUT);
  call.mutable_attach_container_input()->set_type(SessionCall::AttachContainerInput::PROCESS_IO);
  write(io, *call.mutable_attach_container_input()->mutable_process_io());
  return call.SerializeAsString();
}

std::string wait_call(const ContainerPath& container) {
  SessionCall call;
  call.set_type(SessionCall::WAIT_CONTAINER);
  write(container, *call.mutable_wait_container()->mutable_container_id());
  return call.SerializeAsString();
}

Result<int> read_exit_status(std::string_view response) {
  mesos::v1::agent::Response from;
  TRY(parse(response, Encoding::Protobuf, from));
  if (from.wait_container().has_exit_status()) return from.wait_container().exit_status();
  return refuse("exit status unknown: " + from.wait_container().message());
}

}  // namespace meseta::api
