#include "backends/linux/containers/volumes/archive_streams.hpp"

#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/file.h>

#include <filesystem>
#include <fstream>
#include <future>

#include "backends/linux/io/net/http_client.hpp"
#include "backends/linux/io/net/http_server.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/programs.hpp"
#include "backends/linux/io/os/temporary_folder.hpp"

namespace meseta {
namespace {

// The parameter: with TLS.
class ArchiveStreamsTest : public ::testing::TestWithParam<bool> {
 protected:
  using Outcome = std::optional<std::string>;        // None: not done yet.
  static constexpr std::size_t kLarge = 40U << 20U;  // More than pipes and sockets hold.

  void SetUp() override {
    const std::string program =
        std::filesystem::path(MESETA_INIT).replace_filename("meseta-archive");
    from_ = {.program = program, .folder = work_->path() + "/from"};
    to_ = {.program = program, .folder = work_->path() + "/to"};
    std::filesystem::create_directory(from_.folder);
    std::filesystem::create_directory(to_.folder);
    std::ofstream(from_.folder + "/file") << std::string(kLarge, 'x');
    if (GetParam()) {
      const std::string pem = work_->path() + "/pem";
      ASSERT_TRUE(run_program(
          {{installed_program("openssl"), "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj",
            "/CN=a", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", pem, "-out", pem}}));
      caller_.tls = Tls::load({.certificate = pem, .key = pem, .authorities = pem}).value();
    }
    address_ = "127.0.0.1:" + std::to_string(server_.listen("127.0.0.1", 0, caller_.tls).value());
  }

  static ArchiveDone into(Outcome& outcome, std::unique_ptr<ArchiveCopy>& copy) {
    outcome.reset();
    return [&](const std::optional<ArchiveFailure>& failure) {
      copy.reset();
      outcome =
          !failure ? "done" : (failure->is_network_error ? "network: " : "here: ") + failure->why;
    };
  }

  void serve(const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange) {
    if (request.path == "/silent") {
      held_ = exchange;
    } else if (request.method == "GET") {
      serving_ = send_archive(reactor_, from_, exchange, into(served_, serving_));
    } else {
      serving_ = receive_archive(reactor_, to_, exchange, into(served_, serving_));
    }
  }

  static void admit(HttpRequest& head, const std::function<void(HttpServer::Admission)>& decided) {
    if (head.path == "/busy") return decided({.refusal = refused(409, "It is in use")});
    decided({.body_bytes_max = SIZE_MAX, .streamed = true});
  }

  void until(const std::function<bool()>& holds) {
    const Time end = reactor_.clock().now() + minutes(3);
    while (!holds()) {
      CHECK(reactor_.clock().now() < end);
      reactor_.run_for(milliseconds(2));
    }
  }

  std::string await(const Outcome& outcome) {
    until([&] { return outcome.has_value(); });
    return *outcome;
  }

  void fetch(const std::string& target = "/") {
    from_.use = to_.use = ArchiveOptions::Use::Move;
    fetching_ = fetch_archive(reactor_, to_, address_, target, caller_, into(fetched_, fetching_));
  }

  // While it exists, unpacking waits.
  [[nodiscard]] Descriptor hold_folder() const {
    Descriptor folder(::open(to_.folder.c_str(), O_RDONLY | O_CLOEXEC));
    CHECK(::flock(folder.get(), LOCK_EX) == 0);
    return folder;
  }

  // The status and the body, or the error.
  std::string as_client(const std::function<Result<HttpResponse>(const HttpClient&)>& call) {
    auto answer = std::async([&] { return call(*HttpClient::create(address_, caller_)); });
    until([&] { return answer.wait_for(std::chrono::seconds(0)) == std::future_status::ready; });
    const auto got = answer.get();
    return got ? std::to_string(got->status) + " " + got->body : got.error().message;
  }

  std::string download(const HttpClient::TakePart& take, const std::string& path = "/") {
    return as_client([&](const HttpClient& client) {
      return client.download({.method = "GET", .path = path}, take);
    });
  }

  std::string upload(const HttpClient::NextPart& next, const std::string& path = "/") {
    return as_client([&](const HttpClient& client) {
      return client.upload({.method = "POST", .path = path}, next);
    });
  }

  std::unique_ptr<TemporaryFolder> work_ = *TemporaryFolder::make();
  Reactor reactor_;
  HttpServer server_{reactor_, std::bind_front(&ArchiveStreamsTest::serve, this), {}, admit};
  Caller caller_;
  std::string address_;
  ArchiveOptions from_;
  ArchiveOptions to_;
  std::shared_ptr<HttpExchange> held_;
  Outcome served_;
  Outcome fetched_;
  std::unique_ptr<ArchiveCopy> serving_;
  std::unique_ptr<ArchiveCopy> fetching_;
};

TEST_P(ArchiveStreamsTest, AMoveGoesNoFasterThanItsReceiver) {
  Descriptor held = hold_folder();
  fetch();
  until([&] { return fetching_->bytes() > 0; });
  reactor_.run_for(milliseconds(200));
  ASSERT_TRUE(serving_);
  EXPECT_LT(serving_->bytes(), kLarge);
  held = Descriptor();
  EXPECT_EQ(await(fetched_), "done");
  EXPECT_EQ(await(served_), "done");
  EXPECT_EQ(std::filesystem::file_size(to_.folder + "/file"), kLarge);
}

TEST_P(ArchiveStreamsTest, AnExportCanBeImported) {
  std::string archive;
  const auto keep = [&](const std::string& part) {
    archive += part;
    return ErrorOr<void>();
  };
  EXPECT_EQ(download(keep), "200 ");
  EXPECT_EQ(download(keep, "/busy"), "409 " + refused(409, "It is in use").body);
  EXPECT_EQ(upload([&] { return std::exchange(archive, {}); }), "200 ");
  EXPECT_EQ(await(served_), "done");
  EXPECT_EQ(std::filesystem::file_size(to_.folder + "/file"), kLarge);
}

TEST_P(ArchiveStreamsTest, ARefusalEndsAnEndlessUpload) {
  const auto endless = [] { return std::string(100'000, 'x'); };
  EXPECT_THAT(upload(endless), ::testing::StartsWith("400 the input is not an archive"));
  EXPECT_THAT(await(served_), ::testing::StartsWith("here: the input is not an archive"));
  EXPECT_THAT(upload(endless, "/busy"), ::testing::StartsWith("409 It is in use"));
}

TEST_P(ArchiveStreamsTest, ARefusedFetchLeavesTheFolder) {
  std::ofstream(to_.folder + "/old") << "old";
  fetch("/busy");
  EXPECT_EQ(await(fetched_), "network: It is in use");
  from_.program += "-missing";
  fetch();
  EXPECT_THAT(await(fetched_), ::testing::StartsWith("network: cannot start meseta-archive"));
  EXPECT_THAT(await(served_), ::testing::StartsWith("here: cannot start meseta-archive"));
  EXPECT_TRUE(std::filesystem::exists(to_.folder + "/old"));
}

TEST_P(ArchiveStreamsTest, AClientNoticesAFailureInTheMiddle) {
  const auto shrink = [&](const std::string&) {
    std::filesystem::resize_file(from_.folder + "/file", 1);
    return ErrorOr<void>();
  };
  EXPECT_THAT(download(shrink), ::testing::HasSubstr("lost before the response was complete"));
  EXPECT_EQ(await(served_), "here: 'file': it changed while it was being read");
}

TEST_P(ArchiveStreamsTest, ACopyThatIsDestroyedIsAFailureOfTheNetworkForItsPeer) {
  for (const bool sender_stops : {true, false}) {
    Descriptor held = hold_folder();
    fetch();
    until([&] { return fetching_->bytes() > 0; });
    (sender_stops ? serving_ : fetching_).reset();
    held = Descriptor();
    EXPECT_THAT(await(sender_stops ? fetched_ : served_), ::testing::StartsWith("network: "));
    EXPECT_FALSE(sender_stops ? served_ : fetched_);
  }
}

TEST_P(ArchiveStreamsTest, ASilentPeerIsAFailureOfTheNetwork) {
  const Descriptor held = hold_folder();
  from_.idle_timeout = milliseconds(50);
  fetch();
  EXPECT_THAT(await(served_), ::testing::MatchesRegex("network: .*timed out"));

  to_.idle_timeout = milliseconds(50);
  fetch("/silent");
  EXPECT_THAT(await(fetched_), ::testing::MatchesRegex("network: .*timed out"));
}

TEST_P(ArchiveStreamsTest, ASilentUploadIsAFailureOfTheNetwork) {
  to_.idle_timeout = milliseconds(50);
  std::promise<void> go_on;
  const auto client = std::async([&] {
    return HttpClient::create(address_, caller_)->upload({.method = "POST", .path = "/"}, [&] {
      go_on.get_future().wait();
      return std::string();
    });
  });
  EXPECT_THAT(await(served_), ::testing::StartsWith("network: the archive is truncated"));
  go_on.set_value();
  until([&] { return client.wait_for(std::chrono::seconds(0)) == std::future_status::ready; });
}

INSTANTIATE_TEST_SUITE_P(PlainAndTls, ArchiveStreamsTest, ::testing::Bool());

}  // namespace
}  // namespace meseta
