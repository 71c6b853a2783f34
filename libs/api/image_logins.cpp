#include "api/image_logins.hpp"

#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

Text with_image_logins(const Text& payload, const std::string& config) {
  mesos::v1::TaskInfo task;
  if (!task.ParsePartialFromString(payload.str())) return payload;
  const std::string name = task.container().has_docker()
                               ? task.container().docker().image()
                               : task.container().mesos().image().docker().name();
  if (name.empty()) return payload;
  mesos::v1::Image& image = *task.mutable_container()->mutable_mesos()->mutable_image();
  image.set_type(mesos::v1::Image::DOCKER);
  image.mutable_docker()->set_name(name);
  mesos::v1::Secret& secret = *image.mutable_docker()->mutable_config();
  secret.set_type(mesos::v1::Secret::VALUE);
  secret.mutable_value()->set_data(config);
  return Text(task.SerializePartialAsString());
}

}  // namespace meseta::api
