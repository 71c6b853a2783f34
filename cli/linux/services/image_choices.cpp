#include "cli/linux/services/image_choices.hpp"

#include <cstdlib>
#include <map>
#include <set>

#include "backends/linux/container/image_reference.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/services/tag_lookup.hpp"
#include "engine/base/try.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

using ChosenImage = services::ChangeFacts::Image;
using ChoiceKind = services::ImageChoice::Kind;

constexpr std::size_t kLookupsAtOnceMax = 16;

Result<std::string> registry_in(const Flags& flags) {
  const char* const set = std::getenv("MESETA_DOCKER_REGISTRY");
  auto registry = parse_registry(
      flags.get("docker-registry").value_or(set == nullptr || *set == '\0' ? kDockerHub : set));
  return registry ? registry : refuse("--docker-registry: " + registry.error().message);
}

std::vector<ChosenImage> images_of(const services::Change& change, const services::State& state) {
  std::vector<ChosenImage> images;
  for (const auto& spec : change.stack.services) images.push_back({spec.name, spec.task.image});
  for (const auto& subject : change.subjects) {
    const services::Service* const service = state.find(subject.name);
    if (service != nullptr) images.push_back({subject.name, service->target.task.image});
  }
  std::erase_if(images, [](const ChosenImage& image) { return image.name.empty(); });
  return images;
}

bool has_digest(const std::string& name) { return name.find('@') != std::string::npos; }

bool names_no_registry(const std::string& name) {
  const std::string none = "none.invalid";
  const auto image = parse_image_reference(name, none);
  return image && image->registry == none;
}

bool pulls_only_if_missing(const Flags& flags, const services::Service* service) {
  if (flags.has("pull")) return flags.get("pull") == "missing";
  return service != nullptr && service->target.image.kind == ChoiceKind::Kept &&
         !has_digest(service->target.task.image);
}

std::map<std::string, Result<std::string>> digests_of(const std::set<std::string>& names,
                                                      const std::string& registry) {
  std::map<std::string, Result<std::string>> digests;
  for (auto next = names.begin(); next != names.end();) {
    std::map<std::string, TagLookup> lookups;
    for (; next != names.end() && lookups.size() < kLookupsAtOnceMax; ++next) {
      lookups.try_emplace(*next, *next, registry);
    }
    for (const auto& [name, lookup] : lookups) digests.emplace(name, lookup.finish());
  }
  return digests;
}

void warn_unresolved(const ChosenImage& image, const std::string& why,
                     const services::Service* service) {
  const bool stays = service != nullptr && service->target.task.image == image.name &&
                     !service->target.image.digest.empty();
  complain(without_controls("warning: " + image.service + ": cannot resolve the tag of " +
                            image.name + " (" + why + "); " +
                            (stays ? "it keeps its image, which may be old"
                                   : "each agent pulls it, so instances can differ. For an image "
                                     "that is in no registry, add --pull missing")));
}

}  // namespace

CommandLine with_image_flags(CommandLine line) {
  line.flags.push_back(
      {.name = "pull",
       .value = "WHEN",
       .help = "always: a new version runs the present image of its tag. missing: it runs the "
               "image that an agent has, and only an agent without one pulls.",
       .standard = "as for the version before, at first always"});
  line.flags.push_back({.name = "docker-registry",
                        .value = "HOST",
                        .help = "Registry that is asked for the tags of images without one, as in "
                                "the flag of agents. MESETA_DOCKER_REGISTRY sets it, too.",
                        .standard = kDockerHub});
  return line;
}

Result<std::vector<ChosenImage>> choose_images(const Flags& flags, const StateFolder& folder,
                                               const services::Change& change) {
  if (const auto when = flags.get("pull"); when && when != "always" && when != "missing") {
    return invalid_value("--pull", *when, "always or missing");
  }
  const auto registry = registry_in(flags);
  TRY(registry);
  if (folder.has_older_scheduler()) {
    complain(
        "warning: the scheduler is an older program, which neither resolves tags nor merges "
        "listings; end it, and run `meseta up -d`");
    return {};
  }
  const auto stored = folder.load();
  TRY(stored);
  std::vector<ChosenImage> images = images_of(change, stored->state);
  std::set<std::string> tags;
  for (ChosenImage& image : images) {
    const bool kept =
        has_digest(image.name) || pulls_only_if_missing(flags, stored->state.find(image.service));
    image.choice.kind = kept ? ChoiceKind::Kept : ChoiceKind::Tag;
    if (!kept) tags.insert(image.name);
  }
  const auto digests = digests_of(tags, *registry);
  for (ChosenImage& image : images) {
    if (image.choice.kind != ChoiceKind::Tag) continue;
    if (const Result<std::string>& digest = digests.at(image.name)) {
      image.choice = {ChoiceKind::Digest, *digest, names_no_registry(image.name)};
    } else {
      warn_unresolved(image, digest.error().message, stored->state.find(image.service));
    }
  }
  return images;
}

}  // namespace meseta::cli
