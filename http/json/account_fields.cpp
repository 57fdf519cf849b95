#include "http/json/account_fields.hpp"

#include "domain/access/access.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/payments.hpp"

namespace settled {
namespace {
constexpr About about_number{"Required for a wallet. A number has one wallet per currency.", "Msisdn"};
constexpr About about_owner{"Of a wallet: the participant whose clients use it."};
constexpr About about_external_id{
    .says = "Of a nostro or a treasury account: its number at the bank, by which statements find it.",
    .more = R"({"maxLength":64})"};
constexpr About about_default{
    "The currency's nostro where we hold none at the payee's bank. Left out: false."};
}  // namespace

Account account_body(Body& in, const NumberPlans& plans) {
  using enum AccountKind;
  in.named("NewAccount");
  Account a;
  a.kind = in.choice("kind", true, account_kind_from,
                     "nostro, vostro, wallet, treasury, fee, suspense, clearing, cost, income, tax, equity",
                     {.as = "AccountKind"})
               .value_or(a.kind);
  a.bank = in.bic("bank", !in.is_described() && (a.kind == nostro || a.kind == vostro),
                  "Required for nostro and vostro.");
  a.phone = in.phone("msisdn", a.kind == wallet, plans, about_number.says);
  if (a.phone && a.kind != wallet)
    in.refuse("msisdn", Errc::invalid_value, say_account("phone_of_a_wallet"), say_account("a_wallet"));
  a.tier = static_cast<std::int16_t>(in.whole("tier", false, 0, 9, {.as = "Tier"}).value_or(0));
  if (const auto owner = in.line("owner", false, 1, 64, about_owner); owner && *owner != house)
    a.owner = *owner;
  if (!a.owner.empty() && a.kind != wallet)
    in.refuse("owner", Errc::invalid_value, say_payment("owner_of_a_wallet"), say_account("a_wallet"));
  const auto currency = in.currency();
  a.currency = currency.value_or(Currency{});
  a.name = in.line("name", false, 0, 140).value_or("");
  a.external_id = in.line("external_id", false, 1, external_id_max, about_external_id).value_or("");
  a.is_default = in.flag("default", about_default);
  if (a.is_default && a.kind != nostro)
    in.refuse("default", Errc::invalid_value, say_account("not_a_default"), say_account("default_of_nostro"));
  const auto floor =
      in.digits("floor", false, {"Zero, or a negative amount for a credit line. Left out: 0."});
  if (!floor || !currency) return a;
  a.floor = in.checked("floor", parse_signed_amount(*floor, *currency)).value_or(0);
  if (auto refusal = floor_above_zero(a.floor, *currency)) in.refuse("floor", std::move(*refusal));
  return a;
}

void account_shape(Shape out, const Account& a) {
  static_assert(no_floor == no_threshold);
  const auto limit = [&](std::int64_t minor) {
    return minor == no_floor ? "" : format_amount(minor, a.currency);
  };
  out.named("Account");
  out.text("id", a.id.text());
  out.text("kind", to_string(a.kind), {.as = "AccountKind"});
  out.text_or_null("bank", a.bank);
  if (const Shape wallet = out.only_if(static_cast<bool>(a.phone))) {
    wallet.text("msisdn", a.phone.text(), about_number);
    wallet.number("tier", a.tier, {.as = "Tier"});
  }
  out.only_if(!a.owner.empty()).text("owner", a.owner, about_owner);
  out.currency(a.currency);
  out.text("name", a.name, {.more = R"({"maxLength":140})"});
  out.only_if(!a.external_id.empty()).text("external_id", a.external_id, about_external_id);
  out.text("status", to_string(a.status), {.one_of = "open|closed"});
  out.flag("default", a.is_default, about_default);
  out.amount("balance", a.balance, a.currency);
  out.amount("held", a.held, a.currency);
  out.text_or_null("available", a.floor == no_floor ? "" : format_amount(available(a), a.currency));
  out.text_or_null("floor", limit(a.floor));
  out.text_or_null("low_threshold", limit(a.low_threshold),
                   {"A balance that falls below it is reported as an event."});
  out.text_or_null("high_threshold", limit(a.high_threshold));
  out.number("version", a.version);
}
}  // namespace settled
