// meseta-pull downloads and unpacks a Docker or OCI image for a container. The container's
// meseta-init runs it as root before mounting the image.
//
//     meseta-pull --store DIR [--container ID] [--headroom N] [--images-dir DIR]
//                 [--registry HOST] [--layer-timeout N] [--force] [--as-root]
//                 [--user USER[:GROUP]] [--kept-fetched DIR] [--framework ID] IMAGE
//     meseta-pull --resolve [--registry HOST] IMAGE
//
//   --store DIR        the folder in which layers are stored (layer_store.hpp)
//   --container ID     the container that uses the layers
//   --framework ID     the framework to which the container belongs (image_names.hpp)
//   --headroom N       thousandths of the disk to keep free by removing unused layers
//   --images-dir DIR   the folder that is searched for the image first (local_image.hpp)
//   --registry HOST    the registry for names that have none; it can include a path
//   --layer-timeout N  the time limit for downloading one layer in seconds, 1 to 604,800 (a week).
//                      Default: 21,600 (6 hours)
//   --force            ask the registry even if the image is already in the store
//   --as-root          ignore the image's user
//   --user USER        use this user instead of the image's user
//   --kept-fetched DIR the caches of fetched files, which can be removed to free disk space
//   --resolve          only print the digest of the tag in its registry; this does not need root
//
// The variable DOCKER_AUTH_CONFIG holds a Docker configuration with logins for registries. A task's
// own login takes precedence (pull_protocol.hpp).
//
// On success, the program prints `layers` and `image` as lines of a ContainerPlan. On failure, it
// prints the reason. The exit code is 1 if the image could not be pulled, 2 for invalid arguments,
// and 3 if the registry requires a different login.
#include <getopt.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <clocale>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "backends/linux/containers/common/credential_helper.hpp"
#include "backends/linux/containers/common/image_reference.hpp"
#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/common/pull_protocol.hpp"
#include "backends/linux/containers/fetch/sha256.hpp"
#include "backends/linux/containers/pull/disk_space.hpp"
#include "backends/linux/containers/pull/documents.hpp"
#include "backends/linux/containers/pull/image_names.hpp"
#include "backends/linux/containers/pull/image_user.hpp"
#include "backends/linux/containers/pull/layer_store.hpp"
#include "backends/linux/containers/pull/local_image.hpp"
#include "backends/linux/containers/pull/registry.hpp"
#include "backends/linux/containers/pull/unpack_layer.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/error.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr int kHelperSecondsMax = 30;
// The time limit for a credential helper with --resolve. It is short, because the calling command
// waits only briefly for the whole lookup.
constexpr int kLookupHelperSecondsMax = 5;

struct Arguments {
  std::string store;
  std::string fetched;
  std::string container;
  std::string framework;
  std::int64_t headroom_milli = 0;
  std::string images;
  std::string registry = kDockerHub;
  long layer_seconds_max = 21'600;
  bool force = false;
  bool as_root = false;
  std::string user;
  bool resolve = false;
  std::string image;
};

std::optional<Arguments> read_arguments(int argc, char** argv) {
  constexpr std::array<option, 13> kFlags{{{"store", required_argument, nullptr, 's'},
                                           {"container", required_argument, nullptr, 'c'},
                                           {"framework", required_argument, nullptr, 'w'},
                                           {"headroom", required_argument, nullptr, 'h'},
                                           {"images-dir", required_argument, nullptr, 'i'},
                                           {"registry", required_argument, nullptr, 'r'},
                                           {"layer-timeout", required_argument, nullptr, 't'},
                                           {"force", no_argument, nullptr, 'f'},
                                           {"as-root", no_argument, nullptr, 'a'},
                                           {"user", required_argument, nullptr, 'u'},
                                           {"kept-fetched", required_argument, nullptr, 'k'},
                                           {"resolve", no_argument, nullptr, 'd'},
                                           {}}};
  Arguments read;
  for (int flag = 0; (flag = getopt_long(argc, argv, "", kFlags.data(), nullptr)) != -1;) {
    if (flag == 's') read.store = optarg;
    if (flag == 'k') read.fetched = optarg;
    if (flag == 'c') read.container = optarg;
    if (flag == 'w') read.framework = optarg;
    if (flag == 'h') read.headroom_milli = std::atoll(optarg);
    if (flag == 'i') read.images = optarg;
    if (flag == 'r') read.registry = optarg;
    if (flag == 't') read.layer_seconds_max = std::atol(optarg);
    if (flag == 'f') read.force = true;
    if (flag == 'a') read.as_root = true;
    if (flag == 'u') read.user = optarg;
    if (flag == 'd') read.resolve = true;
    if (flag == '?') return std::nullopt;
  }
  constexpr long kWeek = 604'800;
  if (read.layer_seconds_max < 1 || read.layer_seconds_max > kWeek) return std::nullopt;
  if (optind + 1 != argc || (read.store.empty() && !read.resolve)) return std::nullopt;
  read.image = argv[optind];
  return read;
}

