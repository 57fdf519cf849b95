#include "http/json/account_fields.hpp"

#include "domain/access/access.hpp"
#include "http/json/json_values.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/payments.hpp"
#include "text/json/json_text.hpp"

namespace settled {
namespace {
namespace of_account {
using In = AccountField::Reading&;
using Out = std::string&;
using Name = std::string_view;

void read_number(In in, Name name) {
  const bool wallet = in.account.kind == AccountKind::wallet;
  in.account.phone = read_phone(in.fields, name, wallet, in.plans);
  if (in.account.phone && !wallet)
    in.fields.refuse(name,
                     {Errc::invalid_value, "", say_account("phone_of_a_wallet"), say_account("a_wallet")});
}

void read_owner(In in, Name name) {
  const auto owner = in.fields.line(name, false, 1, 64);
  if (!owner || *owner == house) return;
  in.account.owner = *owner;
  if (in.account.kind != AccountKind::wallet)
    in.fields.refuse(name,
                     {Errc::invalid_value, "", say_payment("owner_of_a_wallet"), say_account("a_wallet")});
}

void read_default(In in, Name name) {
  in.account.is_default = in.fields.boolean(name).value_or(false);
  if (in.account.is_default && in.account.kind != AccountKind::nostro)
    in.fields.refuse(
        name, {Errc::invalid_value, "", say_account("not_a_default"), say_account("default_of_nostro")});
}

void read_floor(In in, Name name) {
  const auto text = in.fields.digits(name, false);
  if (!text || !in.currency) return;
  auto floor = parse_signed_amount(*text, *in.currency);
  if (!floor) return in.fields.refuse(name, std::move(floor.refusal()));
  if (auto refusal = floor_above_zero(*floor, *in.currency)) in.fields.refuse(name, std::move(*refusal));
  in.account.floor = *floor;
}

/// Null for a limit that is not set.
template <std::int64_t Account::*minor>
void write_amount(Out out, Name name, const Account& a) {
  static_assert(no_floor == no_threshold);
  append_json_nullable(out, name, a.*minor == no_floor ? "" : format_amount(a.*minor, a.currency));
}

constexpr AccountField table[] = {
    {.name = "id",
     .schema = R"({"type": "string"})",
     .required = true,
     .write = [](Out out, Name name, const Account& a) { append_json_member(out, name, a.id.text()); }},
    {.name = "kind",
     .schema = R"({"$ref": "#/components/schemas/AccountKind"})",
     .required = true,
     .read =
         [](In in, Name name) {
           read_choice(in.fields, name, true, account_kind_from,
                       "nostro, vostro, wallet, treasury, fee, suspense, clearing", in.account.kind);
         },
     .write = [](Out out, Name name, const Account& a) { append_json_member(out, name, to_string(a.kind)); }},
    {.name = "bank",
     .schema = R"({"type": ["string", "null"]})",
     .request_schema =
         R"({"$ref": "#/components/schemas/Bic", "description": "Required for nostro and vostro."})",
     .read =
         [](In in, Name name) {
           const AccountKind kind = in.account.kind;
           in.account.bank =
               read_bic(in.fields, name, kind == AccountKind::nostro || kind == AccountKind::vostro);
         },
     .write = [](Out out, Name name, const Account& a) { append_json_nullable(out, name, a.bank); }},
    {.name = "msisdn",
     .schema =
         R"({"$ref": "#/components/schemas/Msisdn", "description": "Required for a wallet. A number has one wallet per currency."})",
     .read = read_number,
     .write =
         [](Out out, Name name, const Account& a) {
           if (a.phone) append_json_member(out, name, a.phone.text());
         }},
    {.name = "tier",
     .schema = R"({"$ref": "#/components/schemas/Tier"})",
     .read =
         [](In in, Name name) {
           in.account.tier = static_cast<std::int16_t>(read_whole(in.fields, name, false, 0, 9).value_or(0));
         },
     .write =
         [](Out out, Name name, const Account& a) {
           if (a.phone) append_json_number(out, name, a.tier);
         }},
    {.name = "owner",
     .schema = R"({"type": "string", "description": "Of a wallet: the participant whose clients use it."})",
     .read = read_owner,
     .write =
         [](Out out, Name name, const Account& a) {
           if (!a.owner.empty()) append_json_member(out, name, a.owner);
         }},
    {.name = "currency",
     .schema = R"({"$ref": "#/components/schemas/Currency"})",
     .required = true,
     .read =
         [](In in, Name) {
           in.currency = read_currency(in.fields);
           in.account.currency = in.currency.value_or(Currency{});
         },
     .write = [](Out out, Name name, const Account& a) { append_json_member(out, name, a.currency.code()); }},
    {.name = "name",
     .schema = R"({"type": "string", "maxLength": 140})",
     .read = [](In in, Name name) { in.account.name = in.fields.line(name, false, 0, 140).value_or(""); },
     .write = [](Out out, Name name, const Account& a) { append_json_member(out, name, a.name); }},
    {.name = "external_id",
     .schema =
         R"({"type": "string", "maxLength": 64, "description": "Of a nostro or a treasury account: its number at the bank, by which statements find it."})",
     .read =
         [](In in, Name name) {
           in.account.external_id = in.fields.line(name, false, 1, external_id_max).value_or("");
         },
     .write =
         [](Out out, Name name, const Account& a) {
           if (!a.external_id.empty()) append_json_member(out, name, a.external_id);
         }},
    {.name = "status",
     .schema = R"({"enum": ["open", "closed"]})",
     .required = true,
     .write = [](Out out, Name name,
                 const Account& a) { append_json_member(out, name, to_string(a.status)); }},
    {.name = "default",
     .schema =
         R"({"type": "boolean", "default": false, "description": "The currency's nostro where we hold none at the payee's bank."})",
     .read = read_default,
     .write = [](Out out, Name name, const Account& a) { append_json_bool(out, name, a.is_default); }},
    {.name = "balance",
     .schema = R"({"$ref": "#/components/schemas/AmountText"})",
     .required = true,
     .write = write_amount<&Account::balance>},
    {.name = "held",
     .schema = R"({"$ref": "#/components/schemas/AmountText"})",
     .required = true,
     .write = write_amount<&Account::held>},
    {.name = "available",
     .schema = R"({"type": ["string", "null"]})",
     .required = true,
     .write =
         [](Out out, Name name, const Account& a) {
           append_json_nullable(out, name,
                                a.floor == no_floor ? "" : format_amount(available(a), a.currency));
         }},
    {.name = "floor",
     .schema = R"({"type": ["string", "null"]})",
     .request_schema =
         R"({"type": ["string", "number"], "default": "0", "description": "Zero, or a negative amount for a credit line."})",
     .read = read_floor,
     .write = write_amount<&Account::floor>},
    {.name = "low_threshold",
     .schema =
         R"({"type": ["string", "null"], "description": "A balance that falls below it is reported as an event."})",
     .write = write_amount<&Account::low_threshold>},
    {.name = "high_threshold",
     .schema = R"({"type": ["string", "null"]})",
     .write = write_amount<&Account::high_threshold>},
    {.name = "version",
     .schema = R"({"type": "integer"})",
     .required = true,
     .write = [](Out out, Name name, const Account& a) { append_json_number(out, name, a.version); }},
};
}  // namespace of_account
}  // namespace

std::span<const AccountField> account_fields() { return of_account::table; }

Parsed<Account> parse_account(std::string& body, const NumberPlans& plans) {
  std::vector<std::string_view> known;
  for (const AccountField& field : account_fields())
    if (field.read) known.push_back(field.name);
  return parse_object<Account>(body, known, [&](JsonFields& fields, const JsonTree&, std::vector<Refusal>&) {
    AccountField::Reading in{fields, plans};
    for (const AccountField& field : account_fields())
      if (field.read) field.read(in, field.name);
    return in.account;
  });
}

std::string account_json(const Account& account) {
  std::string out = "{";
  for (const AccountField& field : account_fields()) field.write(out, field.name, account);
  return out + '}';
}
}  // namespace settled
