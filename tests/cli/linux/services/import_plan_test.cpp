#include "cli/linux/services/import_plan.hpp"

#include <gmock/gmock.h>

namespace meseta::cli::import_plan_test {
namespace {

using Names = std::set<std::string>;
using ::testing::HasSubstr;

constexpr std::uint64_t kMegabyte = 1U << 20U;

struct ImportPlans : ::testing::Test {
  // Returns `FOLDER<FROM`, followed by the notes, or the refusal.
  [[nodiscard]] std::string plan(const std::string& volume_name, ArchiveContents contents) const {
    const auto made = plan_import(
        db, {.volume_name = volume_name, .volume = db.volumes.front(), .contents = contents});
    if (!made) return made.error().message;
    std::string text = made->archive.part.folder + "<" + made->archive.part.from;
    for (const std::string& note : made->notes) text += note.starts_with("warning") ? " warns" : "";
    return text;
  }

  services::ServiceStatus db{
      .name = "db",
      .volumes = {{.id = std::string("shop.db.0") + services::kFoldersSuffix, .megabytes = 10}},
      .folders = {{"rows", "rows", "/var/lib/mysql"}, {"uploads", "./uploads", "/files"}}};
};

TEST_F(ImportPlans, PlainFilesGoIntoTheFolderThatIsNamedOrCanOnlyBeMeant) {
  EXPECT_EQ(plan("./uploads", {}), "uploads<");
  EXPECT_THAT(plan("row", {}), HasSubstr("no volume 'row'; its volumes are rows, ./uploads"));
  EXPECT_THAT(plan("", {}), HasSubstr("name one with --volume"));
  db.folders.pop_back();
  EXPECT_EQ(plan("", {}), "rows<");
  db.folders.clear();
  EXPECT_THAT(plan("", {}), HasSubstr("upgrade the master"));
}

TEST_F(ImportPlans, AnExportReplacesAllFoldersUnlessOneIsNamed) {
  const ArchiveContents both{.is_export = true, .folders = Names{"rows", "uploads"}};
  EXPECT_EQ(plan("", both), "<");
  EXPECT_EQ(plan("rows", both), "rows<rows/data");
  EXPECT_EQ(plan("", {.is_export = true, .folders = Names{"rows"}}), "< warns");
  EXPECT_EQ(plan("rows", {.is_export = true, .folders = Names{"renamed"}}), "rows<renamed/data");
  EXPECT_THAT(plan("rows", {.is_export = true, .folders = Names{"a", "b"}}),
              HasSubstr("does not contain 'rows'"));
}

TEST_F(ImportPlans, TheFolderThatDockerPutsAroundTheFilesIsLeftOut) {
  for (const std::string top : {"var/lib/mysql", "mysql", "_data", "docker/volumes/rows/_data"})
    EXPECT_EQ(plan("rows", {.top = top}), "rows<" + top);
  EXPECT_EQ(plan("rows", {.top = "sql"}), "rows< warns");
}

TEST_F(ImportPlans, AVolumeWithoutFoldersTakesAnyArchiveAsItIsUnlessItIsNamed) {
  db.volumes.front().id = "shop.db.0";
  db.folders = {{"", "rows", "/var/lib/mysql"}};
  const ArchiveContents folders{.is_export = true, .folders = Names{"rows"}};
  EXPECT_EQ(plan("", folders), "<");
  EXPECT_EQ(plan("", {.top = "mysql"}), "<");
  EXPECT_EQ(plan("rows", folders), "<rows/data");
}

TEST_F(ImportPlans, TheVolumeGrowsOnlyIfTheArchiveAndTheOtherFoldersNeedIt) {
  const auto megabytes = [&](std::uint64_t bytes, std::uint64_t used) {
    return plan_import(db, {.volume_name = "rows",
                            .volume = db.volumes.front(),
                            .contents = ArchiveContents{.bytes = bytes},
                            .used_bytes = used})
        ->archive.megabytes;
  };
  EXPECT_EQ(megabytes(10 * kMegabyte, 0), 0);
  EXPECT_EQ(megabytes(10 * kMegabyte + 1, 0), 11);
  EXPECT_EQ(megabytes(8 * kMegabyte, 7 * kMegabyte), 15);
}

TEST_F(ImportPlans, AServiceWithDataComesBeforeAVolumeOfItsName) {
  services::ServiceStatus other = db;
  other.name = "uploads";
  EXPECT_EQ(owner_of_volume({db, {.name = "rows"}}, "rows"), "db");
  EXPECT_EQ(owner_of_volume({db, other}, "uploads"), "");
  EXPECT_FALSE(owner_of_volume({db, other}, "rows"));
}

TEST_F(ImportPlans, AVolumeAlsoHasTheNameThatDockerGivesIt) {
  db.project.name = "my-shop";
  EXPECT_EQ(owner_of_volume({db}, "my_shop_rows"), "db");
  EXPECT_EQ(owner_of_volume({db}, "wiki_rows"), "");
}

}  // namespace
}  // namespace meseta::cli::import_plan_test
