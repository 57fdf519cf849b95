// A client's file as the sandbox's bank reads it: pain.001, pacs.008, pacs.009, pacs.029, MT103 and MT202;
// pacs.028, camt.055 and camt.056.
#pragma once
#include "tools/sandbox/bank.hpp"

namespace settled::sandbox {

struct ClientFile {
  enum class Kind : std::uint8_t { payments, question, recall };
  struct Item {
    Order order;             // of a question or a recall: only its reference
    std::string message_id;  // of the file that has ordered it
    std::string wrong = {};  // the code with which it is refused
  };
  Kind kind = Kind::payments;
  std::string format = {}, message_id = {};  // without an id it gets no status report
  std::vector<Item> items = {};
  std::string wrong = {};  // the code with which the whole file is refused
};

ClientFile read_client_file(const std::string& bytes);
}  // namespace settled::sandbox
