#include "storage/history/pg_sealed_records.hpp"

#include "security/evidence/evidence_check.hpp"
#include "storage/check/pg_seals.hpp"
#include "storage/pg/pg_copy.hpp"
#include "text/encoding/hex.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

namespace settled {
namespace {
struct RecordKindOfSeal {
  const char* name;
  const char* columns;  // the first one is the id that it is about
  const char* from;
};

// A payment has only what never changes after its end. Its parties are a hash, salted with the digest of the
// request.
constexpr RecordKindOfSeal sealed_kinds[] = {
    {"event", "subject, seq, at, kind, epoch, payload",
     "events where stream = 0 and seq > {after} and seq <= {last} order by seq"},
    {"payment",
     R"(id, status, flow, amount, fee, currency, debit_account, credit_account, connector, reference,
       left(encode(sha256(request_digest || convert_to(row(from_bank, to_bank, payer_msisdn, payee_msisdn, payer_party, payee_party,
                                                           payer_name, payee_name{more})::text, 'UTF8')), 'hex'), 32) as parties)",
     R"((select seq, subject from events where stream = 0 and seq > {after} and seq <= {last}
           and kind in ('settlement.completed', 'settlement.failed')) e,
        lateral (select * from settlement_transactions where id = e.subject offset 0) s order by seq)"},
    {"entry", "journal_id, b.account_id, e.version, at, amount, balance_after",
     R"((select * from seal_balances where seal = {number} order by account_id) b, lateral (
          select * from ledger_entries where account_id = b.account_id and version > b.version_before and version <= b.version offset 0) e
        order by b.account_id, e.version)"}};

constexpr SealedKind each_sealed_kind[] = {SealedKind::event, SealedKind::payment, SealedKind::entry};

/// `f` gets the record, and the id that it is about.
void each_record(pqxx::transaction_base& tx, const PgConnection& db, int number, auto f) {
  const auto after = end_of_period(tx, number - 1).seq, last = end_of_period(tx, number).seq;
  tx.exec0("set local enable_seqscan = off; set local enable_nestloop = on");
  // `verify` also reads a database of a release, which lacks the column.
  const int form =
      tx.exec_params1("select max(to_json(s) ->> 'form') from seals s where number = $1", number)[0].as<int>(
          1);
  std::string record;
  for (const SealedKind kind : each_sealed_kind) {
    const auto records = sealed_records(kind, number, after, last, form);
    copy_lines(db.handle(), records.select(), [&](std::string_view values) {
      f(record.assign(records.name).append("\t").append(values), values.substr(0, values.find('\t')));
    });
  }
}

std::string names_of_columns(pqxx::transaction_base& tx, const std::string& select) {
  const auto none = tx.exec("select * from (" + select + ") rows limit 0");
  std::string names;
  for (pqxx::row::size_type i = 0; i < none.columns(); ++i)
    names.append(i == 0 ? "" : "\t").append(none.column_name(i));
  return names;
}
}  // namespace

SealedRecords sealed_records(SealedKind kind, int number, std::int64_t after, std::int64_t last, int form) {
  // An order between banks has its payee's account in `metadata`.
  const char* more =
      form < 2 ? ""
               : ", obligation_id, metadata, purpose, owner, payee_address, clearing_number, bank_reference";
  const auto& [name, columns, from] = sealed_kinds[static_cast<std::size_t>(kind)];
  return {name, fmt::format(fmt::runtime(columns), fmt::arg("more", more)),
          fmt::format(fmt::runtime(from), fmt::arg("number", number), fmt::arg("after", after),
                      fmt::arg("last", last))};
}

std::string root_of_period(pqxx::transaction_base& tx, const PgConnection& db, int number) {
  HashTree tree;
  each_record(tx, db, number, [&](const std::string& record, std::string_view) { tree.add(record); });
  return hex_of(tree.finish());
}

// It has the signature of the seal before, so that none can be made again without all later ones.
std::string line_of_seal(pqxx::transaction_base& tx, int number) {
  const auto rows = tx.exec_params(R"(
    select concat_ws(E'\t', 'seal', (select id from installation), number, last_seq, encode(last_hash, 'hex'), root, sealed_at,
                     coalesce((select signature from seals where number = $1 - 1), ''), public_key, signature)
    from seals where number = $1 and sealed_at is not null)",
                                   number);
  return rows.empty() ? "" : rows[0][0].c_str();
}

void sign_period(pqxx::transaction_base& tx, int number, const std::string& root, const SealKey& key) {
  tx.exec_params("update seals set root = $2, public_key = null, signature = null where number = $1", number,
                 root);
  tx.exec_params("update seals set public_key = $2, signature = $3 where number = $1", number,
                 key.public_key(), key.sign(line_of_seal(tx, number)));
}

std::string fault_of_seal(pqxx::transaction_base& tx, const PgConnection& db, int number) {
  const auto line = line_of_seal(tx, number);
  if (line.empty()) return {};
  if (!line_is_signed(line)) return "a wrong signature";
  const auto root =
      tx.exec_params1("select root from seals where number = $1", number)[0].as<std::string>("");
  return root == root_of_period(tx, db, number) ? "" : "a changed event, entry or payment";
}

void write_periods(pqxx::transaction_base& tx, const PgConnection& db, const std::vector<int>& numbers,
                   EvidenceWriter& out, const std::function<bool(std::string_view id)>& shows) {
  for (const SealedKind kind : each_sealed_kind) {
    const auto records = sealed_records(kind, 0, 0, 0, 1);
    out.columns(records.name, names_of_columns(tx, records.select()));
  }
  for (const int number : numbers) {
    each_record(tx, db, number,
                [&](const std::string& record, std::string_view id) { out.record(record, shows(id)); });
    out.seal(line_of_seal(tx, number));
  }
}

std::int64_t write_rows(pqxx::transaction_base& tx, const PgConnection& db, const std::string& name,
                        const std::string& select, EvidenceWriter& out) {
  const auto names = names_of_columns(tx, select);
  std::int64_t rows = 0;
  copy_lines(db.handle(), select, [&](std::string_view values) {
    if (rows++ == 0) out.columns(name, names);
    out.row(name, values);
  });
  return rows;
}
}  // namespace settled
