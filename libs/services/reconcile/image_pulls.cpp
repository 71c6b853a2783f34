#include "services/reconcile/image_pulls.hpp"

#include <algorithm>

namespace meseta::services {

namespace {

void note_pull_attempt(Service& service, const Instance& instance) {
  std::uint32_t& version = service.pulled[instance.agent];
  version = std::max(version, instance.version);
}

}  // namespace

void choose_pull(const Service& service, const Version& version, Instance& instance) {
  instance.digest = version.image.digest;
  const auto pulled = service.pulled.find(instance.agent);
  instance.pulls = version.image.kind == ImageChoice::Kind::Tag &&
                   (pulled == service.pulled.end() || pulled->second < version.number);
}

void note_pulled(Service& service, const Instance& instance) {
  if (instance.pulls || service.target.image.kind == ImageChoice::Kind::Tag)
    note_pull_attempt(service, instance);
  if (instance.version == service.target.number) service.target.image.tentative = false;
}

bool try_pull_fallback(Service& service, const Instance& ended, const EndCause& cause) {
  const std::string& why = cause.text;
  const bool lacks_image =
      cause.kind == EndCause::Kind::NoImage || cause.kind == EndCause::Kind::NoLogin;
  const std::string old_image =
      ended.hostname + " uses its cached image, if any, which may be old: ";
  if (ended.pulls) {
    note_pull_attempt(service, ended);
    if (lacks_image) service.pull_warning = old_image + why;
    return true;
  }
  // This agent turns out to have no image at all, so remove the warning that it uses an old image.
  // The warning stays if an instance runs on another agent, because that agent may have an old
  // image.
  const auto runs_elsewhere = [&](const Instance& one) {
    return one.live() && one.agent != ended.agent;
  };
  if (lacks_image && service.pull_warning.starts_with(old_image) &&
      std::ranges::none_of(service.instances, runs_elsewhere))
    service.pull_warning.clear();
  if (ended.digest.empty() || ended.version != service.target.number) return false;
  ImageChoice& image = service.target.image;
  if (image.tentative && lacks_image) {
    image = {.kind = ImageChoice::Kind::Tag, .inherited = image.inherited};
    service.pull_warning = "agents use the image tag, because " + ended.hostname +
                           " lacks the image with that digest: " + why;
  }
  return image.digest.empty();
}

}  // namespace meseta::services
