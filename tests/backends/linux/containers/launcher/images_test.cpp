#include <gtest/gtest.h>

#include <filesystem>

#include "backends/linux/containers/isolators/own_file_system.hpp"
#include "tests/backends/linux/container_host.hpp"

namespace meseta {
namespace {

// The kernel takes a page of options, with all names of layers.
TEST(Images, CanHave125LayersOfAnyNameInARelativeFolder) {
  NEEDS_ROOT();
  const TempFolder images;
  make_image(images.path("base"));
  std::string layers;
  for (int i = 1; i < 125; ++i) {
    const std::string name = std::string(200, 'l') + ":" + std::to_string(i);
    images.write(name + "/layer" + std::to_string(i), "");
    layers.append(name).append("\n");
  }
  images.write("all", layers + "base\n");
  ContainerHost host("filesystem/linux", {.images = std::filesystem::relative(images.path())});
  const auto ran = host.run("ls / > all; read line < all; pwd",
                            R"("mesos": {"image": {"type": "DOCKER", "docker": {"name": "all"}}})");
  EXPECT_EQ(ran.end.state, TaskState::Finished) << ran.end.message.view() << ran.out;
  const std::string names = read_file(ran.sandbox + "/all").value_or("");
  EXPECT_NE(names.find("layer1\n"), std::string::npos) << names;
  EXPECT_NE(names.find("layer124\n"), std::string::npos) << names;
}

TEST(Images, WithMoreLayersAreRefused) {
  const TempFolder images;
  std::filesystem::create_directory(images.path("base"));
  std::string layers;
  for (int i = 0; i < 126; ++i) layers += "base\n";
  images.write("all", layers);
  ContainerConfig container;
  container.spec.image = "all";
  ContainerPlan plan;
  const auto prepared = OwnFileSystem({.folder = images.path()}).prepare(container, plan);
  ASSERT_FALSE(prepared.has_value());
  EXPECT_EQ(prepared.error().message,
            images.path("all") +
                ": an image can have at most 125 layers; expected one line for each layer");
}

}  // namespace
}  // namespace meseta
