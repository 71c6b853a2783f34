// MasterQuery is a command's connection to the masters of a cluster.
//
// Each request is sent to one master at a time: the master that answered the previous request, or
// else the leader that a MasterFinder finds. During an election the request is retried until
// --request-timeout expires. Error messages contain no terminal control characters.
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

// Says whether a request that changes the cluster may be sent again when its outcome is unknown.
enum class Repeat : std::uint8_t {
  Harmless,
  // The request is sent only once. Callers should make a read request first, so that a responsive
  // master has already been found.
  Never,
};

[[nodiscard]] Flag json_flag();
// Returns the definition of --request-timeout. `help` is its help text, which says what the command
// waits for.
[[nodiscard]] Flag request_timeout_flag(const std::string& help);
[[nodiscard]] Result<Duration> request_timeout(const Flags& flags);

// The Json values that get(), read() and similar functions return are valid only until the next
// request on the same object.
class MasterQuery {
 public:
  // Returns the definition of --request-timeout for commands that connect to masters.
  [[nodiscard]] static Flag timeout_flag();
  // Returns `line` with --master, --request-timeout and the security flags added.
  [[nodiscard]] static CommandLine with_connection_flags(CommandLine line);
  // Returns `line` with --json, --master, --request-timeout and the security flags added.
  [[nodiscard]] static CommandLine with_query_flags(CommandLine line);
  // Creates a connection to the masters that --master names. Without that flag, it uses the default
  // address of `meseta local`.
  [[nodiscard]] static Result<MasterQuery> of(const Flags& flags);
  [[nodiscard]] static Result<MasterQuery> of(const Flags& flags, const std::string& addresses);
  [[nodiscard]] static MasterQuery at(const std::string& address);
  [[nodiscard]] static MasterQuery at(std::vector<std::string> addresses, Caller caller,
                                      Duration timeout);
  // Returns a separate connection to the same masters, which another thread can use.
  [[nodiscard]] MasterQuery copy() const;
  // Returns a separate connection to the same masters that waits at most `timeout` for an answer.
  [[nodiscard]] MasterQuery with_timeout(Duration timeout) const;

  // Sends a GET request and returns the parsed JSON response.
  [[nodiscard]] Result<Json> get(const std::string& path, const std::string& query = "");
  // Fetches the given comma-separated `parts` of the /summary page. If the master does not have
  // /summary, fetches the page at the path `older` instead.
  [[nodiscard]] Result<Json> summary(const std::string& parts, const std::string& older,
                                     const std::string& older_query = "");
  // Fetches a page of any size and prints it to stdout. A large page is printed while it is still
  // arriving.
  [[nodiscard]] Result<void> print(const std::string& path, const std::string& query = "");
  // Makes a read-only call of the operator API, such as GET_QUOTA, and returns the parsed response.
  [[nodiscard]] Result<Json> read(const std::string& type);
  // Sends `json` to `path` in a POST request and returns the parsed JSON response. The request may
  // be retried.
  [[nodiscard]] Result<Json> call(const std::string& path, const std::string& json = "{}");
  // Sends `request`, which must be safe to retry, and returns the parsed JSON response.
  [[nodiscard]] Result<Json> fetch(const HttpRequest& request);
  // Returns the HTTP status of the latest request, or 0 if no leader answered that request.
  [[nodiscard]] int status() const { return status_; }
  // Returns true if the latest request was refused with an HTML page, which a master never sends.
  [[nodiscard]] bool refused_with_html() const { return refused_with_html_; }
  // Returns the body of the latest successful response.
  [[nodiscard]] const std::string& body() const { return body_; }
  // Subscribes to the event stream of the operator API, in JSON. `with_state` requests the whole
  // cluster state in the first event. An older master always includes the state.
  [[nodiscard]] Result<std::unique_ptr<RecordStream>> subscribe(bool with_state);
  // Sends `request` and returns its response as a stream of records. If the masters are electing a
  // leader, it waits for the election only if `patient` is true.
  [[nodiscard]] Result<std::unique_ptr<RecordStream>> open_stream(const HttpRequest& request,
                                                                  bool patient);
  // Returns an HTTP client for the master that answered the latest request.
  [[nodiscard]] HttpClient client() const;

  // Makes an operator API call that changes the cluster. `type` is the name of the call, and
  // `content` is a JSON object with the call's arguments.
  [[nodiscard]] Result<void> change(const std::string& type, const std::string& content,
                                    Repeat repeat);
  // Sends a POST request without a body. The request is never retried.
  [[nodiscard]] Result<void> post(const std::string& path, const std::string& query);
  [[nodiscard]] Result<void> put(const std::string& path, const std::string& json);
  [[nodiscard]] Result<void> patch(const std::string& path, const std::string& json);

  // Looks up the agent with this id and returns an HTTP client for that agent.
  [[nodiscard]] Result<HttpClient> agent(const std::string& id);
  // Returns an HTTP client for the agent that `entry`, an entry of the /slaves page, describes.
  [[nodiscard]] Result<HttpClient> agent_in(Json entry);
  // Returns an HTTP client for the agent at `address` (IP:PORT). In a cluster with accounts, the
  // client authenticates with short-lived tickets from the master instead of the user's credential.
  [[nodiscard]] Result<HttpClient> agent_at(const std::string& address) const;
  // Returns the path prefix, such as `/slave(1)`, of the pages of the agent from the latest call of
  // agent() or agent_in().
  [[nodiscard]] const std::string& agent_path() const { return agent_path_; }
  // Returns the principal in --credential, or an empty string if there is no credential.
  [[nodiscard]] std::string principal() const;
  [[nodiscard]] const std::shared_ptr<MasterFinder>& finder() const { return finder_; }

 private:
  using Attempt = std::function<ErrorOr<HttpResponse>(const HttpClient&)>;

  explicit MasterQuery(std::shared_ptr<MasterFinder> finder) : finder_(std::move(finder)) {}
  [[nodiscard]] Result<void> try_masters(const Attempt& attempt, Repeat repeat, bool patient);
  [[nodiscard]] Result<void> send(const HttpRequest& request, Repeat repeat);

  [[nodiscard]] Result<Json> parse_body(const std::string& path);

  std::shared_ptr<MasterFinder> finder_;
  // The folder of the login in use, or empty if the flags do not come from a login.
  std::string login_;
  // The address of the master that answered the latest request, or empty if none did.
  std::string leader_;
  std::string body_;
  int status_ = 0;
  bool refused_with_html_ = false;
  bool lacks_summary_ = false;
  simdjson::dom::parser parser_;
  std::string agent_path_;
};

// Fetches a page from the master and prints it. With --json the page is printed unchanged.
// Otherwise `rows` turns it into a table, whose first `left` columns are left-aligned. Returns the
// exit status.
int print_page(const Flags& flags, const std::string& path, const std::string& query,
               std::size_t left, const std::function<TableRows(Json page)>& rows);

// Like print_page(), but builds the table from the given `parts` of /summary. The page at `path` is
// used with --json, and if the master does not have /summary.
int print_summary(const Flags& flags, const std::string& parts, const std::string& path,
                  std::size_t left, const std::function<TableRows(Json page)>& rows);

}  // namespace meseta::cli
