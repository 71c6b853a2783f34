#include "backends/linux/containers/archive/tar_writer.hpp"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "backends/linux/containers/archive/access_lists.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr std::size_t kTarBlock = 512;
constexpr std::size_t kTarNameMax = 100;
constexpr std::uint64_t kTarIdMax = 07'777'777;
constexpr std::uint64_t kTarNumberMax = 077'777'777'777;
// The size of the largest pax header that libarchive reads.
constexpr std::size_t kPaxBytesMax = 999'999;
constexpr std::size_t kFlushBytes = 64U << 10U;

struct TarHeader {
  std::string_view name;
  char type = '0';
  std::uint64_t size = 0;
  std::string_view target = {};
};

// Writes `number` into a header field as octal digits. A number that does not fit is written as 0,
// because a pax record holds its real value.
void put_octal(char* field, std::size_t digits, std::uint64_t number) {
  if (number >> (3 * digits) != 0) number = 0;
  for (; digits > 0; number >>= 3U) field[--digits] = static_cast<char>('0' + (number & 7U));
}

void append_header(std::string& to, const TarHeader& header, const TreeEntry& entry) {
  to.append(kTarBlock, '\0');
  char* const block = to.data() + to.size() - kTarBlock;
  header.name.copy(block, kTarNameMax);
  put_octal(block + 100, 7, entry.mode & 07777U);
  put_octal(block + 108, 7, entry.uid);
  put_octal(block + 116, 7, entry.gid);
  put_octal(block + 124, 11, header.size);
  put_octal(block + 136, 11, static_cast<std::uint64_t>(entry.modified.tv_sec));
  std::memset(block + 148, ' ', 8);
  block[156] = header.type;
  header.target.copy(block + 157, kTarNameMax);
  std::string_view("ustar").copy(block + 257, 5);
  put_octal(block + 263, 2, 0);
  std::uint64_t sum = 0;
  for (std::size_t i = 0; i < kTarBlock; ++i) sum += static_cast<unsigned char>(block[i]);
  put_octal(block + 148, 6, sum);
  block[154] = '\0';
}

// Appends a pax record of the form "LENGTH key=value\n". LENGTH includes its own digits.
void append_record(std::string& to, std::string_view key, std::string_view value) {
  const std::size_t rest = key.size() + value.size() + 3;
  const std::size_t size = rest + std::to_string(rest + std::to_string(rest).size()).size();
  to.append(std::to_string(size)).append(" ").append(key).append("=").append(value).append("\n");
}

// Formats a time for a pax record. A time before 1970 is written without its fraction, because tar
// programs disagree about the meaning of that fraction.
std::string pax_time(const timespec& time) {
  if (time.tv_sec < 0 || time.tv_nsec == 0) return std::to_string(time.tv_sec);
  return std::to_string(time.tv_sec) + "." + std::to_string(1'000'000'000 + time.tv_nsec).substr(1);
}

void append_attributes(std::string& records, const TreeEntry& entry, bool lists_as_text) {
  for (const auto& [name, value] : entry.attributes) {
    if (lists_as_text && is_access_list(name)) {
      append_record(records, name == kAccessListName ? "SCHILY.acl.access" : "SCHILY.acl.default",
                    access_list_text(value));
      continue;
    }
    std::string key = "SCHILY.xattr.";
    for (const char c : name) key += c == '%' ? "%25" : c == '=' ? "%3D" : std::string(1, c);
    append_record(records, key, value);
  }
}

// Returns the map of a sparse file in version 1.0 of GNU's format. The map ends with an empty
// extent at the end of the file.
std::string sparse_map_of(const FileData& data, std::uint64_t size) {
  std::string map = std::to_string(data.extents.size() + 1) + "\n";
  for (const auto& [begin, end] : data.extents)
    map += std::to_string(begin) + "\n" + std::to_string(end - begin) + "\n";
  map += std::to_string(size) + "\n0\n";
  map.resize((map.size() + kTarBlock - 1) / kTarBlock * kTarBlock);
  return map;
}

char tar_type_of(const TreeEntry& entry) {
  if (entry.is_hard_link) return '1';
  if (S_ISLNK(entry.mode)) return '2';
  if (S_ISDIR(entry.mode)) return '5';
  return S_ISFIFO(entry.mode) ? '6' : '0';
}

Result<void> write_out(std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t size = ::write(STDOUT_FILENO, bytes.data(), bytes.size());
    if (size < 0) return refuse(std::string("cannot write the archive: ") + strerror(errno));
    bytes.remove_prefix(static_cast<std::size_t>(size));
  }
  return {};
}

}  // namespace

Result<void> TarWriter::begin(const TreeEntry& entry, const FileData& data) {
  std::string name = "./" + entry.path + (entry.is_folder() && !entry.path.empty() ? "/" : "");
  const std::string target = (entry.is_hard_link ? "./" : "") + entry.target;
  std::uint64_t size = 0;
  for (const auto& [begin, end] : data.extents) size += end - begin;
  std::string records;
  std::string map;
  if (size < entry.size) {
    map = sparse_map_of(data, entry.size);
    size += map.size();
    append_record(records, "GNU.sparse.major", "1");
    append_record(records, "GNU.sparse.minor", "0");
    append_record(records, "GNU.sparse.name", name);
    append_record(records, "GNU.sparse.realsize", std::to_string(entry.size));
    name = "./GNUSparseFile.0" + name.substr(name.rfind('/'));
  } else if (name.size() > kTarNameMax) {
    append_record(records, "path", name);
  }
  if (target.size() > kTarNameMax) append_record(records, "linkpath", target);
  if (size > kTarNumberMax) append_record(records, "size", std::to_string(size));
  if (entry.uid > kTarIdMax) append_record(records, "uid", std::to_string(entry.uid));
  if (entry.gid > kTarIdMax) append_record(records, "gid", std::to_string(entry.gid));
  append_record(records, "mtime", pax_time(entry.modified));
  append_record(records, "atime", pax_time(entry.accessed));
  append_attributes(records, entry, lists_as_text_);
  if (records.size() > kPaxBytesMax)
    return refuse_at(entry.path, "its names and attributes exceed 1 MB");
  // Tar programs treat a file whose name ends with a slash as a folder. Replace the slash if the
  // name would end with it after being truncated to the size of the header field.
  if (name.size() > kTarNameMax && name[kTarNameMax - 1] == '/') name[kTarNameMax - 1] = '_';
  pad();
  append_header(unwritten_, {.name = kPaxHeaderName, .type = 'x', .size = records.size()}, {});
  unwritten_ += records;
  pad();
  append_header(unwritten_,
                {.name = name, .type = tar_type_of(entry), .size = size, .target = target}, entry);
  return write(map);
}

Result<void> TarWriter::write(std::string_view bytes) {
  if (bytes.size() < kFlushBytes) {
    unwritten_ += bytes;
    return unwritten_.size() < kFlushBytes ? Result<void>() : flush();
  }
  TRY(flush());
  written_ += bytes.size();
  return write_out(bytes);
}

Result<void> TarWriter::finish(std::string_view after) {
  pad();
  unwritten_.append(2 * kTarBlock, '\0').append(after);
  return flush();
}

void TarWriter::pad() {
  unwritten_.append((kTarBlock - (written_ + unwritten_.size()) % kTarBlock) % kTarBlock, '\0');
}

Result<void> TarWriter::flush() {
  TRY(write_out(unwritten_));
  written_ += unwritten_.size();
  unwritten_.clear();
  return {};
}

}  // namespace meseta
