// The cover of a day as a file of evidence (docs/guides/treasury.md).
#include "security/digest.hpp"
#include "security/evidence/evidence_writer.hpp"
#include "storage/books/pg_cover.hpp"
#include "storage/books/pg_day_sums.hpp"
#include "text/encoding/hex.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
struct ProofRow {
  const char* table;
  std::string values;
};

std::string with_tabs(std::initializer_list<std::string_view> values) {
  return fmt::to_string(fmt::join(values, "\t"));
}

void add_rows(const Cover& cover, bool has_ended, std::vector<ProofRow>& rows) {
  const auto code = cover.currency.code();
  const auto sum = [&](Total minor) { return format_total(minor, cover.currency); };
  rows.push_back({"cover", with_tabs({code, to_string(cover.state()), sum(cover.owed()), sum(cover.held()),
                                      cover.state() == CoverState::missing ? "" : sum(cover.surplus()),
                                      has_ended ? "t" : "f", std::to_string(cover.transit_days)})});
  rows.push_back({"owed", with_tabs({code, sum(cover.wallets), sum(cover.vostros),
                                     sum(cover.payments_in_transit), sum(cover.suspense)})});
  for (const auto& [account, balance, statement, sha256, at, is_idle] : cover.accounts)
    rows.push_back({"stated", with_tabs({code, account.id.text(), account.bank, account.external_id,
                                         balance ? sum(*balance) : "missing", statement, sha256,
                                         balance ? rfc3339(at) : ""})});
  for (const auto& [key, items] : cover.corrections)
    rows.push_back({"correction", with_tabs({code, key.first.text(), to_string(key.second),
                                             std::to_string(items.count), sum(items.amount)})});
  for (const auto& [transfer, amount, debited] : cover.in_transit)
    rows.push_back(
        {"in_transit", with_tabs({code, transfer.text(), sum(amount), debited ? to_string(*debited) : ""})});
}

std::string signed_proof(Date day, const std::vector<ProofRow>& rows, const SealKey& key, Micros now) {
  std::string text;
  EvidenceWriter out(key, "cover " + to_string(day), now, EvidenceWriter::Form::text,
                     [&](std::string_view bytes) { text += bytes; });
  out.columns("cover",
              with_tabs({"currency", "state", "owed", "held", "surplus", "day_has_ended", "transit_days"}));
  out.columns("owed", with_tabs({"currency", "wallets", "vostros", "payments_in_transit", "suspense"}));
  out.columns("stated", with_tabs({"currency", "account", "bank", "number", "balance", "statement", "sha256",
                                   "received_at"}));
  out.columns("correction", with_tabs({"currency", "account", "kind", "items", "amount"}));
  out.columns("in_transit", with_tabs({"currency", "transfer", "amount", "debited_on"}));
  out.columns("proof", with_tabs({"installation", "version", "sha256_of_version_before"}));
  for (const auto& [table, values] : rows) out.row(table, values);
  out.finish();
  return text;
}
}  // namespace

std::string keep_cover_proof(pqxx::transaction_base& tx, Date day, std::span<const Cover> covers,
                             const SealKey& key, Micros now) {
  const bool has_ended = utc_end_of(day) <= now;
  std::vector<ProofRow> rows;
  for (const Cover& cover : covers) add_rows(cover, has_ended, rows);
  std::string all;
  for (const ProofRow& row : rows) all.append(row.values).append("\n");
  const auto figures = hex_of(sha256(all));

  const auto last = tx.exec_params1(R"(
    select i.id, coalesce(p.version, 0), p.figures, p.content, encode(sha256(convert_to(p.content, 'UTF8')), 'hex')
    from installation i left join cover_proofs p on p.day = $1::date order by p.version desc limit 1)",
                                    to_string(day));
  if (figures == last[2].c_str()) return last[3].c_str();
  if (!tx.exec(day_sums_against_balances()).empty())
    throw std::runtime_error(
        "the sums by day differ from the balances, so no cover is signed. Run settlectl verify");

  // A day that still runs changes with each payment, so its proofs have no number and are not kept.
  const int version = has_ended ? last[1].as<int>() + 1 : 0;
  rows.push_back({"proof", with_tabs({last[0].c_str(), std::to_string(version), last[4].c_str()})});
  auto text = signed_proof(day, rows, key, now);
  if (has_ended)
    tx.exec_params0("insert into cover_proofs values ($1, $2, $3, $4)", to_string(day), version, figures,
                    text);
  return text;
}
}  // namespace settled
