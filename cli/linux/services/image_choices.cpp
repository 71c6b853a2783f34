#include "cli/linux/services/image_choices.hpp"

#include <algorithm>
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
constexpr Duration kLookupTimeout = seconds(15);
constexpr Duration kHintTimeout = seconds(1);  // For a digest that is only reported.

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

// Empty: the name has none.
std::string registry_named_by(const std::string& name) {
  const std::string none = "none.invalid";
  const auto image = parse_image_reference(name, none);
  return !image || image->registry == none ? "" : image->registry;
}

bool keeps_its_version(const services::Service* service, const services::Stack& stack) {
  if (service == nullptr || service->removed || service->stage == services::Service::Stage::Stopped)
    return false;
  return std::any_of(stack.services.begin(), stack.services.end(), [&](const auto& spec) {
    return spec.name == service->name && spec.task == service->target.task &&
           spec.terms.schedule == service->terms.schedule;
  });
}

bool pulls_only_if_missing(const Flags& flags, const services::Service* service) {
  if (flags.has("pull")) return flags.get("pull") == "missing";
  return service != nullptr && service->target.image.kind == ChoiceKind::Kept &&
         !has_digest(service->target.task.image);
}

// A silent registry is awaited once, whatever the number of its images.
std::map<std::string, Result<std::string>> digests_of(const std::set<std::string>& names,
                                                      const std::string& registry,
                                                      Duration timeout) {
  std::map<std::string, Result<std::string>> digests;
  std::set<std::string> silent;
  std::set<std::string> answering;
  for (auto next = names.begin(); next != names.end();) {
    std::map<std::string, TagLookup> lookups;
    for (; next != names.end() && lookups.size() < kLookupsAtOnceMax; ++next) {
      const std::string named = registry_named_by(*next);
      if (silent.contains(named) && !answering.contains(named)) {
        digests.emplace(*next, refuse("its registry has not answered for another image"));
      } else {
        lookups.try_emplace(*next, *next, registry);
      }
    }
    for (const auto& [name, lookup] : lookups) {
      const auto digest = lookup.finish(timeout);
      (digest || lookup.age() < timeout ? answering : silent).insert(registry_named_by(name));
      digests.emplace(name, digest);
    }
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
  std::set<std::string> needed;
  std::set<std::string> hints;
  for (ChosenImage& image : images) {
    const services::Service* const service = stored->state.find(image.service);
    const bool kept = has_digest(image.name) || pulls_only_if_missing(flags, service);
    image.choice.kind = kept ? ChoiceKind::Kept : ChoiceKind::Tag;
    if (kept) continue;
    if (!keeps_its_version(service, change.stack)) {
      needed.insert(image.name);
    } else if (!service->target.image.digest.empty()) {
      hints.insert(image.name);
    }
  }
  for (const std::string& name : needed) hints.erase(name);
  auto digests = digests_of(needed, *registry, kLookupTimeout);
  digests.merge(digests_of(hints, *registry, kHintTimeout));
  for (ChosenImage& image : images) {
    if (image.choice.kind != ChoiceKind::Tag || !digests.contains(image.name)) continue;
    const services::Service* const service = stored->state.find(image.service);
    if (const Result<std::string>& digest = digests.at(image.name)) {
      image.choice = {ChoiceKind::Digest, *digest, registry_named_by(image.name).empty()};
    } else if (!keeps_its_version(service, change.stack)) {
      warn_unresolved(image, digest.error().message, service);
    }
  }
  return images;
}

}  // namespace meseta::cli
