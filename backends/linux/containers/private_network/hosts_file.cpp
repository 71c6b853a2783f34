#include "backends/linux/containers/private_network/hosts_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <set>

#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/read_file.hpp"

namespace meseta::private_network {

Result<void> update_hosts_file(const std::string& path, const std::vector<std::string>& lines) {
  constexpr std::size_t kCommentBytesMax = 64U << 10U;
  const std::string before = read_file(path).value_or("");
  std::string text = before;
  std::set<std::string_view> missing(lines.begin(), lines.end());
  std::size_t comments = 0;
  for (std::size_t begin = 0; begin < text.size();) {
    const std::size_t end = std::min(text.find('\n', begin), text.size());
    if (missing.erase(std::string_view(before).substr(begin, end - begin)) == 0) {
      if (end > begin) text[begin] = '#';
      comments += end - begin;
    }
    begin = end + 1;
  }
  const bool starts_over = comments > std::max(kCommentBytesMax, text.size() / 2);
  if (starts_over) text.clear();
  for (const std::string& line : lines) {
    if (starts_over || missing.erase(line) > 0) text += line + "\n";
  }
  if (text == before) return {};
  const Descriptor file(open(path.c_str(), O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0644));
  if (fchmod(file.get(), 0644) == 0 &&
      pwrite(file.get(), text.data(), text.size(), 0) == std::ssize(text) &&
      ftruncate(file.get(), std::ssize(text)) == 0) {
    return {};
  }
  return refuse("write " + path + ": " + strerror(errno));
}

}  // namespace meseta::private_network
