#include "cli/linux/services/image_choices.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>

#include "backends/linux/containers/common/image_reference.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/services/tag_lookup.hpp"
#include "engine/base/try.hpp"
#include "services/reconcile/instance_launch.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

using ChosenImage = services::ChangeFacts::Image;
using ChoiceKind = services::ImageChoice::Kind;

constexpr std::size_t kLookupsAtOnceMax = 16;
constexpr Duration kLookupTimeout = seconds(15);
// The timeout for looking up a digest that is only reported to the user and not deployed.
constexpr Duration kHintTimeout = seconds(1);

std::vector<ChosenImage> images_of(const services::Change& change, const CurrentImages& present) {
  std::vector<ChosenImage> images;
  for (const auto& spec : change.stack.services) images.push_back({spec.name, spec.task.image});
  for (const auto& subject : change.subjects) {
    if (present.contains(subject.name))
      images.push_back({subject.name, present.at(subject.name).name});
  }
  std::erase_if(images, [](const ChosenImage& image) { return image.name.empty(); });
  return images;
}

bool has_digest(const std::string& name) { return name.find('@') != std::string::npos; }

// Returns the registry in the image name `name`, or an empty string if the name includes none.
std::string registry_named_by(const std::string& name) {
  const std::string none = "none.invalid";
  const auto image = parse_image_reference(name, none);
  return !image || image->registry == none ? "" : image->registry;
}

bool pulls_only_if_missing(const Flags& flags, const CurrentImage& present) {
  if (flags.has("pull")) return flags.get("pull") == "missing";
  return present.only_if_missing && !has_digest(present.name);
}

// Looks up the digest of each image in `names`, several at a time. After a registry has timed out,
// its remaining images fail immediately.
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
        digests.emplace(
            *next, refuse("its registry did not answer an earlier request for a different image"));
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
                     const CurrentImage& present) {
  const bool keeps_image = present.name == image.name && !present.digest.empty();
  complain(without_controls(
      "warning: " + image.service + ": cannot resolve the tag of " + image.name + " (" + why +
      "); " +
      (keeps_image ? "the service keeps its current image, which may be out of date"
                   : "each agent pulls the tag itself, so instances may run different images. If "
                     "the image is not in any registry, add --pull missing")));
}

// Warns about sidecars and steps that use the tag `latest`, because only the main program's image
// is pinned to a digest. Other tags get no warning, because they rarely change.
void warn_of_unpinned_companions(const Flags& flags, const services::ServiceSpec& spec,
                                 const CurrentImage& present) {
  if (present.keeps_version || pulls_only_if_missing(flags, present)) return;
  for (const services::Companion* const one : services::companions_of(spec.task)) {
    const auto image = parse_image_reference(one->image, kDockerHub);
    if (!image || one->image == spec.task.image || !image->digest.empty() || image->tag != "latest")
      continue;
    complain(without_controls("warning: " + spec.name + "." + one->name + ": an agent pulls " +
                              one->image +
                              " only if it has no local copy, so instances may run different "
                              "images; use a fixed tag or a digest"));
  }
}

}  // namespace

Result<std::string> default_registry_in(const Flags& flags) {
  const char* const set = std::getenv("MESETA_DOCKER_REGISTRY");
  auto registry = parse_registry(
      flags.get("docker-registry").value_or(set == nullptr || *set == '\0' ? kDockerHub : set));
  return registry ? registry : refuse("--docker-registry: " + registry.error().message);
}

CommandLine with_image_flags(CommandLine line) {
  line.flags.push_back({.name = "pull",
                        .value = "WHEN",
                        .help = "When to pull images. always: a new version runs the image that "
                                "its tag currently points to. missing: an agent uses its local "
                                "copy of the image, and pulls only if it has none.",
                        .standard = "the previous version's setting, or always for a new service"});
  line.flags.push_back(
      {.name = "docker-registry",
       .value = "HOST",
       .help = "Registry to use when an image name does not include one, like the agent flag of "
               "the same name. You can also set it with MESETA_DOCKER_REGISTRY.",
       .standard = kDockerHub});
  return line;
}

Result<void> choose_images(const Flags& flags, SchedulerLink& link, RequestedChange& asked) {
  if (const auto when = flags.get("pull"); when && when != "always" && when != "missing") {
    return invalid_value("--pull", *when, "always or missing");
  }
  const auto registry = default_registry_in(flags);
  TRY(registry);
  if (!link.accepts_digests()) {
    complain(
        "warning: the scheduler runs an older release, which neither resolves tags nor merges "
        "listings; stop it, and run `meseta up -d`");
    return {};
  }
  auto present = link.images(asked);
  TRY(present);
  std::vector<ChosenImage> images = images_of(asked.change, *present);
  for (const services::ServiceSpec& spec : asked.change.stack.services)
    warn_of_unpinned_companions(flags, spec, (*present)[spec.name]);
  std::set<std::string> needed;
  std::set<std::string> hints;
  for (ChosenImage& image : images) {
    const CurrentImage& old = (*present)[image.service];
    const bool kept = has_digest(image.name) || pulls_only_if_missing(flags, old);
    image.choice.kind = kept ? ChoiceKind::Kept : ChoiceKind::Tag;
    if (kept) continue;
    if (!old.keeps_version) {
      needed.insert(image.name);
    } else if (!old.digest.empty()) {
      hints.insert(image.name);
    }
  }
  for (const std::string& name : needed) hints.erase(name);
  auto digests = digests_of(needed, *registry, kLookupTimeout);
  digests.merge(digests_of(hints, *registry, kHintTimeout));
  for (ChosenImage& image : images) {
    if (image.choice.kind != ChoiceKind::Tag || !digests.contains(image.name)) continue;
    const CurrentImage& old = (*present)[image.service];
    if (const Result<std::string>& digest = digests.at(image.name)) {
      image.choice = {ChoiceKind::Digest, *digest, registry_named_by(image.name).empty()};
    } else if (!old.keeps_version) {
      warn_unresolved(image, digest.error().message, old);
    }
  }
  asked.facts.images = std::move(images);
  return {};
}

}  // namespace meseta::cli
