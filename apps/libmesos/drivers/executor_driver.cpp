#include "libmesos/drivers/executor_driver.hpp"

#include <utility>

#include "libmesos/drivers/executor_session.hpp"

namespace meseta::libmesos {

ExecutorDriver::ExecutorDriver(std::shared_ptr<ExecutorListener> listener)
    : session_(std::make_shared<ExecutorSession>(std::move(listener))) {}

ExecutorDriver::~ExecutorDriver() { stop(); }

DriverStatus ExecutorDriver::start() {
  return session_->life().start([session = session_] { session->run(); });
}

DriverStatus ExecutorDriver::stop() {
  return session_->life().stop([session = session_] {
    session->await_agent();
    session->finish();
  });
}

DriverStatus ExecutorDriver::abort() {
  return session_->life().abort([session = session_] { session->finish(); });
}

DriverStatus ExecutorDriver::join() { return session_->life().join(); }

DriverStatus ExecutorDriver::send_status_update(const std::string& task_status) {
  const DriverStatus status = session_->life().status();
  if (status == DriverStatus::Running) session_->update(task_status);
  return status;
}

DriverStatus ExecutorDriver::send_framework_message(const std::string& data) {
  const DriverStatus status = session_->life().status();
  if (status == DriverStatus::Running) session_->message(data);
  return status;
}

}  // namespace meseta::libmesos
