#include "formats/statements/camt_reader.hpp"

#include "formats/file_kind.hpp"
#include "formats/statements/camt_entry.hpp"
#include "formats/statements/field_values.hpp"
#include "formats/xml_stream.hpp"
#include "text/catalogue/banks/statements.hpp"
#include "text/words.hpp"

#include <pugixml.hpp>

namespace settled {
namespace {
/// Nothing: this element is no statement.
std::optional<StatementFormat> camt_format(const pugi::xml_node& element) {
  const std::string_view name = element.name();
  if (!std::string_view(element.parent().name()).starts_with("BkToCstmr")) return std::nullopt;
  if (name == "Stmt") return StatementFormat::camt053;
  if (name == "Rpt") return StatementFormat::camt052;
  if (name == "Ntfctn") return StatementFormat::camt054;
  return std::nullopt;
}

class CamtReader {
 public:
  CamtReader(Pieces text, StatementBuilder& builder)
      : builder_(builder),
        entry_(builder),
        xml_(std::move(text), [this](const pugi::xml_node& element, std::size_t depth) {
          const bool is_read = take(element, depth);
          if (const auto& refusal = builder_.refusal()) xml_.refuse(*refusal);
          return is_read;
        }) {}

  void read() {
    while (xml_.read_on()) {
    }
    if (const auto& broken = xml_.refusal())
      builder_.refuse(file_refusal(broken->detail, say_statement("fetch_again")));
  }

 private:
  struct PlacedBalance {
    BankBalance balance;
    std::size_t line = 0;
  };
  /// The booked ones of a statement. Interim balances stand for the others on its inner pages.
  struct Balances {
    std::optional<PlacedBalance> opening, previous, first_interim, last_interim, closing;
  };

  /// Returns whether the element is no longer needed.
  bool take(const pugi::xml_node& element, std::size_t depth) {
    const std::string_view name = element.name();
    if (!builder_.is_open() && !begin_around(element, depth)) {
      if (name == "MsgPgntn") read_page(element, message_);
      if (name.starts_with("BkToCstmr")) message_ = {};
      return std::string_view(element.parent().name()) != "MsgPgntn";
    }
    if (depth == depth_)
      end_statement();
    else if (depth == depth_ + 1)
      read_member(element);
    else if (name == "TxDtls")
      entry_.take_transaction(element);
    else if (name == "Btch")
      entry_.take_batch(element);
    else
      return name == "NtryDtls";
    return true;
  }

  /// Begins the statement to which this element belongs, if there is one.
  bool begin_around(pugi::xml_node element, std::size_t depth) {
    for (; depth > 0; element = element.parent(), --depth) {
      const auto format = camt_format(element);
      if (!format) continue;
      BankStatement& statement = builder_.begin(*format, xml_.line_at(depth));
      statement.page = message_.page;
      statement.last_page = message_.last_page;
      depth_ = depth;
      balances_ = {};
      return true;
    }
    return false;
  }

  static void read_page(const pugi::xml_node& pagination, BankStatement& statement) {
    const auto last = camt_text(pagination, {"LastPgInd"});
    statement.page = camt_text(pagination, {"PgNb"});
    statement.last_page = last != "false" && last != "0";
  }

  void read_member(const pugi::xml_node& element) {
    const std::string_view name = element.name();
    const auto line = xml_.line_at(depth_ + 1);
    if (name == "Ntry") return entry_.end(element, line);
    BankStatement& statement = builder_.statement();
    auto text = camt_text(element, {"."});
    if (name == "Id") {
      statement.reference = std::move(text);
    } else if (name == "ElctrncSeqNb" || (name == "LglSeqNb" && statement.number.empty())) {
      statement.number = std::move(text);
    } else if (name == "StmtPgntn" || name == "RptPgntn" || name == "NtfctnPgntn") {
      read_page(element, statement);
    } else if (name == "Acct") {
      statement.account = camt_account(element);
      builder_.take_currency(camt_text(element, {"Ccy"}), {line, "Acct/Ccy"});
    } else if (name == "Bal") {
      read_balance(element, line);
    } else if (name == "TxsSummry") {
      read_total(element.child("TtlCdtNtries"), false, line);
      read_total(element.child("TtlDbtNtries"), true, line);
    } else if (name.starts_with("Addtl")) {
      statement.text = std::move(text);
    }
  }

  void read_balance(const pugi::xml_node& element, std::size_t line) {
    const auto code = camt_text(element, {"Tp/CdOrPrtry/Cd", "Tp/Cd", "Tp/CdOrPrtry/Prtry"});
    const bool is_available = code == "CLAV" || code == "ITAV";
    if (code != "OPBD" && code != "PRCD" && code != "ITBD" && code != "CLBD" && !is_available) return;
    // The sums show whether a balance without a direction is a credit.
    const auto direction = camt_text(element, {"CdtDbtInd"});
    if (direction.empty())
      builder_.warning({line, "Bal/CdtDbtInd"}, say_statement("balance_without_direction"));
    const auto amount = camt_signed_amount(element, direction.empty() ? "CRDT" : direction, line, builder_);
    if (!amount) return;
    builder_.take_currency(tidy_text(element.child("Amt").attribute("Ccy").value()), {line, "Bal/Amt"});
    const PlacedBalance placed{{*amount, camt_day(element, "Dt", line, builder_)}, line};
    if (is_available) builder_.statement().available = placed.balance;
    if (code == "OPBD" && !balances_.opening) balances_.opening = placed;
    if (code == "PRCD" && !balances_.previous) balances_.previous = placed;
    if (code == "ITBD") (balances_.first_interim ? balances_.last_interim : balances_.first_interim) = placed;
    if (code == "CLBD") balances_.closing = placed;
  }

  void read_total(const pugi::xml_node& total, bool debits, std::size_t line) {
    constexpr std::size_t digits_max = 15;
    if (!total) return;
    StatedTotal stated{.place = {line, std::string("TxsSummry/") + total.name()},
                       .sum = amount_in_field(camt_text(total, {"Sum"}), '.')};
    if (const auto count = camt_text(total, {"NbOfNtries"}); all_digits(count) && count.size() <= digits_max)
      stated.count = std::stoul(count);
    builder_.take_total(debits, std::move(stated));
  }

  void end_statement() {
    BankStatement& statement = builder_.statement();
    auto opening = balances_.opening ? balances_.opening : balances_.previous;
    auto closing = balances_.closing ? balances_.closing : balances_.last_interim;
    // A single interim balance stands for the one that is missing, and for the closing one if both are.
    if (!closing)
      closing = balances_.first_interim;
    else if (!opening)
      opening = balances_.first_interim;
    if (opening) statement.opening = opening->balance;
    if (closing) builder_.take_closing(closing->balance, {closing->line, "Bal"});
    if (statement.account.empty()) builder_.error({statement.line, "Acct"}, say_statement("account_missing"));
    if (is_final(statement.format) && !opening)
      builder_.error({statement.line, "Bal"}, say_statement("opening_missing"));
    if (is_final(statement.format) && !closing)
      builder_.error({statement.line, "Bal"}, say_statement("closing_missing"));
    builder_.end();
  }

  StatementBuilder& builder_;
  CamtEntry entry_;
  XmlStream xml_;
  BankStatement message_;  // the page of the whole message
  std::size_t depth_ = 0;  // of the open statement
  Balances balances_;
};
}  // namespace

void read_camt(const FileBytes& content, StatementBuilder& builder) {
  auto text = xml_text(content);
  if (!text) return builder.refuse(file_refusal(text.refusal().detail, text.refusal().allowed));
  CamtReader(std::move(*text), builder).read();
}

}  // namespace settled
