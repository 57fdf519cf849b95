#include "ledger/compliance/customer_operations.hpp"

#include "domain/access/access_key.hpp"
#include "domain/input.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/json/json_text.hpp"

namespace settled {
Refusal no_such_customer(CustomerId id, std::string field) {
  return {Errc::not_found, std::move(field), say_compliance("no_customer", id.text()),
          verbatim("GET /api/v1/customers")};
}

CustomerView CustomerOperations::view_of(const Customer& customer) const {
  CustomerView view{customer,
                    {},
                    customers_.is_frozen(customer),
                    records_.records().proposed(customer_terms_type.name, customer.id.text()) != nullptr};
  for (const AccountId id : customer.wallets)
    if (const AccountRow& wallet = core_.accounts().at(id);
        std::ranges::count(view.used, wallet.currency, &CeilingsUsed::currency) == 0)
      view.used.push_back(funds_.ceilings_used(wallet));
  return view;
}

CustomersFound CustomerOperations::read(const ReadCustomers& question) const {
  CustomersFound found;
  if (question.id || question.wallet || !question.reference.empty()) {
    const Customer* one = question.id       ? customers_.find(question.id)
                          : question.wallet ? customers_.of_wallet(question.wallet)
                                            : customers_.with_reference(question.reference);
    if (one && (question.reference.empty() || one->reference == question.reference))
      found.customers.push_back(view_of(*one));
    if (!one && question.id) found.refusal = no_such_customer(question.id, input::subject);
    return found;
  }
  const auto& all = customers_.all();
  auto at = all.upper_bound(question.after);
  for (; at != all.end() && std::ssize(found.customers) < question.limit; ++at)
    found.customers.push_back(view_of(at->second));
  if (at != all.end()) found.next = std::prev(at)->first;
  return found;
}

Result<Customer> CustomerOperations::with_details(const ChangeCustomer& request) const {
  const Customer* known = customers_.find(request.id);
  if (request.id && !known) return no_such_customer(request.id, input::subject);
  if (known && known->is_anonymous())
    return Refusal{Errc::illegal_transition, input::subject, say_compliance("customer_is_anonymous")};
  if (const Customer* other = customers_.with_reference(request.reference); other && other != known)
    return Refusal{Errc::reference_exists, input::reference,
                   say_compliance("customer_exists", other->id.text()),
                   verbatim("PATCH /api/v1/customers/" + other->id.text())};
  Customer after = known ? *known : Customer{{request.mark.put_on(settings_.ids())}};
  if (!request.reference.empty()) after.reference = request.reference;
  if (!request.name.empty()) after.name = request.name;
  if (known) after.former_names.push_back(known->name);
  std::erase(after.former_names, after.name);
  if (after.former_names.size() > former_names_max)
    return Refusal{Errc::invalid_value, "/name", say_compliance("many_former_names", former_names_max),
                   say_compliance("a_former_name")};
  after.born = request.born.value_or(after.born);
  // A new customer has the tier that its first wallet has already.
  if (const auto& wallets = request.terms.add_wallets; !known && !wallets.empty())
    if (const AccountRow* first = core_.accounts().find(wallets.front());
        first && first->kind == AccountKind::wallet)
      after.tier = first->tier();
  return after;
}

std::optional<Refusal> CustomerOperations::cannot_be_anonymous(const Customer& customer) const {
  const auto refuse = [](Text why) {
    return Refusal{Errc::illegal_transition, input::subject, std::move(why),
                   say_compliance("anonymous_when")};
  };
  for (const AccountId id : customer.wallets)
    if (core_.accounts().at(id).status == AccountStatus::open)
      return refuse(say_compliance("wallet_still_open", id.text()));
  if (customers_.is_frozen(customer)) return refuse(say_compliance("customer_is_frozen"));
  if (const Date last = utc_day_of(customer.changed_at) + settings_.retention;
      utc_day_of(settings_.clock()) <= last)
    return refuse(say_compliance("retained_until", to_string(last)));
  return std::nullopt;
}

Result<Customer> CustomerOperations::with_terms(Customer customer, const CustomerTerms& terms) const {
  const auto refuse = [](Text why) {
    return Refusal{Errc::invalid_value, "", std::move(why),
                   say_compliance("wallets_of_customer", customer_wallets_max)};
  };
  for (const AccountId id : terms.add_wallets) {
    if (const AccountRow* wallet = core_.accounts().find(id); !wallet || wallet->kind != AccountKind::wallet)
      return refuse(say_compliance("not_a_wallet_here", id.text()));
    if (const Customer* other = customers_.of_wallet(id); other && other->id != customer.id)
      return refuse(say_compliance("wallet_of_customer", id.text(), other->id.text()));
    if (std::ranges::count(customer.wallets, id) == 0) customer.wallets.push_back(id);
  }
  for (const AccountId id : terms.remove_wallets)
    if (std::erase(customer.wallets, id) == 0) return refuse(say_compliance("not_its_wallet", id.text()));
  if (customer.wallets.size() > customer_wallets_max) return refuse(say_compliance("many_wallets"));
  // The second person would not read that a freeze ends.
  if (const Customer* before = customers_.find(customer.id);
      before && !terms.remove_wallets.empty() && customers_.is_frozen(*before))
    return Refusal{Errc::illegal_transition, "/remove_wallets", say_compliance("customer_is_frozen"),
                   say_compliance("lift_it_first")};
  customer.tier = static_cast<std::int16_t>(terms.tier.value_or(customer.tier));
  if (!terms.anonymous) return customer;
  if (auto refusal = cannot_be_anonymous(customer)) return std::move(*refusal);
  return Customer{.id = customer.id, .tier = customer.tier, .wallets = std::move(customer.wallets)};
}

std::optional<Refusal> CustomerOperations::would_end_a_hit(const Customer& after) const {
  if (auto refusal = would_end_a_hit(after, screener_)) return refusal;
  auto refusal = proposed_.empty() ? std::nullopt : would_end_a_hit(after, screener_.with_lists(proposed_));
  if (refusal) return Refusal{refusal->code, "", refusal->detail, say_compliance("decide_list_first")};
  return std::nullopt;
}

std::optional<Refusal> CustomerOperations::would_end_a_hit(const Customer& after,
                                                           const Screener& screener) const {
  const auto ended = [&](const std::vector<ScreenedName>& now,
                         const std::vector<ScreenedName>& then) -> std::optional<Refusal> {
    const auto stay = screener.hits_of(then);
    for (const PartyHit& one : screener.hits_of(now))
      if (one.holds() && std::ranges::none_of(stay, [&](const PartyHit& other) {
            return other.holds() && other.hit.entry == one.hit.entry;
          }))
        return Refusal{Errc::blocked_party, "", say_compliance("would_end_hit", one.hit.sentence),
                       say_compliance("clear_it_first")};
    return std::nullopt;
  };
  auto wallets = after.wallets;
  const Customer* before = customers_.find(after.id);
  if (before) wallets.insert(wallets.end(), before->wallets.begin(), before->wallets.end());
  for (const AccountId id : wallets) {
    const AccountRow& wallet = core_.accounts().at(id);
    if (auto refusal =
            ended(screener.names_of(wallet, customers_.of_wallet(id)),
                  screener.names_of(wallet, std::ranges::count(after.wallets, id) > 0 ? &after : nullptr)))
      return refusal;
  }
  if (!before || !before->wallets.empty()) return std::nullopt;
  auto names = before->former_names;
  names.push_back(before->name);
  for (const auto& name : names)
    if (auto refusal = ended({ScreenedName{name, "", before->born}}, {ScreenedName{name, "", after.born}}))
      return refusal;
  return std::nullopt;
}

CustomerTerms CustomerOperations::hold_back(CustomerTerms& terms, const Customer& customer) const {
  CustomerTerms later{.anonymous = std::exchange(terms.anonymous, false)};
  if (!settings_.two_people) return later;
  later.remove_wallets = std::exchange(terms.remove_wallets, {});
  std::erase_if(terms.add_wallets, [&](AccountId id) {
    // Its money would count towards a frozen sum, and so free that of the other wallets.
    const bool widens = core_.accounts().at(id).tier() != customer.tier || customers_.is_frozen(customer);
    if (widens) later.add_wallets.push_back(id);
    return widens;
  });
  // The second person reads the tier that such a wallet gets.
  if (const int tier = std::exchange(terms.tier, {}).value_or(customer.tier);
      tier != customer.tier || !later.add_wallets.empty())
    later.tier = tier;
  return later;
}

CustomersFound CustomerOperations::change(const ChangeCustomer& request, LedgerBatch& batch) {
  if (auto refusal = revoked_meanwhile(records_.records(), request.caller))
    return {.refusal = std::move(*refusal)};
  if (const Customer* made = customers_.with_reference(request.reference);
      made && request.mark.is_on(made->id.uuid))
    return {.customers = {view_of(*made)}, .replayed = true};
  const auto detailed = with_details(request);
  const auto whole = detailed ? with_terms(*detailed, request.terms) : detailed;
  if (!whole) return {.refusal = whole.refusal()};
  if (auto refusal = would_end_a_hit(*whole)) return {.refusal = std::move(*refusal)};
  CustomerTerms at_once = request.terms;
  const CustomerTerms later = hold_back(at_once, *detailed);
  if (!later.empty() && !request.caller.person) return {.refusal = not_a_person(request.caller)};
  const auto after = with_terms(*detailed, at_once);
  if (!after) return {.refusal = after.refusal()};
  if (auto refusal = would_end_a_hit(*after)) return {.refusal = std::move(*refusal)};

  // From here on it cannot fail.
  const std::string kind(customer_terms_type.name), name = after->id.text();
  if (const Customer* before = customers_.find(after->id); !before || *before != *after) {
    // An approval covers the customer that was shown.
    records_.withdraw(kind, name, "the customer has changed", settings_.clock(), core_, batch);
    record(*after, batch);
  }
  if (!later.empty())
    records_.propose({.caller = request.caller, .kind = kind, .name = name, .value = value_of(later)},
                     settings_.clock(), core_, batch);
  return read({.id = after->id});
}

RecordsFound CustomerOperations::approve_terms(const DecideRecord& request, const Record& proposal,
                                               LedgerBatch& batch) {
  const auto after =
      with_terms(customers_.all().at(CustomerId::from(proposal.name).value()), customer_terms_from(proposal));
  if (!after) return {{}, {after.refusal()}};
  if (auto refusal = would_end_a_hit(*after)) return {{}, {std::move(*refusal)}};
  auto decided = records_.decide(request, settings_.clock(), core_, batch);
  if (decided.refusals.empty()) record(*after, batch);
  return decided;
}

void CustomerOperations::record(Customer after, LedgerBatch& batch) {
  const Micros now = after.changed_at = settings_.clock();
  const Customer* known = customers_.find(after.id);
  const Customer before = known ? *known : Customer{};
  core_.event(
      batch, now, known ? "customer.changed" : "customer.created", {},
      JsonObject{}
          .text("customer", after.id.text())
          .number("tier", after.tier)
          .raw("wallets", json_array(after.wallets, [](AccountId id) { return json_string(id.text()); }))
          .flag("new_name", after.name != before.name)
          .flag("new_birth_date", after.born != before.born)
          .flag("anonymous", after.is_anonymous())
          .done());
  customers_.keep(after);
  renamed_.insert(renamed_.end(), before.wallets.begin(), before.wallets.end());
  for (const AccountId id : after.wallets) {
    if (Account wallet = core_.accounts().whole(core_.accounts().at(id));
        std::exchange(wallet.tier, after.tier) != after.tier)
      core_.change_limits(wallet, now, batch);
    if (after.is_anonymous()) core_.make_anonymous(id);
    const bool joins = std::ranges::count(before.wallets, id) == 0;
    if (joins) renamed_.push_back(id);
    if (joins || after.name != before.name) screen_wallet(id, batch);
  }
  batch.customers.push_back(std::move(after));
}

void CustomerOperations::screen_wallet(AccountId wallet, LedgerBatch& batch) {
  // Without a subject, so that the wallet's owner does not get the event.
  if (screener_.has_lists() &&
      std::ranges::any_of(
          screener_.hits_of(screener_.names_of(core_.accounts().at(wallet), customers_.of_wallet(wallet))),
          &PartyHit::holds))
    core_.event(batch, settings_.clock(), "screening.hit", {},
                JsonObject{}.text("wallet", wallet.text()).done());
}

void CustomerOperations::note_new_status(AccountId wallet, LedgerBatch& batch) {
  renamed_.push_back(wallet);
  if (const Customer* customer = customers_.of_wallet(wallet)) record(*customer, batch);
}

}  // namespace settled
