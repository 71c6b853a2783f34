#include "backends/linux/daemon/pages/sandbox_files.hpp"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "backends/linux/containers/common/sandbox.hpp"
#include "backends/linux/io/os/access_list.hpp"
#include "backends/linux/io/os/long_output.hpp"
#include "backends/linux/io/os/owner.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "tests/backends/linux/container_props.hpp"
#include "tests/backends/linux/temp_folder.hpp"
#include "tests/builders/acls.hpp"

namespace meseta {
namespace {

class SandboxFilesTest : public testing::Test {
 protected:
  SandboxFilesTest() {
    folder_.write(task_ + "runs/r1/stdout", "hello\n");
    folder_.write(task_ + "runs/r1/deep/file", "deep");
    folder_.write(task_ + "runs/r1.root/upper/file", "of the container");
    folder_.write("secret", "secret");
    std::filesystem::create_symlink("r1", folder_.path(task_ + "runs/latest"));
    std::filesystem::create_symlink(folder_.path("secret"), folder_.path(task_ + "runs/r1/link"));
    std::filesystem::create_symlink("stdout", folder_.path(task_ + "runs/r1/inner"));
    files_.add(folder_.path());
  }

  std::string read(const std::string& file, const std::string& more = "") {
    const HttpResponse response = files_.read(
        {.query = "path=/frameworks/F/executors/T/runs/latest/" + file + more}, anybody_);
    return response.status == 200 ? response.body : std::to_string(response.status);
  }

  [[nodiscard]] std::string directory() const { return folder_.path(task_ + "runs/r1"); }

