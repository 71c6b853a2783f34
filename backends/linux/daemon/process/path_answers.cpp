#include "backends/linux/daemon/process/path_answers.hpp"

#include <filesystem>
#include <memory>
#include <set>
#include <system_error>

#include "services/data/path_question.hpp"
#include "services/data/volume_guard.hpp"

namespace meseta {

namespace {

constexpr std::size_t kOpenQuestionsMax = 64;

services::PathKind kind_at_path(const std::string& path) {
  namespace fs = std::filesystem;
  using services::PathKind;
  std::error_code error;
  const fs::file_type type = fs::status(path, error).type();
  if (type == fs::file_type::not_found) return PathKind::Missing;
  if (error) return PathKind::Unknown;
  if (type != fs::file_type::directory) return PathKind::Other;
  // A folder that the agent is not allowed to list counts as not empty. It probably belongs to a
  // program that has written to it.
  return fs::is_empty(path, error) ? PathKind::EmptyFolder : PathKind::Folder;
}

}  // namespace

// Access to a path on a file server can hang, so a repeated question is ignored while the first one
// is still being answered.
void answer_path_questions(Reactor& reactor, SideMessages& side) {
  const auto open = std::make_shared<std::set<std::pair<NodeId, std::string>>>();
  side.set_agent_listener(
      SideMessages::Topic::Paths, [&reactor, &side, open](NodeId agent, std::string_view bytes) {
        auto question = services::from_data_bytes<services::PathQuestion>(bytes);
        const std::pair key(agent, std::string(bytes));
        if (!question || open->size() == kOpenQuestionsMax || !open->insert(key).second) return;
        const auto answer =
            std::make_shared<services::PathAnswer>(services::PathAnswer{*std::move(question)});
        reactor.run_in_background(
            Reactor::BackgroundQueue::General,
            [answer] {
              for (const std::string& path : answer->question.paths)
                answer->kinds.push_back(kind_at_path(path));
            },
            [&side, open, key, answer] {
              open->erase(key);
              side.to_master(key.first, SideMessages::Topic::Paths, services::data_bytes(*answer));
            });
      });
}

}  // namespace meseta
