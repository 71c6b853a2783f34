#include "backends/linux/services/master/namespace_entries.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/try.hpp"
#include "services/state_encoding.hpp"

namespace meseta {

namespace {

constexpr std::uint64_t kLaunchesPerEntry = 64;

struct HeadEntry {
  NamespaceHead head;
  std::uint64_t launches = 0;
  std::vector<services::LaunchGap> gaps;
  std::uint64_t service_count = 0;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    services::visit_all(v, self.head, self.launches, self.gaps, self.service_count);
  }
};

// The types that lie between a Service and its TaskSpecs. The Reader and the Writer visit them
// field by field, so that they can treat the tasks separately.
template <class T>
concept HoldsTask =
    std::is_same_v<T, services::Version> || std::is_same_v<T, services::PastVersion>;

std::string task_entry(const std::string& service, std::uint64_t number) {
  return service + "/t" + std::to_string(number);
}

std::string instances_entry(const std::string& service, std::uint64_t number) {
  return service + "/i" + std::to_string(number);
}

std::string logins_entry(const std::string& service) { return service + "/logins"; }

// Returns the name of a service's journal entry. `service` is the name of the service's own entry.
std::string journal_entry(const std::string& service) {
  return std::string(kJournalEntries) + service.substr(kNamespaceEntries.size());
}

auto entry_error(const std::string& name,
                 const std::string& flaw = "is damaged; see `meseta registry restore`") {
  return refuse("the registry entry " + name + " " + flaw);
}

Result<EntryBody> body_in(const RegistryEntries& entries, const std::string& name) {
  const auto found = entries.find(name);
  if (found == entries.end()) return entry_error(name, "is missing; see `meseta registry restore`");
  auto body = entry_body(found->second);
  if (!body) return entry_error(name, body.error().message);
  return body;
}

}  // namespace

bool NamespaceHead::must_encrypt(const services::TaskSpec& task) const {
  const auto has_secret = [&](const auto& part) {
    return std::any_of(part.environment.begin(), part.environment.end(),
                       [&](const auto& one) { return one.secret || (adopted && !one.reference); });
  };
  return has_secret(task) || !task.sensitive.names.empty() ||
         std::ranges::any_of(task.container.mounts, &services::ContainerSettings::Mount::secret) ||
         std::any_of(task.before.begin(), task.before.end(), has_secret) ||
         std::any_of(task.sidecars.begin(), task.sidecars.end(), has_secret);
}

std::vector<const services::TaskSpec*> tasks_in(const services::Service& service) {
  std::vector<const services::TaskSpec*> tasks{&service.target.task};
  const auto add = [&](const services::Version& version) {
    const auto is_same = [&](const services::TaskSpec* other) { return *other == version.task; };
    if (std::none_of(tasks.begin(), tasks.end(), is_same)) tasks.push_back(&version.task);
  };
  if (service.stable) add(*service.stable);
  if (service.previous) add(*service.previous);
  for (const services::PastVersion& past : service.history) add(past.version);
  return tasks;
}

// Encodes one service, and puts its tasks and instances into separate entries.
class NamespaceEntries::Writer {
 public:
  Writer(std::string entry, const NamespaceHead& head, const SecretsKey& key, StoredService& stored,
         std::vector<EntryChange>& changes)
      : entry_(std::move(entry)), head_(head), key_(key), stored_(stored), changes_(changes) {}

  void write(const services::Service& service) {
    encoding_ = services::oldest_encoding_of(service);
    services::Service::visit_fields(service, *this);
    parts_[entry_] = {.bytes = bytes_, .encoding = encoding_};
    parts_[journal_entry(entry_)] = encoded_body(service.journal, services::kCopiesEncoding);
    for (const auto& [name, body] : parts_) {
      const auto before = stored_.parts.extract(name);
      if (!before || before.mapped() != body) changes_.push_back({name, entry_value(body)});
    }
    for (const auto& [name, body] : stored_.parts) changes_.push_back({name});
    stored_.parts = std::move(parts_);
    std::erase_if(stored_.tasks, [&](const auto& one) {
      if (used_.contains(one.first)) return false;
      changes_.push_back({task_entry(entry_, one.first)});
      return true;
    });
  }

