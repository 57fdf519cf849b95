#include "http/resources/office/activity_row.hpp"

#include "domain/settlements/kinds.hpp"
#include "domain/settlements/payment_legs.hpp"
#include "http/list_filter.hpp"
#include "text/catalogue/office.hpp"
#include "text/json/json_text.hpp"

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
}  // namespace

void append_activity(std::string& out, const ActivityPage& page, const ActivityPage::Item& item,
                     const Viewer& viewer) {
  const Settlement& s = item.first;
  const Currency currency = s.order.amount.currency;
  out += '{';
  append_json_member(out, "id", s.id.text());
  append_json_member(out, "type", activity_type(s.order.flow));
  append_outcome(out, item.outcome);
  append_json_member(out, "amount", format_amount(s.order.amount.minor, currency));
  append_json_member(out, "currency", currency.code());
  append_json_member(out, "fee", format_amount(item.fee, currency));
  const auto [payer, payee] = sides_of(s, page, viewer);
  for (const auto& [name, side] : {std::pair("payer", &payer), {"payee", &payee}}) {
    append_json_name(out, name);
    out += '{';
    append_json_nullable(out, "name", side->name);
    append_json_nullable(out, "id", side->id);
    append_json_nullable(out, "account", side->account);
    out += '}';
  }
  append_json_nullable(out, "reference", s.order.obligation_id);
  append_json_nullable(out, "purpose", s.order.purpose);
  append_json_nullable(out, "payout", s.order.payout.id ? s.order.payout.id.text() : "");
  append_json_time(out, "created_at", s.created_at);
  out += '}';
}

std::vector<SheetCell> activity_titles(Lang lang) {
  std::vector<SheetCell> titles;
  for (const Text& title :
       {say_office("export_time"), say_office("export_type"), say_office("export_outcome"),
        say_office("export_amount"), say_office("export_currency"), say_office("export_fee"),
        say_office("export_payer"), say_office("export_payer_id"), say_office("export_payee"),
        say_office("export_payee_id"), say_office("export_reference"), say_office("export_purpose"),
        verbatim("ID")})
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
                    {s.id.text()}});
  }
}
}  // namespace settled
