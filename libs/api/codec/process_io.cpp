#include "api/codec/process_io.hpp"

#include <algorithm>

#include "engine/base/try.hpp"

namespace meseta::api {

namespace {

using WireIo = mesos::v1::agent::ProcessIO;

// The maximum length of a container id in bytes, as in Mesos.
constexpr std::size_t kContainerIdMax = 242;
constexpr std::size_t kContainerDepthMax = 8;

bool is_container_id(const std::string& id) {
  return !id.empty() && id.size() <= kContainerIdMax &&
         std::all_of(id.begin(), id.end(), [](char c) {
           return ('a' <= c && c <= 'z') || ('A' <= c && c <= 'Z') || ('0' <= c && c <= '9') ||
                  c == '-' || c == '_';
         });
}

}  // namespace

Result<ContainerPath> container_path(const mesos::v1::ContainerID& id) {
  ContainerPath path;
  for (const auto* at = &id; at != nullptr; at = at->has_parent() ? &at->parent() : nullptr) {
    if (!is_container_id(at->value())) {
      return refuse("container_id: expected 1 to " + std::to_string(kContainerIdMax) +
                    " letters, digits, '-' or '_'");
    }
    if (path.size() == kContainerDepthMax) {
      return refuse("container_id: expected at most " + std::to_string(kContainerDepthMax) +
                    " levels");
    }
    path.insert(path.begin(), at->value());
  }
  return path;
}

void write(const ContainerPath& path, mesos::v1::ContainerID& to) {
  mesos::v1::ContainerID* at = &to;
  for (std::size_t left = path.size(); left > 0; --left) {
    at->set_value(path[left - 1]);
    if (left > 1) at = at->mutable_parent();
  }
}

Result<void> check_window(const mesos::v1::TTYInfo& terminal) {
  const auto& size = terminal.window_size();
  if (std::max(size.rows(), size.columns()) <= UINT16_MAX) return {};
  return refuse("tty_info.window_size: expected at most 65535 rows and columns");
}

void write(WindowSize size, mesos::v1::TTYInfo& to) {
  to.mutable_window_size()->set_rows(size.rows);
  to.mutable_window_size()->set_columns(size.columns);
}

// Translates a ProcessIO message. Its data types have the same numeric values as ProcessIo::Type,
// so they can be cast.
Result<ProcessIo> process_io(const WireIo& from) {
  if (from.type() == WireIo::DATA) {
    if (from.data().type() == WireIo::Data::UNKNOWN || !from.data().has_data()) {
      return refuse("process_io.data: expected a type and data");
    }
    return ProcessIo{.type = static_cast<ProcessIo::Type>(from.data().type()),
                     .data = from.data().data()};
  }
  if (from.type() != WireIo::CONTROL) return refuse("process_io.type: expected DATA or CONTROL");
  if (from.control().type() == WireIo::Control::HEARTBEAT) return ProcessIo();
  const mesos::v1::TTYInfo& terminal = from.control().tty_info();
  if (from.control().type() != WireIo::Control::TTY_INFO || !terminal.has_window_size()) {
    return refuse("process_io.control: expected HEARTBEAT, or TTY_INFO with a window_size");
  }
  TRY(check_window(terminal));
  return ProcessIo{.type = ProcessIo::Type::Window, .window = window_of(terminal)};
}

void write(const ProcessIo& io, WireIo& to) {
  to.set_type(WireIo::CONTROL);
  if (io.type == ProcessIo::Type::Heartbeat) {
    to.mutable_control()->set_type(WireIo::Control::HEARTBEAT);
    to.mutable_control()->mutable_heartbeat()->mutable_interval()->set_nanoseconds(
        kProcessIoHeartbeat.ns);
  } else if (io.type == ProcessIo::Type::Window) {
    to.mutable_control()->set_type(WireIo::Control::TTY_INFO);
    write(io.window, *to.mutable_control()->mutable_tty_info());
  } else {
    to.set_type(WireIo::DATA);
    to.mutable_data()->set_type(static_cast<WireIo::Data::Type>(io.type));
    to.mutable_data()->set_data(io.data);
  }
}

}  // namespace meseta::api
