#include "backends/linux/io/store/registry_head.hpp"

#include <sstream>

namespace meseta {

namespace {

constexpr std::uint32_t kHeadFormat = 1;
constexpr std::string_view kHeadMoved = " moved ";
constexpr std::uint64_t kHeadPartsMax = 1'000'000;

}  // namespace

std::string to_string(const RegistryHead& head) {
  std::ostringstream text;
  text << "meseta-registry " << kHeadFormat << " encoding " << head.encoding << " cluster "
       << to_string(head.identity.id) << " epoch " << head.identity.epoch.value << " parts "
       << head.first << ' ' << head.end << " crc " << head.checksum << " writer " << head.writer
       << ' ' << head.commits;
  if (!head.moved_to.empty()) text << kHeadMoved << head.moved_to;
  return text.str();
}

Result<RegistryHead> parse_registry_head(const std::string& text) {
  RegistryHead head;
  std::uint32_t format = 0;
  std::string word;
  std::istringstream(text) >> word >> format >> word >> head.encoding >> word >> std::hex >>
      head.identity.id.value >> std::dec >> word >> head.identity.epoch.value >> word >>
      head.first >> head.end >> word >> head.checksum >> word >> head.writer >> head.commits;
  if (const std::size_t at = text.find(kHeadMoved); at != std::string::npos) {
    head.moved_to = text.substr(at + kHeadMoved.size());
  }
  if (format > kHeadFormat || head.encoding > kEncoding) {
    return refuse("the registry was written by a later version of Meseta");
  }
  if (to_string(head) != text || head.encoding < kOldestEncoding ||
      head.end - head.first > kHeadPartsMax) {
    return refuse("the head of the registry is damaged; see `meseta registry restore`");
  }
  return head;
}

}  // namespace meseta
