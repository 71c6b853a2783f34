// RawTerminal puts the terminal of stdin into raw mode, in which every key is passed on unchanged,
// including Ctrl-C.
//
// The terminal's settings are restored when this object is destroyed, or when a signal ends the
// process.
#pragma once

namespace meseta {

class RawTerminal {
 public:
  RawTerminal();  // Does nothing if stdin is not a terminal.
  ~RawTerminal();
  RawTerminal(const RawTerminal&) = delete;
  RawTerminal& operator=(const RawTerminal&) = delete;

 private:
  bool changed_;
};

}  // namespace meseta
