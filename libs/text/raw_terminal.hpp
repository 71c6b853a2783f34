// RawTerminal is the terminal of stdin while it passes on each key unchanged, Ctrl-C included.
//
// Its settings are restored when this object is destroyed, or when a signal ends the process.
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
