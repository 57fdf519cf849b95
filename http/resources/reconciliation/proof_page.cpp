#include "http/resources/reconciliation/proof_page.hpp"

#include "text/catalogue/banks/proof.hpp"

namespace settled {
namespace {
ReportTable balances_table(const Proof& proof, Lang lang) {
  const Currency currency = proof.account.currency;
  ReportTable table{.titles = {say_proof("proof_balances"), verbatim(std::string(currency.code()))},
                    .texts = 1};
  const auto row = [&](const Text& what, std::int64_t minor) {
    table.rows.push_back({what.in(lang), format_amount(minor, currency)});
  };
  row(say_proof("proof_books"), proof.book_balance);
  row(say_proof("proof_plus_lines"), proof.open_lines);
  if (proof.open_fees != 0) row(say_proof("proof_of_which_fees"), proof.open_fees);
  row(say_proof("proof_minus_entries"), proof.open_entries);
  if (proof.opening_difference != 0) row(say_proof("proof_opening"), proof.opening_difference);
  const auto unexplained = proof.unexplained();
  if (!proof.bank_balance || !unexplained) return table;
  row(say_proof("proof_unexplained"), *unexplained);
  row(say_proof("proof_bank", proof.bank_day), *proof.bank_balance);
  return table;
}

ReportTable items_table(const Proof& proof, ItemName::Of side) {
  ReportTable table{.titles = {side == ItemName::Of::line ? say_proof("item_line") : say_proof("item_entry"),
                               say_proof("item_date"), say_proof("item_reference"), say_proof("item_party"),
                               say_proof("item_text"), say_proof("item_amount")},
                    .texts = 5};
  for (const ItemView& item : proof.items)
    if (item.name.of == side)
      table.rows.push_back(
          {std::to_string(item.name.id), item.day, item.reference, item.party, item.text, item.amount});
  return table;
}

Text whose_proof(const Proof& proof) {
  const Account& account = proof.account;
  return say_proof("proof_account", account.external_id.empty() ? "–" : account.external_id,
                   account.bank.empty() ? "–" : account.bank, account.id.text());
}

Text verdict_of(const Proof& proof) {
  if (!proof.bank_balance) return say_proof("proof_no_balance");
  if (proof.unexplained() != 0) return say_proof("proof_fails");
  return proof.evidence ? say_proof("proof_holds") : say_proof("proof_unconfirmed");
}

bool is_cut_short(const Proof& proof) {
  return std::cmp_greater(std::max(proof.open_line_count, proof.open_entry_count), Proof::items_max);
}
}  // namespace

std::string proof_csv(const Proof& proof, Lang lang) {
  std::vector heading{say_proof("proof_title", proof.day).in(lang), whose_proof(proof).in(lang),
                      verdict_of(proof).in(lang)};
  if (is_cut_short(proof)) heading.push_back(say_proof("proof_cut", Proof::items_max).in(lang));
  return report_csv(heading,
                    std::array{balances_table(proof, lang), items_table(proof, ItemName::Of::line),
                               items_table(proof, ItemName::Of::entry)},
                    lang);
}

std::string proof_html(const Proof& proof, Lang lang, Micros now) {
  ReportPage page(say_proof("proof_title", proof.day), lang);
  page.paragraph(whose_proof(proof));
  page.paragraph(say_proof("proof_made", rfc3339(now).substr(0, std::size("2026-11-20T08:00") - 1)));
  page.heading(verdict_of(proof));
  page.table(balances_table(proof, lang));
  if (is_cut_short(proof)) page.paragraph(say_proof("proof_cut", Proof::items_max));
  page.heading(say_proof("proof_lines", proof.open_line_count));
  if (proof.open_line_count > 0) page.table(items_table(proof, ItemName::Of::line));
  page.heading(say_proof("proof_entries", proof.open_entry_count));
  if (proof.open_entry_count > 0) page.table(items_table(proof, ItemName::Of::entry));
  page.heading(say_proof("proof_signatures"));
  return page.done();
}

}  // namespace settled
