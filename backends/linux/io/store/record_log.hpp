// RecordLog is a SQLite database that holds either the records of one node or the registry of the
// masters.
//
// Records are durable when the call that writes them returns. The database stores the epoch of the
// latest leader, and refuses writes with an earlier epoch, even from another process. A registry
// also holds named entries, and counters such as the id of its cluster.
//
// The class is thread-safe.
//
// The type of a record is stored as its index in the variant Record, so new types must be added at
// the end of that variant.
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "backends/linux/io/store/log_reserve.hpp"
#include "backends/linux/io/store/record_sink.hpp"
#include "backends/linux/io/store/registry_store.hpp"
#include "engine/base/id.hpp"
#include "engine/base/result.hpp"
#include "engine/event/records.hpp"

struct sqlite3;
struct sqlite3_stmt;

namespace meseta {

struct RecordLogOptions {
  // If true, any damage is an error. If false, damaged records are skipped, and a damaged file is
  // renamed with the suffix `.damaged` and replaced by an empty database.
  bool strict = true;
  // If true, the database is locked so that no other process can open it. This is required if
  // another machine may open the file later. Without the lock, SQLite coordinates its write-ahead
  // log through shared memory, which works only on one machine.
  bool exclusive = false;
  // If true, records in an earlier encoding are converted when the file is opened. If false, new
  // records are written in the file's existing encoding, so that older programs can still open it.
  bool convert = true;
  // The disk space to reserve for the write-ahead log (see LogReserve).
  std::uint64_t reserve_bytes = 0;
  // A function that returns the given records without the records that later records have
  // superseded. It is applied on the appending thread whenever the log has doubled in size. If it
  // is null, all records are kept.
  std::vector<Record> (*compact)(const std::vector<Ref<Record>>&) = nullptr;
};

class RecordLog final : public RecordSink {
 public:
  // The counters of the database, by name. They include `epoch`.
  using Counters = std::map<std::string, std::int64_t>;
  struct Edit {
    const RegistryContent* content =
        nullptr;  // If set, it replaces all records, their encoding and all entries.
    std::span<const EntryChange> entries;
    Counters counters;
  };

  // Opens the database at `path`, creating it if necessary. Returns an error if the file is not a
  // Meseta database, was written by a later version, or cannot be written.
  [[nodiscard]] static Result<std::unique_ptr<RecordLog>> open(const std::string& path,
                                                               RecordLogOptions options = {});
  ~RecordLog() override;
  RecordLog(const RecordLog&) = delete;
  RecordLog& operator=(const RecordLog&) = delete;

  // Returns all records, in the order in which they were written.
  [[nodiscard]] Result<std::vector<Record>> read() const;
  // Compacts the log with RecordLogOptions::compact, and returns the remaining records.
  [[nodiscard]] Result<std::vector<Record>> read_compacted();
  [[nodiscard]] Result<void> append(std::span<const std::string> records,
                                    Epoch epoch = {}) override;
  [[nodiscard]] static std::string encoded(const Record& record,
                                           std::uint32_t encoding = kEncoding);
  // Decodes one record. Returns nothing if the bytes are damaged.
  [[nodiscard]] static std::optional<Record> decoded(std::string_view bytes,
                                                     std::uint32_t encoding);
  [[nodiscard]] std::uint32_t encoding() const override { return encoding_; }

  // Raises the stored epoch by one, or to `at_least` if that is higher, and returns the new epoch.
  [[nodiscard]] Result<Epoch> raise_epoch(Epoch at_least = {});
  // Applies `edit` in one transaction. Fails if `epoch` is not the database's latest epoch.
  [[nodiscard]] Result<void> apply(const Edit& edit, Epoch epoch);
  [[nodiscard]] Result<Counters> counters() const;
  [[nodiscard]] Result<RegistryEntries> entries() const;
  [[nodiscard]] Result<std::int64_t> record_bytes() const;
  [[nodiscard]] const std::string& path() const override { return path_; }
  // Returns true if open() found the file damaged and replaced it by an empty database.
  [[nodiscard]] bool replaced() const { return replaced_; }
  // Returns how many times the file had been opened before this opening.
  [[nodiscard]] std::uint32_t openings() const { return openings_; }

 private:
  RecordLog(std::string path, sqlite3* database, RecordLogOptions options)
      : path_(std::move(path)),
        database_(database),
        options_(options),
        reserve_(path_, options.reserve_bytes) {}

  struct Finalizer {
    void operator()(sqlite3_stmt* statement) const;
  };
  struct Resetter {
    void operator()(sqlite3_stmt* statement) const;
  };
  using CachedStatement = std::unique_ptr<sqlite3_stmt, Finalizer>;
  using Statement = std::unique_ptr<sqlite3_stmt, Resetter>;

  // Returns the prepared statement for `sql`. It is compiled only once, and is reset when the
  // returned handle is destroyed. Returns null on an error, which last_error() describes.
  [[nodiscard]] Statement statement(std::string_view sql) const;
  [[nodiscard]] Result<void> run(std::string_view sql);
  [[nodiscard]] static Result<std::unique_ptr<RecordLog>> open_file(const std::string& path,
                                                                    RecordLogOptions options,
                                                                    bool& damaged);
  [[nodiscard]] bool is_intact() const;
  [[nodiscard]] Result<void> prepare();
  void reserve_space();
  [[nodiscard]] Result<std::vector<Record>> compact();
  [[nodiscard]] Result<void> convert(std::uint32_t encoding);
  [[nodiscard]] Result<std::vector<Record>> read(std::uint32_t encoding) const;
  [[nodiscard]] Result<void> overwrite(std::span<const Record> records, std::uint32_t encoding);
  [[nodiscard]] Result<void> check_epoch(Epoch epoch) const;
  [[nodiscard]] Result<void> write(const Edit& edit);
  [[nodiscard]] Result<void> write(const EntryChange& entry);
  [[nodiscard]] Result<RegistryEntries> query_pairs(std::string_view sql) const;
  void shrink();
  [[nodiscard]] Result<void> execute(const std::string& sql);
  [[nodiscard]] Result<std::int64_t> query_number(std::string_view sql) const;
  [[nodiscard]] Result<void> insert(std::span<const std::string> records);
  template <class Change>
  [[nodiscard]] Result<void> in_transaction(Change&& change);
  [[nodiscard]] std::string last_error() const;

  std::string path_;
  mutable std::mutex mutex_;
  sqlite3* database_;
  mutable std::map<std::string, CachedStatement, std::less<>> statements_;
  RecordLogOptions options_;
  LogReserve reserve_;
  std::size_t kept_bytes_ = 0;  // The size of the records that the latest compaction kept.
  // The size of the records that were appended since the latest compaction.
  std::size_t added_bytes_ = 0;
  std::uint32_t encoding_ = kEncoding;
  std::uint32_t openings_ = 0;
  bool replaced_ = false;
  // The SQLite error code that caused the latest rollback, if there was a rollback.
  std::optional<int> rolled_back_for_;
};

}  // namespace meseta
