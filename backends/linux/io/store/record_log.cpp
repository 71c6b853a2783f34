#include "backends/linux/io/store/record_log.hpp"

#include <fcntl.h>
#include <sqlite3.h>
#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <system_error>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/event/decoder.hpp"

namespace meseta {

namespace fs = std::filesystem;

namespace {

constexpr std::int64_t kApplicationId = 0x4d455354;  // "MEST"

// The `user_version` of a database is the encoding of its records. The oldest databases are an
// exception: they have version 1, which stands for kOldestEncoding.
constexpr std::int64_t kFirst = 1;

std::uint32_t encoding_of(std::int64_t version) {
  return version == kFirst ? kOldestEncoding : static_cast<std::uint32_t>(version);
}

// Returns the SQL that marks a database as a Meseta database and stores the encoding of its
// records.
std::string header_sql(std::uint32_t encoding) {
  return "PRAGMA application_id=" + std::to_string(kApplicationId) +
         "; PRAGMA user_version=" + std::to_string(encoding) + ";";
}

// The maximum length of a database path. SQLite's limit of 512 bytes also applies to the names of
// its auxiliary files, such as `-journal`.
constexpr std::size_t kPathMax = 512 - std::string_view("-journal").size();

}  // namespace

void RecordLog::Finalizer::operator()(sqlite3_stmt* statement) const {
  sqlite3_finalize(statement);
}

void RecordLog::Resetter::operator()(sqlite3_stmt* statement) const {
  sqlite3_reset(statement);
  sqlite3_clear_bindings(statement);
}

RecordLog::~RecordLog() {
  statements_.clear();
  // If there is no reserve file, keep the write-ahead log, as after a crash. On a full disk, the
  // next process could not create a new log.
  if (reserve_.is_used_up())
    sqlite3_db_config(database_, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr);
  sqlite3_close(database_);
}

RecordLog::Statement RecordLog::statement(std::string_view sql) const {
  auto found = statements_.find(sql);
  if (found == statements_.end()) {
    sqlite3_stmt* prepared = nullptr;
    sqlite3_prepare_v3(database_, sql.data(), static_cast<int>(sql.size()),
                       SQLITE_PREPARE_PERSISTENT, &prepared, nullptr);
    if (prepared == nullptr) return nullptr;
    found = statements_.emplace(sql, CachedStatement(prepared)).first;
  }
  return Statement(found->second.get());
}

std::string RecordLog::last_error() const { return sqlite3_errmsg(database_); }

Result<void> RecordLog::execute(const std::string& sql) {
  if (sqlite3_exec(database_, sql.c_str(), nullptr, nullptr, nullptr) == SQLITE_OK) return {};
  return refuse(last_error());
}

Result<void> RecordLog::run(std::string_view sql) {
  const Statement running = statement(sql);
  if (running && sqlite3_step(running.get()) == SQLITE_DONE) return {};
  return refuse(last_error());
}

Result<std::int64_t> RecordLog::query_number(std::string_view sql) const {
  const Statement running = statement(sql);
  if (!running || sqlite3_step(running.get()) != SQLITE_ROW) return refuse(last_error());
  return sqlite3_column_int64(running.get(), 0);
}

// Runs `change` in one transaction, which is rolled back if it fails.
template <class Change>
Result<void> RecordLog::in_transaction(Change&& change) {
  for (bool first = true;; first = false) {
    TRY(run("BEGIN IMMEDIATE"));
    Result<void> done = change();
    if (done) done = run("COMMIT");
    if (done) return done;
    rolled_back_for_ = sqlite3_errcode(database_);
    const bool full = rolled_back_for_ == SQLITE_FULL;
    static_cast<void>(run("ROLLBACK"));
    // If the disk is full, retry once after a checkpoint. The write-ahead log is then reused from
    // its beginning, which needs no new space.
    if (!full || !first || sqlite3_wal_checkpoint(database_, nullptr) != SQLITE_OK) return done;
  }
}

Result<std::unique_ptr<RecordLog>> RecordLog::open(const std::string& path,
                                                   RecordLogOptions options) {
  bool damaged = false;
  auto log = open_file(path, options, damaged);
  if (!damaged || options.strict) return log;
  if (log) log->reset();  // Closes the file.
  std::error_code error;
  fs::rename(path, path + ".damaged", error);
  if (error) return refuse(path + ": " + error.message());
  for (const char* const other : {"-wal", "-shm"}) fs::remove(path + other, error);
  auto empty = open_file(path, options, damaged);
  if (empty) (*empty)->replaced_ = true;
  return empty;
}

Result<std::unique_ptr<RecordLog>> RecordLog::open_file(const std::string& path,
                                                        RecordLogOptions options, bool& damaged) {
  // The path of the folder may contain symbolic links, but the file itself must not be a link.
  std::error_code error;
  const fs::path folder = fs::canonical(fs::path(path).parent_path(), error);
  const std::string real = error ? path : (folder / fs::path(path).filename()).string();
  if (real.size() > kPathMax) {
    return refuse(path + ": the database path has " + std::to_string(real.size()) +
                  " bytes; expected at most " + std::to_string(kPathMax) +
                  "; use a shorter --work-dir");
  }
  // Create the file with mode 0600, because records of tasks contain secrets. SQLite creates its
  // auxiliary files with the same mode.
  const int new_file = ::open(path.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  if (new_file >= 0) close(new_file);
  sqlite3* database = nullptr;
  // SQLite's own mutex is not needed, because `mutex_` is held for each transaction.
  constexpr int kFlags =
      SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_NOFOLLOW | SQLITE_OPEN_NOMUTEX;
  const int status = sqlite3_open_v2(real.c_str(), &database, kFlags, nullptr);
  std::unique_ptr<RecordLog> log(new RecordLog(path, database, options));
  if (status != SQLITE_OK) return refuse(path + ": " + log->last_error());
  if (auto ready = log->prepare(); !ready) {
    const int why = log->rolled_back_for_.value_or(sqlite3_errcode(database));
    damaged = why == SQLITE_CORRUPT || why == SQLITE_NOTADB;
    return refuse(path + ": " + ready.error().message);
  }
  damaged = !options.strict && !log->is_intact();
  if (!damaged) log->reserve_space();
  return log;
}

bool RecordLog::is_intact() const {
  const Statement checking = statement("PRAGMA quick_check(1)");
  if (!checking || sqlite3_step(checking.get()) != SQLITE_ROW) return false;
  const unsigned char* const answer = sqlite3_column_text(checking.get(), 0);
  return answer != nullptr && std::string_view(reinterpret_cast<const char*>(answer)) == "ok";
}

Result<void> RecordLog::prepare() {
  // In exclusive mode, SQLite needs no shared-memory file, which it could not create on a full
  // disk.
  if (reserve_.use_if_full() || options_.exclusive) {
    TRY(execute("PRAGMA locking_mode=EXCLUSIVE"));
  }
  // These settings make SQLite sync the write-ahead log with each transaction.
  if (auto done = execute("PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL"); !done) return done;
  const auto application = query_number("PRAGMA application_id");
  const auto version = query_number("PRAGMA user_version");
  if (!application) return refuse(application.error().message);
  if (!version) return refuse(version.error().message);
  if (*application != 0 && *application != kApplicationId) {
    return refuse("the database belongs to another program");
  }
  if (*version > kEncoding) {
    return refuse("written in format version " + std::to_string(*version) +
                  "; this program reads versions up to " + std::to_string(kEncoding));
  }
  if (*version != 0 && *version != kEncoding) {
    encoding_ = encoding_of(*version);
    if (options_.convert) {
      TRY(convert(std::exchange(encoding_, kEncoding)));
    }
  }
  const auto counted = in_transaction([&] {
    return execute(
        "CREATE TABLE IF NOT EXISTS record(number INTEGER PRIMARY KEY, bytes BLOB);"
        "CREATE TABLE IF NOT EXISTS counter(name TEXT PRIMARY KEY, value INTEGER);"
        "INSERT OR IGNORE INTO counter VALUES('epoch', 0), ('openings', 0);"
        "UPDATE counter SET value = value + 1 WHERE name = 'openings';" +
        header_sql(encoding_));
  });
  TRY(counted);
  const auto openings = query_number("SELECT value FROM counter WHERE name = 'openings'");
  if (!openings) return refuse(openings.error().message);
  openings_ = static_cast<std::uint32_t>(*openings - 1);
  return {};
}

void RecordLog::reserve_space() {
  // Truncate the write-ahead log to 32 MiB after large transactions.
  static_cast<void>(execute("PRAGMA journal_size_limit=33554432"));
  reserve_.replenish();
  if (options_.compact == nullptr || reserve_.bytes() == 0) return;
  // Make the database file grow in preallocated chunks. The compacted records stay within one
  // chunk, so writes keep working however long the disk is full.
  constexpr std::int64_t kPageBytes = 4'096;
  auto step = static_cast<int>(reserve_.bytes() / 4 / kPageBytes * kPageBytes);
  sqlite3_int64 size = query_number("PRAGMA page_count").value_or(1) * kPageBytes;
  sqlite3_file_control(database_, nullptr, SQLITE_FCNTL_CHUNK_SIZE, &step);
  sqlite3_file_control(database_, nullptr, SQLITE_FCNTL_SIZE_HINT, &size);
}

// Rewrites all records from the earlier `encoding` to the current encoding.
Result<void> RecordLog::convert(std::uint32_t encoding) {
  const auto records = read(encoding);
  TRY(records);
  return in_transaction([&]() -> Result<void> {
    TRY(overwrite(*records, encoding_));
    return execute(header_sql(encoding_));
  });
}

Result<std::vector<Record>> RecordLog::read() const {
  const std::lock_guard lock(mutex_);
  return read(encoding_);
}

Result<std::vector<Record>> RecordLog::read(std::uint32_t encoding) const {
  std::vector<Record> records;
  const Statement reading = statement("SELECT bytes FROM record ORDER BY number");
  if (!reading) return refuse(last_error());
  int status = SQLITE_OK;
  std::size_t number = 0;
  while ((status = sqlite3_step(reading.get())) == SQLITE_ROW) {
    auto record = decoded({static_cast<const char*>(sqlite3_column_blob(reading.get(), 0)),
                           static_cast<std::size_t>(sqlite3_column_bytes(reading.get(), 0))},
                          encoding);
    ++number;
    if (record) {
      records.push_back(*std::move(record));
    } else if (options_.strict) {
      return refuse("record " + std::to_string(number) + " is damaged");
    }
  }
  if (status != SQLITE_DONE) return refuse(last_error());
  return records;
}

std::string RecordLog::encoded(const Record& record, std::uint32_t encoding) {
  // The typical encoded size of the record of a task or a status update.
  constexpr std::size_t kUsualBytes = 200;
  std::string bytes;
  bytes.reserve(kUsualBytes);
  Encoder(bytes, encoding).encode(record);
  return bytes;
}

std::optional<Record> RecordLog::decoded(std::string_view bytes, std::uint32_t encoding) {
  Decoder decoder(encoding);
  decoder.feed(bytes);
  Record record;
  decoder.decode(record);
  if (!decoder.done()) return std::nullopt;
  return record;
}

Result<void> RecordLog::insert(std::span<const std::string> records) {
  const Statement inserting = statement("INSERT INTO record(bytes) VALUES(?)");
  if (!inserting) return refuse(last_error());
  for (const std::string& bytes : records) {
    sqlite3_bind_blob64(inserting.get(), 1, bytes.data(), bytes.size(), SQLITE_STATIC);
    if (sqlite3_step(inserting.get()) != SQLITE_DONE) return refuse(last_error());
    sqlite3_reset(inserting.get());
  }
  return {};
}

Result<void> RecordLog::check_epoch(Epoch epoch) const {
  const auto newest = query_number("SELECT value FROM counter WHERE name = 'epoch'");
  TRY(newest);
  if (*newest == epoch.value) return {};
  return refuse("epoch " + std::to_string(epoch.value) + " has ended: the latest is " +
                std::to_string(*newest));
}

Result<void> RecordLog::append(std::span<const std::string> records, Epoch epoch) {
  const std::lock_guard lock(mutex_);
  const auto appended = in_transaction([&]() -> Result<void> {
    TRY(check_epoch(epoch));
    return insert(records);
  });
  TRY(appended);
  for (const std::string& bytes : records) added_bytes_ += bytes.size();
  constexpr std::size_t kAddedBytesMin = 16U << 10U;
  const auto of_reserve = static_cast<std::size_t>(reserve_.bytes() / 16);
  if (options_.compact != nullptr &&
      added_bytes_ > std::max({kept_bytes_, of_reserve, kAddedBytesMin})) {
    static_cast<void>(compact());
  }
  reserve_.replenish();
  return {};
}

Result<std::vector<Record>> RecordLog::read_compacted() {
  const std::lock_guard lock(mutex_);
  return compact();
}

// Compacts the stored records, and returns the records that remain. If the disk is too full to
// store the result, the file keeps all records until the next compaction.
Result<std::vector<Record>> RecordLog::compact() {
  added_bytes_ = 0;
  auto records = read(encoding_);
  if (!records || options_.compact == nullptr) return records;
  std::vector<Ref<Record>> all;
  for (Record& record : *records) all.push_back(make_ref(std::move(record)));
  std::vector<Record> kept = options_.compact(all);
  if (kept.size() < all.size())
    static_cast<void>(in_transaction([&] { return overwrite(kept, encoding_); }));
  kept_bytes_ =
      static_cast<std::size_t>(query_number("SELECT sum(length(bytes)) FROM record").value_or(0));
  return kept;
}

Result<void> RecordLog::overwrite(std::span<const Record> records, std::uint32_t encoding) {
  TRY(run("DELETE FROM record"));
  std::vector<std::string> bytes;
  for (const Record& record : records) bytes.push_back(encoded(record, encoding));
  return insert(bytes);
}

Result<Epoch> RecordLog::raise_epoch(Epoch at_least) {
  const std::lock_guard lock(mutex_);
  TRY(execute("UPDATE counter SET value = max(value + 1, " + std::to_string(at_least.value) +
              ") WHERE name = 'epoch'"));
  const auto epoch = query_number("SELECT value FROM counter WHERE name = 'epoch'");
  TRY(epoch);
  return Epoch{static_cast<std::uint32_t>(*epoch)};
}

Result<void> RecordLog::write(const EntryChange& entry) {
  TRY(run("CREATE TABLE IF NOT EXISTS entry(name BLOB PRIMARY KEY, value BLOB)"));
  const Statement writing = statement(entry.value ? "INSERT OR REPLACE INTO entry VALUES(?, ?)"
                                                  : "DELETE FROM entry WHERE name = ?");
  const auto bind = [&](int place, const std::string& bytes) {
    return sqlite3_bind_blob64(writing.get(), place, bytes.data(), bytes.size(), SQLITE_STATIC) ==
           SQLITE_OK;
  };
  const bool bound = writing && bind(1, entry.name) && (!entry.value || bind(2, *entry.value));
  if (!bound || sqlite3_step(writing.get()) != SQLITE_DONE) return refuse(last_error());
  return {};
}

Result<void> RecordLog::write(const Edit& edit) {
  if (const RegistryContent* const content = edit.content) {
    TRY(overwrite(content->records, content->encoding));
    TRY(execute(header_sql(content->encoding) + "DROP TABLE IF EXISTS entry"));
    for (const auto& [name, value] : content->entries) {
      TRY(write(EntryChange{name, value}));
    }
  }
  for (const EntryChange& entry : edit.entries) {
    TRY(write(entry));
  }
  for (const auto& [name, value] : edit.counters) {
    const Statement setting = statement("INSERT OR REPLACE INTO counter VALUES(?, ?)");
    if (!setting) return refuse(last_error());
    sqlite3_bind_text(setting.get(), 1, name.c_str(), -1, SQLITE_STATIC);
    sqlite3_bind_int64(setting.get(), 2, value);
    if (sqlite3_step(setting.get()) != SQLITE_DONE) return refuse(last_error());
  }
  return {};
}

Result<void> RecordLog::apply(const Edit& edit, Epoch epoch) {
  const std::lock_guard lock(mutex_);
  TRY(in_transaction([&] { return check_epoch(epoch).and_then([&] { return write(edit); }); }));
  if (edit.content != nullptr) {
    encoding_ = edit.content->encoding;
    shrink();
  }
  reserve_.replenish();
  return {};
}

// Vacuums the database if more than three quarters of its pages are free. SQLite reuses free pages,
// so vacuuming is worthwhile only if the file is much larger than its content.
void RecordLog::shrink() {
  constexpr std::int64_t kFreePagesMin = 1'024;
  const std::int64_t free = query_number("PRAGMA freelist_count").value_or(0);
  if (free > std::max(kFreePagesMin, query_number("PRAGMA page_count").value_or(0) / 4 * 3)) {
    static_cast<void>(execute("VACUUM; PRAGMA wal_checkpoint"));
  }
}

Result<RegistryEntries> RecordLog::query_pairs(std::string_view sql) const {
  const Statement reading = statement(sql);
  if (!reading) return refuse(last_error());
  const auto column = [&](int place) {
    const auto* const bytes = static_cast<const char*>(sqlite3_column_blob(reading.get(), place));
    return std::string(bytes, bytes + sqlite3_column_bytes(reading.get(), place));
  };
  RegistryEntries all;
  int status = SQLITE_OK;
  while ((status = sqlite3_step(reading.get())) == SQLITE_ROW) all[column(0)] = column(1);
  if (status != SQLITE_DONE) return refuse(last_error());
  return all;
}

Result<RecordLog::Counters> RecordLog::counters() const {
  const std::lock_guard lock(mutex_);
  const auto texts = query_pairs("SELECT name, value FROM counter");
  TRY(texts);
  Counters all;
  for (const auto& [name, text] : *texts) {
    std::from_chars(text.data(), text.data() + text.size(), all[name]);
  }
  return all;
}

Result<RegistryEntries> RecordLog::entries() const {
  const std::lock_guard lock(mutex_);
  const auto tables = query_number("SELECT count(*) FROM sqlite_master WHERE name = 'entry'");
  TRY(tables);
  if (*tables == 0) return RegistryEntries();
  return query_pairs("SELECT name, value FROM entry");
}

Result<std::int64_t> RecordLog::record_bytes() const {
  const std::lock_guard lock(mutex_);
  return query_number("SELECT sum(length(bytes)) FROM record");
}

}  // namespace meseta