// Returns the folder of a layer, and downloads and unpacks the layer if necessary. The download
// comes before LayerStore::get(), which makes other processes wait.
Result<std::string> get_layer(const std::string& digest, const FoundLayer& layer,
                              const LayerStore& store) {
  if (auto folder = store.find(digest)) return *std::move(folder);
  Descriptor turn;
  if (!layer.source.empty()) {
    auto lock = store.lock_source(layer.source);
    TRY(lock);
    turn = *std::move(lock);
    if (auto folder = store.find(digest)) return *std::move(folder);
  }
  const auto packed = layer.open();
  TRY(packed);
  return store.get(digest, [&](int empty) { return unpack_layer(*packed, digest, empty); });
}

// Returns the folders of the image's layers, topmost first. A layer that occurs twice is listed
// only at its higher position, because the kernel refuses duplicate layers and the lower copy adds
// nothing.
Result<std::vector<std::string>> get_layers(const ImageConfig& config, const FoundImage& image,
                                            const LayerStore& store) {
  if (config.layers.size() != image.layers.size()) {
    return refuse("its manifest and its configuration have different numbers of layers");
  }
  std::vector<std::string> folders;
  for (std::size_t i = config.layers.size(); i-- > 0;) {
    const auto folder = get_layer(config.layers[i], image.layers[i], store);
    if (!folder) return refuse("layer " + std::to_string(i + 1) + ": " + folder.error().message);
    if (std::find(folders.begin(), folders.end(), *folder) == folders.end()) {
      folders.push_back(*folder);
    }
  }
  return folders;
}

// Returns the image with the stored configuration `text`. Fails if there is no stored
// configuration, or if one of the layers is missing from the store.
Result<FoundImage> find_stored(const LayerStore& store, std::optional<std::string> text) {
  const auto refuse_all = []() -> Result<NextBytes> { return refuse("not in the store"); };
  if (!text) return refuse("not in the store");
  const auto config = parse_image_config(*text);
  TRY(config);
  for (const std::string& layer : config->layers) {
    if (!store.find(layer)) return refuse("not in the store");
  }
  FoundImage image{.config = *std::move(text), .layers = {}};
  image.layers.assign(config->layers.size(), {refuse_all});
  return image;
}

// Fails for a Windows image. Any other platform that does not match causes only a warning, because
// the kernel may have an emulator, or the image's label may be wrong.
Result<void> check_platform(const Platform& platform, const std::string& image) {
  if (rank_of(platform)) return {};
  const std::string words = "it is built for " + to_string(platform) + ", but this agent runs on " +
                            to_string(own_platform());
  if (platform.os == "windows") return refuse(words);
  std::fprintf(stderr, "warning: image %s: %s\n", image.c_str(), words.c_str());
  return {};
}

Result<ContainerPlan> plan_of(const Arguments& arguments, const FoundImage& image,
                              const LayerStore& store) {
  auto config = parse_image_config(image.config);
  TRY(config);
  TRY(check_platform(config->platform, arguments.image));
  TRY(store.use(arguments.container, config->layers));
  auto layers = get_layers(*config, image, store);
  TRY(layers);
  if (arguments.as_root) config->program.owner.clear();
  if (!arguments.user.empty()) config->program.owner = arguments.user;
  auto owner = find_image_user(config->program.owner, *layers);
  TRY(owner);
  ContainerPlan plan;
  plan.layers = *std::move(layers);
  plan.image = std::move(config->program);
  plan.image.owner = *std::move(owner);
  return plan;
}

// Returns the plan for an image that is already in the store. Fails if it is not, or if another
// process removes its layers before they are marked as used.
Result<ContainerPlan> stored_plan(const Arguments& arguments, const ImageReference& name,
                                  const LayerStore& store) {
  const ImageNames names(store, arguments.framework);
  return find_stored(store, names.find(name)).and_then([&](const FoundImage& image) {
    return plan_of(arguments, image, store);
  });
}

// Returns the task's own login for `registry`, or else the agent's login. A credential helper in
// the task's configuration is ignored, because it would run as root.
Result<RegistryLogin> configured_login(const std::string& registry) {
  if (const char* const path = std::getenv(pull_protocol::kTaskLoginsVariable)) {
    auto own = find_login(read_file(path).value_or(""), registry);
    TRY(own);
    own->helper.clear();
    if (!own->empty()) return own;
  }
  const char* const logins = std::getenv("DOCKER_AUTH_CONFIG");
  return find_login(logins == nullptr ? "" : logins, registry);
}

// Creates the client for the image's registry. A failing credential helper does not stop the pull,
// because the image may need no login.
Result<std::shared_ptr<Registry>> registry_for(const Arguments& arguments,
                                               const ImageReference& name) {
  const auto configured = configured_login(name.registry);
  TRY(configured);
  const auto login = ask_credential_helper(
      *configured, name.registry, arguments.resolve ? kLookupHelperSecondsMax : kHelperSecondsMax);
  return std::make_shared<Registry>(
      Registry::Options{.image = name,
                        .places = repository_locations(arguments.image, arguments.registry),
                        .login = login.value_or(*configured),
                        .login_failure = login ? "" : login.error().message,
                        .layer_seconds_max = arguments.layer_seconds_max,
                        .waits_for_server = !arguments.resolve});
}

