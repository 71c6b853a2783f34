#include "backends/linux/services/master/namespace_answers.hpp"

#include <deque>

#include "api/error_texts.hpp"
#include "backends/linux/services/common/status_json.hpp"
#include "backends/linux/services/master/services_request.hpp"
#include "services/printed_commands.hpp"

namespace meseta {

namespace {

// The approximate size of one part of a response. It is small because the engine waits while a part
// is written.
constexpr std::size_t kAnswerPartBytes = 8U << 10U;

struct AnswerPiece {
  explicit AnswerPiece(std::function<void(JsonWriter&)> writer, std::size_t times = 1)
      : write(std::move(writer)), left(times) {}

  std::function<void(JsonWriter&)> write;
  std::size_t left;  // The number of times that `write` must still be called.
};
using AnswerPieces = std::deque<AnswerPiece>;

// A JSON object that is written in parts. Each piece writes some of its keys.
class ChunkedAnswer {
 public:
  explicit ChunkedAnswer(AnswerPieces pieces) : pieces_(std::move(pieces)) {
    json_.open_object(JsonWriter::Shape::Flat);
    pieces_.emplace_back(&JsonWriter::close);
  }

  HttpPart append_to(std::string& text) {
    while (!pieces_.empty() && part_.size() < kAnswerPartBytes) {
      AnswerPiece& piece = pieces_.front();
      if (piece.left == 0) {
        pieces_.pop_front();
      } else {
        --piece.left;
        piece.write(json_);
      }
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
  const auto answer = std::make_shared<ChunkedAnswer>(std::move(pieces));
  if (answer->append_to(response.body) == HttpPart::More) {
    response.next_part = [answer](std::string& text) { return answer->append_to(text); };
  }
  return response;
}

void write_text_object(std::initializer_list<std::pair<const char*, std::string_view>> members,
                       JsonWriter& json) {
  json.open_object();
  for (const auto& [key, text] : members) json.key(key).text(text);
  json.close();
}

void write_host_folders(const NamespaceView& view, JsonWriter& json) {
  json.open_array();
  for (const auto& service : view.services) {
    for (const DataPlace& place : service->places) {
      if (!place.volume.empty()) continue;
      json.open_object();
      json.key("service").text(service->status.name);
      json.key("index").number(place.index);
      json.key("hostname").text(place.hostname);
      json.close();
    }
  }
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
  json.key("problems").open_array();
  for (const auto* const problems : {&view.problems, &shown.stranded}) {
    for (const std::string& problem : *problems)
      json.text(services::with_namespace_in_commands(problem, view.name));
  }
  json.close();
  write_host_folders(view, json.key("host_folders"));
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

void write_placement(const std::string& service, const services::PlacementSettings& terms,
                     JsonWriter& json) {
  const auto write_needs = [&](std::string_view key, const std::vector<services::Ability>& all) {
    json.key(key).open_array();
    for (const services::Ability one : all) json.text(services::traits_of(one).name);
    json.close();
  };
  json.key(service).open_object();
  json.key("constraints").open_array();
  for (const placement::Condition& one : terms.constraints) json.text(placement::to_string(one));
  json.close();
  json.key("spread").text(terms.spread);
  json.key("spread_max").number(terms.spread_max);
  json.key("everywhere").boolean(terms.everywhere);
  json.key("stops_first").boolean(terms.stops_first);
  json.key("bound").boolean(terms.is_bound);
  json.key("mixed_versions").boolean(terms.mixed_versions);
  json.key("fixed_ports").open_array();
  for (const std::uint32_t port : terms.fixed_ports) json.number(port);
  json.close();
  write_needs("needs", terms.needs);
  write_needs("needs_without_docker", terms.needs_without_docker);
  json.key("user").text(terms.user);
  write_texts(terms.unchecked, json.key("unchecked"));
  json.close();
}

void add_placement_pieces(const ShownNamespace& shown, AnswerPieces& pieces) {
  pieces.emplace_back([](JsonWriter& json) { json.key("placement").open_object(); });
  auto write_next = [shown, next = shown.view->services.begin()](JsonWriter& json) mutable {
    const ServiceView& one = **next++;
    if (one.placement && (shown.service.empty() || one.status.name == shown.service))
      write_placement(one.status.name, *one.placement, json);
  };
  pieces.emplace_back(std::move(write_next), shown.view->services.size());
  pieces.emplace_back(&JsonWriter::close);
}

void add_namespace_pieces(const ShownNamespace& shown, AnswerPieces& pieces) {
  pieces.emplace_back([shown](JsonWriter& json) {
    write_namespace_head(shown, json);
    json.key("services").open_array();
  });
  auto write_next = [shown, next = shown.view->services.begin()](JsonWriter& json) mutable {
    const services::ServiceStatus& status = (*next++)->status;
    if (!shown.service.empty() && status.name != shown.service) return;
    if (!services::has_printed_commands(status)) return write_status(status, json, shown.instances);
    write_status(services::with_namespace_in_commands(status, shown.view->name), json,
                 shown.instances);
  };
  pieces.emplace_back(std::move(write_next), shown.view->services.size());
  pieces.emplace_back(&JsonWriter::close);
  if (shown.placement) add_placement_pieces(shown, pieces);
}

}  // namespace

HttpResponse namespace_answer(const ShownNamespace& shown) {
  AnswerPieces pieces;
  add_namespace_pieces(shown, pieces);
  return answer_of_pieces(std::move(pieces));
}

HttpResponse namespaces_answer(const std::vector<ShownNamespace>& all,
                               const std::string& revision) {
  AnswerPieces pieces;
  pieces.emplace_back([revision](JsonWriter& json) {
    json.key("revision").text(revision);
    json.key("namespaces").open_array();
  });
  for (const ShownNamespace& shown : all) {
    pieces.emplace_back([](JsonWriter& json) { json.open_object(); });
    add_namespace_pieces(shown, pieces);
    pieces.emplace_back(&JsonWriter::close);
  }
  pieces.emplace_back(&JsonWriter::close);
  return answer_of_pieces(std::move(pieces));
}

HttpResponse addresses_answer(const NamespaceView& view, const std::string& seen) {
  AnswerPieces pieces;
  pieces.emplace_back([revision = view.addresses_revision](JsonWriter& json) {
    json.key("revision").text(revision);
  });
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
  return refused(404, std::string(api::kUnknownNamespaceText) + " '" + name +
                          "', or you are not allowed to see it");
}

HttpResponse namespaces_unavailable(const std::string& why) {
  HttpResponse response = refused(503, why);
  response.headers.emplace_back("Retry-After", "1");
  return response;
}

}  // namespace meseta
