#include "api/access/tokens.hpp"

#include "domain/access/identity.hpp"
#include "domain/written/written_amount.hpp"
#include "security/hmac.hpp"
#include "text/catalogue/access.hpp"
#include "text/catalogue/controls.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"
#include "text/time.hpp"
#include "text/whole_number.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr std::string_view payment_token_start = "pt_";

Refusal bad_token(Text why, Text remedy = say_access("a_new_token")) {
  return {Errc::unauthorized, "", std::move(why), std::move(remedy)};
}

Result<Micros> time_in(const Jwt& token, const char* claim) {
  const JsonValue* value = token.claims.member(claim);
  const std::string_view digits = value && value->kind == JsonKind::number ? value->text : std::string_view();
  // A time in milliseconds would never come. It does not fit.
  const auto seconds = whole_number_in<std::uint32_t>(digits.substr(0, digits.find('.')));
  if (!seconds) return bad_token(say_access("token_time", claim));
  return *seconds * one_second;
}

/// When it ends, if it is valid now.
Result<Micros> end_of_token(const Jwt& token, Micros leeway, Micros now) {
  const auto ends = time_in(token, "exp");
  const auto begins = token.claims.member("nbf") ? time_in(token, "nbf") : Result<Micros>(now);
  if (!ends) return ends.refusal();
  if (!begins) return begins.refusal();
  if (*ends + leeway <= now) return bad_token(say_access("token_expired", rfc3339(*ends)));
  if (*begins - leeway > now) return bad_token(say_access("token_early", rfc3339(*begins)));
  return *ends + leeway;
}

bool is_meant_for(const Jwt& token, const std::string& audience) {
  const JsonValue* named = token.claims.member("aud");
  if (!named || audience.empty()) return false;
  return named->kind == JsonKind::array ? std::ranges::count(named->below, audience, &JsonValue::text) > 0
                                        : token.claim("aud") == audience;
}

/// REQUIRES: the issuer has signed it.
Result<CheckedToken> holder_of(const Jwt& token, const std::string& issuer, const std::string& audience,
                               const KeyRing& keys, Micros now) {
  if (!is_meant_for(token, audience)) return bad_token(say_access("token_claim", "aud", audience));
  const auto ends_at = end_of_token(token, clock_leeway, now);
  if (!ends_at) return ends_at.refusal();
  if (token.claim("sub").empty()) return bad_token(say_access("token_subject"));
  auto client = keys.find(keys.of_identity(issuer, token.claim("sub")), now).client;
  if (!client)
    return bad_token(say_access("token_of_nobody", token.claim("sub"), issuer), say_access("an_identity"));
  // The name has the version of the record. So a session does not come back when its identity is made anew.
  const Digest identity = keys.of_named_key(client->id, client->acting.key);
  return CheckedToken{{identity, *ends_at}, std::move(client)};
}

std::optional<Refusal> not_of_provider(const Jwt& token, KeySet::Check signature, const std::string& issuer) {
  if (token.claim("iss") != issuer) return bad_token(say_access("token_claim", "iss", issuer));
  if (signature == KeySet::Check::good) return std::nullopt;
  return bad_token(signature == KeySet::Check::wrong
                       ? say_access("token_signature")
                       : say_access("token_key_unknown", excerpt(token.key_id), excerpt(token.algorithm)));
}

/// The application that the token was made for. Providers differ in the claim.
std::string application_of(const Jwt& token) {
  for (const char* claim : {"azp", "client_id", "appid", "cid"})
    if (auto name = token.claim(claim); !name.empty()) return name;
  return {};
}

std::optional<Refusal> not_for_a_person(const Jwt& token, const TokenRules& rules, Micros ends_at,
                                        Micros now) {
  if (const auto application = application_of(token);
      application.empty() || std::ranges::count(rules.applications, application) == 0)
    return bad_token(say_control("token_of_other_application", excerpt(application)),
                     say_control("a_named_application"));
  if (token.claims.member("nonce") || token.claims.member("cnf") ||
      ends_at > now + one_day + 2 * clock_leeway)
    return bad_token(say_control("token_not_for_person"), say_control("a_named_application"));
  return std::nullopt;
}

Result<CheckedToken> by_provider(const Jwt& token, const TokenRules& rules, const KeyRing& keys, Micros now) {
  const auto facts = rules.provider->facts();
  if (!facts) return Refusal{Errc::peer_unavailable, "", say_access("provider_away")};
  const auto signature = facts->keys.check(token);
  if (signature != KeySet::Check::good) rules.provider->look_again();
  if (auto wrong = not_of_provider(token, signature, rules.names.issuer)) return std::move(*wrong);
  auto holder = holder_of(token, rules.names.issuer, rules.names.audience, keys, now);
  if (!holder || !rules.strict_for_people || !holder->client->person) return holder;
  if (auto wrong = not_for_a_person(token, rules, holder->credential.ends_at, now)) return std::move(*wrong);
  return holder;
}

