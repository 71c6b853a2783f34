#include "backends/linux/services/folder/state_folder.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <filesystem>
#include <fstream>

#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/owner.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "backends/linux/services/folder/later_features.hpp"
#include "engine/base/crc32c.hpp"
#include "engine/base/try.hpp"
#include "engine/event/decoder.hpp"
#include "services/report/released_texts.hpp"
#include "services/state_encoding.hpp"

namespace meseta {

namespace {

// A format of the files in a state folder. Each file consists of the format's `line`, a line with
// the checksum of the rest, and the encoded values.
struct ServicesFormat {
  std::string_view line;
  std::uint32_t encoding;
};
constexpr ServicesFormat kServicesFormat1{"meseta services 1\n", 8};
constexpr ServicesFormat kServicesFormat2{"meseta services 2\n", services::kFactsEncoding};
constexpr ServicesFormat kServicesFormat3{"meseta services 3\n", 12};
constexpr ServicesFormat kServicesFormat4{"meseta services 4\n", services::kAvailabilityEncoding};

constexpr ServicesFormat kJournalFormat{"meseta journal 1\n", services::kCopiesEncoding};

// Returns the format whose line begins `text`, or the newest format if no line matches.
ServicesFormat services_format_in(std::string_view text) {
  for (const ServicesFormat& one :
       {kServicesFormat1, kServicesFormat2, kServicesFormat3, kJournalFormat}) {
    if (text.starts_with(one.line)) return one;
  }
  return kServicesFormat4;
}

// Returns the format of the file `state`, which is the format of the scheduler that has led last.
ServicesFormat format_of_state(const std::string& folder) {
  std::string line(kServicesFormat3.line.size(), '\0');
  std::ifstream(folder + "/state", std::ios::binary).read(line.data(), std::ssize(line));
  return services_format_in(line);
}

template <class... Values>
std::string encode_file(const ServicesFormat& format, const Values&... values) {
  std::string bytes;
  Encoder encoder(bytes, format.encoding);
  (encoder.encode(values), ...);
  return std::string(format.line) + std::to_string(crc32c(bytes)) + "\n" + bytes;
}

// Reads the file at `path` and decodes it into `values`. If the file does not exist, returns
// success and leaves the values unchanged.
template <class... Values>
Result<void> decode_file(const std::string& path, Values&... values) {
  const std::optional<std::string> text = read_file(path);
  if (!text) return errno == ENOENT ? Result<void>() : refuse(path + ": " + strerror(errno));
  std::string_view rest = *text;
  const auto format = services_format_in(rest);
  if (!rest.starts_with(format.line) && rest.starts_with("meseta services ")) {
    return refuse(path + ": written by another version of meseta; use that version");
  }
  rest.remove_prefix(std::min(format.line.size(), rest.size()));
  const std::string_view checksum = rest.substr(0, rest.find('\n'));
  rest.remove_prefix(std::min(checksum.size() + 1, rest.size()));
  Decoder decoder(format.encoding);
  decoder.feed(rest);
  if (checksum == std::to_string(crc32c(rest))) {
    (decoder.decode(values), ...);
    if (decoder.done()) return {};
  }
  return refuse(path + ": the file is damaged");
}

struct NamedJournal {
  std::string service;
  services::Journal journal;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    services::visit_all(v, self.service, self.journal);
  }
};

// The contents of the file `conditions`. These newer parts of the report have their own file, so
// that commands of earlier releases can still read the report. A reader matches an entry to the
// report by the service's `detail`, or by the id of the request.
struct ConditionsFile {
  struct OfService {
    std::string name;
    std::string detail;
    std::vector<services::ConditionStatus> conditions;

    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      services::visit_all(v, self.name, self.detail, self.conditions);
    }
  };
  struct OfRequest {
    std::string request;
    std::vector<services::ChangeEffect> effects;

    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      services::visit_all(v, self.request, self.effects);
    }
  };

  std::vector<OfService> of_services;
  std::vector<OfRequest> of_requests;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    services::visit_all(v, self.of_services, self.of_requests);
  }
};

