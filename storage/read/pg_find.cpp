#include "storage/read/pg_find.hpp"

#include "domain/payouts/beneficiary.hpp"
#include "domain/phone.hpp"
#include "domain/settlements/kinds.hpp"
#include "storage/history/pg_partitions.hpp"
#include "storage/pg/pg_connect.hpp"
#include "storage/read/pg_settlement_search.hpp"
#include "storage/rows/pg_filter.hpp"
#include "storage/rows/pg_names.hpp"
#include "storage/rows/pg_search_index.hpp"
#include "storage/rows/pg_settlement_row.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

#include <algorithm>
#include <functional>
#include <string>
#include <string_view>

namespace settled {
namespace {
constexpr std::size_t things_max = 50;
constexpr int each_max = 20;  // of one place, so that no place hides the others

/// "1 250 041,50" as "1250041.50". A blank may also be one that does not break the line. Empty: no amount.
std::string amount_in(std::string_view text) {
  std::string digits;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c == ' ') continue;
    if (text.substr(i).starts_with("\u00A0")) {
      ++i;
      continue;
    }
    if (text.substr(i).starts_with("\u202F")) {
      i += 2;
      continue;
    }
    digits += c == ',' ? '.' : c;
  }
  return AmountRange().narrow(digits, AmountRange::Bound::exactly) ? digits : std::string();
}

bool hexadecimal(std::string_view text) {
  return text.find_first_not_of("0123456789abcdefABCDEF") == text.npos;
}

class Finder {
 public:
  Finder(pqxx::dbtransaction& tx, const FindText& question)
      : tx_(tx), text_(question.text), phones_(question.phones) {}

  FoundThings run() {
    by_id();
    if (found_.things.empty()) by_content();
    if (found_.things.empty() && names_what_is_archived()) throw InArchive();
    if (found_.things.size() > things_max) {
      found_.things.resize(things_max);
      found_.more = true;
    }
    return std::move(found_);
  }

 private:
  bool names_what_is_archived() {
    if (const auto id = SettlementId::from(text_)) return is_archived_id(tx_, id->uuid);
    if (const auto id = PayoutId::from(text_)) return is_archived_id(tx_, id->uuid);
    return !tx_.exec_params("select from archived_obligations where " + has_obligation("$1::text"), text_)
                .empty();
  }

  void by_id() {
    if (const auto id = SettlementId::from(text_)) settlement(id->uuid, "id");
    if (const auto id = PayoutId::from(text_)) slices("payout = $1", to_string(id->uuid), "id", {});
    if (const auto id = AccountId::from(text_)) accounts("id = $1", to_string(id->uuid), "id");
    if (const auto id = JournalId::from(text_)) journal(id->uuid);
    if (const auto id = ActionId::from(text_))
      row("action", "act",
          "select id, kind || ' ' || verdict, state, requested_at from operator_actions where id = $1",
          id->uuid);
    if (const auto id = BreakId::from(text_))
      row("break", "brk", "select id, kind || ' ' || bank, state, opened_at from breaks where id = $1",
          id->uuid);
    if (const auto uuid = uuid_from(text_)) settlement(*uuid, "id");
  }

  void by_content() {
    for (const PhoneNumber& phone : phones_) by_phone(phone);
    if (const auto amount = amount_in(text_); !amount.empty()) {
      ListSettlements search;
      search.amount.narrow(amount, AmountRange::Bound::exactly);
      settlements(std::move(search), "amount");
    }
    accounts("bank = any(spellings(upper($1)))", text_, "bank");
    records();
    const bool ours = text_.size() == 28 && text_.starts_with("ST");
    const bool trace = text_.size() == 32 && hexadecimal(text_);
    if (ours) settlements({.reference = text_}, "reference");
    if (trace) settlements({.trace_id = text_}, "trace_id");
    if (const auto account = bank_account_from(text_)) {
      SearchTerms terms;
      terms.add(Searched::payee, account->text());
      slices("payee_party = $1", account->text(), account->type == IdType::IBAN ? "iban" : "account_number",
             terms);
    }
    if (!ours && !trace) {
      settlements({.obligation_id = text_}, "obligation_id");
      settlements({.bank_reference = text_}, "bank_reference");
      by_name();
    }
  }

  void add(FoundThings::Thing thing) {
    const bool known = std::any_of(found_.things.begin(), found_.things.end(), [&](const auto& one) {
      return one.id == thing.id && one.type == thing.type;
    });
    if (!known) found_.things.push_back(std::move(thing));
  }
  void add(const Settlement& s, std::string_view matched, const std::string& payee = {}) {
    add({.type = stays_inside(s.order) ? "transfer" : "settlement",
         .id = s.id.text(),
         .matched = std::string(matched),
         .title = format_for_people(s.order.amount.minor, s.order.amount.currency) + ' ' +
                  bank_field(s.order, s.order.payer) + " → " +
                  (payee.empty() ? bank_field(s.order, s.order.payee) : payee),
         .status = std::string(to_string(s.status)),
         .at = s.created_at,
         .stage = stage_of(outcome_of(s), s)});
  }

