// LongMessage serializes a message entry by entry, for messages that are too large to build in
// memory at once. In this example, each call is shown with the text that it appends:
//
//     LongMessage text(response, encoding);    {"type":"GET_TASKS"
//     text.open("get_tasks");                  ,"get_tasks":{
//     text.begin_list("tasks");                "tasks":[
//     text.add(task);                          {...}
//     text.finish(false);                      ]}}
//
// The text is stored in pieces, so that no call has to copy all of it. No piece can be sent before
// the message is finished, because protobuf and RecordIO put the length before the content.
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
  // The size of one piece in bytes. A piece with a single large entry can be larger.
  static constexpr std::size_t kPieceSize = 128U << 10U;

  // Starts the outermost message. Here and in open() and open_entry(), `head` holds the fields that
  // are written first, before the fields that later calls add.
  LongMessage(const Message& head, Encoding encoding);

  void open(const char* field, const Message* head = nullptr);
  void begin_list(const char* field);
  void add(const Message& entry);
  void open_entry(const Message& head);
  void close();  // Closes the message that the latest open() or open_entry() started.

  // Closes all open messages and returns the pieces of the text. If `as_record` is true, the text
  // is preceded by its length, as a RecordIO record.
  [[nodiscard]] std::deque<std::string> finish(bool as_record);

 private:
  using Field = google::protobuf::FieldDescriptor;
  struct Level {
    const google::protobuf::Descriptor* type = nullptr;
    // For protobuf, the index of the piece to which this message's length is appended.
    std::size_t length_piece = 0;
    std::size_t begin = 0;        // The total size of the text before this message's content.
    const Field* list = nullptr;  // The repeated field that is currently being written, or null.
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