Result<CheckedToken> by_shared_secret(const Jwt& token, const TokenRules& rules, const KeyRing& keys,
                                      Micros now) {
  const Secret secret = rules.shared_secret.latest();
  if (!secret.valid_at(now) || is_weak_jwt_secret(secret.reveal()))
    return Refusal{Errc::peer_unavailable, "", say_access("jwt_secret_unusable")};
  if (!is_signed_with(token, secret.reveal())) return bad_token(say_access("token_signature"));
  return holder_of(token, std::string(shared_secret_issuer), rules.shared_audience, keys, now);
}

Result<CheckedToken> for_one_payment(const Jwt& token, const TokenRules& rules, const KeyRing& keys,
                                     Micros now) {
  if (!is_signed_with(token, rules.own_secret)) return bad_token(say_access("token_signature"));
  const auto ends_at = end_of_token(token, 0, now);
  if (!ends_at) return bad_token(say_access("checkout_expired"), say_access("ask_the_merchant"));
  const Digest maker = keys.of_named_key(token.claim("client"), token.claim("key"));
  auto client = keys.find(maker, now).client;
  if (!client) return bad_token(say_access("token_maker_gone"), say_access("ask_the_merchant"));

  const auto currency = currency_from(token.claim("currency"));
  const auto amount = currency ? positive_amount(token.claim("amount"), *currency) : currency.refusal();
  const auto account = AccountId::from(token.claim("account"));
  if (!amount || !account) return bad_token(say_access("token_unreadable"));
  PaymentGrant grant{token.claim("jti"), {.flow = Flow::collection}};
  grant.order.amount = *amount;
  grant.order.payee.account = *account;
  grant.order.obligation_id = token.claim("reference");
  grant.order.purpose = token.claim("description");
  return CheckedToken{{maker, *ends_at}, std::move(client), std::move(grant)};
}
}  // namespace

// A JSON object in base 64 begins with "ey" or "ew".
Refusal only_for_checkout() {
  return {Errc::forbidden, "", say_access("only_for_checkout"), verbatim("POST /api/v1/checkout")};
}

bool looks_like_token(std::string_view text) {
  return (text.starts_with("ey") || text.starts_with("ew") || text.starts_with(payment_token_start)) &&
         text.find('.') != text.npos;
}

Result<CheckedToken> check_token(std::string_view text, const TokenRules& rules, const KeyRing& keys,
                                 Micros now) {
  const bool is_ours = text.starts_with(payment_token_start);
  const auto token = read_jwt(text.substr(is_ours ? payment_token_start.size() : 0));
  if (!token) return bad_token(say_access("token_unreadable"));
  if (is_ours) return for_one_payment(*token, rules, keys, now);
  if (token->algorithm == "HS256" && !rules.shared_secret.empty())
    return by_shared_secret(*token, rules, keys, now);
  if (KeySet::knows_algorithm(token->algorithm) && rules.provider)
    return by_provider(*token, rules, keys, now);
  return bad_token(say_access("token_algorithm", excerpt(token->algorithm)), say_access("token_algorithms"));
}

Result<CheckedToken> check_id_token(std::string_view text, const std::string& nonce,
                                    const ProviderNames& names, const KeySet& published, const KeyRing& keys,
                                    Micros now) {
  const auto token = read_jwt(text);
  if (!token) return bad_token(say_access("token_unreadable"));
  if (auto wrong = not_of_provider(*token, published.check(*token), names.issuer)) return std::move(*wrong);
  if (token->claim("nonce") != nonce) return bad_token(say_access("sign_in_not_begun"));
  if (token->claims.member("azp") && token->claim("azp") != names.client_id)
    return bad_token(say_access("token_claim", "azp", names.client_id));
  auto holder = holder_of(*token, names.issuer, names.client_id, keys, now);
  if (const auto at = time_in(*token, "auth_time"); holder && at) holder->logged_in_at = *at;
  return holder;
}

std::string make_payment_token(const SettlementOrder& terms, const Caller& maker, Micros ends_at,
                               const std::string& own_secret) {
  const auto claims = JsonObject{}
                          .text("jti", random_hex(16))
                          .number("exp", ends_at / one_second)
                          .text("client", maker.client)
                          .text("key", maker.key)
                          .text("amount", format_amount(terms.amount.minor, terms.amount.currency))
                          .text("currency", terms.amount.currency.code())
                          .text("account", terms.payee.account.text())
                          .text("reference", terms.obligation_id)
                          .text("description", terms.purpose)
                          .done();
  return std::string(payment_token_start) + jwt_with_secret(claims, own_secret);
}
}  // namespace settled