  void settlement(const Uuid& id, std::string_view matched) {
    for (const auto& one : tx_.exec_params(
             "select " + settlement_columns + " from settlement_transactions where id = $1", to_string(id)))
      add(settlement_from_row(one), matched);
  }

  /// In a transaction of its own with less time than the whole, because the index lacks what is not sealed
  /// yet.
  void briefly(const std::function<void(pqxx::subtransaction&)>& search) {
    try {
      pqxx::subtransaction part(tx_, "find");
      part.exec0("set local statement_timeout = '500ms'");
      search(part);
      part.commit();
    } catch (const pqxx::sql_error& e) {
      if (e.sqlstate() != statement_cancelled) throw;
      found_.more = true;
    }
  }

  void settlements(ListSettlements search, std::string_view matched) {
    search.limit = each_max;
    briefly([&](pqxx::subtransaction& part) {
      const auto page = search_settlements(part, search);
      for (const Settlement& s : page.items) add(s, matched);
      found_.more = found_.more || page.next;
    });
  }

  void slices(const std::string& where, const std::string& value, std::string_view matched,
              const SearchTerms& terms) {
    briefly([&](pqxx::subtransaction& part) {
      const auto query = fmt::format(
          "select {} from settlement_transactions where id = any(array({})) order by payout desc, id",
          settlement_columns, terms.newest(part, "s", "payout is not null and " + where, things_max + 1));
      for (const auto& one : part.exec_params(query, value)) add(settlement_from_row(one), matched);
    });
  }

  /// Accounts, and the newest payment to each payee, whose name has all these words.
  void by_name() {
    const auto has_words = fmt::format("name <> '' and cardinality({0}) > 0 and name_words(name) @> {0}",
                                       "name_words(translate($1, '''’', ''))");
    accounts("id = any(array(select id from accounts where " + has_words + " limit 1000))", text_, "name");
    briefly([&](pqxx::subtransaction& part) {
      const auto rows = part.exec_params(fmt::format(R"(
        select s.*, name from (select name, settlement from {} where {} order by settlement desc limit {}) named,
          lateral (select {} from settlement_transactions where id = settlement offset 0) s)",
                                                     all_payees, has_words, each_max, settlement_columns),
                                         text_);
      for (const auto& one : rows) add(settlement_from_row(one), "name", one["name"].c_str());
      found_.more = found_.more || rows.size() == each_max;
    });
  }

  void by_phone(const PhoneNumber& phone) {
    accounts("kind = 'wallet' and msisdn = $1::bigint", std::to_string(phone.digits()), "msisdn");
    settlements({.phone = phone}, "msisdn");
  }

  void accounts(const std::string& where, const std::string& value, std::string_view matched) {
    const auto rows = tx_.exec_params("select " + account_columns + " from accounts where " + where +
                                          " order by id limit " + std::to_string(each_max),
                                      value);
    found_.more = found_.more || rows.size() == each_max;
    for (const auto& one : rows) {
      const Account a = account_from_row(one);
      add({.type = "account",
           .id = a.id.text(),
           .matched = std::string(matched),
           .title = (a.name.empty() ? "" : a.name + ", ") + std::string(to_string(a.kind)) + ' ' +
                    (a.phone ? a.phone.text() : a.bank) + ' ' + format_for_people(a.balance, a.currency),
           .status = std::string(to_string(a.status)),
           .at = time_of_id(a.id.uuid)});
    }
  }

  /// A journal is a funding, or gave the money of a settlement back.
  void journal(const Uuid& id) {
    for (const auto& one :
         tx_.exec_params("select account_id from journal_entries where id = $1", to_string(id)))
      accounts("id = $1", one[0].c_str(), "journal");
    for (const auto& one :
         tx_.exec_params("select settlement_id from compensation_transactions where id = $1", to_string(id)))
      settlement(uuid_from(one[0].c_str()).value(), "compensated_by");
  }

  /// `sql` selects id, title, status and time.
  void row(std::string_view type, std::string_view prefix, const std::string& sql, const Uuid& id) {
    for (const auto& one : tx_.exec_params(sql, to_string(id)))
      add({.type = std::string(type),
           .id = std::string(prefix) + '_' + base32(id),
           .matched = "id",
           .title = one[1].c_str(),
           .status = one[2].c_str(),
           .at = micros_from(one[3].c_str())});
  }

  /// Clients and participants, and other records.
  void records() {
    for (const auto& one : tx_.exec_params("select distinct on (kind, name) kind, name, state, at from "
                                           "records where lower(name) = lower($1) "
                                           "and kind <> 'key' order by kind, name, version desc",
                                           text_))
      add({.type = one[0].c_str(),
           .id = one[1].c_str(),
           .matched = "name",
           .title = one[1].c_str(),
           .status = one[2].c_str(),
           .at = micros_from(one[3].c_str())});
  }

  pqxx::dbtransaction& tx_;
  const std::string& text_;
  const std::vector<PhoneNumber>& phones_;
  FoundThings found_;
};
}  // namespace

FoundThings find_text(pqxx::dbtransaction& tx, const FindText& question) {
  return Finder(tx, question).run();
}
}  // namespace settled