  void operator()(const char* /*name*/, const auto& value) { put(value); }
  void since(std::uint32_t since, const char* /*name*/, const auto& value) {
    if (encoding_ >= since) put(value);
  }

 private:
  template <class T>
  void put(const T& value) {
    if constexpr (HoldsTask<T>) {
      T::visit_fields(value, *this);
    } else {
      Encoder(bytes_, encoding_).encode(value);
    }
  }
  void put(const services::Journal& /*apart*/) {}
  void put(const std::optional<services::Version>& version) {
    encoder_.encode(version.has_value());
    if (version) put(*version);
  }
  void put(const std::vector<services::PastVersion>& history) {
    encoder_.put_word(history.size());
    for (const services::PastVersion& past : history) put(past);
  }
  void put(const std::vector<services::Instance>& instances) {
    std::map<std::uint64_t, std::vector<const services::Instance*>> groups;
    for (const services::Instance& one : instances) {
      groups[services::launch_number_of(one.task) / kLaunchesPerEntry].push_back(&one);
    }
    encoder_.put_word(groups.size());
    for (const auto& [number, group] : groups) {
      encoder_.put_word(number);
      EntryBody& body = parts_[instances_entry(entry_, number)];
      if (encoding_ >= services::kNetworkEncoding) body.encoding = encoding_;
      Encoder part(body.bytes, body.encoding);
      part.put_word(group.size());
      for (const services::Instance* const one : group) part.encode(*one);
    }
  }
  // Encryption gives different bytes each time, so unchanged logins reuse their stored bytes to
  // avoid a write.
  void put(const std::vector<services::RegistryLogin>& logins) {
    encoder_.encode(!logins.empty());
    const bool is_stored = std::exchange(stored_.logins, logins) == logins;
    if (logins.empty()) return;
    const std::string name = logins_entry(entry_);
    EntryBody& body = parts_[name];
    body = is_stored ? stored_.parts.at(name) : encoded_body(logins, services::kComposeEncoding);
    if (!is_stored) body.bytes = key_.seal(name, body.bytes);
    body.sealed = true;
  }
  // Stores a task once, even if several versions use it. Tasks that compare equal can differ in
  // which values they mark as secret. The first task visited decides, and that is the target
  // version's task.
  void put(const services::TaskSpec& task) {
    auto& tasks = stored_.tasks;
    const auto same = std::find_if(tasks.begin(), tasks.end(),
                                   [&](const auto& one) { return one.second.task == task; });
    const bool is_new = same == tasks.end();
    const std::uint64_t next = tasks.empty() ? 1 : tasks.rbegin()->first + 1;
    const std::uint64_t number = is_new ? next : same->first;
    encoder_.put_word(number);
    const bool seals = head_.must_encrypt(task);
    if (!used_.insert(number).second || (!is_new && !gains_secrecy(same->second, task))) return;
    tasks[number] = {task, seals};
    const std::string name = task_entry(entry_, number);
    EntryBody body = encoded_body(task, services::oldest_encoding_of(task));
    body.sealed = seals;
    if (seals) body.bytes = key_.seal(name, body.bytes);
    changes_.push_back({name, entry_value(body)});
  }
  [[nodiscard]] bool gains_secrecy(const StoredTask& stored, const services::TaskSpec& task) const {
    const auto is_known = [](const auto& now, const auto& was) {
      return was.secret || !now.secret;
    };
    return (head_.must_encrypt(task) && !stored.sealed) ||
           !std::ranges::includes(stored.task.sensitive.names, task.sensitive.names) ||
           !std::equal(task.environment.begin(), task.environment.end(),
                       stored.task.environment.begin(), is_known);
  }