  const std::string task_ = "slaves/A/frameworks/F/executors/T/";
  TempFolder folder_;
  SandboxFiles files_;
  const Approver anybody_ = authorizer({}).approver({}, Action::AccessSandboxes);
};

TEST_F(SandboxFilesTest, ReadsAFileFromAnyOffset) {
  EXPECT_EQ(read("stdout"), R"({"data":"hello\u000a","offset":0})");
  EXPECT_EQ(read("stdout", "&offset=1&length=3"), R"({"data":"ell","offset":1})");
  EXPECT_EQ(read("stdout", "&offset=1&length=-1"), R"({"data":"ello\u000a","offset":1})");
  EXPECT_EQ(read("stdout", "&length=0"), R"({"data":"","offset":0})");
  for (const char* const bad : {"length=x", "length=3x", "length=-2", "offset=x", "offset=-2"}) {
    EXPECT_EQ(read("stdout", std::string("&") + bad), "400") << bad;
  }
  EXPECT_EQ(read("stdout", "&offset=99"), R"({"data":"","offset":6})");
  EXPECT_EQ(read("stdout", "&offset=-1"), R"({"data":"","offset":6})");
  EXPECT_EQ(read("deep%2Ffile"), R"({"data":"deep","offset":0})");
}

// The answer has the actual offset if it differs from the requested one.
TEST_F(SandboxFilesTest, OffsetsStayValidWhenTheBeginningIsRemoved) {
  folder_.write("probe", std::string(20'000, 'a'));
  const int probe = open(folder_.path("probe").c_str(), O_RDWR);
  const bool can_shorten = fallocate(probe, FALLOC_FL_COLLAPSE_RANGE, 0, 4'096) == 0 &&
                           fsetxattr(probe, "user.probe", "1", 1, 0) == 0;
  close(probe);
  if (!can_shorten) GTEST_SKIP() << "this file system cannot shorten files at their beginning";
  folder_.write(task_ + "runs/r1/stdout", std::string(20'000, 'a') + "end");
  const int file = open((directory() + "/stdout").c_str(), O_RDWR);
  trim_output(file, 10'000);
  const std::int64_t start = output_start(file).offset;
  close(file);
  ASSERT_GT(start, 0);
  EXPECT_EQ(read("stdout", "&offset=20000"), R"({"data":"end","offset":20000})");
  EXPECT_EQ(read("stdout", "&offset=-1"), R"({"data":"","offset":20003})");
  EXPECT_EQ(read("stdout", "&offset=5&length=1"),
            R"({"data":"a","offset":)" + std::to_string(start) + "}");
}

TEST_F(SandboxFilesTest, FindsASandboxByItsFolder) {
  EXPECT_EQ(files_.read({.query = "path=" + directory() + "/stdout"}, anybody_).status, 200U);
  EXPECT_EQ(files_.list(0).size(), 1U);
  EXPECT_EQ(files_.list(0)[0].directory, directory());
  EXPECT_EQ(files_.list(0)[0].users, std::vector{own_user()});
  for (const char* const path : {"/link", "/../../../../../../../../secret", "/../latest/stdout"}) {
    EXPECT_EQ(files_.read({.query = "path=" + directory() + path}, anybody_).status, 404U) << path;
  }
  for (const char* const path :
       {"/secret", "/slaves/A/frameworks/F/executors/T/runs/../runs/r1/stdout",
        "/slaves/A/frameworks/F/executors/T/runs/r1.root/upper/file",
        "/slaves/../slaves/A/frameworks/F/executors/T/runs/r1/stdout"}) {
    EXPECT_EQ(files_.read({.query = "path=" + folder_.path() + path}, anybody_).status, 404U)
        << path;
  }
}

TEST_F(SandboxFilesTest, ListsLinksWithoutFollowingThem) {
  const std::string run = "/frameworks/F/executors/T/runs/latest";
  const std::string list = files_.browse({.query = "path=" + run + "/"}, anybody_).body;
  for (const char* const part : {"/latest/deep\"", "/latest/stdout\"", "\"size\": 6", "\"-rw-",
                                 "\"lrwxrwxrwx\"", "\"drwx"}) {
    EXPECT_NE(list.find(part), std::string::npos) << part << list;
  }
  EXPECT_EQ(files_.browse({.query = "path=" + run + "/deep"}, anybody_).status, 200U);
  for (const char* const path : {"/link", "/stdout", "/../..", "/none"}) {
    EXPECT_EQ(files_.browse({.query = "path=" + run + path}, anybody_).status, 404U) << path;
  }
  EXPECT_EQ(files_.browse({.query = "path=/"}, anybody_).status, 404U);
  EXPECT_EQ(files_.browse({}, anybody_).status, 400U);
}

TEST_F(SandboxFilesTest, DownloadsAWholeFile) {
  const std::string run = "/frameworks/F/executors/T/runs/latest/";
  EXPECT_EQ(files_.download({.query = "path=" + run + "stdout"}, anybody_).body, "hello\n");
  EXPECT_EQ(files_.download({.query = "path=" + run + "link"}, anybody_).status, 404U);
  std::filesystem::resize_file(folder_.path(task_ + "runs/r1/stdout"), SandboxFiles::kDownloadMax);
  EXPECT_EQ(files_.download({.query = "path=" + run + "stdout"}, anybody_).status, 200U);
  std::filesystem::resize_file(folder_.path(task_ + "runs/r1/stdout"),
                               SandboxFiles::kDownloadMax + 1);
  EXPECT_EQ(files_.download({.query = "path=" + run + "stdout"}, anybody_).status, 413U);
}

TEST_F(SandboxFilesTest, ChecksTheUserOfTheSandbox) {
  const Text user(own_user());
  const auto acl = [&](Entity users) {
    return authorizer(acls({{Action::AccessSandboxes, any(), std::move(users)}}, false))
        .approver({}, Action::AccessSandboxes);
  };
  const std::string run = "path=/frameworks/F/executors/T/runs/latest";
  for (const auto& [reader, status] :
       {std::pair(acl(some({user.view()})), 200U), std::pair(acl(some({"other"})), 403U)}) {
    EXPECT_EQ(files_.read({.query = run + "/stdout"}, reader).status, status);
    EXPECT_EQ(files_.browse({.query = run}, reader).status, status);
    EXPECT_EQ(files_.download({.query = run + "/stdout"}, reader).status, status);
  }
}

// Sandboxes of a group with the executor G.
class GroupFilesTest : public SandboxFilesTest {
 protected:
  std::string make(const std::string& task, const std::optional<Owner>& owner) {
    const auto sandbox = make_member_sandbox(group_, task, owner);
    EXPECT_TRUE(sandbox.has_value()) << sandbox.error().message;
    std::ofstream(*sandbox + "/stdout") << task;
    return *sandbox;
  }
  unsigned status(const std::string& path, const Approver& reader) {
    return files_.read({.query = "path=" + percent_encoded(path)}, reader).status;
  }
  static Approver reader_of(Entity users) {
    return authorizer(acls({{Action::AccessSandboxes, any(), std::move(users)}}, false))
        .approver({}, Action::AccessSandboxes);
  }

  const std::string group_ = folder_.path("slaves/A/frameworks/F/executors/G/runs/g1");
};

TEST_F(GroupFilesTest, FindsATaskByNameBelowItsExecutor) {
  const std::string sandbox = make("a b", std::nullopt);
  const std::string latest = "/frameworks/F/executors/G/runs/latest";
  for (const std::string& path : {sandbox, group_ + "/tasks/a b", group_ + "/tasks/a%20b",
                                  latest + "/tasks/a b", group_ + "/./tasks//a b"}) {
    EXPECT_EQ(status(path + "/stdout", anybody_), 200U) << path;
    EXPECT_EQ(files_.browse({.query = "path=" + percent_encoded(path)}, anybody_).status, 200U);
  }
  const auto all = files_.list(0);
  EXPECT_TRUE(std::any_of(all.begin(), all.end(),
                          [&](const auto& each) { return each.directory == group_; }));
  std::filesystem::remove_all(sandbox);
  EXPECT_EQ(status(group_ + "/tasks/a b/stdout", anybody_), 404U);
}

TEST_F(GroupFilesTest, FollowsNoOtherLink) {
  const std::string sandbox = make("a", std::nullopt);
  const std::string name = std::filesystem::path(sandbox).filename();
  std::filesystem::create_symlink(folder_.path("secret"), sandbox + "/link");
  std::filesystem::create_directory_symlink(folder_.path(), group_ + "/containers/out");
  int number = 0;
  for (const std::string& to :
       {folder_.path(), std::string("../containers/.."), std::string("../containers/out"),
        "../containers/" + name + "/..", std::string("../../r1")}) {
    const std::string link = group_ + "/tasks/" + std::to_string(number++);
    std::filesystem::create_directory_symlink(to, link);
    for (const char* const file : {"/secret", "/stdout"}) {
      EXPECT_EQ(status(link + file, anybody_), 404U) << to;
    }
  }
  EXPECT_EQ(status(group_ + "/tasks/a/link", anybody_), 404U);
  folder_.write("slaves/A/frameworks/F/executors/G/runs/g1/containers/" + name + ".root/x", "x");
  EXPECT_EQ(status(sandbox + ".root/x", anybody_), 404U) << "that is no sandbox";
}

TEST_F(GroupFilesTest, SharedFilesBelongToAllUsersOfTheGroup) {
  NEEDS_ROOT();
  const std::string first = make("a", Owner{.uid = 1234, .gid = 1234, .groups = {}});
  const std::string second = make("b", Owner{.uid = 1235, .gid = 1235, .groups = {}});
  folder_.write("slaves/A/frameworks/F/executors/G/runs/g1/shared/x", "x");
  const Approver one = reader_of(some({"1234"}));
  const Approver both = reader_of(some({"1234", "1235"}));
  EXPECT_EQ(status(group_ + "/tasks/a/stdout", one), 200U);
  EXPECT_EQ(status(first + "/stdout", one), 200U);
  for (const std::string& path :
       {second + "/stdout", group_ + "/tasks/b/stdout",
        group_ + "/containers/./" + std::filesystem::path(second).filename().string() + "/stdout",
        group_ + "/shared/x"}) {
    EXPECT_EQ(status(path, one), 403U) << path;
    EXPECT_EQ(status(path, both), 200U) << path;
  }
}

TEST_F(GroupFilesTest, AnAccessListOfATaskDoesNotChangeTheOwner) {
  NEEDS_ROOT();
  allow_traversal(directory(), 1234);
  for (const unsigned owner : {geteuid(), 1235U}) {
    ASSERT_EQ(chown(directory().c_str(), owner, owner), 0);
    EXPECT_EQ(status(directory() + "/stdout", reader_of(some({"1234"}))), 403U) << owner;
    EXPECT_EQ(status(directory() + "/stdout", reader_of(some({user_name(owner)}))), 200U) << owner;
  }
}

TEST_F(GroupFilesTest, WithoutAccessListsSharedFilesBelongToTheAgent) {
  NEEDS_ROOT();
  const std::string sandbox = make("a", Owner{.uid = 1234, .gid = 1234, .groups = {}});
  folder_.write("slaves/A/frameworks/F/executors/G/runs/g1/shared/x", "x");
  removexattr(group_.c_str(), "system.posix_acl_access");
  const Approver one = reader_of(some({"1234"}));
  const Approver agent = reader_of(some({own_user()}));
  EXPECT_EQ(status(sandbox + "/stdout", one), 200U);
  EXPECT_EQ(status(sandbox + "/stdout", agent), 403U);
  EXPECT_EQ(status(group_ + "/shared/x", one), 403U);
  EXPECT_EQ(status(group_ + "/shared/x", agent), 200U);
}

TEST_F(SandboxFilesTest, ShowsNothingOutsideOfTheSandbox) {
  for (const char* const file : {"../../../../../../../../secret", "deep/../../r1/stdout", "link",
                                 "inner", "/etc/passwd", "deep", "", ".", "nothing"}) {
    EXPECT_EQ(read(file), "404") << file;
  }
  for (const char* const path : {"/etc/passwd", "/frameworks/../executors/T/runs/latest/stdout",
                                 "/frameworks/F/executors/../runs/latest/stdout",
                                 "/frameworks/F/executors/T/runs/r1/stdout"}) {
    EXPECT_EQ(files_.read({.query = std::string("path=") + path}, anybody_).status, 404U) << path;
  }
  EXPECT_EQ(files_.read({}, anybody_).status, 400U);
}

}  // namespace
}  // namespace meseta
