#include "backends/linux/io/coordination/etcd/etcd_coordinator.hpp"

#include <simdjson.h>

#include <algorithm>
#include <charconv>
#include <utility>

#include "backends/linux/io/coordination/etcd/etcd_gateway.hpp"
#include "backends/linux/io/coordination/etcd/etcd_watch.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"
#include "text/base64.hpp"

namespace meseta {

namespace {

constexpr std::size_t kEtcdPartsAtOnce = 16;

// A value in the JSON of an etcd response. etcd omits fields that are empty or 0, and writes
// numbers as strings.
using EtcdJson = simdjson::simdjson_result<simdjson::dom::element>;

std::string_view etcd_text(EtcdJson json) {
  std::string_view text;
  return json.get(text) == simdjson::SUCCESS ? text : "";
}

std::int64_t etcd_number(EtcdJson json) {
  const std::string_view text = etcd_text(json);
  std::int64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

bool etcd_flag(EtcdJson json) {
  bool flag = false;
  return json.get(flag) == simdjson::SUCCESS && flag;
}

std::string etcd_bytes(std::string_view bytes) { return '"' + to_base64(bytes) + '"'; }

std::string etcd_put(const std::string& key, std::string_view value, std::int64_t lease = 0) {
  return json_object({{"request_put", json_object({{"key", etcd_bytes(key)},
                                                   {"value", etcd_bytes(value)},
                                                   {"lease", std::to_string(lease)}})}});
}

// Returns a transaction condition that compares the last modification revision of `key` with
// `revision`. A missing key has the revision 0.
std::string etcd_comparison(const std::string& key, const char* result, std::int64_t revision) {
  return json_object({{"key", etcd_bytes(key)},
                      {"target", json_quoted("MOD")},
                      {"result", json_quoted(result)},
                      {"mod_revision", std::to_string(revision)}});
}

class EtcdCoordinator final : public Coordinator {
 public:
  EtcdCoordinator(const StoreAccess& access, std::function<void()> changed)
      : gateway_(access),
        timeout_(access.session_timeout),
        masters_(access.url.path + "/masters/"),
        reports_(access.url.path + "/meseta/reports/"),
        parts_(access.url.path + "/meseta/parts/"),
        head_(access.url.path + "/meseta/head") {
    if (changed) watch_.emplace(access.tls, std::move(changed));
  }

  Result<Head> head() override {
    const auto keys = range(head_, "");
    TRY(keys);
    return keys->empty() ? Head{} : Head{keys->front().value, keys->front().revision};
  }

  Result<std::vector<std::string>> part_names() override {
    const auto keys = range(parts_, prefix_end(parts_), Reading::Names);
    TRY(keys);
    std::vector<std::string> names;
    for (const Key& key : *keys) names.push_back(key.name);
    return names;
  }

  Result<std::optional<std::string>> read(std::span<const std::string> names) override {
    std::string bytes;
    while (!names.empty()) {
      const std::size_t count = std::min(names.size(), kEtcdPartsAtOnce);
      const auto keys =
          range(parts_ + names.front(), parts_ + names[count - 1] + '\0', Reading::Parts);
      TRY(keys);
      if (keys->size() != count) return std::nullopt;
      for (const Key& key : *keys) bytes += key.value;
      names = names.subspan(count);
    }
    return bytes;
  }

  Outcome commit(const Change& change) override {
    std::vector<std::string> fence{
        etcd_comparison(head_, "EQUAL", change.head.version.value_or(0))};
    if (!change.election_entry.empty())
      fence.push_back(etcd_comparison(masters_ + change.election_entry, "GREATER", 0));
    std::vector<std::string> steps{etcd_put(head_, change.head.text)};
    if (change.created) {
      steps.push_back(etcd_put(parts_ + change.created->name, change.created->bytes));
    }
    for (const std::string& name : change.removed) {
      steps.push_back(json_object(
          {{"request_delete_range", json_object({{"key", etcd_bytes(parts_ + name)}})}}));
    }
    const auto answer = gateway_.send(
        "kv/txn", json_object({{"compare", json_array(fence)}, {"success", json_array(steps)}}),
        EtcdGateway::Retry::Never);
    if (!answer) return outcome_of(answer.error(), change);
    simdjson::dom::parser parser;
    const EtcdJson json = parser.parse(*answer);
    const std::int64_t revision = etcd_number(json["header"]["revision"]);
    if (revision == 0) return {.why = "the answer is not an etcd response"};
    const bool succeeded = etcd_flag(json["succeeded"]);
    return {.kind = succeeded ? Outcome::Kind::Done : Outcome::Kind::Conflict, .version = revision};
  }

  Result<Duration> join_election(const std::string& token, const std::string& info) override {
    const std::int64_t ttl = (timeout_ + milliseconds(999)) / seconds(1);
    const auto granted = gateway_.ask("lease/grant", json_object({{"TTL", std::to_string(ttl)}}));
    TRY(granted);
    simdjson::dom::parser parser;
    const EtcdJson json = parser.parse(*granted);
    lease_ = etcd_number(json["ID"]);
    if (lease_ == 0) return refuse("the answer is not an etcd response");
    token_ = token;
    report_ = "";
    TRY(put_leased(masters_ + token, info, 0));
    return seconds(etcd_number(json["TTL"]));
  }

  Result<bool> renew(const std::string& report) override {
    if (lease_ == 0) return false;
    const auto renewed = gateway_.ask("lease/keepalive", lease_request());
    TRY(renewed);
    simdjson::dom::parser parser;
    const EtcdJson result = parser.parse(*renewed)["result"];
    if (etcd_number(result["ID"]) != lease_) return refuse("the lease was not renewed");
    if (etcd_number(result["TTL"]) <= 0) return false;
    // Do not write an unchanged report again, because etcd keeps every version of a key.
    if (report == report_) return true;
    report_.reset();
    const auto stored =
        put_leased(reports_ + token_, report, etcd_number(result["header"]["revision"]));
    TRY(stored);
    if (*stored) report_ = report;
    return true;
  }

  void leave_election() override {
    if (lease_ != 0) static_cast<void>(gateway_.ask("lease/revoke", lease_request()));
    lease_ = 0;
  }

  Result<std::vector<ElectionEntry>> election_entries() override {
    const auto keys = masters();
    TRY(keys);
    const auto reports = range(reports_, prefix_end(reports_));
    TRY(reports);
    std::vector<ElectionEntry> election_entries;
    for (const Key& key : *keys) {
      ElectionEntry& election_entry =
          election_entries.emplace_back(ElectionEntry{.token = key.name, .info = key.value});
      for (const Key& report : *reports) {
        if (report.name == key.name) election_entry.report = report.value;
      }
    }
    return election_entries;
  }

  Result<std::vector<std::string>> master_infos() override {
    const auto keys = masters();
    TRY(keys);
    std::vector<std::string> infos;
    for (const Key& key : *keys) infos.push_back(key.value);
    return infos;
  }

 private:
  enum class Reading : std::uint8_t { Values, Names, Parts, Watched };
  struct Key {
    std::string name;  // The part of the key after its last slash.
    std::string value;
    std::int64_t created = 0;
    std::int64_t revision = 0;
  };

  static std::string prefix_end(std::string prefix) {
    ++prefix.back();
    return prefix;
  }

  [[nodiscard]] std::string lease_request() const {
    return json_object({{"ID", std::to_string(lease_)}});
  }

  Outcome outcome_of(const EtcdFailure& failure, const Change& change) {
    using Kind = EtcdFailure::Kind;
    // The caller retries a commit only if its outcome is unknown. So NeedsLogin is also reported as
    // unknown, because the next login token may be valid.
    if (failure.kind == Kind::Unavailable || failure.kind == Kind::NeedsLogin) {
      return {.why = failure.message};
    }
    if (failure.kind == Kind::Full) {
      const auto stored = head();
      if (!stored) return {.why = failure.message};
      if (stored->version != change.head.version) {
        if (!stored->version || stored->text != change.head.text) return {.why = failure.message};
        return {.kind = Outcome::Kind::Done, .version = *stored->version};
      }
    }
    return {.kind = Outcome::Kind::Refused, .why = failure.message};
  }

  // Writes `key` with this client's lease, unless the key has changed after `revision`. Returns
  // true if it wrote the key. The condition keeps a delayed copy of the request from overwriting a
  // newer value.
  Result<bool> put_leased(const std::string& key, const std::string& value, std::int64_t revision) {
    const auto answer = gateway_.ask(
        "kv/txn",
        json_object({{"compare", json_array({etcd_comparison(key, "LESS", revision + 1)})},
                     {"success", json_array({etcd_put(key, value, lease_)})}}));
    TRY(answer);
    simdjson::dom::parser parser;
    return etcd_flag(parser.parse(*answer)["succeeded"]);
  }

  Result<std::vector<Key>> range(const std::string& first, const std::string& end,
                                 Reading reading = Reading::Values) {
    using Repeat = EtcdGateway::Retry;
    const auto answer =
        gateway_.ask("kv/range",
                     json_object({{"key", etcd_bytes(first)},
                                  {"range_end", etcd_bytes(end)},
                                  {"keys_only", reading == Reading::Names ? "true" : "false"}}),
                     reading == Reading::Parts ? Repeat::OnFailure : Repeat::OnDelay);
    TRY(answer);
    simdjson::dom::parser parser;
    const EtcdJson json = parser.parse(*answer);
    const std::int64_t revision = etcd_number(json["header"]["revision"]);
    if (revision == 0) return refuse("the answer is not an etcd response");
    if (reading == Reading::Watched && watch_) {
      const std::string watched = json_object({{"key", etcd_bytes(first)},
                                               {"range_end", etcd_bytes(end)},
                                               {"start_revision", std::to_string(revision + 1)}});
      watch_->set(gateway_.route(), json_object({{"create_request", watched}}));
    }
    std::vector<Key> keys;
    simdjson::dom::array found;
    if (json["kvs"].get(found) != simdjson::SUCCESS) return keys;
    for (const simdjson::dom::element key : found) {
      const std::string path = from_base64(etcd_text(key["key"])).value_or("");
      keys.push_back({.name = path.substr(path.rfind('/') + 1),
                      .value = from_base64(etcd_text(key["value"])).value_or(""),
                      .created = etcd_number(key["create_revision"]),
                      .revision = etcd_number(key["mod_revision"])});
    }
    return keys;
  }

  Result<std::vector<Key>> masters() {
    auto keys = range(masters_, prefix_end(masters_), Reading::Watched);
    TRY(keys);
    std::sort(keys->begin(), keys->end(),
              [](const Key& a, const Key& b) { return a.created < b.created; });
    return keys;
  }

  EtcdGateway gateway_;
  const Duration timeout_;
  const std::string masters_;
  const std::string reports_;
  const std::string parts_;
  const std::string head_;
  std::int64_t lease_ = 0;  // The lease of this client's election entry, or 0 if it has no entry.
  std::string token_;
  // The report that etcd currently holds for this client. Has no value if a failed write has left
  // that unknown.
  std::optional<std::string> report_;
  std::optional<EtcdWatch> watch_;
};

}  // namespace

std::shared_ptr<Coordinator> etcd_coordinator(const StoreAccess& access,
                                              std::function<void()> changed) {
  return std::make_shared<EtcdCoordinator>(access, std::move(changed));
}

}  // namespace meseta
