// `meseta listings` keeps the listings of a services file, such as a proxy configuration, up to
// date with the instances in a namespace.
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/io/os/machine.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "backends/linux/services/common/listing_writer.hpp"
#include "backends/linux/services/common/stack_sources.hpp"
#include "backends/linux/services/common/status_json.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/services/namespace_client.hpp"
#include "cli/linux/services/services.hpp"
#include "engine/base/try.hpp"
#include "model/reader/services_file.hpp"
#include "planning/run/stopwatch.hpp"
#include "text/file.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

constexpr Duration kListingsRetry = milliseconds(500);
constexpr Duration kListingsStep = milliseconds(10);
// How often the client renews its lease with the master while a reload is in progress.
constexpr Duration kListingsRenewal = seconds(1);
constexpr std::size_t kListingsProblemMax = 1000;

const CommandLine kListingsLine{
    .command = "listings",
    .argument = "FILE",
    .summary = "Write a file's listings, and reload the proxy when they change.",
    .about =
        "Run this command on the proxy's machine. It keeps running until you stop it. An update "
        "kills a healthy instance only after each connected client has reloaded its proxy without "
        "that instance. While no master answers, the files stay as they are. "
        "docs/reference/service_network.md has an example.",
    .flags = {{.name = "namespace",
               .value = "NAME",
               .help = "Namespace whose instances are listed.",
               .letter = "n",
               .standard = "the file's namespace, or else MESETA_NAMESPACE"}}};

std::string listing_client_name() {
  std::string host = machine_hostname();
  std::erase_if(host, [](unsigned char c) { return std::isalnum(c) == 0 && c != '-' && c != '.'; });
  return host + "-" + std::to_string(getpid()) + "-" + new_secret().substr(0, 8);
}

class ListingsClient {
 public:
  ListingsClient(NamespaceClient masters, std::vector<services::Listing> listings)
      : masters_(std::move(masters)), listings_(std::move(listings)) {}

  // Keeps the listings up to date. It returns only if the master refuses the client before it has
  // sent any addresses. Later refusals are retried, because they may be an operator's mistake.
  Refusal run() {
    for (;;) {
      const Result<Json> taken = masters_.post("listings", claim());
      if (taken) {
        apply_page(*taken);
      } else if (seen_revision_.empty() && !masters_.unanswered() && !masters_.unknown()) {
        return taken.error();
      }
      const planning::Stopwatch watch;
      do {
        reactor_.run_for(taken ? kListingsStep : kListingsRetry);
      } while (taken && !is_current() && watch.elapsed() < kListingsRenewal);
      report(taken ? writer_.problem() : taken.error().message);
    }
  }

 private:
  [[nodiscard]] bool is_current() const {
    return writer_.publication() == services::Publication::Current;
  }

  [[nodiscard]] std::string claim() const {
    std::string body;
    JsonWriter json(body);
    json.open_object();
    json.key("client").text(name_);
    json.key("seen").text(seen_revision_);
    json.key("applied").text(is_current() ? seen_revision_ : "");
    json.key("problem").text(writer_.problem().substr(0, kListingsProblemMax));
    json.close();
    return body;
  }

  void apply_page(Json page) {
    if (const auto addresses = json_at(page, "addresses")) {
      seen_revision_ = text_in(page, "revision");
      writer_.update(listings_, addresses_from(*addresses));
    }
  }

  void report(const std::string& problem) {
    if (std::exchange(problem_, problem) != problem && !problem.empty()) {
      log_.write(LogLevel::Warning, "listings_not_current", {{"why", problem}});
      logged_revision_.clear();
    }
    if (problem.empty() && is_current() &&
        std::exchange(logged_revision_, seen_revision_) != seen_revision_) {
      log_.write(LogLevel::Info, "listings_current",
                 {{"namespace", masters_.space()}, {"revision", seen_revision_}});
    }
  }

  NamespaceClient masters_;
  std::vector<services::Listing> listings_;
  std::string name_ = listing_client_name();
  Reactor reactor_;
  EventLog log_{LogLevel::Info};
  ListingWriter writer_{reactor_, [] {}};
  std::string seen_revision_;
  std::string logged_revision_;
  std::string problem_;
};

// Runs `meseta listings`. The secrets and files that the services refer to are not read, so they
// need not exist on the proxy's machine.
Result<void> maintain_listings(const Flags& flags) {
  const std::string& path = flags.argument();
  const auto text = DiskFiles().read(path);
  TRY(text);
  const char* const usual = std::getenv("MESETA_NAMESPACE");
  auto stack = parse_stack({.name = path,
                            .text = *text,
                            .namespace_name = flags.get("namespace").value_or(""),
                            .default_namespace = usual == nullptr ? "" : usual,
                            .trusted = true,
                            .allows_no_services = true});
  TRY(stack);
  if (stack->space.empty()) {
    return refuse(path + ": no namespace; expected `namespace` in the file, or --namespace");
  }
  std::error_code ignored;
  const auto whole =
      load_listing_templates(*stack, std::filesystem::absolute(path, ignored).lexically_normal());
  if (!whole) return refuse(path + ": " + whole.error().message);
  if (!stack->listings || stack->listings->empty()) {
    return refuse(path + ": no listings; expected `listings` with file, template and reload");
  }
  auto masters = MasterQuery::of(flags);
  TRY(masters);
  return std::unexpected(
      ListingsClient({*std::move(masters), stack->space}, *stack->listings).run());
}

int listings(const Flags& flags) {
  return bad_input(without_controls(maintain_listings(flags).error().message));
}

}  // namespace

Command listings_command() {
  static const CommandLine kLine = MasterQuery::with_connection_flags(kListingsLine);
  return {Purpose::Services, &kLine, listings};
}

}  // namespace meseta::cli
