#include "domain/nettings/instruction_report.hpp"

#include "domain/bank_files/bank_file.hpp"
#include "domain/bank_files/bank_report.hpp"
#include "domain/nettings/netting_run.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>

namespace settled {
namespace {
std::string instruction_named_in(const ReportedPayment& line) {
  for (const auto* name : {&line.message_id, &line.end_to_end, &line.instruction, &line.transaction})
    if (!run_reference_in(*name).empty()) return *name;
  return {};
}

bool is_about_all_of(const std::string& id, const ReportedPayment& line) {
  return std::ranges::all_of(
      std::array{line.end_to_end, line.instruction, line.transaction},
      [&](const std::string& name) { return id.starts_with(name) || name == "NOTPROVIDED"; });
}

InstructionWord word_about(const std::string& id, const BankReport& report) {
  using enum InstructionWord::Says;
  InstructionWord word{id};
  std::set<FiledStatus> meanings;
  bool is_of_whole = false;
  const auto take = [&](const ReportedStatus& said, bool of_whole) {
    meanings.insert(meaning_of(said));
    is_of_whole = is_of_whole || of_whole;
    word.note = excerpt(said.status + (said.reasons.empty() ? "" : ' ' + said.reasons.front()));
  };
  ReportedStatus of_group;
  for (const ReportedGroup& group : report.groups) {
    if (group.message_id != id) continue;
    of_group = within(group.said, of_group);
    if (group.counts_others || of_group.status == "PART") meanings.insert(FiledStatus::doubted);
    if (meaning_of(of_group) > FiledStatus::accepted) take(of_group, true);
  }
  for (const ReportedPayment& line : report.payments) {
    if (instruction_named_in(line) != id) continue;
    take(within(line.said, of_group), is_about_all_of(id, line));
    if (is_about_all_of(id, line) && !line.amount.value.empty()) word.amounts.push_back(line.amount);
  }
  const auto only = [&](FiledStatus one) { return is_of_whole && meanings == std::set{one}; };
  if (report.kind != BankReport::Kind::status)
    word = {id, unclear, report.format};
  else if (only(FiledStatus::paid))
    word.says = executed;
  else if (only(FiledStatus::rejected))
    word.says = refused;
  else if (!meanings.empty() && *meanings.rbegin() > FiledStatus::accepted)
    word.says = unclear;
  return word;
}
}  // namespace

std::vector<InstructionWord> take_instruction_words(BankReport& report) {
  std::set<std::string> ids;
  for (const ReportedGroup& group : report.groups)
    if (!run_reference_in(group.message_id).empty()) ids.insert(group.message_id);
  for (const ReportedPayment& line : report.payments) ids.insert(instruction_named_in(line));
  ids.erase("");
  std::vector<InstructionWord> words;
  words.reserve(ids.size());
  for (const std::string& id : ids) words.push_back(word_about(id, report));
  std::erase_if(report.groups, [&](const ReportedGroup& group) { return ids.contains(group.message_id); });
  std::erase_if(report.payments,
                [](const ReportedPayment& line) { return !instruction_named_in(line).empty(); });
  return words;
}

}  // namespace settled