  std::string entry_;
  const NamespaceHead& head_;
  const SecretsKey& key_;
  StoredService& stored_;
  std::vector<EntryChange>& changes_;
  std::uint32_t encoding_ = kEncoding;
  std::string bytes_;
  Encoder encoder_{bytes_};
  std::map<std::string, EntryBody> parts_;
  std::set<std::uint64_t> used_;
};

class NamespaceEntries::Reader {
 public:
  Reader(std::string entry, const RegistryEntries& entries, SecretsKey& key, StoredService& stored)
      : entry_(std::move(entry)), entries_(entries), key_(key), stored_(stored) {}

  Result<void> read(services::Service& service) {
    const auto body = body_in(entries_, entry_);
    TRY(body);
    encoding_ = body->encoding;
    decoder_ = Decoder(encoding_);
    decoder_.feed((stored_.parts[entry_] = *body).bytes);
    services::Service::visit_fields(service, *this);
    TRY(result_);
    if (!decoder_.done() || !entry_.ends_with("/" + service.name)) return entry_error(entry_);
    const auto journal = body_in(entries_, journal_entry(entry_));
    if (!journal || !decode_entry(*journal, service.journal)) service.journal = {};
    if (entries_.contains(journal_entry(entry_)))
      stored_.parts[journal_entry(entry_)] = journal.value_or(EntryBody());
    return {};
  }

  void operator()(const char* /*name*/, auto& value) {
    if (should_continue()) take(value);
  }
  void since(std::uint32_t since, const char* name, auto& value) {
    if (encoding_ >= since) (*this)(name, value);
  }

 private:
  [[nodiscard]] bool should_continue() const { return result_ && decoder_.ok(); }

  template <class T>
  void take(T& value) {
    if constexpr (HoldsTask<T>) {
      T::visit_fields(value, *this);
    } else {
      decoder_.decode(value);
    }
  }
  void take(services::Journal& /*apart*/) {}
  void take(std::optional<services::Version>& version) {
    if (decoder_.get_word() != 0) take(version.emplace());
  }
  void take(std::vector<services::PastVersion>& history) {
    for (auto left = decoder_.get_word(); left > 0 && should_continue(); --left)
      take(history.emplace_back());
  }
  void take(std::vector<services::Instance>& instances) {
    for (auto left = decoder_.get_word(); left > 0 && should_continue(); --left) {
      result_ = read_instances(instances_entry(entry_, decoder_.get_word()), instances);
    }
  }
  void take(std::vector<services::RegistryLogin>& logins) {
    if (decoder_.get_word() != 0) result_ = read_logins(logins_entry(entry_), logins);
  }
  void take(services::TaskSpec& task) {
    const auto [known, is_new] = stored_.tasks.try_emplace(decoder_.get_word());
    if (is_new) result_ = read_task(task_entry(entry_, known->first), known->second);
    task = known->second.task;
  }

  Result<void> read_instances(const std::string& name, std::vector<services::Instance>& instances) {
    auto body = body_in(entries_, name);
    TRY(body);
    std::vector<services::Instance> group;
    if (!decode_entry(*body, group)) return entry_error(name);
    for (services::Instance& one : group) instances.push_back(std::move(one));
    stored_.parts[name] = *std::move(body);
    return {};
  }

  // Decrypts `body` in place if it is encrypted. Returns true if it was encrypted with the current
  // key.
  Result<bool> unseal(const std::string& name, EntryBody& body) {
    if (!body.sealed) return false;
    auto opened = key_.open(name, body.bytes);
    if (!opened) {
      return refuse("its secrets cannot be decrypted: " + opened.error().message +
                    "; restart the masters with the --secrets-key that encrypted them");
    }
    body.bytes = std::move(opened->text);
    return !opened->outdated;
  }