ConditionsFile conditions_file_of(const ServicesReport& report) {
  ConditionsFile file;
  for (const services::ServiceStatus& one : report.services) {
    if (!one.conditions.empty()) file.of_services.push_back({one.name, one.detail, one.conditions});
  }
  for (const ChangeAnswer& one : report.answers)
    file.of_requests.push_back({one.request, one.effects});
  return file;
}

void add_conditions(const std::string& folder, ServicesReport& report) {
  ConditionsFile file;
  if (!decode_file(folder + "/conditions", file)) file = {};
  for (services::ServiceStatus& one : report.services) {
    const auto entry =
        std::ranges::lower_bound(file.of_services, one.name, {}, &ConditionsFile::OfService::name);
    const bool is_current =
        entry != file.of_services.end() && entry->name == one.name && entry->detail == one.detail;
    one.conditions =
        is_current ? std::move(entry->conditions) : services::conditions_in_detail(one.detail);
  }
  for (ChangeAnswer& one : report.answers) {
    const auto entry =
        std::ranges::find(file.of_requests, one.request, &ConditionsFile::OfRequest::request);
    if (entry != file.of_requests.end()) one.effects = std::move(entry->effects);
  }
}

// Adds the stored journals to `all`, which holds services or their statuses, sorted by name. If the
// journal file is damaged, nothing is added.
template <class Service>
void add_journals(const std::string& folder, std::vector<Service>& all) {
  std::vector<NamedJournal> journals;
  if (!decode_file(folder + "/journal", journals)) return;
  for (NamedJournal& one : journals) {
    const auto found = std::ranges::lower_bound(all, one.service, {}, &Service::name);
    if (found != all.end() && found->name == one.service) found->journal = std::move(one.journal);
  }
}

Result<void> write_named(const std::string& path, const std::string& bytes) {
  const auto written = write_durably(path, bytes);
  return written ? written : refuse(path + ": " + written.error().message);
}

// Replaces the file atomically. The file is not synced, because the next scheduler rewrites it
// after a crash.
Result<void> replace_report(const std::string& path, const std::string& bytes) {
  const std::string fresh = path + ".new";
  const bool written = (std::ofstream(fresh, std::ios::binary) << bytes).flush().good();
  if (written && rename(fresh.c_str(), path.c_str()) == 0) return {};
  return refuse(path + ": " + strerror(errno));
}

}  // namespace

Result<StateFolder> StateFolder::open(const std::string& path) {
  struct stat about {};
  if (stat(path.c_str(), &about) != 0) {
    if (errno != ENOENT) return refuse(path + ": " + strerror(errno));
    return refuse("there are no services in " + path + "; start some with `meseta up FILE`");
  }
  if (!S_ISDIR(about.st_mode)) return refuse(path + ": not a folder");
  if (about.st_uid != geteuid()) {
    return refuse(path + ": belongs to " + user_name(about.st_uid) +
                  "; run the command as that user");
  }
  if ((about.st_mode & (S_IWGRP | S_IWOTH)) != 0) {
    return refuse(path + ": other users can write to it; change that with `chmod go-w`");
  }
  return StateFolder(path);
}

Result<StateFolder> StateFolder::create(const std::string& path) {
  std::error_code error;
  if (std::filesystem::create_directories(path, error)) chmod(path.c_str(), S_IRWXU);
  if (error) return refuse(path + ": " + error.message());
  auto folder = open(path);
  if (folder && mkdir((path + "/requests").c_str(), S_IRWXU) != 0 && errno != EEXIST) {
    return refuse(path + "/requests: " + strerror(errno));
  }
  return folder;
}

Result<Descriptor> StateFolder::join() const {
  const std::string path = path_ + "/schedulers";
  Descriptor file(::open(path.c_str(), O_RDONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600));
  struct flock lock {
    .l_type = F_RDLCK
  };
  if (file.get() < 0 || fcntl(file.get(), F_OFD_SETLK, &lock) != 0) {
    return refuse(path + ": " + strerror(errno));
  }
  return file;
}

