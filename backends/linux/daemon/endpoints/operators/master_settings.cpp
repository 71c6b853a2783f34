#include "backends/linux/daemon/endpoints/operators/master_settings.hpp"

#include <utility>

#include "backends/linux/accounts/account_policy.hpp"
#include "engine/authorizer/acls_json.hpp"
#include "engine/base/utf8.hpp"

namespace meseta {

namespace {

// Returns the error for a saved setting that cannot be read. The master must not fall back to the
// flag's value, because that could restore permissions that an operator has revoked.
std::unexpected<Refusal> damaged_setting(const std::string& folder, const SavedSetting& setting,
                                         const Refusal& why) {
  if (folder.empty()) {
    return refuse("the saved " + setting.name + ": " + why.message +
                  "; change the flag's value so that it overrides the saved setting");
  }
  return refuse(folder + "/" + setting.name + ".saved: " + why.message +
                "; remove the file to use the flag instead");
}

}  // namespace

MasterSettings::MasterSettings(Reactor& reactor, Master& master, NodeId node,
                               OperatorSession& session, Options options)
    : reactor_(reactor),
      master_(master),
      node_(node),
      session_(session),
      options_(std::move(options)),
      configured_acls_(master.options().acls),
      configured_whitelist_(master.options().allocator.whitelist) {}

SavedSetting MasterSettings::saved_acls() const { return {"acls", acls_json(configured_acls_)}; }

SavedSetting MasterSettings::saved_whitelist() const {
  return {"whitelist", whitelist_json(configured_whitelist_)};
}

Result<void> MasterSettings::set_acls(const std::string& json) {
  return parse_acls_json(json).and_then([&](Acls acls) {
    if (options_.has_accounts) accounts::defer_to_policy(acls);
    return master_.set_acls(acls);
  });
}

// Returns the saved value of the setting, if there is one. A value that was saved while the flag
// had a different value is stale, and is removed from the registry.
Result<std::optional<std::string>> MasterSettings::load(const SavedSetting& setting,
                                                        const RegistryEntries& entries) {
  auto value = setting.value_in(entries);
  if (value && !*value && entries.contains(setting.name)) store({setting.name});
  return value;
}

void MasterSettings::store(EntryChange change, std::function<void(const Result<void>&)> done) {
  if (options_.memory != nullptr) {
    options_.memory->erase(change.name);
    if (change.value) options_.memory->emplace(change.name, *change.value);
    if (done) done({});
    return;
  }
  const auto stored = std::make_shared<Result<void>>(refuse("this master is no longer the leader"));
  reactor_.run_in_background(
      Reactor::BackgroundQueue::Ordered,
      [stored, run = options_.run_write, known = registry_, change = std::move(change)] {
        if (const auto registry = known.lock()) {
          *stored = run([&] { return registry->put({&change, 1}); });
        }
      },
      [stored, done = std::move(done)] {
        if (done) done(*stored);
      });
}

Result<void> MasterSettings::recover(const std::shared_ptr<RegistryStore>& registry,
                                     const RegistryEntries& entries) {
  registry_ = registry;
  const auto acls =
      load(saved_acls(), entries).and_then([&](const std::optional<std::string>& json) {
        return json ? set_acls(*json) : master_.set_acls(configured_acls_);
      });
  if (!acls) return damaged_setting(options_.folder, saved_acls(), acls.error());
  auto whitelist =
      load(saved_whitelist(), entries).and_then([&](const std::optional<std::string>& json) {
        return json ? parse_whitelist_json(*json) : Result<Whitelist>(configured_whitelist_);
      });
  if (!whitelist) return damaged_setting(options_.folder, saved_whitelist(), whitelist.error());
  whitelist_ = *std::move(whitelist);
  if (options_.folder.empty()) return {};
  // Earlier releases saved each setting in a file of its own. Move the values into the registry's
  // database only at this point, after they have been parsed successfully.
  for (const SavedSetting& setting : {saved_acls(), saved_whitelist()}) {
    const auto value = setting.value_in(entries).value_or(std::nullopt);
    if (value) store(setting.change_to(*value));
  }
  return {};
}

std::uint64_t MasterSettings::registry_bytes() const {
  const auto registry = master_.leading() ? registry_.lock() : nullptr;
  return registry ? registry->bytes() : 0;
}

void MasterSettings::send_whitelist() {
  if (!whitelist_ && !configured_whitelist_) return;
  reactor_.loop().post(node_, UpdateWhitelist{.hostnames = whitelist_},
                       reactor_.loop_clock().now());
  reactor_.schedule_turn();
}

void MasterSettings::configure_whitelist(const std::vector<Text>& hostnames) {
  whitelist_ = configured_whitelist_ = hostnames;
  send_whitelist();
  if (master_.leading()) store({saved_whitelist().name});
}

bool MasterSettings::is_admin(const Subject& client) const {
  return client.principal && options_.acl_admins.contains(client.principal->str());
}

HttpResponse MasterSettings::get(std::string_view path, const Subject& client) const {
  if (!is_admin(client) && !master_.authorizer().permits(client, Action::ViewFlags, {})) {
    return refused(403, "Not authorized to view the flags");
  }
  if (path == "/acls") return json_response(acls_json(master_.options().acls));
  if (path == "/whitelist") return json_response(whitelist_json(whitelist_));
  return json_response(
      rate_limits_json(master_.registry().rate_limits().value_or(master_.options().rate_limits)));
}

void MasterSettings::put(std::string_view path, const std::string& json, const Subject& client,
                         const OperatorSession::Answer& answer) {
  // Refuse a body that is not valid UTF-8, because get() could not show a name that contains
  // invalid bytes.
  for (std::string_view rest = json; !rest.empty();) {
    const std::size_t size = first_character_size(rest);
    if (size == 0)
      return answer(refused(400, "The body is not encoded in UTF-8; convert it to UTF-8"));
    rest.remove_prefix(size);
  }
  if (path == "/acls") {
    if (!is_admin(client)) {
      return answer(refused(403,
                            "Not authorized to replace the ACLs: expected a principal listed in "
                            "the master's --acl-admins"));
    }
    if (auto done = set_acls(json); !done) return answer(refused(400, done.error().message));
    session_.log_change("update_acls", client, {});
    // After this turn, EventStreams notices the new ACLs and closes the streams of all subscribers.
    reactor_.schedule_turn();
    return save(saved_acls(), json, answer);
  }
  if (path == "/rate-limits") {
    auto limits = parse_rate_limits_json(json);
    if (!limits) return answer(refused(400, limits.error().message));
    return session_.submit({.message = UpdateRateLimits{.limits = *std::move(limits)}}, client,
                           answer);
  }
  const auto hostnames = parse_whitelist_json(json);
  if (!hostnames) return answer(refused(400, hostnames.error().message));
  session_.submit({.message = UpdateWhitelist{.hostnames = *hostnames}}, client,
                  [this, hostnames, json, answer](HttpResponse response) {
                    if (response.status != 200) return answer(std::move(response));
                    whitelist_ = *hostnames;
                    save(saved_whitelist(), json, answer);
                  });
}

void MasterSettings::save(const SavedSetting& setting, const std::string& value,
                          const OperatorSession::Answer& answer) {
  store(setting.change_to(value), [this, answer](const Result<void>& saved) {
    if (!master_.leading()) return answer(refused(503, "This master is no longer the leader"));
    if (saved) return answer({});
    answer(refused(
        500, "The change lasts only until the next election, because it could not be saved: " +
                 saved.error().message));
  });
}

}  // namespace meseta
