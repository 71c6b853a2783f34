// LongMessage is a message that is serialized entry by entry, as it is too large to build at once.
//
//     LongMessage text(response, encoding);    {"type":"GET_TASKS"
//     text.open("get_tasks");                  ,"get_tasks":{
//     text.begin_list("tasks");                "tasks":[
//     text.add(task);                          {...}
//     text.finish(false);                      ]}}
//
// The text is kept in pieces, so that no call copies all of it. None can be sent before the end,
// because protobuf and RecordIO have the length before the content.
#pragma once

#include <cstddef>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

#include "api/encoding.hpp"

namespace google::protobuf {
class Descriptor;
class FieldDescriptor;
class Message;
}  // namespace google::protobuf

namespace meseta::api {

class LongMessage {
 public:
  using Message = google::protobuf::Message;
  static constexpr std::size_t kPieceSize = 128U << 10U;  // Bytes. One entry can exceed it.

  // Each `head` has the fields that come before those that are added later.
  LongMessage(const Message& head, Encoding encoding);

  void open(const char* field, const Message* head = nullptr);
  void begin_list(const char* field);
  void add(const Message& entry);
  void open_entry(const Message& head);
  void close();  // Ends the latest open() or open_entry().

  // Closes all that is open. `as_record`: the text begins with its length, as in RecordIO.
  [[nodiscard]] std::deque<std::string> finish(bool as_record);

 private:
  using Field = google::protobuf::FieldDescriptor;
  struct Level {
    const google::protobuf::Descriptor* type = nullptr;
    std::size_t length_piece = 0;  // Protobuf: the piece that ends with its length.
    std::size_t begin = 0;         // The size of the text before its content.
    const Field* list = nullptr;   // The list that is being written, if any.
  };

  const Field& begin_field(const char* name);
  void begin_value(const Field& field);
  void push(const google::protobuf::Descriptor* type, const Message* head);
  void end_list();
  void separate();
  void append(std::string_view text);

  Encoding encoding_;
  std::deque<std::string> pieces_{1};
  std::size_t size_ = 0;
  std::vector<Level> levels_;
};

}  // namespace meseta::api
