#include "backends/linux/namespaces/namespace_answers.hpp"

#include <deque>

#include "backends/linux/namespaces/services_request.hpp"
#include "backends/linux/services/status_json.hpp"

namespace meseta {

namespace {

constexpr std::size_t kAnswerPartBytes = 32U << 10U;

using AnswerPieces = std::deque<std::function<void(JsonWriter&)>>;

// An object, whose keys the pieces write.
class PiecedAnswer {
 public:
  explicit PiecedAnswer(AnswerPieces pieces) : pieces_(std::move(pieces)) {
    json_.open_object(JsonWriter::Shape::Flat);
    pieces_.emplace_back(&JsonWriter::close);
  }

  HttpPart append_to(std::string& text) {
    for (; !pieces_.empty() && part_.size() < kAnswerPartBytes; pieces_.pop_front()) {
      pieces_.front()(json_);
    }
    text += part_;
    part_.clear();
    return pieces_.empty() ? HttpPart::Last : HttpPart::More;
  }

 private:
  AnswerPieces pieces_;
  std::string part_;
  JsonWriter json_{part_};
};

HttpResponse answer_of_pieces(AnswerPieces pieces) {
  HttpResponse response = json_response("");
  const auto answer = std::make_shared<PiecedAnswer>(std::move(pieces));
  if (answer->append_to(response.body) == HttpPart::More) {
    response.rest = [answer](std::string& text) { return answer->append_to(text); };
  }
  return response;
}

void write_text_object(std::initializer_list<std::pair<const char*, std::string_view>> members,
                       JsonWriter& json) {
  json.open_object();
  for (const auto& [key, text] : members) json.key(key).text(text);
  json.close();
}

void write_namespace_head(const ShownNamespace& shown, JsonWriter& json) {
  const NamespaceView& view = *shown.view;
  json.key("namespace").text(view.name);
  json.key("revision").text(view.revision);
  json.key("framework_id").text(view.framework_id);
  json.key("principal").text(view.principal);
  json.key("user").text(view.user);
  json.key("may_change").boolean(shown.may_change);
  json.key("listed").boolean(view.listed);
  write_texts(view.problems, json.key("problems"));
  json.key("unknown_instances").open_array();
  for (const UnknownInstance& one : view.unknown_instances) {
    write_text_object({{"task", one.task}, {"agent_id", one.agent_id}}, json);
  }
  json.close();
  json.key("unknown_volumes").open_array();
  for (const UnknownVolume& one : view.unknown_volumes) {
    write_text_object({{"id", one.id}, {"hostname", one.hostname}}, json);
  }
  json.close();
  json.key("images").open_array();
  for (const auto& one : view.services) {
    if (one->image.empty()) continue;
    write_text_object(
        {{"service", one->status.name},
         {"name", one->image},
         {"pull", pulls_if_missing(one->image, one->image_choice) ? "missing" : "always"},
         {"digest", one->image_choice.digest}},
        json);
  }
  json.close();
}

void add_namespace_pieces(const ShownNamespace& shown, AnswerPieces& pieces) {
  pieces.emplace_back([shown](JsonWriter& json) {
    write_namespace_head(shown, json);
    json.key("services").open_array();
  });
  for (const auto& one : shown.view->services) {
    if (!shown.service.empty() && one->status.name != shown.service) continue;
    pieces.emplace_back([one, instances = shown.instances](JsonWriter& json) {
      write_status(one->status, json, instances);
    });
  }
  pieces.emplace_back(&JsonWriter::close);
}

}  // namespace

HttpResponse namespace_answer(const ShownNamespace& shown) {
  AnswerPieces pieces;
  add_namespace_pieces(shown, pieces);
  return answer_of_pieces(std::move(pieces));
}

HttpResponse namespaces_answer(const std::vector<ShownNamespace>& all,
                               const std::string& revision) {
  AnswerPieces pieces{[revision](JsonWriter& json) {
    json.key("revision").text(revision);
    json.key("namespaces").open_array();
  }};
  for (const ShownNamespace& shown : all) {
    pieces.emplace_back([](JsonWriter& json) { json.open_object(); });
    add_namespace_pieces(shown, pieces);
    pieces.emplace_back(&JsonWriter::close);
  }
  pieces.emplace_back(&JsonWriter::close);
  return answer_of_pieces(std::move(pieces));
}

HttpResponse addresses_answer(const NamespaceView& view, const std::string& seen) {
  AnswerPieces pieces{[revision = view.addresses_revision](JsonWriter& json) {
    json.key("revision").text(revision);
  }};
  if (seen == view.addresses_revision) return answer_of_pieces(std::move(pieces));
  pieces.emplace_back([](JsonWriter& json) { json.key("addresses").open_object(); });
  for (const auto& one : view.services) {
    pieces.emplace_back(
        [one](JsonWriter& json) { write_addresses(one->addresses, json.key(one->status.name)); });
  }
  pieces.emplace_back(&JsonWriter::close);
  return answer_of_pieces(std::move(pieces));
}

HttpResponse unknown_namespace(const std::string& name) {
  return refused(404, "unknown namespace '" + name + "', or the caller may not see it");
}

HttpResponse namespaces_unavailable(const std::string& why) {
  HttpResponse response = refused(503, why);
  response.headers.emplace_back("Retry-After", "1");
  return response;
}

}  // namespace meseta