  Result<void> read_task(const std::string& name, StoredTask& stored) {
    auto body = body_in(entries_, name);
    TRY(body);
    const auto is_sealed = unseal(name, *body);
    TRY(is_sealed);
    stored.sealed = *is_sealed;
    if (!decode_entry(*body, stored.task)) return entry_error(name);
    return {};
  }

  Result<void> read_logins(const std::string& name, std::vector<services::RegistryLogin>& logins) {
    auto body = body_in(entries_, name);
    TRY(body);
    stored_.parts[name] = *body;
    const auto is_sealed = unseal(name, *body);
    TRY(is_sealed);
    if (!decode_entry(*body, logins)) return entry_error(name);
    if (*is_sealed) stored_.logins = logins;
    return {};
  }

  std::string entry_;
  const RegistryEntries& entries_;
  SecretsKey& key_;
  StoredService& stored_;
  std::uint32_t encoding_ = kEncoding;
  Decoder decoder_;
  Result<void> result_;
};

Result<services::State> NamespaceEntries::load(const RegistryEntries& entries,
                                               NamespaceHead& head) {
  for (const auto& [name, value] : entries) others_.insert(name);
  const auto body = body_in(entries, root_);
  TRY(body);
  HeadEntry stored;
  if (!decode_entry(*body, stored)) return entry_error(root_);
  head = stored.head;
  head_ = *body;
  services::State state{.launches = stored.launches, .gaps = stored.gaps};
  for (const auto& [name, value] : entries) {
    if (!name.starts_with(root_) || name.rfind('/') != root_.size() ||
        name.ends_with(kRestoredEntry))
      continue;
    Reader reader(name, entries, key_, services_[name.substr(root_.size() + 1)]);
    TRY(reader.read(state.services.emplace_back()));
  }
  if (state.services.size() != stored.service_count) {
    return entry_error(root_, "has the wrong number of services; see `meseta registry restore`");
  }
  std::erase_if(others_, [&](const std::string& name) {
    if (name.starts_with(kJournalEntries))
      return services_.contains(name.substr(name.rfind('/') + 1));
    return !name.ends_with(kRestoredEntry);
  });
  if (restored()) {
    const auto mark = body_in(entries, root_ + kRestoredEntry);
    state.held = !mark || mark->bytes != kResumesAtOnce;
  }
  return state;
}

void NamespaceEntries::store(const NamespaceHead& head, const services::State& state, bool all,
                             std::vector<EntryChange>& changes) {
  if (!state.held) {
    for (const std::string& name : std::exchange(others_, {})) changes.push_back({name});
  }
  const EntryBody body =
      encoded_body(HeadEntry{head, state.launches, state.gaps, state.services.size()},
                   head.last_teams.empty() ? kEncoding : services::kComposeEncoding);
  if (std::exchange(head_, body) != body) changes.push_back({root_, entry_value(body)});
  auto next = services_.begin();
  for (const services::Service& service : state.services) {
    if (next == services_.end() || next->first != service.name)
      next = services_.try_emplace(service.name).first;
    StoredService& stored = (next++)->second;
    if (std::exchange(stored.revision, service.revision) == service.revision && !all) continue;
    Writer(root_ + "/" + service.name, head, key_, stored, changes).write(service);
  }
  if (services_.size() == state.services.size()) return;
  std::erase_if(services_, [&](const auto& one) {
    if (state.find(one.first) != nullptr) return false;
    remove(one.first, changes);
    return true;
  });
}

void NamespaceEntries::remove(const std::string& service, std::vector<EntryChange>& changes) const {
  const StoredService& stored = services_.at(service);
  for (const auto& [name, body] : stored.parts) changes.push_back({name});
  for (const auto& [number, task] : stored.tasks)
    changes.push_back({task_entry(root_ + "/" + service, number)});
}

void NamespaceEntries::remove(std::vector<EntryChange>& changes) const {
  changes.push_back({root_});
  for (const std::string& name : others_) changes.push_back({name});
  for (const auto& [name, stored] : services_) remove(name, changes);
}

}  // namespace meseta
