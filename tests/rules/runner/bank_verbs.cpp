// What a bank does and says.
#include "tests/rules/runner/verbs.hpp"

namespace settled::tables {
namespace {
template <Bank::Habit habit>
Found take_up(Scene& scene, Arguments& in) {
  scene.rail(in).bank.habit = habit;
  return {};
}

Found refuse_next(Scene& scene, Arguments& in) {
  scene.rail(in).bank.refuses_next = in.word("a reason's code");
  return {};
}

/// Reads "ACSC", "RJCT/AC04", or "-" for none.
Bank::Status bank_status_from(const std::string& word) {
  if (word == "-") return {};
  const auto slash = word.find('/');
  return {word.substr(0, slash), slash == std::string::npos ? "" : word.substr(slash + 1)};
}

Found send_report(Scene& scene, Arguments& in) {
  Bank& bank = scene.rail(in).bank;
  Bank::Report report{bank_status_from(in.option("group")), bank_status_from(in.option("batch"))};
  const auto words = in.option("text");
  while (in.has_word()) report.of_payments.emplace_back(bank_status_from(in.word("a status"))).words = words;
  bank.send_report(bank.file_with(scene.payment(in).settlement().reference), report);
  return {};
}

Found send_return(Scene& scene, Arguments& in) {
  Bank& bank = scene.rail(in).bank;
  const auto amount = in.amount();
  bank.send_return(scene.payment(in).settlement().reference, amount, in.option("id", scene.unique()),
                   in.option("reason", "AC04"));
  return {};
}

Found send_again(Scene& scene, Arguments& in) {
  scene.rail(in).bank.send_last_file_again();
  return {};
}

Found shelf_of_last_file(Scene& scene, const Found&) {
  return {scene.last_rail().bank.last_shelf == FileTransport::Shelf::archive ? "read" : "quarantined"};
}

template <int sign>
Found book_line(Scene& scene, Arguments& in) {
  Bank& bank = scene.rail(in).bank;
  const bool is_unnamed = in.flag("unnamed"), is_itemised = in.flag("itemised");
  Bank::Booking line{.amount = sign * in.amount(),
                     .id = in.option("id"),
                     .return_reason = in.option("reason"),
                     .text = in.option("text"),
                     .charges = Arguments::number_in(in.option("charges", "0")),
                     .instructed = Arguments::number_in(in.option("instructed", "0")),
                     .batch_element = in.option("file")};
  if (!line.batch_element.empty() && line.batch_element != "MsgId" && line.batch_element != "PmtInfId")
    throw std::runtime_error("file= takes MsgId or PmtInfId");
  const auto reference = is_unnamed || !line.text.empty() ? "" : scene.payment(in).settlement().reference;
  if (is_itemised)
    line.parts = bank.file_with(reference).payments;
  else if (!line.batch_element.empty())
    line.message_id = bank.file_with(reference).message_id;
  else
    line.reference = reference;
  bank.book(std::move(line));
  return {};
}

Found send_statement(Scene& scene, Arguments& in) {
  scene.service.reconciler();  // throws on the memory store
  Bank& bank = scene.rail(in).bank;
  bank.balance = Arguments::number_in(in.option("opening", std::to_string(bank.balance)));
  bank.send(bank.statement(scene.service.today()));
  return {};
}

Found send_advice(Scene& scene, Arguments& in) {
  scene.service.reconciler();  // throws on the memory store
  Bank& bank = scene.rail(in).bank;
  bank.send(bank.advice(scene.service.today()));
  return {};
}
}  // namespace

std::vector<Verb> bank_verbs() {
  return {{"bank pays", take_up<Bank::Habit::pays>},
          {"bank pays silently", take_up<Bank::Habit::pays_silently>},
          {"bank loses files", take_up<Bank::Habit::loses_files>},
          {"bank refuses next", refuse_next},
          {"bank reports", send_report, shelf_of_last_file},
          {"bank returns", send_return, shelf_of_last_file},
          {"bank repeats its file", send_again, shelf_of_last_file},
          {"bank debits", book_line<-1>},
          {"bank credits", book_line<1>},
          {"bank sends statement", send_statement, shelf_of_last_file},
          {"bank sends advice", send_advice, shelf_of_last_file}};
}
}  // namespace settled::tables
