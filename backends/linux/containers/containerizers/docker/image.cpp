#include "backends/linux/containers/containerizers/docker/image.hpp"

#include <algorithm>

#include "backends/linux/containers/containerizers/docker/json_object.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "text/base64.hpp"

namespace meseta::docker {

std::string pull_target(const ImageReference& image) {
  const std::string registry = image.registry == kDockerHub ? "docker.io" : image.registry;
  return "/images/create?fromImage=" + percent_encoded(registry + "/" + image.repository) +
         "&tag=" + percent_encoded(image.digest.empty() ? image.tag : image.digest);
}

std::string login_header(const RegistryLogin& login, const std::string& registry) {
  if (login.empty()) return {};
  JsonObject header;
  if (login.token.empty()) {
    const std::string both = from_base64(login.basic).value_or("");
    const std::size_t colon = std::min(both.find(':'), both.size());
    header.set_text("username", both.substr(0, colon));
    header.set_text("password", both.substr(std::min(colon + 1, both.size())));
  } else {
    header.set_text("identitytoken", login.token);
  }
  header.set_text("serveraddress", login_server(registry));
  std::string text = to_base64(header.text());
  // The Docker engine expects the URL-safe variant of base64.
  std::replace(text.begin(), text.end(), '+', '-');
  std::replace(text.begin(), text.end(), '/', '_');
  return "X-Registry-Auth: " + text + "\r\n";
}

}  // namespace meseta::docker
