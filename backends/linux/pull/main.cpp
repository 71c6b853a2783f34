// meseta-pull gets an image of Docker or the OCI for a container. The container's meseta-init runs
// it as root, before it mounts the image.
//
//     meseta-pull --store DIR [--container ID] [--headroom N] [--images-dir DIR]
//                 [--registry HOST] [--layer-timeout N] [--force] IMAGE
//
//   --store DIR        where layers are kept (layer_store.hpp)
//   --container ID     that uses them
//   --headroom N       thousandths of the disk to keep free of layers that no container uses
//   --images-dir DIR   where an image is looked for first (local_image.hpp)
//   --registry HOST    of names without a registry
//   --layer-timeout N  seconds in which a registry must have sent a layer, 1 to 604,800 (a week).
//                      Default: 21,600 (6 hours)
//   --force            ask the registry, even if the image is there already
//
// DOCKER_AUTH_CONFIG has Docker's configuration with the logins for registries.
//
// Prints `layers` and `image` as lines of a ContainerPlan. The exit code is 1 if there is no image,
// and 2 for invalid arguments; then it prints why.
#include <getopt.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <clocale>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "backends/linux/container/image_reference.hpp"
#include "backends/linux/container/plan.hpp"
#include "backends/linux/pull/documents.hpp"
#include "backends/linux/pull/image_user.hpp"
#include "backends/linux/pull/layer_store.hpp"
#include "backends/linux/pull/local_image.hpp"
#include "backends/linux/pull/registry.hpp"
#include "backends/linux/pull/unpack_layer.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

struct Arguments {
  std::string store;
  std::string container;
  std::int64_t headroom_milli = 0;
  std::string images;
  std::string registry = kDockerHub;
  long layer_seconds_max = 21'600;
  bool force = false;
  std::string image;
};

std::optional<Arguments> read_arguments(int argc, char** argv) {
  constexpr std::array<option, 8> kFlags{{{"store", required_argument, nullptr, 's'},
                                          {"container", required_argument, nullptr, 'c'},
                                          {"headroom", required_argument, nullptr, 'h'},
                                          {"images-dir", required_argument, nullptr, 'i'},
                                          {"registry", required_argument, nullptr, 'r'},
                                          {"layer-timeout", required_argument, nullptr, 't'},
                                          {"force", no_argument, nullptr, 'f'},
                                          {}}};
  Arguments read;
  for (int flag = 0; (flag = getopt_long(argc, argv, "", kFlags.data(), nullptr)) != -1;) {
    if (flag == 's') read.store = optarg;
    if (flag == 'c') read.container = optarg;
    if (flag == 'h') read.headroom_milli = std::atoll(optarg);
    if (flag == 'i') read.images = optarg;
    if (flag == 'r') read.registry = optarg;
    if (flag == 't') read.layer_seconds_max = std::atol(optarg);
    if (flag == 'f') read.force = true;
    if (flag == '?') return std::nullopt;
  }
  constexpr long kWeek = 604'800;
  if (read.layer_seconds_max < 1 || read.layer_seconds_max > kWeek) return std::nullopt;
  if (optind + 1 != argc || read.store.empty()) return std::nullopt;
  read.image = argv[optind];
  return read;
}

// A layer is fetched before others have to wait for it (LayerStore::get).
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

// The layers of the image, the topmost first. One that is there twice counts where it is higher:
// the other has nothing that it does not have, and the kernel takes no layer twice.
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

// Refused: a layer is missing, or no such image was pulled before.
Result<FoundImage> find_stored(const LayerStore& store, const std::string& name) {
  const auto refuse_all = []() -> Result<NextBytes> { return refuse("not in the store"); };
  auto text = store.find_image(name);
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

Result<ContainerPlan> plan_of(const std::string& container, const FoundImage& image,
                              const LayerStore& store) {
  auto config = parse_image_config(image.config);
  TRY(config);
  if (!container.empty()) {
    TRY(store.use(container, config->layers));
  }
  auto layers = get_layers(*config, image, store);
  TRY(layers);
  auto owner = find_image_user(config->program.owner, *layers);
  TRY(owner);
  ContainerPlan plan;
  plan.layers = *std::move(layers);
  plan.image = std::move(config->program);
  plan.image.owner = *std::move(owner);
  return plan;
}

Result<ContainerPlan> pull(const Arguments& arguments) {
  const auto store = LayerStore::open(arguments.store, arguments.headroom_milli);
  TRY(store);
  umask(0);  // The files of layers have their own modes.
  const auto name = parse_image_reference(arguments.image, arguments.registry);
  TRY(name);
  if (!arguments.images.empty()) {
    const auto found = find_local_image(arguments.images, arguments.image, arguments.registry);
    TRY(found);
    if (*found) return plan_of(arguments.container, **found, *store);
  }
  if (!arguments.force) {
    const auto stored = find_stored(*store, to_string(*name));
    // Another process may remove its layers before they are in use.
    if (auto plan = stored.and_then(
            [&](const auto& image) { return plan_of(arguments.container, image, *store); })) {
      return plan;
    }
  }
  const char* const logins = std::getenv("DOCKER_AUTH_CONFIG");
  auto login = find_login(logins == nullptr ? "" : logins, name->registry);
  TRY(login);
  const auto image = find_in_registry(
      std::make_shared<Registry>(*name, *std::move(login), arguments.layer_seconds_max), *store);
  if (!image) return refuse(name->registry + ": " + image.error().message);
  auto plan = plan_of(arguments.container, *image, *store);
  if (!plan) return plan;
  if (const auto kept = store->keep_image(to_string(*name), image->config); !kept) {
    std::fprintf(stderr, "%s: not kept: %s\n", arguments.image.c_str(),
                 kept.error().message.c_str());
  }
  std::fprintf(stderr, "pulled %s\n", to_string(*name).c_str());
  return plan;
}

}  // namespace

}  // namespace meseta

int main(int argc, char** argv) {
  // Without it libarchive cannot unpack files whose names are not ASCII.
  std::setlocale(LC_CTYPE, "C.UTF-8");
  const auto arguments = meseta::read_arguments(argc, argv);
  if (!arguments) {
    std::fprintf(stderr, "meseta-pull: started by containers only; run `meseta agent`\n");
    return 2;
  }
  const auto plan = meseta::pull(*arguments);
  const std::string text =
      plan ? meseta::to_text(*plan) : "image " + arguments->image + ": " + plan.error().message;
  std::fputs(text.c_str(), stdout);
  return plan ? 0 : 1;
}