// Takes a lock so that containers pull the same image one at a time, because registries count each
// GET of a manifest. A process that had to wait for more than 5 seconds releases the lock at once.
// Otherwise the timeouts of all waiting processes would add up when the registry is down.
Result<Descriptor> lock_pull(const ImageReference& name, const LayerStore& store) {
  constexpr std::chrono::seconds kLong(5);
  const auto begun = std::chrono::steady_clock::now();
  auto turn = store.lock_source(to_string(name));
  if (std::chrono::steady_clock::now() - begun > kLong) return Descriptor();
  return turn;
}

Result<ContainerPlan> pull_from_registry(const Arguments& arguments, const ImageReference& name,
                                         const std::shared_ptr<Registry>& registry,
                                         const LayerStore& store) {
  const ImageNames names(store, arguments.framework);
  const auto turn = lock_pull(name, store);
  TRY(turn);
  ImageReference exact = name;
  if (!arguments.force) {
    if (auto plan = stored_plan(arguments, name, store)) return plan;
  } else if (const auto known = names.find(name)) {
    const auto digest = registry->current_digest();
    if (!digest) return refuse(name.registry + ": " + digest.error().message);
    exact.digest = *digest;
    if (!digest->empty() && names.find(exact) == known) {
      if (auto plan = stored_plan(arguments, exact, store)) return plan;
    }
  }
  const auto image = find_in_registry(registry, store);
  if (!image) return refuse(name.registry + ": " + image.error().message);
  auto plan = plan_of(arguments, *image, store);
  if (!plan) return plan;
  exact.digest = image->digest;
  names.save(exact, image->config, registry->has_private_login());
  names.save(name, image->config, registry->has_private_login());
  std::fprintf(stderr, "pulled %s\n", to_string(name).c_str());
  return plan;
}

ErrorOr<std::string> plan_text(const Result<ContainerPlan>& plan, bool is_denied = false) {
  if (plan) return to_text(*plan);
  return refuse_as(is_denied ? ErrorKind::Denied : ErrorKind::Other, plan.error().message);
}

// Pulls the image, and returns its layers and settings as the text of a ContainerPlan.
ErrorOr<std::string> pull(const Arguments& arguments) {
  DiskSpace::caches() = {.layers = arguments.store, .fetched = arguments.fetched};
  const auto store = LayerStore::open(arguments.store, arguments.headroom_milli);
  TRY(store);
  // Clear the umask, so that the files of layers get exactly the modes in their archives.
  umask(0);
  const auto name = parse_image_reference(arguments.image, arguments.registry);
  TRY(name);
  if (!arguments.images.empty()) {
    const auto found = find_local_image(arguments.images, arguments.image, arguments.registry);
    TRY(found);
    if (*found) return plan_text(plan_of(arguments, **found, *store));
  }
  if (!arguments.force) {
    if (auto plan = stored_plan(arguments, *name, *store)) return plan_text(plan);
  }
  const auto registry = registry_for(arguments, *name);
  TRY(registry);
  const auto plan = pull_from_registry(arguments, *name, *registry, *store);
  return plan_text(plan, (*registry)->has_denied());
}

// Returns the digest of the image in its registry. If the image has an index, it is the index's
// digest, which is valid for all architectures.
Result<std::string> resolve(const Arguments& arguments) {
  const auto name = parse_image_reference(arguments.image, arguments.registry);
  TRY(name);
  const auto registry = registry_for(arguments, *name);
  TRY(registry);
  auto digest = (*registry)->current_digest();
  if (!digest) return refuse(name->registry + ": " + digest.error().message);
  if (!digest->empty()) return digest;
  const auto text = (*registry)->manifest("");
  if (!text) return refuse(name->registry + ": " + text.error().message);
  if (!parse_json(*text)) return refuse(name->registry + ": the answer is not a manifest");
  return digest_of(*text);
}

}  // namespace

}  // namespace meseta

int main(int argc, char** argv) {
  // Without a UTF-8 locale, libarchive cannot unpack files whose names are not ASCII.
  std::setlocale(LC_CTYPE, "C.UTF-8");
  const auto arguments = meseta::read_arguments(argc, argv);
  if (!arguments) {
    std::fprintf(stderr,
                 "meseta-pull: only a container can start this program; run `meseta agent`\n");
    return 2;
  }
  if (arguments->resolve) {
    const auto digest = meseta::resolve(*arguments);
    std::fputs((digest ? *digest : digest.error().message).c_str(), stdout);
    return digest ? 0 : 1;
  }
  const auto plan = meseta::pull(*arguments);
  const std::string text = plan ? *plan : "image " + arguments->image + ": " + plan.error().message;
  std::fputs(text.c_str(), stdout);
  if (meseta::failed_as(plan, meseta::ErrorKind::Denied))
    return meseta::pull_protocol::kDeniedStatus;
  return plan ? 0 : 1;
}
