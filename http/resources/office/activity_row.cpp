#include "http/resources/office/activity_row.hpp"

#include "domain/settlements/kinds.hpp"
#include "domain/settlements/payment_legs.hpp"
#include "http/list_filter.hpp"
#include "text/catalogue/office.hpp"
#include "text/catalogue/titles.hpp"
#include "text/json/json_text.hpp"
#include "text/payment_words.hpp"

namespace settled {
namespace {
struct ActivitySide {
  std::string name, id, account;
};

ActivitySide side_of(const Party& party, AccountId moved, const ActivityPage& page, const Viewer& viewer) {
  ActivitySide side{.name = party.name,
                    .id = party.phone ? party.phone.text()
                          : party.id  ? party.id.id
                                      : party.bank,
                    .account = {}};
  const auto found = page.accounts.find(moved);
  if (found == page.accounts.end() || !sees(viewer, found->second)) return side;
  const Account& account = found->second;
  return {account.name, account.phone ? account.phone.text() : account.bank, account.id.text()};
}

std::array<ActivitySide, 2> sides_of(const Settlement& s, const ActivityPage& page, const Viewer& viewer) {
  // The payer of a slice carries our number at the bank.
  return {side_of(is_slice(s.order) ? Party() : s.order.payer, s.debit_account, page, viewer),
          side_of(s.order.payee, s.credit_account, page, viewer)};
}

/// The types and the outcomes have phrases of their own names.
std::string activity_word(std::string_view name, Lang lang) {
  const auto id = "activity_" + std::string(name);
  const auto* phrase =
      std::ranges::find_if(office_catalogue, [&](const Phrase& one) { return one.id == id; });
  ensure(phrase != office_catalogue.end(), "each type and outcome has its words");
  return std::string(phrase->words[static_cast<std::size_t>(lang)]);
}

void activity_side_shape(Shape out, const ActivitySide& side) {
  out.named("ActivitySide");
  out.text_or_null("name", side.name);
  out.text_or_null("id", side.id, {"A phone number, a BIC or an account at a bank."});
  out.text_or_null("account", side.account, {"In this ledger, if you may see it."});
}
}  // namespace

void activity_shape(Shape out, const ActivityItem& item, const ActivityPage& page, const Viewer& viewer) {
  const Settlement& s = item.first;
  const Currency currency = s.order.amount.currency;
  out.named("Activity");
  out.text("id", s.id.text());
  out.text("type", activity_type(s.order.flow),
           {.one_of = "collect|disburse|transfer|wallet_transfer|payout|settlement|refund"});
  outcome_row(out, item.outcome);
  stage_row(out, item.stage);
  out.amount("amount", s.order.amount.minor, currency);
  out.currency(currency);
  out.amount("fee", item.fee, currency);
  const auto [payer, payee] = sides_of(s, page, viewer);
  out.object("payer", with(activity_side_shape, payer));
  out.object("payee", with(activity_side_shape, payee));
  out.text_or_null("reference", s.order.obligation_id);
  out.text_or_null("purpose", s.order.purpose);
  out.id_or_null("payout", s.order.payout.id, {"A payout that was cut has a row for each part."});
  out.time("created_at", s.created_at);
}

std::vector<SheetCell> activity_titles(Lang lang) {
  std::vector<SheetCell> titles;
  for (const Text& title :
       {say_office("export_time"), say_office("export_type"), say_office("export_outcome"),
        say_office("export_amount"), say_office("export_currency"), say_office("export_fee"),
        say_office("export_payer"), say_office("export_payer_id"), say_office("export_payee"),
        say_office("export_payee_id"), say_office("export_reference"), say_office("export_purpose"),
        verbatim("ID"), say_title("col_state")})
    titles.push_back({title.in(lang)});
  return titles;
}

void add_activity_rows(CellRows& rows, const ActivityPage& page, const Viewer& viewer) {
  for (const auto& item : page.items) {
    const Settlement& s = item.first;
    const Currency currency = s.order.amount.currency;
    const auto number = [&](std::int64_t minor) {
      return SheetCell{format_amount(minor, currency), SheetCell::Kind::number};
    };
    const auto [payer, payee] = sides_of(s, page, viewer);
    auto time = rfc3339(s.created_at);
    time.erase(time.find('.')).at(time.find('T')) = ' ';
    rows.push_back({{time},
                    {activity_word(activity_type(s.order.flow), viewer.lang)},
                    {activity_word(to_string(item.outcome), viewer.lang)},
                    number(s.order.amount.minor),
                    {std::string(currency.code())},
                    number(item.fee),
                    {payer.name},
                    {payer.id},
                    {payee.name},
                    {payee.id},
                    {s.order.obligation_id},
                    {s.order.purpose},
                    {s.id.text()},
                    {state_in_words(item.stage).in(viewer.lang)}});
  }
}
}  // namespace settled