// Only tests the lock, without taking it. A command that took the lock would look like a scheduler
// to other commands.
bool StateFolder::has_scheduler() const {
  const Descriptor file(::open((path_ + "/schedulers").c_str(), O_RDONLY | O_CLOEXEC));
  struct flock lock {
    .l_type = F_WRLCK
  };
  return fcntl(file.get(), F_OFD_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
}

bool StateFolder::has_older_scheduler() const {
  return has_scheduler() && format_of_state(path_).line == kServicesFormat1.line;
}

Result<StoredServices> StateFolder::load() const {
  StoredServices stored;
  TRY(decode_file(path_ + "/state", stored.framework, stored.answers, stored.state));
  add_journals(path_, stored.state.services);
  for (services::Service& one : stored.state.services) {
    std::erase_if(one.journal.events, [](const auto& event) { return event.kind == "missed"; });
  }
  return stored;
}

Result<ServicesReport> StateFolder::report() const {
  ServicesReport report;
  const std::string status = path_ + "/status";
  const bool is_whole = format_of_state(path_).encoding >= kServicesFormat3.encoding &&
                        access(status.c_str(), F_OK) == 0;
  TRY(decode_file(is_whole ? status : path_ + "/report", report));
  add_journals(path_, report.services);
  add_conditions(path_, report);
  return report;
}

Result<void> StateFolder::store(const FrameworkRegistration& framework,
                                const std::vector<ChangeAnswer>& answers,
                                const services::State& state) {
  std::string bytes = encode_file(kServicesFormat4, framework, answers, state);
  if (bytes == stored_) return {};
  if (auto written = write_named(path_ + "/state", bytes); !written) {
    std::error_code ignored;
    if (!std::filesystem::is_directory(path_ + "/state.new", ignored)) return written;
    return refuse(written.error().message +
                  "; `meseta handover` blocks this file to stop the scheduler");
  }
  stored_ = std::move(bytes);
  return {};
}

Result<void> StateFolder::publish(const ServicesReport& report) {
  std::vector<NamedJournal> journals;
  journals.reserve(report.services.size());
  for (const services::ServiceStatus& one : report.services)
    journals.push_back({one.name, one.journal});
  if (std::string text = encode_file(kJournalFormat, journals); text != journals_) {
    TRY(replace_report(path_ + "/journal", text));
    journals_ = std::move(text);
  }
  if (std::string text = encode_file(kServicesFormat4, conditions_file_of(report));
      text != conditions_) {
    TRY(replace_report(path_ + "/conditions", text));
    conditions_ = std::move(text);
  }
  // Use format 3, which the commands of 0.2.0 can read, unless a service uses a key of a later
  // release.
  const bool is_later = services::oldest_encoding_of(report) > kServicesFormat3.encoding;
  std::string bytes = encode_file(is_later ? kServicesFormat4 : kServicesFormat3, report);
  if (bytes == published_) return {};
  TRY(replace_report(path_ + "/report", encode_file(kServicesFormat1, report)));
  TRY(replace_report(path_ + "/status", bytes));
  published_ = std::move(bytes);
  return {};
}

void StateFolder::clear_cache() {
  stored_.clear();
  published_.clear();
  journals_.clear();
  conditions_.clear();
}

Result<std::string> StateFolder::submit(const ChangeRequest& request) const {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  std::string id = std::to_string(now.count()) + "-" + new_secret();
  const auto format = has_scheduler() ? format_of_state(path_) : kServicesFormat4;
  const std::string feature = later_feature(request.change, format.encoding);
  if (!feature.empty()) {
    return refuse("the scheduler in " + path_ + " is too old for " + feature +
                  "; restart it with this version of meseta (no instances are restarted)");
  }
  TRY(write_named(path_ + "/requests/" + id, encode_file(format, request)));
  return id;
}

std::vector<std::string> StateFolder::requests() const {
  std::vector<std::string> ids;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(path_ + "/requests", error), end;
       !error && entry != end; entry.increment(error)) {
    if (!entry->path().has_extension())
      ids.push_back(entry->path().filename());  // A file with an extension is still being written.
  }
  std::sort(ids.begin(), ids.end());
  return ids;
}

Result<ChangeRequest> StateFolder::request(const std::string& id) const {
  // If the request was withdrawn, its file is missing and this empty request changes nothing.
  ChangeRequest request;
  TRY(decode_file(path_ + "/requests/" + id, request));
  return request;
}

bool StateFolder::remove_request(const std::string& id) const {
  return ::unlink((path_ + "/requests/" + id).c_str()) == 0;
}

}  // namespace meseta
