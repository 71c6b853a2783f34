// MasterQuery is the connection of a command to the masters of a cluster.
//
// A request goes to one master at a time: the one that answered last, or that a MasterFinder finds.
// During an election it is repeated until --request-timeout is over. Errors have no characters that
// control a terminal.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "backends/linux/io/net/http_client.hpp"
#include "cli/flags/flags.hpp"
#include "text/page_values.hpp"

namespace meseta {
class MasterFinder;
}

namespace meseta::cli {

// Whether a change is sent again if it is unknown what became of it.
enum class Repeat : std::uint8_t {
  Harmless,
  Never,  // Read something before, which finds a master that answers.
};

[[nodiscard]] Flag json_flag();
// `help` says what the command waits for.
[[nodiscard]] Flag request_timeout_flag(const std::string& help);
[[nodiscard]] Result<Duration> request_timeout(const Flags& flags);

// The values that get() and read() return are valid until the next request.
class MasterQuery {
 public:
  // The --request-timeout of commands that use masters.
  [[nodiscard]] static Flag timeout_flag();
  // The line with the flags --master and --request-timeout, and those of security.
  [[nodiscard]] static CommandLine connected(CommandLine line);
  // The same, and with --json.
  [[nodiscard]] static CommandLine line(CommandLine line);
  // For the masters of --master, or else the one of `meseta local`.
  [[nodiscard]] static Result<MasterQuery> of(const Flags& flags);
  [[nodiscard]] static Result<MasterQuery> of(const Flags& flags, const std::string& addresses);
  [[nodiscard]] static MasterQuery at(const std::string& address);
  [[nodiscard]] static MasterQuery at(std::vector<std::string> addresses, Caller caller,
                                      Duration timeout);
  // Another connection to the same masters, for another thread.
  [[nodiscard]] MasterQuery copy() const;
  // The same, but it waits at most so long for an answer.
  [[nodiscard]] MasterQuery hurried(Duration timeout) const;

  // Gets a page.
  [[nodiscard]] Result<Json> get(const std::string& path, const std::string& query = "");
  // Gets these parts of /summary. A master that lacks it is asked for the page `older`.
  [[nodiscard]] Result<Json> summary(const std::string& parts, const std::string& older,
                                     const std::string& older_query = "");
  // Prints a page of any size while it arrives.
  [[nodiscard]] Result<void> print(const std::string& path, const std::string& query = "");
  // Makes a call of the operator API, such as GET_QUOTA.
  [[nodiscard]] Result<Json> read(const std::string& type);
  // The same for a POST of JSON.
  [[nodiscard]] Result<Json> call(const std::string& path, const std::string& json = "{}");
  // For any request that can be repeated, and is answered with JSON.
  [[nodiscard]] Result<Json> fetch(const HttpRequest& request);
  // That of the latest request. 0: no leader has answered it.
  [[nodiscard]] int status() const { return status_; }
  // The last answer as text.
  [[nodiscard]] const std::string& body() const { return body_; }
  // The events of the operator API, in JSON. An older master always begins with the state.
  [[nodiscard]] Result<std::unique_ptr<RecordStream>> subscribe(bool with_state);
  // The records that answer a request. It awaits an election only if it is `patient`.
  [[nodiscard]] Result<std::unique_ptr<RecordStream>> listen(const HttpRequest& request,
                                                             bool patient);
  // A client for the master that has answered the latest request.
  [[nodiscard]] HttpClient client() const;

  // These ask for changes. `content` is the call's JSON object with its arguments.
  [[nodiscard]] Result<void> change(const std::string& type, const std::string& content,
                                    Repeat repeat);
  [[nodiscard]] Result<void> post(const std::string& path, const std::string& query);  // Once.
  [[nodiscard]] Result<void> put(const std::string& path, const std::string& json);
  [[nodiscard]] Result<void> patch(const std::string& path, const std::string& json);

  // A client for the agent with this id.
  [[nodiscard]] Result<HttpClient> agent(const std::string& id);
  // The same for an agent in the page /slaves.
  [[nodiscard]] Result<HttpClient> agent_in(Json entry);
  // The same for IP:PORT. With accounts it has tickets in place of the credential.
  [[nodiscard]] Result<HttpClient> agent_at(const std::string& address) const;
  // Where the agent of the latest such call has its own pages, as in `/slave(1)`.
  [[nodiscard]] const std::string& agent_path() const { return agent_path_; }
  // That of --credential, or empty.
  [[nodiscard]] std::string principal() const;
  [[nodiscard]] const std::shared_ptr<MasterFinder>& finder() const { return finder_; }

 private:
  using Attempt = std::function<ErrorOr<HttpResponse>(const HttpClient&)>;

  explicit MasterQuery(std::shared_ptr<MasterFinder> finder) : finder_(std::move(finder)) {}
  [[nodiscard]] Result<void> try_masters(const Attempt& attempt, Repeat repeat, bool patient);
  [[nodiscard]] Result<void> send(const HttpRequest& request, Repeat repeat);

  [[nodiscard]] Result<Json> parse_body(const std::string& path);

  std::shared_ptr<MasterFinder> finder_;
  std::string login_;   // Its folder, if the flags have one.
  std::string leader_;  // It has answered the latest request. Empty: none has.
  std::string body_;
  int status_ = 0;
  bool lacks_summary_ = false;
  simdjson::dom::parser parser_;
  std::string agent_path_;
};

// Prints a page: unchanged with --json, else as a table, whose first `left` columns are aligned
// left. Returns the exit status.
int print_page(const Flags& flags, const std::string& path, const std::string& query,
               std::size_t left, const std::function<TableRows(Json page)>& rows);

// The same, but the table is made of these parts of /summary, if the master has that.
int print_summary(const Flags& flags, const std::string& parts, const std::string& path,
                  std::size_t left, const std::function<TableRows(Json page)>& rows);

}  // namespace meseta::cli
